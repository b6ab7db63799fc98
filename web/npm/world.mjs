// "raftarium": worlds without a screen (web/world.cpp). index.d.ts describes them.

import { demand, give, once, startProgram } from '../figure/start.mjs';
import { source } from './source.mjs';

const latestUs = 3600e6; // lab::kMaxDurationUs
const start = once(async () => (await startProgram(await source.script(), await source.first())).module);
let module;
let worlds = 0;
const forgotten = new FinalizationRegistry((number) => module._world_free(number));

function timeOf(timeUs) {
  if (typeof timeUs === 'number' && timeUs >= 0 && timeUs <= latestUs) return Math.round(timeUs);
  throw new RangeError(`expected a time in microseconds up to ${latestUs}, got ${timeUs}`);
}

export class World {
  #number = 0;

  static async create(scenario) {
    const given = typeof scenario === 'string' ? scenario.trim() : JSON.stringify(scenario ?? null);
    const text = typeof scenario === 'string' && /^[\w-]*$/.test(given) ? await source.scenario(given) : given;
    module = await start();
    give(module, text);
    demand(module, module._world_create((worlds += 1)));
    const world = new World();
    world.#number = worlds;
    forgotten.register(world, worlds, world);
    return world;
  }

  get #handle() {
    if (this.#number === 0) throw new Error('This world was disposed of, or not made by World.create().');
    return this.#number;
  }

  #ask(name, ...numbers) {
    const handle = this.#handle;
    return module.UTF8ToString(module[name](handle, ...numbers));
  }

  get nowUs() {
    return module._world_now(this.#handle);
  }

  get endUs() {
    return module._world_end(this.#handle);
  }

  step() {
    module._world_step(this.#handle);
  }

  runUntil(until = this.endUs, withinUs = 60e6) {
    if (typeof until !== 'string') {
      module._world_run(this.#handle, timeOf(until));
      return true;
    }
    const endUs = Math.min(this.nowUs + timeOf(withinUs), latestUs);
    give(module, until);
    const answer = this.#ask('_world_run_until', endUs);
    if (answer !== 'true' && answer !== 'false') throw new Error(answer);
    return answer === 'true';
  }

  act(action) {
    const handle = this.#handle;
    give(module, JSON.stringify(action ?? null));
    demand(module, module._world_act(handle));
  }

  events(fromUs = 0) {
    return this.#ask('_world_events', timeOf(fromUs)).split('\n').filter(Boolean).map((line) => JSON.parse(line));
  }

  state() {
    return { ...JSON.parse(this.#ask('_world_state')), digest: this.digest() };
  }

  digest() {
    return this.#ask('_world_digest');
  }

  // As text, because a number of JavaScript cannot hold every seed.
  session() {
    return this.#ask('_world_session');
  }

  dispose() {
    if (this.#number === 0) return;
    forgotten.unregister(this);
    module._world_free(this.#number);
    this.#number = 0;
  }
}
