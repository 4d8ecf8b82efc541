/** Types for a command that the server has not acknowledged yet. A wrapper gives the command its id. */

/** `kind`: the request that carries the command. */
export interface Sendable {
  readonly kind: string;
  readonly command: object;
}

export interface QueuedCommand {
  readonly id: string;
  /** The game, step or round of voting that the command is for. The server refuses it in any other. Null: any will do. */
  readonly session: string | null;
}
