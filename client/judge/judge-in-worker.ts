import type { Judged } from '../../shared/judge/judge.ts';
import type { JudgeElsewhere } from './judged-files.svelte.ts';
import type { Answer, Question } from './worker-messages.ts';

interface Waiting {
  readonly resolve: (judged: Judged) => void;
  readonly reject: (reason: Error) => void;
}

/** A judge that works in a worker of its own; a worker that dies fails what it was asked, and the next gets a new one. */
export function judgeInWorker(): JudgeElsewhere {
  const waiting = new Map<number, Waiting>();
  let worker: Worker | null = null;
  let lastId = 0;

  function startWorker(): Worker {
    const started = new Worker(new URL('./judge.worker.ts', import.meta.url), { type: 'module' });
    started.addEventListener('message', ({ data }: MessageEvent<Answer>) => {
      const asker = waiting.get(data.id);
      waiting.delete(data.id);
      if (data.judged) asker?.resolve(data.judged);
      else asker?.reject(new Error('the judge broke down'));
    });
    started.addEventListener('error', () => {
      worker = null;
      started.terminate();
      for (const { reject } of waiting.values()) reject(new Error('the worker died'));
      waiting.clear();
    });
    return started;
  }

  return (content) =>
    new Promise((resolve, reject) => {
      lastId += 1;
      waiting.set(lastId, { resolve, reject });
      worker ??= startWorker();
      worker.postMessage({ id: lastId, content } satisfies Question);
    });
}
