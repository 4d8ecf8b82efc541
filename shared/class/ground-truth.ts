/** Computes the true state of a game and who can know it. It gives the correct answers for a `Guess`. */
import type { Stage } from '../game/script.ts';
import { acceptorOf, armyOf, isProposer, proposersOf, seatsOf, type Proposer, type Seat } from '../paxos/seats.ts';
import { choosable } from '../paxos/choosable.ts';
import { generalIn, knowledgeOf, officerIn, roundsIn, type Referee } from '../paxos/referee.ts';
import type { GroundTruth } from './events.ts';

/** `stage`: the lesson's scripts for the seats. */
export function groundTruthOf(referee: Referee, stage: Stage): GroundTruth {
  const chosen = [...referee.chosenValues];
  const acceptors = referee.generals.map(({ acceptor }) => acceptor);
  const { values, open } = choosable(roundsIn(referee), acceptors, referee.quorum);
  const seats = seatsOf(referee.settings.armies);
  return {
    chosen,
    open: open || [...values].some((value) => !referee.chosenValues.has(value)),
    known: seats.filter((seat) => chosen.some((value) => knowledgeOf(referee, seat).known.has(value))),
    told: seats.filter((seat) => chosen.some((value) => knowledgeOf(referee, seat).told.has(value))),
    ruledOut: seats.filter((seat) => canRuleOut(referee, stage, seat)),
  };
}

/**
 * Whether this player can know that no time is chosen. Letters show what others did earlier, never what they did since.
 * So the player's army must be necessary for any choice. The player must also see that this army has not done its part.
 */
function canRuleOut(referee: Referee, stage: Stage, seat: Seat): boolean {
  const { settings, quorum } = referee;
  if (settings.letters === 'announcements') return true;
  if (isProposer(seat) && isAlone(seat, stage, settings.armies))
    return officerIn(referee, seat).proposer.accepts.size === 0;
  if (settings.armies > quorum || (isProposer(seat) && settings.tent === 'separate')) return false;
  return generalIn(referee, acceptorOf(armyOf(seat))).acceptor.votes.size === 0;
}

/** Whether the lesson makes all other officers only wait. */
function isAlone(officer: Proposer, stage: Stage, armies: number): boolean {
  return proposersOf(armies).every(
    (other) => other === officer || (stage[other]?.then === 'rest' && (stage[other].cues ?? []).length === 0),
  );
}
