// Types of "raftarium". Times are virtual, and numbers are microseconds.

import type { Action } from './action.js';

export type { Action };

/** Microseconds, or a text with a unit: "1.5s", "150ms". */
export type Time = number | string;

/** The name of a built-in scenario, a link to a scenario, a scenario file as text, or the same as an object. */
export type Scenario = string | object;

/**
 * Fields of a scenario's `cluster`, as `--set` takes them. Times need a unit. "S2.pre_vote" changes a single server.
 */
export interface Settings {
  /** The timers, PreVote and CheckQuorum of a real system. The other settings take precedence. */
  preset?: 'paper' | 'etcd' | 'tikv' | 'consul';
  members?: number | string;
  seed?: number | string;
  pre_vote?: boolean | string;
  check_quorum?: boolean | string;
  /** "150ms", which means once to twice that, or "150ms..155ms". */
  election_timeout?: string;
  heartbeat?: string;
  /** The mean time that a message takes one way. */
  latency?: string;
  [name: string]: string | number | boolean | string[] | undefined;
}

/** As in `raftarium export --format events`. Further fields depend on `kind`. */
export interface WorldEvent {
  event: number;
  time_us: number;
  kind: string;
  node?: number;
  peer?: number;
  term?: number;
  [field: string]: unknown;
}

export interface Member {
  /** 1 for "S1". */
  id: number;
  process: 'running' | 'paused' | 'crashed';
  role: string;
  term: number;
  /** 0 if it knows none. */
  leader: number;
  vote: number;
  commit: number;
  applied: number;
  last: number;
  /** At most the last 160 entries. */
  log: { term: number; index: number; text: string; committed: boolean }[];
  /** "x=1", at most 200. */
  store: string[];
  [field: string]: unknown;
}

export interface State {
  title: string;
  time_us: number;
  event: number;
  digest: string;
  members: Member[];
  /** Groups of members that reach each other. */
  islands: number[][];
  messages: { id: number; type: string; from: number; to: number; term: number }[];
  requests: { id: number; text: string; state: string; open: boolean }[];
  properties: { name: string; holds: boolean }[];
  /** Violations of Raft's promises. */
  broken: { property: string; why: string; time_us: number }[];
  /** At most the last 80 lines. */
  story: { time_us: number; what: string; why: string }[];
  [field: string]: unknown;
}

/** A simulated cluster. The same scenario and the same acts give the same events, here and in the native programs. */
export class World {
  private constructor();
  /** Rejects with the line and the field of each mistake. */
  static create(scenario: Scenario, options?: { settings?: Settings }): Promise<World>;
  readonly nowUs: number;
  /** The end of the scenario. Time can go on after it, up to one hour. */
  readonly endUs: number;
  /** Goes on to the next event. */
  step(): void;
  /** Runs to this time, or to the scenario's end. A time in the past changes nothing. */
  runUntil(time?: Time): boolean;
  /** Runs until a predicate holds, such as "leaders == 1". Returns false after `within` (60 s) without it. */
  runUntil(predicate: string, within?: Time): boolean;
  /** Acts now. Throws if the action has a mistake or makes no sense. */
  act(action: Action): void;
  /**
   * Plays the same actions again with these settings, up to the same time. Returns warnings about unwise settings and
   * skipped actions. Throws if a setting is invalid, and then changes nothing.
   */
  set(settings: Settings): string[];
  /** Every setting, with its value as `set` takes it. */
  settings(): Record<string, string>;
  /** Everything that happened from this time on. Each call plays the world again from its start. */
  events(from?: Time): WorldEvent[];
  state(): State;
  /** A number over everything that happened, in hexadecimal, as `raftarium run` prints it. */
  digest(): string;
  /** A scenario file that repeats this world. Drop it on the page to watch it. */
  session(): string;
  /** Frees its memory now, and not when it is collected. */
  dispose(): void;
}
