// <raft-lab>: a figure as an element. npm/element.d.ts describes its attributes, methods and events. A frame of the
// page has one too (embed.mjs).

import { Controls } from './controls.mjs';
import { Stage } from './stage.mjs';
import { formerVersion, microsecondsOf, scenarioIn } from './requests.mjs';
import { demand, give } from '../page/instance.mjs';

// Attributes that choose the scene. The program reads those of `ofQuery` from a query.
const ofQuery = ['v', 't', 'event', 'moment', 'from', 'until', 'stage', 'disks', 'logs', 'server', 'entry', 'with',
  'compare', 'settings', 'answer_step', 'replay'];
export const ofScene = ['scenario', 'src', 'speed', ...ofQuery];
export const ofColours = ['theme', 'ground', 'accent'];
export const eventNames = ['ready', 'state', 'story', 'moment', 'end', 'failed'];
const latestUs = 600e6; // Figure::kLatestUs
const maxLetters = 1 << 20; // of a scenario, as the program allows

const refusal = (name, expected, got) => new Error(`${name}: expected ${expected}, got "${String(got).slice(0, 40)}"`);

// Returns 0xRRGGBB, or -1 if there is none.
function colourOf(name, text) {
  if (text === undefined || text === null) return -1;
  if (!/^#?[0-9a-f]{6}$/i.test(text)) throw refusal(name, 'a colour such as fffdf8', text);
  return parseInt(String(text).slice(-6), 16);
}

async function fetched(address) {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`${address}: the server answered ${response.status}`);
  return response.text();
}

/** @param {import('./stage.mjs').Source} source */
export function elementClass(source) {
  return class RaftLab extends HTMLElement {
    static observedAttributes = [...ofScene, ...ofColours, 'laboratory'];
    #controls;
    #stage;
    #watcher = new IntersectionObserver((entries) => this.#seen(entries.at(-1).isIntersecting));
    #scheme = matchMedia('(prefers-color-scheme: dark)');
    #followScheme = () => this.#quietly(this.colours(this.#colours));
    #redraw = () => this.#stage.wake(); // WebKit has emptied the canvas of a page that Back returns to
    #visible = false;
    #turn = Promise.resolve(); // commands take turns
    #stale = true; // the attributes have not been read since they changed
    #tried = false; // to open a scene
    #scene; // what load() has opened
    #compare; // the value of that attribute, or null
    #link; // a link to it: [query, fragment]; undefined if only the program can make one
    #colours = {};
    #told = {};

    constructor() {
      super();
      const quietly = (command) => (value) => this.#quietly(command(value));
      this.#controls = new Controls(this.attachShadow({ mode: 'open' }), {
        again: quietly(() => this.load(this.#scene ?? this.#attributes(ofScene))),
        toggle: quietly(() => (this.state?.playing ? this.pause() : this.play())),
        step: quietly((forward) => this.step(forward)),
        seek: quietly((timeUs) => this.pause().then(() => this.seek(Math.min(timeUs, this.state.until_us)))),
        seekMove: quietly((number) => this.#command((module) => module._figure_seek_move(number))),
        choose: quietly((number) => this.#command((module) => module._figure_choose(number))),
      });
      this.#stage = new Stage(this.#controls.stage, source, {
        changed: () => this.#changed(),
        failed: (error) => this.#failed(error),
      });
      for (const name of ['pointerdown', 'focus']) this.#controls.link.addEventListener(name, () => this.#aim());
      this.#controls.link.addEventListener('click', (event) => {
        if (!this.#aim()) event.preventDefault();
        this.#quietly(this.pause());
      });
    }

    connectedCallback() {
      this.#watcher.observe(this);
      this.#scheme.addEventListener('change', this.#followScheme);
      addEventListener('pageshow', this.#redraw);
    }

    disconnectedCallback() {
      this.#watcher.disconnect();
      this.#scheme.removeEventListener('change', this.#followScheme);
      removeEventListener('pageshow', this.#redraw);
      this.#seen(false);
    }

    attributeChangedCallback(name, before, now) {
      if (before === now) return;
      if (name === 'laboratory') return this.#offerLink();
      if (ofColours.includes(name)) return this.#quietly(this.colours(this.#attributes(ofColours)));
      this.#stale = true;
      this.#seen(this.#visible);
    }

    get state() {
      if (!this.#stage.state) return undefined;
      const { title, time_us, from_us, until_us, playing, touched, what, why, moment } = this.#stage.state;
      return { title, time_us, from_us, until_us, playing, touched, what, why, moment };
    }

    // For tests and automation.
    get pictures() {
      return this.#stage.pictures;
    }

    load(scene = {}) {
      this.#stale = false;
      return this.#inTurn(() => this.#open(scene));
    }

    play() {
      return this.#command((module) => module._figure_play(true));
    }

    pause() {
      return this.#command((module) => module._figure_play(false));
    }

    seek(time) {
      return this.#command((module) => module._figure_seek(microsecondsOf(module, time, latestUs, 't: ')));
    }

    step(forward = true) {
      return this.#command((module) => module._figure_step(forward));
    }

    do(action) {
      return this.#command((module) => {
        give(module, JSON.stringify(action ?? null));
        demand(module, module._figure_do());
      });
    }

    async colours(colours = {}) {
      const { theme } = colours;
      if (theme && theme !== 'light' && theme !== 'dark') throw refusal('theme', 'light or dark', theme);
      const ground = colourOf('ground', colours.ground);
      const accent = colourOf('accent', colours.accent);
      const brightness = 0.3 * (ground >> 16) + 0.6 * ((ground >> 8) & 255) + 0.1 * (ground & 255);
      const dark = theme ? theme === 'dark' : ground >= 0 ? brightness < 128 : this.#scheme.matches;
      this.#colours = colours;
      this.#controls.setDark(dark);
      await this.#stage.setColours(dark, ground, accent);
    }

    async inspect() {
      await this.#command(() => {});
      return this.#stage.inspect();
    }

    #attributes(names) {
      return Object.fromEntries(names.filter((name) => this.hasAttribute(name))
        .map((name) => [name, this.getAttribute(name)]));
    }

    #seen(visible) {
      this.#visible = this.#stage.visible = visible;
      // Later, so that attributes that are set together load once.
      if (visible) queueMicrotask(() => (this.#stale || !this.#scene) && this.#quietly(this.#command(() => {})));
    }

    #inTurn(work) {
      const done = this.#turn.then(work);
      this.#turn = done.catch(() => {});
      return done;
    }

    // Opens what the attributes ask for first, even out of sight. Tries that again as long as no scene is open.
    #command(use) {
      const opening = this.#stale && this.load(this.#attributes(ofScene));
      return this.#inTurn(async () => {
        await opening;
        if (!this.#scene) await this.#open(this.#attributes(ofScene));
        await this.#stage.call(use);
      });
    }

    async #open(scene) {
      if (this.#tried) this.#controls.forgetFailure();
      this.#tried = true;
      const { scenario = 'first_election', src, speed = 'auto' } = scene;
      const factor = speed === 'auto' ? 0 : Number(speed);
      if (speed !== 'auto' && !(factor >= 0.001 && factor <= 10)) throw refusal('speed', 'auto, or 0.001 to 10', speed);
      const { text: given, name, query: linked } = scenarioIn(src ? null : scenario);
      const query = ofQuery.map((key) => [key, scene[key] ?? linked.get(key) ?? false])
        .filter(([, value]) => value !== false)
        .map(([key, value]) => `${key}=${encodeURIComponent(typeof value === 'number' ? Math.round(value) : value)}`)
        .join('&');
      const former = name === null ? undefined : formerVersion(new URLSearchParams(query));
      const loading = src ? fetched(src) : name === null ? given : source.scenario(name, former);
      const [text] = await Promise.all([loading, this.colours(this.#colours), this.#stage.call(() => {})]);
      if (text.length > maxLetters) throw new Error(`scenario: expected at most ${maxLetters} characters`);
      const fragment = /^[^{]*(#s=[\w-]+)$/.exec(text)?.[1];
      const link = name ? [`scenario=${name}&v=${JSON.parse(text).raftarium}&`, ''] : fragment && ['', fragment];
      await this.#stage.open({ name: name ?? 'scenario', text, query, speed: factor });
      this.#scene = scene;
      this.#link = link;
      this.#compare = new URLSearchParams(query).get('compare');
      this.#offerLink();
      this.#send('ready', this.state);
    }

    #offerLink() {
      this.#controls.link.hidden = !this.#laboratory || !this.#scene;
      this.#controls.link.href = this.#laboratory ?? '';
    }

    get #laboratory() {
      return this.getAttribute('laboratory') ?? source.laboratory;
    }

    // Points the link at this moment. Returns false if the session does not fit into a link.
    #aim() {
      const { touched, time_us: timeUs } = this.state;
      const [query, fragment] = (!touched && this.#link) || ['', this.#stage.read('_figure_link')];
      if (query === '' && !fragment.startsWith('#')) {
        this.#failed(new Error(fragment));
        return false;
      }
      const compare = this.#compare === null ? '' : `&compare=${encodeURIComponent(this.#compare)}`;
      this.#controls.link.href = `${this.#laboratory}?${query}t=${timeUs}&paused${compare}${fragment}`;
      return true;
    }

    #changed() {
      const { state } = this;
      if (!state) return;
      const before = this.#told;
      const differs = (...names) => names.some((name) => state[name] !== before[name]);
      this.#told = state;
      this.#controls.show(this.#stage.state);
      if (differs('playing', 'time_us', 'touched')) this.#send('state', state);
      if (differs('what', 'why') && state.what) this.#send('story', state);
      if (differs('moment') && state.moment) this.#send('moment', state);
      const { move, moves } = this.#stage.state; // it may have stopped at a note within the last instant
      if (before.playing && !state.playing && state.time_us >= state.until_us && move >= moves) {
        this.#send('end', state);
      }
    }

    #quietly(done) {
      done.catch((error) => this.#failed(error));
    }

    #failed(error) {
      this.#controls.fail(error.message);
      this.#send('failed', { message: error.message });
    }

    #send(name, detail) {
      this.dispatchEvent(new CustomEvent(name, { detail }));
    }
  };
}
