/** Judges games in a thread of its own: a long game holds up nobody who plays. */
import type { JudgeGame, JudgedGame } from '../../shared/host/base/judge-game.ts';
import { Worker } from 'node:worker_threads';

export interface JudgeQuestion {
  readonly id: number;
  readonly text: string;
}

export interface JudgeAnswer {
  readonly id: number;
  readonly judged: JudgedGame;
}

/** The thread begins with the first game, and again after it has broken down. It ends with the process. */
export function judgeInThread(): JudgeGame {
  const waiting = new Map<number, (judged: JudgedGame | null) => void>();
  let worker: Worker | null = null;
  let last = 0;

  function start(): Worker {
    const started = new Worker(new URL('./judge-thread.mjs', import.meta.url));
    started.on('message', ({ id, judged }: JudgeAnswer) => {
      waiting.get(id)?.(judged);
      waiting.delete(id);
    });
    started.on('error', () => {
      worker = null;
      for (const resolve of waiting.values()) resolve(null);
      waiting.clear();
    });
    // A server that stops does not wait for a judge.
    started.unref();
    return started;
  }

  return (text) =>
    new Promise((resolve) => {
      last += 1;
      waiting.set(last, resolve);
      worker ??= start();
      worker.postMessage({ id: last, text } satisfies JudgeQuestion);
    });
}
