/**
 * What the logs may have in them. One more whenever an older server would misread a log: for a new event, or for a field that changes
 * what others mean.
 */
export const LOG_VERSION = 1;

/** A newer server has written there. Only a server like that may go on with it. */
export class NewerStream extends Error {
  constructor(stream: string) {
    super(`stream ${stream} was written by a newer Three Armies`);
    this.name = 'NewerStream';
  }
}
