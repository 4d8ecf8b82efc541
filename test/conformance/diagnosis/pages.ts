/** Asks the product what each of its pages would say about a game, and whether they agree with the account. */
import { isDeepStrictEqual as same } from 'node:util';
import viewer from '#client/protocols/paxos/viewer.ts';
import { cast } from '#client/protocols/paxos/words/cast.ts';
import { ReplayedGame } from '#client/replay/viewer/game.svelte.ts';
import { sessionFrom } from '#client/replay/viewer/open-session.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { armyOf } from '#shared/engine/game/seats.ts';
import { sideLineOf } from '#shared/engine/replay/side-line.ts';
import { accountOf, type Account } from '#shared/protocols/paxos/account/account.ts';
import { analyseGame } from '#shared/protocols/paxos/account/ballots.ts';
import { correctedGameOf } from '#shared/protocols/paxos/account/corrected-game.ts';
import { dawnSummaryOf } from '#shared/protocols/paxos/account/dawn.ts';
import type { Mistake } from '#shared/protocols/paxos/account/mistakes.ts';
import type { Witness } from '#shared/protocols/paxos/account/witness.ts';
import type { SessionRecord } from '#shared/protocols/paxos/play/record.ts';
import type { Correction } from './corrected-game.ts';
import { isSameSet, seqsOf } from './facts.ts';
import { slipsOf } from './grades.ts';
import type { Statements } from './statement.ts';

export interface Pages {
  readonly record: SessionRecord;
  readonly replay: ReplayedGame;
  readonly account: Account;
  readonly witness: Witness | null;
  /** The game's own correction, and the one for its last mistake that is no cause. */
  readonly corrections: readonly Correction[];
}

export function pagesOf(played: SessionRecord): Pages {
  const opened = sessionFrom([viewer], writeRecord(played));
  if (!opened.ok) throw new Error(`Not a record: ${JSON.stringify(opened.flaw)}`);
  const { record, index } = opened.session;
  const replay = new ReplayedGame(opened.session);
  const { account, verdict } = replay;
  const asked = account.mistakes.findLast((one) => !replay.causes.includes(one));
  return {
    record,
    replay,
    account,
    witness: dawnSummaryOf(analyseGame(index, verdict), account).witness,
    corrections: [
      { game: correctedGameOf(record, account) },
      ...(asked ? [{ asked, game: correctedGameOf(record, account, asked) }] : []),
    ],
  };
}

export function* agreementStatements(pages: Pages): Statements {
  const causes = seqsOf(pages.account.failure?.causes ?? []);
  yield* summaryStatements(pages, causes);
  yield* replayStatements(pages, causes);
  yield* verdictOnlyStatements(pages, causes);
}

/** Without the record, nobody can tell an army's guesses apart, or see whether a consequence had an earlier cause. */
function* verdictOnlyStatements({ replay, account }: Pages, causes: readonly number[]): Statements {
  const { mistakes, failure } = accountOf(replay.verdict, null);
  const guessers = account.mistakes.filter(({ severity }) => severity === 'belief').map(({ by }) => armyOf(by));
  const isTold = (move: Mistake): boolean =>
    move.severity === 'unsafe'
      ? slipsOf(move).some(({ seq, root, severity }) => seq === move.seq && root && severity === 'unsafe')
      : new Set(guessers).size === guessers.length;
  yield [
    'A reader without the record is told of the same mistakes',
    same(seqsOf(mistakes.filter(isTold)), seqsOf(account.mistakes.filter(isTold))),
  ];
  if (failure?.causes.length)
    yield ['A reader without the record is told of the same cause', same(seqsOf(failure.causes), causes)];
}

function* summaryStatements({ replay, account }: Pages, causes: readonly number[]): Statements {
  const { charges } = replay.summary(namedCast(cast));
  const charged = (kind: string): readonly number[] =>
    charges.flatMap((one) => (one.kind === kind ? one.seqs : [])).sort((a, b) => a - b);
  const grades = { mistake: account.mistakes, slow: account.slowMoves, safe: account.safeMoves };
  for (const [kind, moves] of Object.entries(grades))
    yield ['The summary charges each move once, under its grade', same(charged(kind), seqsOf(moves))];
  yield [
    'The summary lists each rain, and the answers that it spoilt',
    isSameSet(charged('rain'), seqsOf(account.rain.flatMap(slipsOf))),
  ];
  yield [
    'The summary blames the causes',
    isSameSet(
      charges.flatMap(({ isBlamed, seqs }) => (isBlamed ? seqs : [])),
      causes,
    ),
  ];
}

function* replayStatements({ record, replay, account, corrections }: Pages, causes: readonly number[]): Statements {
  const marked = replay.lines('all').flatMap(({ fault }) => (fault === undefined || fault.world ? [] : [fault]));
  yield ['The replay marks each mistake once', same(seqsOf(marked), seqsOf(account.mistakes))];
  if (causes.length > 0) yield ['The replay opens at the first cause', replay.opening('all') === causes[0]];
  for (const { asked, game } of corrections) {
    const seq = asked?.seq ?? causes.at(-1);
    if (seq === undefined || game === null) continue;
    const line = { ...sideLineOf(record, game.record.events), corrects: seqsOf([...game.corrected, ...game.others]) };
    yield ['The replay shows the same corrected game as the ending', same(replay.correctionOf(seq), line), seq];
  }
}
