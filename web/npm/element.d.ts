// Types of "raftarium/element", which defines <raft-lab>. Times are virtual, and numbers are microseconds.

import type { Action, Scenario, Time } from './index.js';

/** What a figure shows. Each field is also an attribute. */
export interface Scene {
  scenario?: Scenario;
  /** The address of a scenario file, instead of `scenario`. */
  src?: string;
  /** The version of a built-in scenario: 8. Without it, a moment or a time in microseconds means the former copy. */
  v?: number;
  /** The time at which it opens. */
  t?: Time;
  /** Opens at this named moment of the scenario instead, counted from 1. */
  moment?: number;
  /** The ends of the slider. Playing stops at `until`. */
  from?: Time;
  until?: Time;
  /** If present, a recording opens at `from`, and `until` defaults to its end. */
  replay?: string;
  /** Virtual seconds per real second, 0.001 to 10. Default: auto, which follows the events. */
  speed?: number | 'auto';
  /** The arrangement of the stage. Default: ring. */
  stage?: 'ring' | 'rows';
  /** Shows each server's disk below its log, or hides the disks even when they matter. */
  disks?: 'on' | 'off';
  /** Shows the logs below the ring. */
  logs?: boolean;
  /** Changed settings, with semicolons between them: "pre_vote=false;latency=5ms". */
  with?: string;
  /** Shows a second run beside the first, with these changed settings. */
  compare?: string;
  /** Settings that the reader may change: "pre_vote,latency". */
  settings?: string;
  /** Selects a server, "S3", and an entry of the logs. */
  server?: string;
  entry?: number;
}

/** Each field is also an attribute. Colours have six hexadecimal digits. */
export interface Colours {
  theme?: 'light' | 'dark';
  ground?: string;
  accent?: string;
}

export interface FigureState {
  title: string;
  time_us: number;
  from_us: number;
  until_us: number;
  playing: boolean;
  /** Something was done that the scenario does not contain. */
  touched: boolean;
  /** The line of the story. */
  what: string;
  why: string;
  /** The name of the last named moment that has come, or "". */
  moment: string;
}

/** The attribute `laboratory` is the address of a Raftarium page. With it, the figure has a link to that page. */
export interface RaftLabElement extends HTMLElement {
  /** Undefined until the event `ready`. */
  readonly state: FigureState | undefined;
  load(scene: Scene): Promise<void>;
  play(): Promise<void>;
  pause(): Promise<void>;
  seek(time: Time): Promise<void>;
  /** To the next line of the story, or with false to the one before. */
  step(forward?: boolean): Promise<void>;
  do(action: Action): Promise<void>;
  colours(colours: Colours): Promise<void>;
  addEventListener(
    name: 'ready' | 'state' | 'story' | 'moment' | 'end',
    listener: (event: CustomEvent<FigureState>) => void,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(
    name: 'failed',
    listener: (event: CustomEvent<{ message: string }>) => void,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener<Name extends keyof HTMLElementEventMap>(
    name: Name,
    listener: (this: HTMLElement, event: HTMLElementEventMap[Name]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(
    name: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | AddEventListenerOptions,
  ): void;
}

declare global {
  interface HTMLElementTagNameMap {
    'raft-lab': RaftLabElement;
  }
}
