// The real elements around a figure's stage: the line of the story, the transport, and the offers.

import { styles } from './build.mjs';

const icons = {
  again: 'M12 5V2L7 6l5 4V7a5.5 5.5 0 1 1-5.5 5.5h-2A7.5 7.5 0 1 0 12 5Z',
  back: 'M6 6h2v12H6ZM18 6v12l-9-6Z',
  play: 'M8 5v14l11-7Z',
  pause: 'M7 5h4v14H7ZM13 5h4v14h-4Z',
  step: 'M16 6h2v12h-2ZM6 6v12l9-6Z',
};

// Children that are strings stay text.
function element(tag, attributes = {}, ...children) {
  const made = /^(svg|path)$/.test(tag)
    ? document.createElementNS('http://www.w3.org/2000/svg', tag)
    : document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  made.append(...children);
  return made;
}

function button(name, label) {
  const icon = element('svg', { viewBox: '0 0 24 24', 'aria-hidden': 'true' }, element('path', { d: icons[name] }));
  return element('button', { type: 'button', class: name, 'aria-label': label, title: label }, icon);
}

// Leaves a text alone if it is the same, because screen readers read it again otherwise.
function write(into, text) {
  if (into.textContent !== text) into.textContent = text;
}

export class Controls {
  stage = element('div', { class: 'stage', role: 'img' });
  link = element('a', { target: '_blank', rel: 'noopener', 'aria-label': 'Open in the laboratory', hidden: '' },
    'Open', element('span', {}, ' in the laboratory'));
  #what = element('b', {}, 'Loading');
  #why = element('span');
  #when = element('span', { 'aria-hidden': 'true' }); // it changes with each frame
  #story = element('p', { class: 'story', 'aria-live': 'polite' }, this.#what, ' ', this.#when, this.#why);
  #title = element('p', { class: 'title', hidden: '' });
  #note = element('p', { class: 'note', role: 'status', hidden: '' });
  #offers = element('div', { class: 'offers', role: 'group', 'aria-label': 'Actions for the selection' });
  #play = button('play', 'Play');
  #slider = element('input', { type: 'range', step: '1', 'aria-label': 'Time', value: '0' });
  #time = element('span', { class: 'time' });
  #whole;
  #does;
  #shown = { offers: '', colours: '', time: '' };
  #failure = '';
  #hasMoves = false; // the slider counts them instead of milliseconds

  /**
   * @param {ShadowRoot} root
   * @param {Record<'again' | 'toggle' | 'step' | 'seek' | 'seekMove' | 'choose', (value?: any) => void>} does
   */
  constructor(root, does) {
    this.#does = does;
    const again = button('again', 'Replay');
    const back = button('back', 'Previous event');
    const step = button('step', 'Next event');
    again.onclick = () => does.again();
    back.onclick = () => does.step(false);
    step.onclick = () => does.step(true);
    this.#play.onclick = () => does.toggle();
    this.#slider.oninput = () => {
      const value = Number(this.#slider.value);
      return this.#hasMoves ? does.seekMove(value) : does.seek(value * 1000);
    };
    const transport = element('div', { class: 'transport' }, again, back, this.#play, step, this.#slider, this.#time,
      this.link);
    this.#whole = element('div', { class: 'figure' }, this.#title,
      element('div', { class: 'room' }, this.stage, this.#offers), this.#note, this.#story, transport);
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(styles);
    root.adoptedStyleSheets = [sheet];
    root.append(this.#whole);
  }

  // `state`: Figure::state_json().
  show(state) {
    const { playing, colours, offers } = state;
    const wasShown = this.#shown.time !== '';
    if (this.#isNew('time', state.time_us) && wasShown) this.#failure = '';
    const notice = this.#failure || state.notice;
    this.stage.setAttribute('aria-label', `A Raft cluster: ${state.title}`);
    this.#story.setAttribute('aria-live', playing ? 'off' : 'polite');
    this.#whole.classList.toggle('led', state.follows_step);
    this.#story.classList.toggle('bad', notice !== '');
    write(this.#what, notice || state.what || state.title);
    write(this.#when, !notice && state.when ? `(${state.when}) ` : '');
    write(this.#why, notice ? '' : state.what ? state.why : 'Press Play, or select a server.');
    this.#play.setAttribute('aria-label', (this.#play.title = playing ? 'Pause' : 'Play'));
    this.#play.querySelector('path').setAttribute('d', playing ? icons.pause : icons.play);
    this.#title.hidden = !state.is_replay;
    write(this.#title, state.title);
    this.#note.hidden = !state.note;
    write(this.#note, state.note);
    this.#hasMoves = state.moves > 0;
    const [min, max, value] = this.#hasMoves
      ? [0, state.moves, state.move]
      : [state.from_us, state.until_us, state.time_us].map((us) => Math.ceil(us / 1000));
    Object.assign(this.#slider, { min, max, value });
    const seconds = (state.time_us / 1e6).toFixed(3);
    write(this.#time, this.#hasMoves ? `move ${state.move} of ${state.moves}` : `${seconds} s`);
    this.#slider.setAttribute('aria-valuetext', this.#time.textContent);
    if (this.#isNew('offers', offers)) this.#offer(offers);
    if (!this.#isNew('colours', colours)) return;
    for (const [name, rgb] of Object.entries(colours)) {
      this.#whole.style.setProperty(`--${name}`, `#${rgb.toString(16).padStart(6, '0')}`);
    }
  }

  setDark(dark) {
    this.#whole.style.colorScheme = dark ? 'dark' : 'light';
  }

  // The message stays until time moves.
  fail(message) {
    this.#failure = message;
    this.#story.classList.add('bad');
    write(this.#what, message);
    write(this.#when, '');
    write(this.#why, '');
  }

  forgetFailure() {
    this.#failure = '';
  }

  #isNew(name, value) {
    const before = this.#shown[name];
    this.#shown[name] = JSON.stringify(value);
    return before !== this.#shown[name];
  }

  #offer(labels) {
    this.#offers.replaceChildren(...(labels.length > 0 ? [...labels, 'Close'] : []).map((label, number) => {
      const offer = element('button', { type: 'button' }, label);
      offer.onclick = () => this.#does.choose(number);
      return offer;
    }));
  }
}
