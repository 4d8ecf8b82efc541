/** The shortest game that fits a position, in which one unsafe move is the only mistake, and that ends badly. */
import { acceptorOf, acceptorsOf, armyOf, proposerOf } from '#shared/engine/game/seats.ts';
import { analyseGame } from '../../account/ballots.ts';
import { collect, giveOrders, lineFrom, play, replyTo, type Line } from '../../account/line.ts';
import { actsOf, searchAfter, splitPlans, type SearchState, type Round } from '../../account/split-search.ts';
import type { ProtocolEvent } from '../../events.ts';
import { judgeRecord } from '../../judge/judge.ts';
import type { Verdict } from '../../judge/verdict.ts';
import { highestNumberIn, isRequest, samePair, type Pair } from '../../letters.ts';
import { isProtocolEvent, type SessionRecord } from '../../play/record.ts';
import { sessionIndexOf } from '../../replay/session-index.ts';
import { subsets } from '../../tally.ts';
import { isGame, timesNamed, unnamedTime } from '../knowledge.ts';
import { findGame } from '../possible-games.ts';
import { TIMES, type PaxosSeatPosition } from '../question.ts';
import { FittingGame, hasLettersOf, headerFor, outlineOf, ownerOf } from './fitting-game.ts';
import { inRoundOrder, stamped } from './in-round-order.ts';
import { notebookIn, type Move } from './wrong-answer.ts';

export interface Harm {
  readonly record: SessionRecord;
  readonly verdict: Verdict;
  /** The seq of the unsafe move. */
  readonly seq: number;
}

/** The most rounds that a game may have besides those that the position implies. */
const MAX_NEW_ROUNDS = 2;

/** Null if the search finds none. It yields between its steps, so that a page can stay responsive. */
export function* harmOf(position: PaxosSeatPosition, move: Move): Generator<undefined, Harm | null> {
  const outline = outlineOf(position);
  const ballots = outline && findGame(outline);
  if (!isGame(ballots)) return null;
  const { line } = new FittingGame(position, ballots);
  const seq = line.events.length + 1;
  makeMove(line, position, move);
  const past = { header: headerFor(position), events: line.events };
  const refused = refusedProposalIn(position, move);
  for (const games of refused ? [[falseProof(past, position, move, refused)]] : splitsOf(past, position, move)) {
    for (const events of games) {
      const harm = confirmed(position, events, seq);
      if (harm !== null) return harm;
    }
    yield;
  }
  return null;
}

function makeMove(line: Line, { armies, seat }: PaxosSeatPosition, move: Move): void {
  if (move.type === 'answer') {
    const { request, reply, notebook } = move;
    play(line, { type: 'answered', by: request.to, re: request.id, notebook, reply });
    return;
  }
  const { n, value } = move;
  const from = proposerOf(armyOf(seat));
  for (const to of acceptorsOf(armies))
    play(line, { type: 'sent', letter: { id: `answer-${to}`, kind: 'accept', from, to, n, value } });
}

/** For each set of new rounds, smallest first, the games in which two times are chosen. */
function* splitsOf(
  past: SessionRecord,
  position: PaxosSeatPosition,
  move: Move,
): Generator<readonly (readonly ProtocolEvent[])[]> {
  const { seat } = position;
  const game = analyseGame(sessionIndexOf(past), judgeRecord(past));
  const { search, start: now } = searchAfter(game, past.events.length, TIMES);
  const letters = game.trails.map(({ letter }) => letter);
  // The student makes no further move as an officer, so their rounds have only the letters that are under way.
  const own = letters.filter(isRequest).filter(({ from }) => from === seat);
  const proposals = now.proposals.map((one) => {
    const stragglers = own.filter((letter) => letter.kind === 'accept' && samePair(letter, one));
    return one.officer === seat ? { ...one, stragglers } : one;
  });
  // Reports can tie without a second mistake only if the student has sent two times under one number.
  const allowsTies = move.type === 'propose' && proposals.filter(({ n }) => n === move.n).length > 1;
  // The search tries the first generals first, and a game is easier to read if the student's does no more than it must.
  const generals = search.generals.toSorted((a, b) => Number(a === seat) - Number(b === seat));
  const unused = unusedRounds(position, letters.map(highestNumberIn), game.ballots);
  for (let count = 0; count <= MAX_NEW_ROUNDS; count += 1) {
    for (const added of subsets(unused, count)) {
      const rounds = [...now.rounds.filter(({ officer }) => officer !== seat), ...added];
      const start: SearchState = { ...now, proposals, rounds };
      yield splitPlans({ ...search, generals, allowsTies }, start).map((steps) => {
        const line = lineFrom(past);
        for (const act of actsOf(start, steps)) play(line, act);
        return inRoundOrder(line.events.filter(isProtocolEvent), seat);
      });
    }
  }
}

/** Only the order of numbers matters, so this is one rival's number from each gap, and two above all the others. */
function unusedRounds(
  position: PaxosSeatPosition,
  named: readonly number[],
  begun: readonly { readonly n: number }[],
): readonly Round[] {
  const used = [...new Set([...named, ...begun.map(({ n }) => n)])].sort((a, b) => a - b);
  const rivalsAbove = (n: number): readonly number[] =>
    [n + 1, n + 2, n + 3].filter((one) => ownerOf(one, position) !== position.seat);
  const inGaps = used.flatMap((n, i) => rivalsAbove(used[i - 1] ?? 0).find((one) => one < n) ?? []);
  const numbers = [...inGaps.toReversed(), ...rivalsAbove(used.at(-1) ?? 0).slice(0, 2)];
  return numbers.map((n) => ({ officer: ownerOf(n, position), n, promises: [], held: [] }));
}

/** The real proposal that a general reports, although they refused it. It is as safe as any, so it can only fake a proof. */
function refusedProposalIn(position: PaxosSeatPosition, move: Move): Pair | null {
  const report = move.type === 'answer' && move.reply.kind === 'promise' ? move.reply.accepted : null;
  const isReal = position.letters.some((letter) => letter.kind === 'accept' && samePair(letter, report));
  return isReal && (report?.n ?? 0) > (notebookIn(position).accepted?.n ?? 0) ? report : null;
}

/** Just too few generals accept the `refused` proposal, and the false report completes an officer's proof of it. */
function falseProof(
  past: SessionRecord,
  position: PaxosSeatPosition,
  move: Move,
  refused: Pair,
): readonly ProtocolEvent[] {
  const line = lineFrom(past);
  const { n } = move.type === 'answer' ? move.request : move;
  const you = acceptorOf(armyOf(position.seat));
  const others = acceptorsOf(position.armies).filter((general) => general !== you);
  const voters = others.slice(0, line.referee.quorum - 1);
  const majority = [you, ...others.slice(voters.length)];
  for (const general of voters) replyTo(line, ownerOf(refused.n, position), general, refused.n, refused.value);
  const fooled = ownerOf(n, position);
  collect(line, fooled, [you, ...voters], n);
  const next = ownerOf(n + 1, position);
  collect(line, next, majority, n + 1);
  collect(line, next, majority, n + 1, notebookIn(position).accepted?.value ?? unnamedTime(timesNamed(position)));
  giveOrders(line, fooled, next);
  return line.events.filter(isProtocolEvent);
}

/** Null unless the judge finds harm, and no broken rule but in the event that is still stamped `move` and what followed from it. */
function confirmed(position: PaxosSeatPosition, events: readonly ProtocolEvent[], move: number): Harm | null {
  if (!hasLettersOf(position, events)) return null;
  const { seat } = position;
  const seq = events.findIndex((event) => event.seq === move) + 1;
  const record = { header: headerFor(position), events: stamped(events) };
  const verdict = judgeRecord(record);
  const { violations, outcome, blame, battle } = verdict;
  const isOnlyMistake = violations.every((one) => one.seq === seq || (one.seq > seq && one.by === seat && !one.root));
  const isSplit = outcome === 'broken' && blame.every((one) => one.seq === seq);
  const isAlone = new Set(battle.armies.flatMap(({ value }) => value ?? [])).size > 1;
  return violations[0]?.seq === seq && isOnlyMistake && (isSplit || isAlone) ? { record, verdict, seq } : null;
}
