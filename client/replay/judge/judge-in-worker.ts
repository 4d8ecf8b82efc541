import { createBirpc, type BirpcReturn } from 'birpc';
import { channelTo } from '../../platform/browser/worker-channel.ts';
import type { JudgeWorker } from './judge.worker.ts';
import type { JudgeElsewhere } from './judged-files.svelte.ts';

function startWorker(): BirpcReturn<JudgeWorker> {
  const worker = new Worker(new URL('./judge.worker.ts', import.meta.url), { type: 'module' });
  const calls = createBirpc<JudgeWorker>({}, channelTo(worker));
  worker.addEventListener('error', () => {
    worker.terminate();
    calls.$close();
  });
  return calls;
}

/** Judges in a worker. If the worker dies, its open calls fail, and the next call starts a new one. */
export function judgeInWorker(): JudgeElsewhere {
  let worker: BirpcReturn<JudgeWorker> | null = null;
  return async (content) => {
    if (worker === null || worker.$closed) worker = startWorker();
    const judged = await worker.judgeFile(content);
    if (judged === null) throw new Error('the judge failed');
    return judged;
  };
}
