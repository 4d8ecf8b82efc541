/** A night has one diagnosis, made from its forts', and every page tells that one. */
import { describe, expect, test } from 'vitest';
import { instructorReviewOf } from '#client/class/meetings/rooms/review.ts';
import { replayPartOf } from '#client/replay/viewer/replay-part.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { ScriptedNight } from '../../../../shared/protocols/paxos/march/scripted-night.ts';
import { firstEditionNight } from '../../../../support/first-edition.ts';
import { randomNight } from '../../../../support/random-night.ts';
import { seedsFrom } from '../../../../support/seeds.ts';
import { castOf, march } from '../../../support/render.ts';
import { gameOf, sessionOf } from '../../../support/replays.ts';

const replay = replayPartOf(march);
const LEFT = ['A1', 'A2'];
const RIGHT = ['A2', 'A3'];

function opened({ text }) {
  const { record } = readRecord([march], text);
  const verdict = march.judge(record);
  const account = replay.account(verdict, replay.index(record));
  const cast = namedCast(castOf(record.header));
  return { record, verdict, account, cast, summary: replay.summary(account, { cast }) };
}

function scripted(play, id = 'first') {
  const night = new ScriptedNight(id);
  play(night);
  night.dawn();
  return night;
}

/** Officer 2 proposes without promises, after another time has been chosen. */
function split(night, fort) {
  night.fort = fort;
  night.ask('P1', 22, LEFT);
  const value = night.safeTime('P1', 22);
  night.propose('P1', 22, value, LEFT);
  night.propose('P2', 23, value === '11:00' ? '10:00' : '11:00', RIGHT);
}

/** Two generals invent the same report, which the armies take for proof. */
function rout(night, fort) {
  night.fort = fort;
  const invented = { reply: { kind: 'promise', accepted: { n: 20, value: '11:00' } } };
  night.ask('P1', 22, LEFT, { A1: invented, A2: invented });
  night.attack('P1', 20, '11:00');
}

/** In one answer, general 2 forgets to write its promise at the first fort, and hides the chosen time at the fourth. */
function splitByLongLetter(night) {
  night.ask('P1', 22, LEFT);
  const value = night.safeTime('P1', 22);
  night.propose('P1', 22, value, LEFT);
  const hidden = { reply: { kind: 'promise', accepted: null } };
  night.askLong('P2', 23, [1, 4], RIGHT, { A2: (fort) => (fort === 1 ? { entry: {} } : hidden) });
  night.propose('P2', 23, night.safeTime('P2', 23) === value ? '11:00' : night.safeTime('P2', 23), RIGHT);
}

const SCRIPTED = {
  'two splits, the further one first': scripted((night) => [4, 3].map((fort) => split(night, fort))),
  'a rout beyond the gap': scripted((night) => rout(night, 4)),
  'a rout, and then a split': scripted((night) => [rout(night, 4), split(night, 3)]),
  'a split by a long letter': scripted(splitByLongLetter, 'raids'),
};

const fortOfEvent = (event) => event.fort ?? Number.parseInt(event.re ?? event.letter?.id ?? event.letter, 10);

/** One tap's events follow each other at one time. A tap of a long letter or answer has several. */
function tapAt({ events }, seq) {
  const { letter, reply, by, at } = events[seq - 1];
  const { envelope, from = by } = reply ?? letter ?? {};
  return envelope === undefined ? seq : `${from} ${at}`;
}

describe.each([
  ...Object.entries(SCRIPTED).map(([name, night]) => [name, () => night]),
  ...['ambushes', 'hasty-order'].map((name) => [`the stored night “${name}”`, () => firstEditionNight(name)]),
  ...seedsFrom(9008, 60).map((seed) => [`seed ${seed}`, () => randomNight(seed, true)]),
])('%s', (_, nightOf) => {
  const { record, verdict, account, cast, summary } = opened(nightOf());
  const { failure, mistakes, slowMoves, safeMoves } = account;
  const replays = march.instances(record).map((fort) => gameOf(sessionOf(writeRecord(fort))));
  const statusesAfter = (last) =>
    march.judge({ ...record, events: record.events.slice(0, last) }).forts.map(({ status }) => status);

  test('grades each tap once', () => {
    const moves = [...mistakes, ...slowMoves, ...safeMoves];
    const taps = moves.map(({ seq }) => tapAt(record, seq));
    expect(new Set(taps).size).toBe(taps.length);
    const graded = new Set(moves.flatMap((one) => [one, ...one.sequels]).map(({ seq }) => tapAt(record, seq)));
    expect(graded).toEqual(new Set(verdict.violations.map(({ seq }) => tapAt(record, seq))));
    expect(summary.charges.flatMap(({ seqs }) => seqs).sort()).toEqual(moves.map(({ seq }) => seq).sort());
  });

  test('fails at its first split, or else at the first order that routs a fort, through that fort’s causes', () => {
    const statuses = verdict.forts.map(({ status }) => status);
    const lost = ['split', 'routed'].find((status) => statuses.includes(status));
    expect(failure && statuses[failure.fort - 1]).toBe(lost ?? null);
    if (failure === null) return;
    expect(statusesAfter(failure.seq - 1)).not.toContain(lost);
    expect(statusesAfter(failure.seq)[failure.fort - 1]).toBe(lost);
    expect(failure.causes).not.toEqual([]);
    const inNight = record.events.filter((event) => fortOfEvent(event) === failure.fort);
    const own = replays[failure.fort - 1];
    const twinOf = ({ seq }) => {
      const unnumbered = (event) => JSON.stringify({ ...event, seq: 0 });
      return inNight.find((event) => unnumbered(event) === unnumbered(own.session.record.events[seq - 1]));
    };
    const taps = own.causes.map((cause) => tapAt(record, twinOf(cause).seq));
    expect(failure.causes.map(({ seq }) => tapAt(record, seq))).toEqual([...new Set(taps)]);
    for (const cause of failure.causes) {
      expect(mistakes).toContain(cause);
      expect(cause.seq).toBeLessThanOrEqual(failure.seq);
    }
  });

  test('tells each fort alike at the ending, on its sheet, in its replay and in Past games', () => {
    const review = instructorReviewOf({ ...march, cast: castOf(record.header) }, record, verdict, []).summary();
    expect(review.cause).toEqual(summary.cause);
    for (const [i, { summary: sheet }] of summary.forts.entries()) {
      const replayed = replays[i].summary(cast);
      const isSplit = verdict.forts[i].status === 'split';
      expect([sheet.headline, sheet.charges]).toEqual([replayed.headline, replayed.charges]);
      expect(sheet.cause).toEqual(isSplit ? replayed.cause.slice(0, sheet.cause.length) : replayed.cause);
      if (i === verdict.taken || i + 1 === failure?.fort)
        expect(summary.why.join(' ')).toContain(sheet.cause.map(cast.sentence).join(' '));
    }
  });

  test('opens the corrected game of each lost fort in the replay, and the fort is then taken', () => {
    const lost = replays.filter((_, i) => ['split', 'routed'].includes(verdict.forts[i].status));
    const corrected = lost.map((game) => game.along(game.correctionOf(game.causes[0].seq)).account);
    expect(corrected.map(({ failure, attacked, chosen }) => [failure, attacked === chosen[0].value])).toEqual(
      lost.map(() => [null, true]),
    );
  });
});

test('a long answer is told by the page that split a fort, and its other wrong pages only by name', () => {
  const { account, summary } = opened(SCRIPTED['a split by a long letter']);
  expect(account.failure).toMatchObject({ fort: 4, causes: [{ by: 'A2', rule: 'G2' }] });
  expect(summary.charges).toMatchObject([
    { isBlamed: true, words: expect.stringMatching(/^Dale: General 2 had accepted .* wrong for Ash too\.$/) },
  ]);
});

test('a long letter that is needlessly refused at several forts is one slow move', () => {
  const refusal = () => ({ entry: {}, reply: { kind: 'reject', promised: 0 } });
  const night = scripted((one) => one.askLong('P1', 22, [1, 4, 7], LEFT, { A1: refusal }), 'raids');
  expect(opened(night).account.slowMoves).toMatchObject([{ by: 'A1', rule: 'L1' }]);
});

test('the ending tells a rout beyond the gap, with its cause', () => {
  expect(opened(SCRIPTED['a rout beyond the gap']).summary.why.join(' ')).toMatch(
    /The attack at Citadel went wrong too\. General 1 .*#20\s11:00/,
  );
});
