/** Finds out how long a server keeps another client waiting. */
import { setTimeout } from 'node:timers/promises';
import { io } from 'socket.io-client';

/** Milliseconds between two requests. */
const PROBE_MS = 25;

/** Sends small requests until the result is called, which gives the longest that one of them took. */
export async function probe(
  origin: string,
  version: number,
  credential: { readonly code: string; readonly token: string },
): Promise<() => Promise<number>> {
  const socket = io(origin, { auth: { version }, transports: ['websocket'], forceNew: true });
  await socket.emitWithAck('enterClass', credential);
  const state = { isOn: true, longest: 0 };
  async function ask(): Promise<void> {
    while (state.isOn) {
      const sent = performance.now();
      await socket.emitWithAck('lesson', { lesson: 'none' });
      state.longest = Math.max(state.longest, performance.now() - sent);
      await setTimeout(PROBE_MS);
    }
  }
  const asking = ask();
  return async () => {
    state.isOn = false;
    await asking;
    socket.disconnect();
    return state.longest;
  };
}
