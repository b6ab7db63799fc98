// A worker of the laboratory (web/programs/workers.cpp). It gets the compiled program, the name of a job and its
// request, and answers with [news, done]. assemble.mjs puts it after em++'s script, which defines createProgram.
/* global createProgram */

import { give, startProgram } from './instance.mjs';

let toldAt = 0;
let program; // one instance for all jobs, because a search has many short ones

// Returns false if it is too early for more news.
function tell(news, done, betweenMs = 0) {
  if (!done && Date.now() < toldAt + betweenMs) return false;
  toldAt = Date.now();
  self.postMessage([news, done]);
  return true;
}

const jobs = {
  // News are texts for viz::App::searched(), or the number of parts if several workers can share the search.
  search(module) {
    const parts = module._count_search_parts();
    if (parts > 0) tell(parts, true);
    else module._search_goal();
  },
  'part of the search': (module, part) => module._search_part(part),
  'summary of the search': (module) => module._summarize_search(),
  // The chapter may link to those of the course.
  check(module, chapters, request) {
    for (const file of chapters) {
      give(module, file);
      module._add_chapter();
    }
    give(module, request);
    module._check_chapter();
  },
  // News are lists of [first run, packed runs].
  runs(module, worker, workers) {
    let batches = [];
    module.runs = (first, packed) => {
      batches.push([first, packed]);
      if (tell(batches, false, 30)) batches = [];
    };
    if (!module._play_batches(worker, workers)) throw new Error('the experiment was refused');
    tell(batches, true);
  },
};

self.addEventListener('message', async ({ data: [binary, job, request, ...more] }) => {
  try {
    program ??= startProgram(createProgram, binary, { searched: (text, done) => tell(text, done, 100) });
    const module = await program;
    give(module, request);
    jobs[job](module, ...more);
  } catch (error) {
    tell(`The ${job} failed: ${error}`, true);
  }
});
