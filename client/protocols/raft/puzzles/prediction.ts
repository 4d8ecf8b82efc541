/** What a student predicts about a repair. Each faulty line has its own question, and the repaired rules give the answer. */
import { game, isEligible, voteRequestOf } from '#shared/protocols/raft/moves.ts';
import {
  GENERALS,
  moveId,
  NAMES,
  toOtherAddressee,
  type Challenge,
  type Delivery,
  type Id,
  type Log,
  type RaftPosition,
} from '#shared/protocols/raft/position.ts';
import { puzzles } from '#shared/protocols/raft/puzzles.ts';
import type { MovePrediction } from '#client/learning/puzzles/kit.ts';
import { m } from '#messages';
import { listed, sentences } from '#client/ui/words/text.ts';
import { faultyLine, hasSameEffectUnder } from './plan.ts';
import {
  entriesErasedBy,
  letterTextParams,
  lastTurn,
  letterSourceLog,
  moveEffectWords,
  placesIn,
  type PlayedTurn,
} from './words.ts';

const namesOf = (ids: readonly Id[]): string =>
  ids.length === 0 ? m.raft_predict_nobody() : listed(ids.map((id) => NAMES[id]));

function tapped(ids: readonly Id[]): Pick<MovePrediction, 'options' | 'answer' | 'isTapped'> {
  const groups = Array.from({ length: 2 ** GENERALS.length }, (_, bits) => GENERALS.filter((id) => bits & (1 << id)));
  return { isTapped: true, options: groups.map(namesOf), answer: namesOf(ids) };
}

/** The options are sorted by length, so that their order gives nothing away. */
function amongLogs(answer: Log, others: readonly Log[]): Pick<MovePrediction, 'options' | 'answer'> {
  const wordsOf = (log: Log): string => placesIn(log) || m.raft_predict_nothing();
  const logs = [...others, answer].toSorted((a, b) => a.length - b.length);
  return { options: [...new Set(logs.map(wordsOf))], answer: wordsOf(answer) };
}

function afterMove({ before, move }: PlayedTurn, question: string): string {
  const event =
    'at' in move
      ? m.raft_predict_power({ kind: move.kind, who: NAMES[move.at] })
      : m.raft_predict_letter(letterTextParams(before, move));
  return sentences([event, question]);
}

/** The generals who would refuse this letter if it were addressed to them. */
function refusersOf({ challenge, before }: PlayedTurn, letter: Delivery): readonly Id[] {
  return GENERALS.filter(
    (to) => to !== letter.from && game.play(challenge, before, { ...letter, to }).refusal !== null,
  );
}

/** Outlines the letter on its way to both others. */
const toBoth = (letter: Delivery): string => [letter, toOtherAddressee(letter)].map(moveId).join(' ');

function whoLeads(turn: PlayedTurn, { from, to }: Delivery): MovePrediction {
  const ids = GENERALS.filter((id) => turn.after.generals[id].role === 'leader');
  return {
    ...tapped(ids),
    question: afterMove(turn, m.raft_predict_leaders()),
    outcome: sentences([
      moveEffectWords(turn, faultyLine(turn.challenge) === 'count' ? from : to),
      m.raft_predicted_leaders({ names: namesOf(ids), count: ids.length }),
    ]),
  };
}

function whoRefuses(turn: PlayedTurn, letter: Delivery): MovePrediction {
  const ids = refusersOf(turn, letter);
  return {
    ...tapped(ids),
    move: toBoth(letter),
    question: m.raft_predict_refusers(letterTextParams(turn.before, letter)),
    outcome: m.raft_predicted_refusers({ names: namesOf(ids), term: letter.term }),
  };
}

function whoCouldWin({ challenge: { plan }, before: { generals } }: PlayedTurn, letter: Delivery): MovePrediction {
  const { from } = letter;
  const backersOf = (id: Id): readonly Id[] =>
    GENERALS.filter((voter) => voter !== id && isEligible(plan.whom, voteRequestOf(generals[id]), generals[voter]));
  const ids = GENERALS.filter((id) => 1 + backersOf(id).length >= Number(plan.need));
  return {
    ...tapped(ids),
    move: toBoth(letter),
    question: m.raft_predict_winners(),
    outcome: m.raft_predicted_winners({
      names: namesOf(ids),
      count: backersOf(from).length,
      backers: namesOf(backersOf(from)),
      who: NAMES[from],
    }),
  };
}

function howManyVotes(turn: PlayedTurn, letter: Delivery): MovePrediction {
  const who = NAMES[letter.from];
  const count = GENERALS.length - refusersOf(turn, letter).length;
  return {
    move: toBoth(letter),
    question: m.raft_predict_votes({ who }),
    options: GENERALS.map((id) => String(id + 1)),
    answer: String(count),
    outcome: sentences([m.raft_predicted_votes({ count }), moveEffectWords(turn, letter.to)]),
  };
}

function whichLog(turn: PlayedTurn, letter: Delivery): MovePrediction {
  const { to, step } = letter;
  const { log } = turn.before.generals[to];
  const sent = letterSourceLog(turn.before, letter).slice(0, step);
  return {
    ...amongLogs(turn.after.generals[to].log, [log, [...log.slice(0, step - 1), ...sent.slice(-1)], sent]),
    question: afterMove(turn, m.raft_predict_log({ who: NAMES[to] })),
    outcome: moveEffectWords(turn, to),
  };
}

function whatIsLost(turn: PlayedTurn, { to, step }: Delivery): MovePrediction {
  const { log } = turn.before.generals[to];
  const erased = entriesErasedBy(turn, to);
  return {
    ...amongLogs(erased, [[], log.slice(step), log.slice(step - 1)]),
    question: afterMove(turn, m.raft_predict_loss({ who: NAMES[to] })),
    outcome: sentences([moveEffectWords(turn, to), erased.length === 0 ? m.raft_predicted_no_loss() : '']),
  };
}

const marches = ({ before, after }: PlayedTurn, id: Id): boolean =>
  after.generals[id].route.length > before.generals[id].route.length;

function howFar(turn: PlayedTurn, id: Id): MovePrediction {
  const waits = m.raft_predict_waits();
  const goes = m.raft_predict_goes();
  return {
    question: afterMove(turn, m.raft_predict_order({ who: NAMES[id] })),
    options: [m.raft_predict_nothing(), waits, goes],
    answer: marches(turn, id) ? goes : waits,
    outcome: moveEffectWords(turn, id),
  };
}

function whetherMarches(turn: PlayedTurn, id: Id): MovePrediction {
  const yes = m.raft_predict_yes();
  const no = m.raft_predict_no();
  return {
    question: afterMove(turn, m.raft_predict_march({ who: NAMES[id] })),
    options: [yes, no],
    answer: marches(turn, id) ? yes : no,
    outcome: moveEffectWords(turn, id),
  };
}

function whatIsForgotten(turn: PlayedTurn, id: Id): MovePrediction {
  const nothing = m.raft_predict_nothing();
  const vote = m.raft_predict_its_vote();
  const entries = m.raft_predict_its_entries();
  const keepsVote = turn.before.generals[id].votedFor === turn.after.generals[id].votedFor;
  const answer = !keepsVote ? vote : entriesErasedBy(turn, id).length > 0 ? entries : nothing;
  return {
    question: afterMove(turn, m.raft_predict_loss({ who: NAMES[id] })),
    options: [vote, entries, nothing],
    answer,
    outcome: answer === nothing ? m.raft_predicted_no_loss() : moveEffectWords(turn, id),
  };
}

/** Null if the faulty line doesn't affect this kind of move. */
function questionOn(turn: PlayedTurn): MovePrediction | null {
  const { challenge, move } = turn;
  const line = faultyLine(challenge);
  if ('at' in move) {
    if (move.kind === 'raid') return whatIsForgotten(turn, move.at);
    return move.kind === 'order' ? howFar(turn, move.at) : null;
  }
  if (move.kind === 'request') {
    if (line !== 'whom') return whoLeads(turn, move);
    // Two puzzles in a row repair this line, so each gets a different question.
    return (challenge.puzzle === 'longest-log' ? howManyVotes : whoCouldWin)(turn, move);
  }
  if (line === 'stale') return whoRefuses(turn, move);
  if (line === 'clear') return whatIsForgotten(turn, move.to);
  if (move.kind === 'march') return whetherMarches(turn, move.to);
  if (line === 'commit' || line === 'quorum') return whetherMarches(turn, move.from);
  return (line === 'check' ? whichLog : whatIsLost)(turn, move);
}

/** Asks about the move that the repair changes, or else about one that the right repair would have changed. */
export function predictionOf(
  challenge: Challenge,
  positions: readonly RaftPosition[],
  isTurningPoint: boolean,
): MovePrediction | null {
  const turn = lastTurn(challenge, positions);
  if (turn === null || challenge.puzzle === undefined) return null;
  if (!isTurningPoint && hasSameEffectUnder(turn, puzzles.repaired(challenge, challenge.puzzle).plan)) return null;
  const question = questionOn(turn);
  return question && { move: moveId(turn.move), ...question };
}
