/** The corrected game, judged by the second referee (SPEC.md, "The corrected game"). */
import { isDeepStrictEqual as same } from 'node:util';
import { writeRecord } from '#shared/engine/game/record.ts';
import type { CorrectedGame } from '#shared/engine/replay/diagnosis.ts';
import { recordOfLine, sideLineOf } from '#shared/engine/replay/side-line.ts';
import { accountOf, type Account } from '#shared/protocols/paxos/account/account.ts';
import { gameWithout } from '#shared/protocols/paxos/account/corrected-game.ts';
import type { Mistake } from '#shared/protocols/paxos/account/mistakes.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { readRecord, type SessionRecord } from '#shared/protocols/paxos/play/record.ts';
import { sessionIndexOf } from '#shared/protocols/paxos/replay/session-index.ts';
import { letterIn } from '../naive/history.ts';
import { violationsOf } from '../naive/referee.ts';
import type { Violation } from '../naive/violation.ts';
import { factsOf, isSameSet, moverOf, type Facts } from './facts.ts';
import { slipsOf } from './grades.ts';
import type { Statements } from './statement.ts';

export interface Correction {
  /** The mistake that the reader asked about. */
  readonly asked?: Mistake;
  readonly game: CorrectedGame<Mistake, SessionRecord> | null;
}

const isWrong = ({ severity }: Violation): boolean => severity === 'unsafe' || severity === 'belief';

export function* correctionStatements(played: Facts, account: Account, { asked, game }: Correction): Statements {
  const wanted = [...(account.failure?.causes ?? []), ...(asked ? [asked] : [])];
  yield ['There is a corrected game exactly if there is something to correct', (game !== null) === wanted.length > 0];
  if (game === null) return;
  const listed = [...game.corrected, ...game.others];
  const facts = factsOf(game.record);
  yield ['It corrects the causes, and the move that was asked about', isSameSet(game.corrected, wanted)];
  const start = Math.min(...listed.map(({ seq }) => seq));
  const opening = ({ record }: Facts): unknown => record.events.filter(({ seq }) => seq < start);
  yield ['It starts like the real game', same(opening(facts), opening(played))];
  yield ['It chooses one time, and no army attacks at another', isSound(facts)];
  yield* endingStatements(played, facts);
  yield* listStatements(played, facts, account, listed);
  for (const other of game.others) {
    const rest = listed.filter((one) => one !== other);
    yield ['Another mistake would have lost it too', !isSound(factsOf(gameWithout(played.record, rest))), other.seq];
  }
}

function isSound({ chosen, orders }: Facts): boolean {
  const times = [...chosen, ...orders].flatMap(({ value }) => value ?? []);
  return chosen.length > 0 && new Set(times).size === 1;
}

function* endingStatements(played: Facts, { record, header, history, orders }: Facts): Statements {
  const isOrderless = header.scene !== undefined && played.orders.length === 0;
  yield [
    'It is played to its end',
    history.at(-1)?.type === 'ended' && (isOrderless || orders.length === header.armies),
  ];
  const read = readRecord(writeRecord(recordOfLine(played.record, sideLineOf(played.record, record.events))));
  yield ['It is a valid record', read.ok];
  if (!read.ok) return;
  const { isStopped, failure } = accountOf(judgeRecord(read.record), sessionIndexOf(read.record));
  yield ['Its own ending calls it neither stopped nor lost', isStopped === false && failure === null];
}

function* listStatements(played: Facts, facts: Facts, account: Account, listed: readonly Mistake[]): Statements {
  const isWrongAt = (game: Facts, seq: number): boolean =>
    game.violations.some((one) => one.seq === seq && isWrong(one));
  for (const { seq } of listed) yield ['A corrected move is right', !isWrongAt(facts, seq), seq];
  for (const { seq } of facts.violations.filter(isWrong)) {
    const isOld = isWrongAt(played, seq) && moverOf(played.eventAt(seq)) === moverOf(facts.eventAt(seq));
    yield ['It has no mistake that the real game lacks', isOld, seq];
  }
  const corrected = new Set(listed.flatMap(slipsOf).map(({ seq }) => seq));
  for (const { seq } of account.mistakes.filter(
    (one) => !corrected.has(one.seq) && isStillMade(played, facts, one.seq),
  ))
    yield ['It lists every mistake that it corrects', same(facts.eventAt(seq), played.eventAt(seq)), seq];
}

/** Whether a move answers the same letter in the corrected game, and would be the same mistake there. */
function isStillMade(played: Facts, facts: Facts, seq: number): boolean {
  const event = played.eventAt(seq);
  const past = facts.before(seq);
  if (event === undefined) return false;
  if (event.type === 'answered' && !same(letterIn(past, event.re), letterIn(played.history, event.re))) return false;
  const then = played.violations.filter((one) => one.seq === seq);
  return same(violationsOf(facts.header, past, event), then);
}
