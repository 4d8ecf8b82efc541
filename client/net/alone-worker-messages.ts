/** What a page and the worker say to each other in which its own games run. */
import type { ServerFrames } from './socket-interface.ts';

export interface WorkerRequest {
  readonly id: number;
  readonly name: string;
  readonly payload: unknown;
}

export type WorkerMessage =
  | { readonly id: number; readonly answer: unknown }
  | { readonly frame: keyof ServerFrames; readonly args: readonly unknown[] };

/** What the page begins with: a line of its own. On it, null is the end. */
export interface WorkerConnect {
  readonly port: MessagePort;
}
