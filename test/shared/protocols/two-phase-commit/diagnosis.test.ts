/** The record bears out what docs/reference/two-phase-commit.md says of the diagnosis. The second referee reads each game. */
import { describe, expect, test } from 'vitest';
import { writeRecord } from '#shared/engine/game/record.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { indexRecord } from '#shared/engine/replay/session-index.ts';
import { accountOf } from '#shared/protocols/two-phase-commit/account.ts';
import { correctedGameOf, gameWithout } from '#shared/protocols/two-phase-commit/corrected-game.ts';
import { notation } from '#shared/protocols/two-phase-commit/notation.ts';
import { protocol } from '#shared/protocols/two-phase-commit/protocol.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { sloppyGame } from '../../../support/sloppy-game.ts';
import { naiveVerdict } from './naive-referee.ts';
import { randomGame } from './random-game.ts';

const renumbered = ({ header, events }) => ({ header, events: events.map((event, i) => ({ ...event, seq: i + 1 })) });
const upTo = ({ header, events }, last) => ({ header, events: events.filter(({ seq }) => seq <= last) });
const letterIn = (event) => (event.type === 'sent' ? event.letter : event.reply);
const moverOf = (event) => event.by ?? event.letter?.from;
const isMistake = ({ severity }) => severity === 'unsafe' || severity === 'belief';
const withSequels = (moves) => moves.flatMap((one) => [one, ...one.sequels]);

/** In every fourth game, the first notebook that is blanked is the rain's work. */
function wildGame(seed) {
  const { header, events } = randomGame(seed, 'exam', (table, seat, move) => table.command(seat, move)).record;
  const rain = seed % 4 === 0 && events.find(({ type, notebook }) => type === 'wrote' && notebook.state === 'working');
  return { header, events: events.map((event) => (event === rain ? { ...event, world: true } : event)) };
}

const games = seedsFrom(1, 4000).map((seed) => {
  const record = seed % 2 === 0 ? wildGame(seed) : sloppyGame('two-phase-commit', seed);
  const verdict = protocol.judge(record);
  return {
    seed: `seed ${seed}`,
    record,
    verdict,
    account: accountOf(verdict, indexRecord(protocol, record, notation)),
  };
});
const broken = games.filter(({ account }) => account.failure !== null);

/** What a seat had sent, received and first decided before the event `seq`. */
function standingBefore(record, seat, seq) {
  const past = upTo(record, seq - 1);
  const letters = past.events.flatMap((event) => letterIn(event) ?? []);
  const arrivals = past.events.filter(({ type }) => type === 'delivered').map(({ letter }) => letter);
  const got = letters.filter(({ id, to }) => to === seat && arrivals.includes(id));
  return {
    hasPromised: letters.some(({ from, kind }) => from === seat && kind === 'yes'),
    decision: naiveVerdict(past).decided[seat]?.value,
    hasGot: (kind, from?) => got.some((one) => one.kind === kind && (from === undefined || one.from === from)),
  };
}

test('the random games include every broken link, rain, spoilt notebooks and several causes', () => {
  const failures = broken.map(({ account }) => account.failure);
  const links = failures.flatMap((failure) => failure.links);
  expect(new Set(links.map(({ rule }) => rule))).toEqual(new Set(['T1', 'T2', 'T3', 'T4', 'T5']));
  expect(new Set(failures.map(({ property }) => property))).toEqual(new Set(['atomicity', 'validity']));
  expect(links.filter(({ move, cause }) => move.seq > cause.seq)).not.toEqual([]);
  expect(games.filter(({ account }) => account.rain.length > 0)).not.toEqual([]);
  expect(failures.filter(({ causes }) => causes.length > 1)).not.toEqual([]);
});

test('each violation gets one grade, and the grades are the same without the record', () => {
  for (const { seed, verdict, account } of games) {
    const gradesIn = ({ mistakes, slowMoves, safeMoves, rain }) =>
      [mistakes, slowMoves, safeMoves, rain].map((moves) =>
        moves.map((one) => withSequels([one]).map(({ seq }) => seq)),
      );
    const graded = gradesIn(account).flat(2);
    expect(graded.toSorted(), seed).toEqual(verdict.violations.map(({ seq }) => seq).sort());
    expect(gradesIn(accountOf(verdict, null)), seed).toEqual(gradesIn(account));
  }
});

describe('the failure', () => {
  test('is the first event after which the game is broken', () => {
    for (const { seed, record, verdict, account } of games) {
      const { failure } = account;
      expect(failure !== null, seed).toBe(verdict.outcome === 'broken');
      if (failure === null) continue;
      expect(naiveVerdict(upTo(record, failure.seq - 1)).outcome, seed).not.toBe('broken');
      expect(naiveVerdict(upTo(record, failure.seq)).broken[failure.property], seed).toBe(failure.seq);
    }
  });

  test('has causes that are unsafe, come no later than it, and are among the graded moves', () => {
    for (const { seed, account } of broken) {
      const { causes, seq } = account.failure;
      expect(causes, seed).not.toEqual([]);
      for (const cause of causes) {
        expect([...account.mistakes, ...account.rain], seed).toContain(cause);
        expect([cause.severity, cause.seq <= seq], seed).toEqual(['unsafe', true]);
      }
    }
  });

  test('names only links that the record shows to be broken, by the player of the cause', () => {
    for (const { seed, record, account } of broken) {
      for (const { rule, move, cause } of account.failure.links) {
        const event = record.events[move.seq - 1];
        const { hasPromised, decision, hasGot } = standingBefore(record, cause.by, move.seq);
        const said = letterIn(event)?.kind;
        const commits = event.notebook?.state === 'committed' || said === 'commit';
        const aborts = event.notebook?.state === 'aborted' || said === 'abort' || said === 'no';
        const generals = Object.keys(account.decided).filter((seat) => seat !== 'P1');
        const isBroken = {
          T1: cause.by === 'P1' && commits && !generals.every((general) => hasGot('yes', general)),
          T2: cause.by !== 'P1' && commits && !hasGot('commit'),
          T3: hasPromised && aborts && !hasGot('abort'),
          T4: (commits || decision === 'commit') && (aborts || decision === 'abort'),
          T5: said === 'yes' && (aborts || decision === 'abort'),
        }[rule];
        const isInOrder = cause.seq <= move.seq && move.seq <= account.failure.seq;
        expect([moverOf(event), isBroken, isInOrder], `${seed} ${rule}`).toEqual([cause.by, true, true]);
      }
    }
  });

  test('is prevented by correcting its causes', () => {
    for (const { seed, record, account } of broken) {
      const { seq, causes } = account.failure;
      const repaired = gameWithout(upTo(record, seq), causes);
      const { outcome } = naiveVerdict(renumbered(upTo(repaired, seq)));
      expect(outcome, seed).not.toBe('broken');
    }
  });

  test('has the same causes whatever happened after it', () => {
    for (const { seed, record, account } of broken) {
      const past = upTo(record, account.failure.seq);
      const { failure } = accountOf(protocol.judge(past), indexRecord(protocol, past, notation));
      const seqsIn = ({ causes }) => causes.map(({ seq }) => seq);
      expect(seqsIn(failure), seed).toEqual(seqsIn(account.failure));
    }
  });

  test('is blamed without the record only on a move that the record blames too', () => {
    for (const { seed, verdict, account } of broken) {
      const blind = accountOf(verdict, null).failure;
      expect(blind.seq, seed).toBe(account.failure.seq);
      for (const { seq } of blind.causes) expect(account.failure.causes, seed).toMatchObject([{ seq }]);
    }
  });
});

describe('the corrected game', () => {
  const asked = games.flatMap((game) => {
    const move = game.account.mistakes.at(-1) ?? game.account.slowMoves[0];
    if (game.account.failure === null && move === undefined) return [];
    return { ...game, corrected: correctedGameOf(game.record, game.account, game.account.failure ? undefined : move) };
  });

  test('is a valid record that begins like the game as played, and in which all generals decide alike', () => {
    for (const { seed, record, corrected } of asked) {
      const game = renumbered(corrected.record);
      expect(readRecord([protocol], writeRecord(game)).flaw, seed).toBeUndefined();
      const first = Math.min(...[...corrected.corrected, ...corrected.others].map(({ seq }) => seq));
      expect(upTo(game, first - 1), seed).toEqual(upTo(record, first - 1));
      expect([naiveVerdict(game).outcome, game.events.at(-1).type], seed).toEqual([
        expect.stringMatching(/^(committed|aborted)$/),
        'ended',
      ]);
    }
  });

  test('has none of the corrected mistakes, and no new one', () => {
    for (const { seed, verdict, corrected } of asked) {
      const name = ({ by, rule }) => `${by} ${rule}`;
      const gone = withSequels([...corrected.corrected, ...corrected.others]).map(name);
      const allowed = verdict.violations.map(name).filter((one) => !gone.includes(one));
      const left = naiveVerdict(renumbered(corrected.record)).violations.filter(isMistake).map(name);
      expect(allowed, seed).toEqual(expect.arrayContaining(left));
    }
  });

  test('lists other corrections only if the game would break without them', () => {
    const further = asked.filter(({ corrected }) => corrected.others.length > 0);
    expect(further).not.toEqual([]);
    for (const { seed, record, corrected } of further)
      expect(naiveVerdict(renumbered(gameWithout(record, corrected.corrected))).outcome, seed).toBe('broken');
  });
});
