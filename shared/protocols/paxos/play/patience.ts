/**
 * How long an officer waits before it tries a higher number, in a game with people. The wait adapts to the speed of
 * letters and people, and gives another officer time to finish. Each army has a different wait, which ends proposer
 * duels.
 */
import { armyOf, quorumOf } from '#shared/engine/game/seats.ts';
import { isNight, isVersus } from '#shared/engine/game/mode.ts';
import type { PlayerView } from './view.ts';

/** All waits here are game time in ms. The minimum is long because a fast responder may still write slowly. */
const LEAST_WAIT = 120_000;
/** The minimum wait if no general has answered. The letters may be lost, or their addressees may be idle. */
const SILENCE = 60_000;
/** The cap on the wait. One late answer from an absent player must not slow all later attempts. */
const LONGEST_WAIT = 240_000;
/** Promises, acceptances and the announcement each take about as long as a reply. */
const REPLIES_TO_FINISH = 3;
/** Each army waits longer than the previous one by this fraction of the base wait. */
const STAGGER = 0.25;

/** In a night, a bot covers for an idle player, so this much silence means that a letter was lost. */
const NIGHT_SILENCE = 65_000;
/** In a night or a battle, each army backs off this much longer than the previous one after a rejection. */
const BACKOFF = 20_000;

/** How long a general who has been told the time waits for their officer, if that is a person, to give the order. */
export const waitForOrder = (header: PlayerView['header']): number => (isVersus(header) ? FRIEND.order : 15_000);

export function patienceOf(view: PlayerView): number {
  const { seat, slowestReply, header } = view;
  if (isNight(header)) return patienceInNight(view);
  const least = isUnanswered(view) ? SILENCE : LEAST_WAIT;
  const wait = Math.min(LONGEST_WAIT, Math.max(least, slowestReply * REPLIES_TO_FINISH));
  return wait * (1 + STAGGER * (armyOf(seat) - 1));
}

function patienceInNight(view: PlayerView): number {
  return untilLastLetter(view) + (isRefused(view) ? BACKOFF * (armyOf(view.seat) - 1) : NIGHT_SILENCE);
}

/** An officer who is outbid by a bot can retry at once. People back off for longer after each round, which ends a duel. */
export function patienceInBattle(view: PlayerView, hasRivalPerson: boolean): number {
  const start = lastProgressAt(view) - view.lastSentAt;
  if (isVersus(view.header)) return start + patienceWithFriend(view, hasRivalPerson);
  if (view.header.cunning) return start + patienceWithCunning(view);
  if (!isRefused(view)) return start + Math.max(SILENCE, waitForSlowGenerals(view));
  const turns = armyOf(view.seat) + view.proposer.prepared.size - 1;
  return hasRivalPerson ? start + BACKOFF * turns : 0;
}

/** When the round last made progress. Resends don't count, nor do replies that are repeated, stale or too late. */
function lastProgressAt(view: PlayerView): number {
  const replies = [...view.received.values()]
    .filter(({ letter }) => 're' in letter && letter.n === view.proposer.highest)
    .filter(
      ({ letter: { from, kind } }, i, all) =>
        all.findIndex(({ letter }) => letter.from === from && letter.kind === kind) === i,
    );
  return Math.max(view.asked.at, roundRefusedAt(view) ?? replies.at(-1)?.firstAt ?? 0);
}

/**
 * The waits when a person plays the red army, which sets a deadline. A prompt reply takes about 9 seconds, most of it in walks, and
 * the rest of a rival's round about half as long again.
 */
export const FRIEND = { silence: 9000, rival: 15_000, stagger: 3000, order: 5000 };

/** Against a friend: whether replies to the officer's last letters may still be under way, and could complete the round. */
export function awaitsReplies(view: PlayerView, now: number): boolean {
  return isVersus(view.header) && now < view.lastSentAt + FRIEND.silence && !isRefused(view);
}

function patienceWithFriend(view: PlayerView, hasRivalPerson: boolean): number {
  if (!isRefused(view)) return FRIEND.silence;
  return hasRivalPerson ? FRIEND.rival + FRIEND.stagger * (armyOf(view.seat) - 1) : 0;
}

/** How long to wait for the other replies after one refusal, and after none. */
const CUNNING = { outbid: 10_000, silence: 30_000 };
/** The cunning red army lets one round through at a time, so nobody backs off for this many rounds. */
const FREE_ROUNDS = 4;
/** Capped because the cunning red army holds a refused officer's turn open for less than a minute. */
const LONGEST_BACK_OFF = 20_000;

function patienceWithCunning(view: PlayerView): number {
  const { proposer, highestSeen, asked, seat } = view;
  const extraRounds = Math.max(0, proposer.prepared.size - FREE_ROUNDS);
  const backOff = Math.min(LONGEST_BACK_OFF, extraRounds * CUNNING.outbid * armyOf(seat));
  if (isRefused(view)) return backOff;
  if (highestSeen > proposer.highest) return backOff + CUNNING.outbid;
  const slowestReply = Math.max(asked.slowestReply, lastProgressAt(view) - asked.at);
  return backOff + Math.max(CUNNING.silence, Math.min(SILENCE, slowestReply), waitForSlowGenerals(view));
}

/**
 * The wait for slow generals: twice as long as a majority last took to reply, if that exceeded the usual wait, or else 0.
 * Without it, each new round would preempt the one that they are still answering. Only replies from before the officer's
 * request count.
 */
function waitForSlowGenerals({ received, sentAt, asked, header }: PlayerView): number {
  const took = new Map<number, number>();
  for (const { letter, firstAt } of received.values()) {
    if ('re' in letter && firstAt <= asked.at)
      took.set(armyOf(letter.from), firstAt - (sentAt.get(letter.re) ?? firstAt));
  }
  const majority = [...took.values()].sort((a, b) => a - b)[quorumOf(header.armies) - 1] ?? 0;
  return majority > SILENCE ? 2 * majority : 0;
}

/** A wait restarts with every letter, because the generals may be working through a queue. */
function untilLastLetter({ received, lastSentAt }: PlayerView): number {
  return Math.max(0, ([...received.values()].at(-1)?.firstAt ?? 0) - lastSentAt);
}

function isUnanswered({ received, proposer }: PlayerView): boolean {
  for (const { letter } of received.values()) if ('n' in letter && letter.n === proposer.highest) return false;
  return true;
}

/** True if so many generals rejected the last ballot number that it cannot reach a quorum. */
export const isRefused = (view: PlayerView): boolean => roundRefusedAt(view) !== null;

export function roundRefusedAt({ received, proposer, header }: PlayerView): number | null {
  const refusing = new Set<number>();
  for (const { letter, firstAt } of received.values()) {
    if (letter.kind === 'reject' && letter.n === proposer.highest) refusing.add(armyOf(letter.from));
    if (refusing.size > header.armies - quorumOf(header.armies)) return firstAt;
  }
  return null;
}
