/** A server in a child process with a small heap and no rate limits. It can restart quickly, or go back to saved data. */
import { fork, type ChildProcess } from 'node:child_process';
import path from 'node:path';
import { PATIENCE_MS } from './patience.ts';
import type { Write } from './store-writes.ts';

const HEAP_MEGABYTES = 256;

export interface Saved {
  readonly writes: readonly Write[];
  /** The server's wall time, which stands still. */
  readonly now: number;
}

export interface Order {
  readonly starts?: true;
  readonly saved?: Saved;
}

export interface Report {
  readonly origin: string;
  /** The main thread's CPU time so far. Unlike the time of day, it hardly grows when the machine is busy. */
  readonly cpuMs: number;
  /** Since the last start. */
  readonly writes: number;
  /** The warnings and errors that were logged since the last report. */
  readonly errors: readonly string[];
}

export class CappedServer {
  #child: ChildProcess | null = null;

  /** Without `saved`, it starts again with what it has stored. */
  start(saved?: Saved): Promise<Report> {
    this.#child ??= fork(path.join(import.meta.dirname, 'capped-server-process.ts'), {
      execArgv: [`--max-old-space-size=${HEAP_MEGABYTES}`],
      serialization: 'advanced',
      stdio: 'ignore',
    });
    return this.#ask({ starts: true, saved });
  }

  /** Rejects if the process has died, or is stuck. */
  report(): Promise<Report> {
    return this.#ask({});
  }

  kill(): void {
    this.#child?.kill('SIGKILL');
    this.#child = null;
  }

  #ask(order: Order): Promise<Report> {
    const child = this.#child;
    const { promise, resolve, reject } = Promise.withResolvers<Report>();
    const died = () => reject(new Error('the server has died'));
    const timer = setTimeout(() => reject(new Error('the server is stuck')), PATIENCE_MS);
    child.once('message', resolve).once('exit', died);
    child.send(order, (error) => error && died());
    return promise.finally(() => {
      clearTimeout(timer);
      child.off('message', resolve).off('exit', died);
    });
  }
}
