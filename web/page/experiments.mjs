// Experiments in the page (web/programs/experiments.cpp).

import { laboratoryBinary, newWorker } from './load.mjs';

const maxWorkers = 12;

// Plays one experiment at a time on all cores. Workers take a while to start, so they wait for the next experiment.
export class Workers {
  /** @type {{ worker: Worker, busy: boolean }[]} */
  #all = [];
  #hasRuns = false;
  #report;

  /** @param {(news: [number, string][] | string) => void} report gets batches, or an error message */
  constructor(report) {
    this.#report = report;
  }

  // Ends the runs that go on, and begins those of this experiment unless it is empty.
  run(experiment) {
    this.#all = this.#all.map((one) => (one.busy ? (dismiss(one), this.#hire()) : one));
    if (!experiment) return;
    performance.mark('raftarium:experiment');
    this.#hasRuns = false;
    while (this.#all.length < Math.min(navigator.hardwareConcurrency || 2, maxWorkers)) this.#all.push(this.#hire());
    this.#all.forEach((one, place) => {
      one.busy = true;
      one.worker.postMessage([laboratoryBinary, 'runs', experiment, place, this.#all.length]);
    });
  }

  // Frees their memory.
  end() {
    this.#all.splice(0).forEach(dismiss);
  }

  #hire() {
    const one = { worker: newWorker(), busy: false };
    one.worker.onmessage = ({ data: [news, done] }) => {
      one.busy = !done;
      if (typeof news === 'string') this.end();
      else if (!this.#hasRuns) performance.mark('raftarium:first-runs');
      this.#hasRuns = true;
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

// The chart's figures for screen readers. `text`: as viz::Host::tabulate gets it.
export function tabulate(text) {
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
