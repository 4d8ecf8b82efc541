import type { ChannelOptions } from 'birpc';

/** A worker as its page sees it, or the page as its worker sees it. */
interface OtherSide {
  postMessage(message: unknown): unknown;
  addEventListener(type: 'message', listener: (event: MessageEvent<unknown>) => void): void;
}

/** Carries the calls of birpc between a page and a worker. A call has no time limit: a slow answer is still right. */
export const rpcChannelTo = (other: OtherSide): ChannelOptions & { readonly timeout: number } => ({
  post: (message) => other.postMessage(message),
  on: (listener) => other.addEventListener('message', ({ data }) => void listener(data)),
  timeout: -1,
});
