/** Types for a command that the server has not acknowledged yet. A wrapper gives the command its id. */

/** `kind`: the request that carries the command. */
export interface Sendable {
  readonly kind: string;
  readonly command: object;
}

/** `session`: the game or question that the command is for. It must not reach the next one. Null: any session. */
export interface QueuedCommand {
  readonly id: string;
  readonly session: string | null;
}
