import type { MessagePort, Worker } from 'node:worker_threads';
import type { ChannelOptions } from 'birpc';

/** Carries the calls of birpc to another thread. A call has no time limit: a slow answer is still right. */
export const threadChannel = (thread: Worker | MessagePort): ChannelOptions & { readonly timeout: number } => ({
  post: (message) => thread.postMessage(message, []),
  on: (listener) => void thread.on('message', listener),
  timeout: -1,
});
