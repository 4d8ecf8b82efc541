/** Computes the true state of a game, and what each player can deduce about it. It is the key for a `PollGuess`. */
import { playerHeader, type GameHeader } from '../../protocols/paxos/play/header.ts';
import { choosableValues } from '../../protocols/paxos/choosable.ts';
import { isDelivered } from '../../engine/game/message-log.ts';
import { knowledgeOf, allRounds, type Referee } from '../../protocols/paxos/referee.ts';
import { seatsOf, type Seat } from '../../engine/game/seats.ts';
import { deduce } from '../../protocols/paxos/questions/deductions.ts';
import { positionFromLetters } from '../../protocols/paxos/questions/knowledge.ts';
import type { GroundTruth, SeatDeduction } from './model.ts';

/** Runs a search for every seat, so call it only when a question is asked. */
export function groundTruthOf(referee: Referee, header: GameHeader): GroundTruth {
  const chosen = [...referee.chosenValues];
  const acceptors = referee.generals.map(({ acceptor }) => acceptor);
  const { values, open } = choosableValues(allRounds(referee), acceptors, referee.quorum);
  const possible = new Set([...chosen, ...values]);
  const seats = seatsOf(referee.settings.armies);
  const deduced = seats.map((seat) => [seat, deductionOf(referee, header, seat)] as const);
  return {
    chosen,
    open: open || possible.size > Math.max(1, chosen.length),
    known: seats.filter((seat) => chosen.some((value) => knowledgeOf(referee, seat).known.has(value))),
    told: seats.filter((seat) => chosen.some((value) => knowledgeOf(referee, seat).told.has(value))),
    ruledOut: deduced.filter(([, one]) => one.chosen === false).map(([seat]) => seat),
    deduced: Object.fromEntries(deduced.filter(([, one]) => one.chosen !== null || one.open !== null)),
  };
}

function deductionOf(referee: Referee, header: GameHeader, seat: Seat): SeatDeduction {
  const { messages } = referee;
  const letters = [...messages.letters.values()].filter(
    ({ id, from, to }) => from === seat || (to === seat && isDelivered(messages, id)),
  );
  const position = positionFromLetters(header, seat, letters, knowledgeOf(referee, seat));
  const announcers = letters.filter(({ kind, from }) => kind === 'announce' && from !== seat).map(({ from }) => from);
  return { ...deduce(position, playerHeader(header, seat)), toldBy: [...new Set(announcers)] };
}
