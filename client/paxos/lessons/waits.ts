/** What an officer may repeat, and how long a campaign's back-off keeps them waiting. */
import type { Acceptor } from '../../../shared/game/seats.ts';
import { isRequest } from '../../../shared/paxos/letters.ts';
import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
import type { PlayerView } from '../../../shared/paxos/play/view.ts';

/** Seconds from `now` until the game time `at`. Zero once it has come, and infinite if the night ends first. */
export function secondsUntil({ header }: PlayerView, at: number, now: number): number {
  if (at <= now) return 0;
  return at >= (header.campaign?.ends ?? Infinity) ? Infinity : Math.ceil((at - now) / 1000);
}

/** Those of `generals` who haven't answered the last request. */
export function silentOf({ sent, received }: PlayerView, generals: readonly Acceptor[]): readonly Acceptor[] {
  const last = sent.findLast(isRequest);
  const asks = sent.filter((letter) => letter.kind === last?.kind && letter.n === last.n);
  const replies = [...received.values()].filter(
    ({ letter }) => 're' in letter && asks.some(({ id }) => id === letter.re),
  );
  return generals.filter((general) => !replies.some(({ letter }) => letter.from === general));
}

/** The last request again. Null if there was none, or nobody is to get it. */
export function resendTo({ sent }: PlayerView, to: readonly Acceptor[]): PlayerCommand | null {
  const last = sent.findLast(isRequest);
  if (last === undefined || to.length === 0) return null;
  const { n } = last;
  return last.kind === 'prepare' ? { type: 'prepare', to, n } : { type: 'accept', to, n, value: last.value };
}
