/**
 * Back-off in a campaign. A ballot takes five hand-offs between people, so officers start one after another, and each
 * retry waits for the rivals' turns. The waits depend only on the officer's own letters, and so reveal nothing.
 */
import type { NightRules } from '../../engine/game/header.ts';
import { armyOf, type Seat } from '../../engine/game/seats.ts';
import type { SentLetter } from '../../protocols/paxos/events.ts';
import type { PlayerCommand } from '../../protocols/paxos/play/commands.ts';

/** How long officers must wait, so that they don't drown the generals in letters. */
export interface BackOff {
  /** When each officer may start its first ballot, army 1 first. Null for a bot that leaves the night to people. */
  readonly starts: readonly (number | null)[];
  /** The time that each officer gets for a later ballot before the next one may outbid it. */
  readonly turn: number;
  /** The wait before the same letter may be sent again. */
  readonly resend: number;
}

export const backOffIn = ({ campaign }: BackOffSender['header']): BackOff | undefined => campaign?.backOff;

/** When one seat sent what, in game time. */
export interface SendTimes {
  /** The first prepare under each number. */
  readonly ballots: Map<number, number>;
  /** The last sending of each letter, by `keyOf`. */
  readonly letters: Map<string, number>;
}

export const newSendTimes = (): SendTimes => ({ ballots: new Map(), letters: new Map() });

const keyOf = (kind: string, to: Seat, content: object): string =>
  [kind, to, 'n' in content ? content.n : '', 'value' in content ? content.value : ''].join(' ');

export function noteSendTime({ ballots, letters }: SendTimes, letter: SentLetter, at: number): void {
  if (letter.kind === 'prepare' && !ballots.has(letter.n)) ballots.set(letter.n, at);
  letters.set(keyOf(letter.kind, letter.to, letter), at);
}

export interface BackOffSender {
  readonly header: { readonly armies: number; readonly campaign?: NightRules & { readonly backOff?: BackOff } };
  readonly seat: Seat;
  readonly sendings: SendTimes;
}

/** The game time from which this move is allowed. Only a new ballot or a repeated letter ever has to wait. */
export function earliestMoveTime(sender: BackOffSender, command: PlayerCommand): number {
  const { header, sendings } = sender;
  const backOff = backOffIn(header);
  if (backOff === undefined || !('to' in command)) return 0;
  if (command.type === 'prepare' && !sendings.ballots.has(command.n)) return nextBallotAt(sender);
  const sent = command.to.flatMap((to) => sendings.letters.get(keyOf(command.type, to, command)) ?? []);
  return sent.length === 0 ? 0 : Math.max(...sent) + backOff.resend;
}

/** When this officer may start its next ballot. First ballots overlap, to create a rivalry. Later ones take turns if on time. */
export function nextBallotAt({ header, seat, sendings: { ballots } }: BackOffSender): number {
  const { starts = [], turn = 0 } = backOffIn(header) ?? {};
  const rivals = starts.filter((start) => start !== null);
  const last = rivals.at(-1) ?? 0;
  // A latecomer goes last if they take over from a bot that had no start time.
  const start = starts[armyOf(seat) - 1] ?? last + turn;
  if (ballots.size === 0) return start;
  const place = rivals.filter((other) => other <= start).length;
  const wait = ballots.size === 1 ? Math.max(0, last - start) + turn * place : turn * rivals.length;
  return Math.max(...ballots.values()) + wait;
}
