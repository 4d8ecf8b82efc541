import { createBirpc, type BirpcReturn } from 'birpc';
import { loadWorker } from './assets.ts';
import { rpcChannelTo } from './worker-channel.ts';

/** Starts a worker, which may call `own`. Calls to it wait while it loads. If it dies, they fail, and `$closed` is set. */
export function startWorkerRpc<Remote extends object, Own extends object = Record<string, never>>(
  script: string,
  own: Own,
): BirpcReturn<Remote, Own> {
  const loading = loadWorker(script).then((worker) => {
    worker.addEventListener('error', () => {
      worker.terminate();
      calls.$close();
    });
    return worker;
  });
  const calls: BirpcReturn<Remote, Own> = createBirpc<Remote, Own>(
    own,
    rpcChannelTo({
      postMessage: (message) => loading.then((worker) => worker.postMessage(message)),
      addEventListener: (type, listener) => void loading.then((worker) => worker.addEventListener(type, listener)),
    }),
  );
  return calls;
}
