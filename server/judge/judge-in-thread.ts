/** Judges games in a worker thread, so that a long game delays no player. */
import { Worker } from 'node:worker_threads';
import { createBirpc, type BirpcReturn } from 'birpc';
import type { JudgeGame } from '../../shared/host/base/judge-game.ts';
import { channelTo } from '../system/thread-channel.ts';
import type { JudgeThread } from './judge-thread.ts';

/** The thread starts with the first game, and again after a crash. It ends with the process. */
export function judgeInThread(): JudgeGame {
  let thread: BirpcReturn<JudgeThread> | null = null;

  function start(): BirpcReturn<JudgeThread> {
    const worker = new Worker(new URL('./judge-thread.mjs', import.meta.url));
    const calls = createBirpc<JudgeThread>({}, channelTo(worker));
    worker.on('error', () => calls.$close());
    // A server that stops does not wait for a judge.
    worker.unref();
    return calls;
  }

  return (text) => {
    if (thread === null || thread.$closed) thread = start();
    return thread.judgeGame(text).catch(() => null);
  };
}
