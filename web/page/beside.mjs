// Real elements for everything that the canvas shows, for screen readers. They are made from the program's listing
// (viz/drawing/listing.h), and pass focus, presses and text back to it.

const delayMs = 250; // between two updates while pictures are drawn
// Indexed by viz::Area and viz::Listed::Role.
const areas = ['Toolbar', 'Settings', 'Card', 'Cluster', 'Time', 'Selection', 'Story', 'Rules', 'Code', 'Safety',
  'Details', 'Timeline', 'Dialog'];
const tags = ['', 'p', 'h2', 'button', 'input'];
const [cardArea, popupArea] = [2, 12];
const order = [cardArea, 3, 5, 4, 1, 0, 6, 7, 8, 9, 10, 11, popupArea];
const [stop, disabled, on, focused, isSwitch, expands] = [1, 2, 4, 8, 16, 32];
const [focus, press, write] = [0, 1, 2]; // for use() in web/programs/surface.cpp

export class Beside {
  #root;
  #canvas;
  #program;
  #teller;
  #elements = new Map(); // by the program's id; texts by their place
  #told = []; // the card's texts
  #opener = ''; // id of the last element with the focus outside a pop-up
  #parked; // has the focus only because the element that had it is gone
  #timer = 0;

  constructor({ root, canvas, program, screen, teller }) {
    this.#root = root;
    this.#canvas = canvas;
    this.#program = program;
    this.#teller = teller;
    const use = (type, how, applies) => root.addEventListener(type, (event) => {
      const { dataset: { id }, value } = event.target;
      if (!id || !applies(event)) return;
      if (!event.target.closest('[role=dialog]')) this.#opener = id;
      program.use(id, how, how === write ? value : '');
      screen.wake();
      screen.answer();
    });
    use('focusin', focus, () => true);
    use('click', press, ({ target }) => target.matches('button'));
    use('keydown', press, ({ target, key }) => key === 'Enter' && target.matches('input'));
    use('input', write, () => true);
    screen.addSource(() => {
      this.#timer ||= window.setTimeout(() => this.#update(), delayMs);
    });
    program.listing(); // from now on it has the texts too
    root.hidden = false;
  }

  #update() {
    this.#timer = 0;
    const had = this.#root.contains(document.activeElement);
    const before = this.#elements;
    const now = (this.#elements = new Map());
    const get = (key, tag) => {
      const element = before.get(key) ?? document.createElement(tag);
      now.set(key, element);
      return element;
    };
    const children = areas.map(() => []);
    const card = [];
    let current;
    for (const [id, role, area, name, more, flags] of this.#program.listing()) {
      const tag = tags[role];
      const key = id || `${area} ${tag} ${children[area].length}`;
      const words = name || more;
      if (now.has(key) || !words) continue;
      const element = get(key, tag);
      const isInput = tag === 'input';
      const isReached = flags & stop || isInput || (id && area === popupArea) || /^(member|network)/.test(id);
      set(element, {
        id: id && `the-${encodeURIComponent(id)}`,
        'data-id': id,
        tabindex: tag !== 'p' && (isReached ? '0' : '-1'),
        title: !isInput && name && more,
        'aria-label': isInput && words,
        'aria-disabled': flags & disabled && 'true',
        role: flags & isSwitch && 'switch',
        'aria-checked': flags & isSwitch && String(Boolean(flags & on)),
        'aria-expanded': flags & expands && String(Boolean(flags & on)),
        'aria-current': !(flags & (isSwitch | expands)) && flags & on && 'true',
      });
      if (isInput && element !== document.activeElement) element.value = more;
      if (!isInput && element.textContent !== words) element.textContent = words;
      if (flags & focused) current = element;
      if (area === cardArea && !id) card.push(words);
      children[area].push(element);
    }
    const sections = order.filter((area) => children[area].length > 0).map((area) => {
      const section = get(area, 'section');
      set(section, { 'aria-label': areas[area], role: area === popupArea && 'dialog' });
      arrange(section, children[area]);
      return section;
    });
    arrange(this.#root, sections);
    set(this.#canvas, { 'aria-activedescendant': current?.id });
    if (had && !this.#root.contains(document.activeElement)) {
      // The element with the focus is gone: go into the pop-up, back to where it was opened, or to the card's title.
      const next = now.get(this.#opener) ?? this.#root.querySelector('[tabindex]');
      this.#parked = next?.matches('h2') ? next : undefined;
      next?.focus();
    }
    // From there, follow the program: in a round, it focuses the next move when that is due.
    if (current && document.activeElement === this.#parked) {
      this.#parked = undefined;
      current.focus();
    }
    if (children[popupArea].length > 0) return;
    const news = card.filter((words) => !this.#told.includes(words));
    if (news.length > 0) this.#teller.tell(news.join('\n'));
    this.#told = card;
  }
}

// Removes attributes whose value is not true.
function set(element, attributes) {
  for (const [name, value] of Object.entries(attributes)) {
    if (!value) element.removeAttribute(name);
    else if (element.getAttribute(name) !== value) element.setAttribute(name, value);
  }
}

// Leaves children in place if it can, because moving one takes the focus from it.
function arrange(parent, wanted) {
  for (const child of [...parent.children]) {
    if (!wanted.includes(child)) child.remove();
  }
  wanted.forEach((child, at) => parent.children[at] === child || parent.insertBefore(child, parent.children[at]));
}
