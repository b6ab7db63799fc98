// The manual's search. It is not a module, because browsers load no modules into a page that was opened from a folder.
// Lunr and the sections' texts are loaded when the search field first gets the focus.

/** @typedef {{ location: string, title: string, page: string, text: string }} Section */

(() => {
  const root = new URL('.', /** @type {HTMLScriptElement} */ (document.currentScript).src);
  const box = document.getElementById('manual-search');
  const field = box.querySelector('input');
  const results = /** @type {HTMLElement} */ (box.querySelector('.results'));
  const mostResults = 20;
  const separator = /[^\p{L}\p{N}]/u; // so "quorum" finds check_quorum, and "--shard" finds --shard
  /** @type {Promise<(words: string[]) => Section[]> | undefined} */
  let loading;

  /** @param {string} path */
  const load = (path) => new Promise((onload, onerror) => {
    document.head.append(Object.assign(document.createElement('script'),
      { src: new URL(path, root), onload, onerror }));
  });

  // Returns a function that finds the sections with all of these words, the best first. The last may be unfinished.
  async function loadIndex() {
    await Promise.all([load('search/lunr.js'), load('search/sections.js')]);
    const { lunr, manualSections: sections } = /** @type {any} */ (window);
    lunr.tokenizer.separator = separator;
    const index = lunr((builder) => {
      builder.field('title', { boost: 10 });
      builder.field('page', { boost: 2 });
      builder.field('text');
      sections.forEach((section, id) => builder.add({ ...section, id }));
    });
    const scoresOf = (/** @type {string} */ word, /** @type {boolean} */ unfinished) => new Map(index.query((query) => {
      query.term(word, { boost: 10 });
      if (unfinished) query.term(word, { usePipeline: false, wildcard: lunr.Query.wildcard.TRAILING });
    }).map(({ ref, score }) => [ref, score]));
    return (/** @type {string[]} */ words) => {
      const indexed = words.filter((word) => lunr.stopWordFilter(word));
      const scores = (indexed.length > 0 ? indexed : words).map((word) => scoresOf(word, word === words.at(-1)));
      const total = (/** @type {string} */ id) => scores.reduce((sum, ofWord) => sum + ofWord.get(id), 0);
      return [...scores[0].keys()].filter((id) => scores.every((ofWord) => ofWord.has(id)))
        .sort((a, b) => total(b) - total(a)).map((id) => sections[id]);
    };
  }

  /**
   * @param {string} tag
   * @param {(Node | string)[]} children
   */
  function element(tag, ...children) {
    const made = document.createElement(tag);
    made.append(...children);
    return made;
  }

  /**
   * @param {Section} section
   * @param {string[]} words only letters and digits
   */
  function resultOf({ location, title, page, text }, words) {
    const pattern = new RegExp(`(?:^|\\b)(${words.join('|')})`, 'i');
    const start = text.lastIndexOf(' ', text.search(pattern) - 40) + 1;
    const excerpt = (start > 0 ? '… ' : '') + text.slice(start, start + 240);
    const link = element('a', element('strong', title === page ? page : `${page} › ${title}`),
      element('span', ...excerpt.split(pattern).map((part, at) => (at % 2 === 1 ? element('mark', part) : part))));
    link.setAttribute('href', new URL(location, root).href);
    return element('li', link);
  }

  /**
   * @param {string} status
   * @param {HTMLElement[]} items
   */
  function show(status, items = []) {
    results.hidden = status === '';
    results.querySelector('p').textContent = status;
    results.querySelector('ol').replaceChildren(...items);
  }

  async function search() {
    loading = loading ?? loadIndex();
    const find = await loading.catch(() => (loading = undefined));
    const words = field.value.toLowerCase().split(separator).filter(Boolean);
    if (words.length === 0) return show('');
    if (!find) return show('The search could not be loaded. Check your connection.');
    const found = find(words);
    const count = found.length === 1 ? '1 result' : `${found.length || 'No'} results`;
    return show(found.length > mostResults ? `The first ${mostResults} of ${count}` : count,
      found.slice(0, mostResults).map((section) => resultOf(section, words)));
  }

  field.addEventListener('focus', search);
  field.addEventListener('input', search);
  box.addEventListener('keydown', (event) => {
    const stops = [field, ...results.querySelectorAll('a')];
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) {
      event.preventDefault();
      stops[stops.findIndex((stop) => stop === event.target) + step]?.focus();
    }
    if (event.key === 'Enter' && event.target === field) stops[1]?.click();
    if (event.key === 'Escape') show('');
  });
  addEventListener('click', ({ target }) => target === field || show(''));
  addEventListener('keydown', (event) => {
    if (event.key !== '/' || event.target === field) return;
    event.preventDefault();
    field.focus();
  });
  box.hidden = false;

  // The laboratory needs a web server.
  if (location.protocol === 'file:') document.querySelectorAll('.laboratory').forEach((link) => link.remove());
  const pages = document.querySelector('.pages');
  const current = /** @type {HTMLElement} */ (pages.querySelector('[aria-current]'));
  if (current) pages.scrollTop = current.offsetTop - pages.clientHeight / 2;
})();
