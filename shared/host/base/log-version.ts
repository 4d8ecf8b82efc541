/**
 * The version of the log format. Increase it whenever an older server would misread a log. That applies to a new event,
 * or to a field that changes the meaning of other fields. SQLite's schema version follows from it.
 */
export const LOG_VERSION = 13;

/** A newer server version wrote this stream. Only such a server may continue it. */
export class NewerStream extends Error {
  constructor(stream: string) {
    super(`stream ${stream} was written by a newer version of Three Armies`);
    this.name = 'NewerStream';
  }
}
