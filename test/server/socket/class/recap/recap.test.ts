/** The replay of a whole sitting, as the server gives it. */
import { describe, expect, test, vi } from 'vitest';
import { targetOfMark, targetOfMoment } from '#client/class/recap/model/target.ts';
import { actRows } from '#shared/class/marks/games/acts-spreadsheet.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { isMistake } from '#shared/engine/game/verdict.ts';
import { instanceId } from '#shared/engine/judge/instances.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { digestsStream } from '#shared/host/base/stream-names.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { isLong, seedsFrom } from '../../../../support/seeds.ts';
import { assistantOf, GAMES, playedClass, recapOf, taughtClass } from '../../../../support/taught-class.ts';

async function gameOf({ desk, server }, session) {
  // Fetching games is rate-limited.
  server.clock.advance(1000);
  const { text, verdict, players } = await desk.ask('session', { session });
  const { record } = readRecord(PROTOCOLS, text);
  return { ...verdict, players, events: record.events, acts: actRows(record, verdict.verdict.violations) };
}

const recordOf = (live, student) => live.classroom.personalData.recordOf(student).id;

describe.each(Object.keys(GAMES))('a meeting of %s', (kind) => {
  test.each(isLong ? seedsFrom(1, 8) : [1])(
    'every bar and mark agrees with its game’s verdict, and leads to the move that it names: seed %i',
    async (seed) => {
      const live = await taughtClass(`${kind} ${seed}`, GAMES[kind]);
      const { games, moments } = await recapOf(live);
      expect(games.map(({ session }) => session)).toEqual(live.desk.view.played.map(({ session }) => session));
      expect(games.flatMap(({ marks }) => marks)).not.toEqual([]);
      for (const game of games) {
        const { verdict, events } = await gameOf(live, game.session);
        expect(game.lasted).toBe(events.at(-1).at);
        expect(game.result === 'broken').toBe(verdict.outcome === 'broken');
        if (game.result !== 'broken')
          expect(game.result === 'agreed').toBe(protocolIn(PROTOCOLS, verdict).stars(verdict).agreed);
        for (const mark of game.marks) {
          const place = targetOfMark(game, mark);
          const own = await gameOf(live, place.session);
          expect(mark.at).toBe(own.events[place.seq - 1].at);
          if (mark.kind === 'stopped') continue;
          const act = own.acts.find(({ seq }) => seq === place.seq);
          expect([act.seat, act.broken.map(({ rule }) => rule)]).toEqual([
            mark.seat,
            expect.arrayContaining([mark.rule]),
          ]);
          if (mark.student !== null) expect(mark.student).toBe(recordOf(live, own.players[act.player]));
        }
        for (const instance of game.instances?.map(([number]) => number) ?? [null]) {
          const own = await gameOf(live, instanceId(game.session, instance));
          const unsafe = own.verdict.violations.filter((one) => isMistake(one) && one.root);
          const made = own.acts.filter(({ seq, bot }) => !bot && unsafe.some((one) => one.seq === seq));
          const marked = game.marks.filter((mark) => (mark.instance ?? null) === instance && mark.kind !== 'stopped');
          for (const { at, seat } of made) expect(marked).toContainEqual(expect.objectContaining({ at, seat }));
        }
      }
      expect(moments.length).toBeLessThanOrEqual(5);
      for (const { origin } of moments.filter((one) => one.origin.what !== 'stopped')) {
        const { session, seq } = targetOfMoment(origin);
        expect((await gameOf(live, session)).acts.find((act) => act.seq === seq).seat).toBe(origin.seat);
      }
    },
  );
});

test('a student’s marks are all the wrong moves in their evidence', async () => {
  const live = await taughtClass('evidence', GAMES.battles, 12);
  const { games } = await recapOf(live);
  const rules = new Set();
  for (const { student } of live.people) {
    const { evidence } = await live.desk.ask('evidence', { scope: { meeting: 1 }, who: student });
    const own = games.flatMap((game) => game.marks.filter((mark) => mark.student === recordOf(live, student)));
    for (const { source } of evidence.filter((one) => one.source.kind === 'move' && one.source.rule !== null)) {
      expect(own).toContainEqual(expect.objectContaining({ seq: source.seq, seat: source.seat }));
      rules.add(source.rule);
    }
  }
  expect([...rules]).toEqual(expect.arrayContaining(['G4', 'L1']));
});

test('the moments are one mistake on each concept, and last a move that was done well', async () => {
  const live = await taughtClass('moments', GAMES.battles, 12);
  const { moments, names } = await recapOf(live);
  const mistakes = moments.slice(0, -1);
  expect(mistakes.length).toBeGreaterThan(1);
  expect(new Set(mistakes.map(({ concept }) => concept)).size).toBe(mistakes.length);
  expect(mistakes.every(({ origin, erring }) => origin.rule !== null && erring > 0)).toBe(true);
  expect(moments.at(-1).origin).toMatchObject({ what: 'correct', rule: null });
  expect(names[moments.at(-1).origin.students[0]]).toMatch(/^Student s/);
});

test('the steps are listed as they really went, with their results', async () => {
  const live = await playedClass('steps', GAMES.battles, 3, 100);
  await live.next();
  await live.teach({ type: 'discuss', after: 0 });
  await live.pass(29);
  await live.teach({ type: 'advance-discussion', discussion: 1, stage: 'revealed', skip: true });
  await live.next();
  await live.pass(99);
  await live.teach({ type: 'go', from: 3, to: 2 });
  await live.teach({ type: 'go', from: 2, to: 4 });
  await live.teach({ type: 'next-meeting', from: 1 });
  await live.teach({ type: 'set-steps', meeting: 1, steps: [{ kind: 'arrive', minutes: 1 }] });
  const { steps, came } = await recapOf(live);
  expect(came).toBe(3);
  expect(steps.map(({ kind, lasted, result }) => [kind, lasted && Math.round(lasted / 1000), result?.of])).toEqual([
    ['battles', 101, undefined],
    ['discuss', 32, 'votes'],
    ['ticket', 100, 'ticket'],
    ['discuss', 1, undefined],
    ['end', null, undefined],
  ]);
  expect(steps[1].result.rounds).toEqual([{ count: expect.any(Number), all: 3 }]);
});

test('a hint is kept with its student, room and time, but not its words', async () => {
  const live = await playedClass('hint', GAMES.battles, 2, 10);
  const at = live.server.wallTime();
  await live.desk.ask('hint', { student: 's2', note: 'Read the second promise' });
  await live.restart();
  expect((await recapOf(live)).hints).toEqual([{ student: recordOf(live, 's2'), room: 1, at }]);
  expect(JSON.stringify(await live.server.store.read(`class/${live.code}`))).not.toContain('second promise');
});

test('while a meeting is on, only its finished games are listed', async () => {
  const live = await playedClass('live', GAMES.battles, 2, 5);
  expect(await recapOf(live)).toMatchObject({ games: [], missing: 0 });
  await live.play(1);
  expect((await recapOf(live)).games).toHaveLength(1);
});

test('a deleted student appears nowhere, and the mistakes in their games stay without a name', async () => {
  const live = await playedClass('deleted');
  await live.desk.ask('hint', { student: 's1' });
  await live.teach({ type: 'next-meeting', from: 1 });
  const made = ({ games }) => games.flatMap(({ marks }) => marks).filter(({ kind }) => kind !== 'stopped');
  const before = await recapOf(live);
  const records = [recordOf(live, 's1'), made(before)[0].student];
  for (const record of new Set(records)) await live.desk.ask('records', { command: { type: 'delete', record } });
  const after = await recapOf(live);
  for (const record of records) {
    expect(JSON.stringify(before)).toContain(`"${record}"`);
    expect(JSON.stringify(after)).not.toContain(`"${record}"`);
    expect(JSON.stringify(after)).not.toContain(before.names[record]);
  }
  expect(made(after)).toHaveLength(made(before).length);
});

test('an assistant sees only their own section’s sittings and students', async () => {
  const live = await playedClass('assistant', GAMES.battles, 4, 200);
  for (const section of ['A', 'B']) await live.teach({ type: 'add-section', section });
  await live.teach({ type: 'move-to-section', records: [recordOf(live, 's1')], section: 'A' });
  await live.teach({
    type: 'move-to-section',
    records: ['s2', 's3', 's4'].map((one) => recordOf(live, one)),
    section: 'B',
  });
  await live.teach({ type: 'label-sitting', sitting: 1, section: 'B' });
  await live.teach({ type: 'hold-meeting', from: 1, meeting: 1, section: 'A' });
  await live.next();
  await live.teach({ type: 'hold-meeting', from: 2, meeting: 2, section: 'B' });
  await live.next();
  expect((await recapOf(live)).sittings.map(({ section }) => section)).toEqual(['B', 'A']);
  const assistant = await assistantOf(live, ['A']);
  const { recap } = await assistant.ask('recap', { meeting: 1, sitting: 1 });
  expect(Object.values(recap.names)).toEqual(['Student s1']);
  expect(recap.came).toBe(1);
  expect(await assistant.ask('recap', { meeting: 2 })).toMatchObject({ code: 'unknown-meeting' });
  expect(await live.people[0].line.ask('recap', { meeting: 1 })).toMatchObject({ code: 'not-instructor' });
});

test('after a restart, a recap reads no game, and is the same without its stored digests', async () => {
  const live = await taughtClass('stored', GAMES.battles, 12, 400);
  await live.classroom.recaps.settled();
  for (const person of live.people) live.disconnect(person);
  await live.restart();
  const read = vi.spyOn(live.server.store, 'read');
  const recap = await recapOf(live);
  const games = new Set(read.mock.calls.map(([stream]) => stream).filter((stream) => stream.startsWith('session/')));
  expect(recap.games.length).toBeGreaterThan(2);
  expect(games.size).toBe(0);

  await live.server.store.remove(digestsStream(live.code, 1));
  await live.restart();
  expect(await recapOf(live)).toEqual(recap);
});

test('a deleted game leaves the recap, and deleting the class deletes its digests', async () => {
  const live = await taughtClass('erased');
  const [first, ...rest] = (await recapOf(live)).games;
  await live.desk.ask('deleteSession', { session: first.session });
  expect(await recapOf(live)).toMatchObject({ games: rest, missing: 0 });
  const stored = async () => [...(await live.server.store.names(digestsStream(live.code, 1))).values()].join();
  expect(await stored()).toContain(rest[0].session);
  expect(await stored()).not.toContain(first.session);
  await live.desk.ask('deleteClass', { code: live.code });
  expect(await stored()).toBe('');
});
