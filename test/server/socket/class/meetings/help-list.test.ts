/** What the server remembers for the dashboard's help list, and holding one room at its verdict. */
import { expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { BattleClass } from '../../../../support/battle-class.ts';

async function started(...groups) {
  const live = await BattleClass.open('help list', { sets: true });
  for (const [count, habit] of groups) await live.arrive(count, habit);
  await live.teach({ type: 'go', from: 0, to: 1, tracksRules: true });
  return live;
}

test('a mistake stays listed in later battles and after a restart, until somebody deals with it', async () => {
  const live = await started([3, 'refuses'], [3, 'correct']);
  const listed = () => live.desk.view.students.filter(({ mistake }) => mistake).map(({ student }) => student);
  await live.play(2);
  await live.teach({ type: 'hold-nights', on: true });
  await live.pass(400, () => live.rooms.every(({ playing }) => !playing));
  await live.pass(2);
  const [first, ...others] = listed();
  expect(['s1', 's2', 's3']).toEqual(expect.arrayContaining([first, ...others]));

  await live.restart();
  await live.pass(3);
  expect(listed()).toEqual([first, ...others]);
  await live.teach({ type: 'deal-with', student: first });
  await live.restart();
  await live.pass(3);
  expect(listed()).toEqual(others);
  expect(live.desk.view.students.find(({ student }) => student === first).dealtWith).toEqual({});
});

test('a wrongly refused accept counts under accepting, and a wrongly refused prepare under promising', async () => {
  const live = await started([6, 'refuses']);
  await live.play(2);
  const evidence = [];
  for (const { student: who } of live.people)
    evidence.push(...(await live.desk.ask('evidence', { scope: { meeting: 1 }, who })).evidence);
  const refusals = evidence.filter(({ source }) => source.rule === 'L1');
  expect(new Set(refusals.map(({ concept, source }) => `${source.letter.kind} ${concept}`))).toEqual(
    new Set(['prepare promising', 'accept accepting']),
  );
});

test('a raised hand costs nothing, survives a restart, and is lowered by either side or the end of the meeting', async () => {
  const live = await started([2, 'idle']);
  const [ann, bo] = live.people;
  const hands = () => live.desk.view.students.filter(({ hand }) => hand).map(({ student }) => student);
  const viewOf = async ({ line, token }) => (await line.ask('enterClass', { code: live.code, token })).class;
  async function raise({ line }, on) {
    await line.ask('study', { id: newToken(), command: { type: 'raise-hand', on } });
    await live.pass(1);
  }
  const { marks } = await viewOf(ann);
  await raise(ann, true);
  await raise(bo, true);
  await live.restart();
  await live.pass(3);
  expect(hands()).toEqual(['s1', 's2']);
  expect(await viewOf(ann)).toMatchObject({ hand: true, marks });

  await raise(bo, false);
  expect(hands()).toEqual(['s1']);
  await live.teach({ type: 'deal-with', student: 's1' });
  expect([hands(), (await viewOf(ann)).hand]).toEqual([[], undefined]);

  await raise(ann, true);
  await live.teach({ type: 'next-meeting', from: 1 });
  await live.pass(3);
  expect((await viewOf(ann)).hand).toBeUndefined();
});

test('a paused room waits at its verdict while the others play on, until it is resumed', async () => {
  const live = await started([12, 'correct']);
  const [held, other] = live.rooms;
  await live.teach({ type: 'hold-nights', room: held.code, on: true });
  expect(live.desk.view.agenda.heldRooms).toEqual([held.code]);
  expect(await live.pass(1200, () => other.state.series === 3)).toBe(true);
  expect([held.state.series, held.playing]).toEqual([1, false]);
  await live.teach({ type: 'hold-nights', room: held.code, on: false });
  expect(await live.pass(5, () => held.state.series === 2)).toBe(true);
});

test('a class that only plays gets no marks, not even for its vote, and ends on its score', async () => {
  const live = await BattleClass.open('only play');
  const untimed = (kind) => ({ kind, minutes: null });
  const battles = { ...untimed('battles'), optional: true, sets: true };
  await live.teach({ type: 'set-steps', steps: [untimed('arrive'), battles, untimed('discuss'), untimed('end')] });
  await live.arrive(6);
  await live.next();
  await live.play(1);
  await live.next();
  const opening = live.teach({ type: 'discuss', after: 0 });
  await live.pass(2);
  await opening;
  await live.pass(60);
  await live.teach({ type: 'advance-discussion', discussion: 1, stage: 'revealed' });
  await live.next();
  const { blue, red } = live.desk.view.battles.score;
  expect(blue + red).toBe(1);
  expect(await live.activitiesOf(live.people[0])).toEqual([]);
  await live.teach({ type: 'next-meeting', from: 1 });
  expect((await live.desk.ask('gradebook', {})).gradebook.columns).toEqual([]);
});

test.each([
  ['a minute', 60, ['s1']],
  ['two hours', 7200, []],
])(
  'the first step sends away those whose phones are off, but not for a hand that went up lately: %s',
  async (_, seconds, stay) => {
    const live = await BattleClass.open('sleeping hand');
    await live.teach({ type: 'next-meeting', from: 1 });
    const [ann, bo] = await live.arrive(2, 'idle');
    await ann.line.ask('study', { id: newToken(), command: { type: 'raise-hand', on: true } });
    for (const one of [ann, bo]) live.disconnect(one);
    await live.pass(seconds);
    await live.restart();
    await live.next();
    expect(live.desk.view.students.map(({ student }) => student)).toEqual(stay);
  },
);

test('the dashboard has the result of each finished battle after a restart, until the meeting ends', async () => {
  const live = await started([6, 'correct']);
  const results = () => live.desk.view.played.map(({ result }) => result);
  await live.pass(1200, () => live.rooms[0].state.series === 3);
  await live.restart();
  await live.pass(3);
  expect(results()).toEqual(['agreed', 'agreed', undefined]);
  await live.teach({ type: 'next-meeting', from: 1 });
  await live.pass(3);
  expect(results()).toEqual([undefined, undefined, undefined]);
});
