import type { BirpcReturn } from 'birpc';
import type { JudgeResult } from '#shared/engine/judge/judge.ts';
import { untilReachable } from '../../platform/browser/reachable.ts';
import { startWorkerRpc } from '../../platform/browser/worker-calls.ts';
import type { JudgeWorker } from './judge.worker.ts';
import script from './judge.worker.ts?worker&url';

const ATTEMPTS = 3;

/** Judges in a worker. If the worker dies, its open calls fail, and the next call starts a new one. */
export function judgeInWorker(): (content: Blob | string) => Promise<JudgeResult> {
  let current: BirpcReturn<JudgeWorker> | null = null;
  return async (content) => {
    for (let attempt = 1; attempt <= ATTEMPTS; attempt += 1) {
      if (current === null || current.$closed) current = startWorkerRpc<JudgeWorker>(script, {});
      const worker = current;
      const judged = await worker.judgeFile(content);
      if (judged === null) break;
      if (judged !== 'unloaded') return judged;
      // That worker may never retry the import. It is left to finish its other calls.
      if (current === worker) current = null;
      await untilReachable();
    }
    throw new Error('the judge failed');
  };
}
