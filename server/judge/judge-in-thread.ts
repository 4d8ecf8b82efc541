/** Judges games and designs in worker threads, so that a long game or search delays no player. */
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { createBirpc, type BirpcReturn } from 'birpc';
import type { JudgeGame } from '#shared/host/base/judge-game.ts';
import { threadChannel } from '../system/thread-channel.ts';
import type { JudgeDesign } from './design-checks.ts';
import type { JudgeThread } from './judge-thread.ts';

/** The thread's file ends in `.ts` in the source, and in `.js` in the build, as this one does. */
const THREAD = new URL(`./judge-thread${path.extname(import.meta.filename)}`, import.meta.url);

export function judgeInThread(): JudgeGame {
  const thread = lazyThread();
  return (text) =>
    thread()
      .judgeGame(text)
      .catch(() => null);
}

/** Designs have a thread of their own, so that no verdict waits for a search. */
export function judgeDesignsInThread(): JudgeDesign {
  const thread = lazyThread();
  return (item, design) => thread().judgeDesign(item, design);
}

/** The thread starts with the first call, and again after a crash. It ends with the process. */
function lazyThread(): () => BirpcReturn<JudgeThread> {
  let thread: BirpcReturn<JudgeThread> | null = null;

  function start(): BirpcReturn<JudgeThread> {
    const worker = new Worker(THREAD);
    const calls = createBirpc<JudgeThread>({}, threadChannel(worker));
    worker.on('error', () => calls.$close());
    // A server that stops does not wait for a judge.
    worker.unref();
    return calls;
  }

  return () => {
    if (thread === null || thread.$closed) thread = start();
    return thread;
  };
}
