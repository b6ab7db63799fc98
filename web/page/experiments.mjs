// Experiments in the page (web/programs/experiments.cpp).

import { give } from './instance.mjs';
import { laboratoryBinary, newWorker } from './load.mjs';

const maxWorkers = 12;

// Plays one experiment at a time on all cores. Workers take a while to start, so they wait for the next experiment.
class Workers {
  /** @type {{ worker: Worker, busy: boolean }[]} */
  #all;
  #report;

  /** @param {(news: [number, string][] | string) => void} report gets batches, or an error message */
  constructor(report) {
    this.#report = report;
    this.#all = Array.from({ length: Math.min(navigator.hardwareConcurrency || 2, maxWorkers) }, () => this.#hire());
  }

  // Ends the runs that go on, and begins those of this experiment unless it is empty.
  run(experiment) {
    this.#all = this.#all.map((one) => (one.busy ? (dismiss(one), this.#hire()) : one));
    if (!experiment) return;
    this.#all.forEach((one, place) => {
      one.busy = true;
      one.worker.postMessage([laboratoryBinary, 'runs', experiment, place, this.#all.length]);
    });
  }

  end() {
    this.#all.splice(0).forEach(dismiss);
  }

  #hire() {
    const one = { worker: newWorker(), busy: false };
    one.worker.onmessage = ({ data: [news, done] }) => {
      one.busy = !done;
      this.#report(news);
    };
    one.worker.onerror = () => this.#report('The runs could not be started. Check your network.');
    return one;
  }
}

function dismiss({ worker }) {
  worker.onmessage = worker.onerror = null;
  worker.terminate();
}

// The chart's figures for screen readers. `text`: as viz::ExperimentHost::tabulate gets it.
function tabulate(text) {
  document.getElementById('figures')?.remove();
  if (!text) return;
  const table = document.createElement('table');
  table.createCaption().textContent = 'The chart as a table';
  text.split('\n').forEach((line, row) => table.insertRow().append(...line.split('\t').map((textContent, column) => {
    const scope = row === 0 ? 'col' : column === 0 && 'row';
    return Object.assign(document.createElement(scope ? 'th' : 'td'), { textContent }, scope && { scope });
  })));
  const holder = Object.assign(document.createElement('div'), { id: 'figures', className: 'unseen' });
  holder.append(table);
  document.getElementById('beside').after(holder);
  performance.mark('raftarium:all-runs');
}

/**
 * Begins the runs. Returns the module to show and a function that ends everything, or else an error message.
 * @param {string[]} request the fields of a viz::ExperimentRequest
 * @param {import('./aside.mjs').ViewHost} host
 */
export async function openExperiment(request, { start, tell, wake }) {
  let hasRuns = false;
  const workers = new Workers((news) => {
    if (typeof news === 'string') {
      workers.end();
      tell(news);
      return;
    }
    for (const [first, packed] of news) {
      give(module, packed);
      module._add_runs(first);
    }
    if (!hasRuns) performance.mark('raftarium:first-runs');
    hasRuns = true;
    wake();
  });
  const end = () => {
    workers.end();
    tabulate('');
  };
  const calls = { run: (experiment) => workers.run(experiment), tabulate };
  const module = await start(calls).catch((error) => {
    workers.end();
    throw error;
  });
  for (const field of request) {
    give(module, field);
    module._add_to_request();
  }
  const refused = module.UTF8ToString(module._open_request());
  if (refused) workers.end();
  return refused || { module, end };
}
