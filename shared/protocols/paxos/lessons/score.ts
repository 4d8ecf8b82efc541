/** Computes what the red army spent to keep the blue armies undecided, and what they lacked at the end. */
import type { GameEvent } from '../play/events.ts';
import { isProtocolEvent } from '../play/record.ts';
import { messengersStopped } from '#shared/learning/lessons/goals.ts';
import { advance, newReferee, type Referee } from '../referee.ts';
import type { RuleSettings } from '../settings.ts';
import { bitCount } from '../tally.ts';

export interface DelayScore {
  /** The number of messengers captured or delayed by then. Fewer is better. Holding one forever counts as a capture. */
  readonly stopped: number;
  readonly lack: QuorumShortfall;
}

/**
 * How close the blue armies came to a chosen time. `promises`: no officer held a quorum of promises for one ballot
 * number. `votes`: an officer did, but no quorum accepted under one ballot number. `most` is the highest count of those
 * promises or votes.
 */
export interface QuorumShortfall {
  readonly of: 'promises' | 'votes';
  readonly most: number;
  readonly quorum: number;
}

interface Played {
  readonly header: RuleSettings;
  /** In order. */
  readonly events: readonly GameEvent[];
}

/** Null if a time was chosen or the game was over before `least` milliseconds of game time. */
export function delayScoreOf({ header, events }: Played, least: number): DelayScore | null {
  if ((events.at(-1)?.at ?? 0) < least) return null;
  const referee = newReferee(header);
  for (const event of events) {
    if (event.at >= least) break;
    if (isProtocolEvent(event)) advance(referee, event);
    if (referee.chosen.length > 0) return null;
  }
  return { stopped: messengersStopped(events, least), lack: lackIn(referee) };
}

function lackIn({ officers, votes, quorum }: Referee): QuorumShortfall {
  const promises = most(officers.flatMap(({ proposer }) => [...proposer.promises.values()].map(({ size }) => size)));
  if (promises < quorum) return { of: 'promises', most: promises, quorum };
  const voted = [...votes.values()].flatMap((values) => [...values.values()].map(bitCount));
  return { of: 'votes', most: most(voted), quorum };
}

function most(counts: readonly number[]): number {
  return counts.reduce((one, other) => Math.max(one, other), 0);
}
