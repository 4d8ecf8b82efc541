import type { ServerFrames } from './socket-interface.ts';

export interface WorkerRequest {
  readonly id: number;
  readonly name: string;
  readonly payload: unknown;
}

export type WorkerMessage =
  | { readonly id: number; readonly answer: unknown }
  | { readonly frame: keyof ServerFrames; readonly args: readonly unknown[] };

/** The page's first message. It passes a port for one connection. Sending null on the port ends the connection. */
export interface WorkerConnect {
  readonly port: MessagePort;
}

/** The worker's message when it could not store a stream. It goes to the page itself, not to a port. */
export interface WorkerUnsaved {
  readonly stream: string;
}
