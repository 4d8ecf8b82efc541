/** What a class keeps of its battles: the score, each student's rules, and the concepts to discuss. */
import { expect, test } from 'vitest';
import { rulesLearnt } from '#shared/class/evidence/standing.ts';
import { isWarnedOf } from '#shared/engine/game/header.ts';
import { BattleClass } from '../../../../support/battle-class.ts';

async function started(habits, options = { tracksRules: true }) {
  const live = await BattleClass.open('result', { sets: true });
  for (const habit of habits) await live.arrive(1, habit);
  await live.teach({ type: 'go', from: 0, to: 1, scheme: 2, ...options });
  return live;
}

const marksOf = async ({ desk }) => (await desk.ask('marks', { scope: { meeting: 1 } })).marks;

test('the class’s score lasts when everyone is reseated, and into the discussion', async () => {
  const live = await started(['correct', 'correct']);
  await live.play(2);
  await live.pass(1);
  const result = { score: { blue: 2, red: 0 }, needWork: [], missed: [] };
  expect(live.desk.view.battles).toEqual(result);
  await live.teach({ type: 'seat', all: true });
  await live.restart();
  expect(live.desk.view.battles).toEqual(result);
  await live.next();
  expect(live.desk.view.battles).toEqual(result);
  await live.next();
  expect(live.desk.view.battles).toBeUndefined();
});

test('a lone student’s battles and mistakes stay off the projector', async () => {
  const live = await started(['guesser']);
  await live.play(3);
  await live.next();
  expect(Object.values((await marksOf(live)).s1.byConcept).some(({ wrong }) => wrong > 0)).toBe(true);
  expect(live.desk.view.battles).toEqual({ score: { blue: 0, red: 0 }, needWork: [], missed: [] });
});

test('the shortlist of moments to discuss starts with the two concepts that need the most work', async () => {
  const live = await started(['reporting', 'reporting', 'reporting', 'accepting', 'accepting', 'accepting']);
  await live.play(6);
  expect(live.desk.view.battles.missed).toEqual([]);
  await live.next();
  const { missed, needWork } = live.desk.view.battles;
  for (const listed of [missed, needWork])
    expect(listed.map(({ concept }) => concept).toSorted()).toEqual(['accepting', 'reporting']);
  const asking = live.desk.ask('shortlist', {});
  await live.pass(2);
  const leading = (await asking).moments.slice(0, 2).map(({ question }) => question.concept);
  expect(leading).toEqual(needWork.map(({ concept }) => concept));
});

test('correctly showing and announcing that a time is chosen is recorded per concept, but changes no mark', async () => {
  const before = await started(['correct', 'correct'], {});
  const now = await started(['correct', 'correct']);
  for (const live of [before, now]) {
    await live.play(2);
    await live.next();
  }
  const old = (await marksOf(before)).s1;
  const tracked = (await marksOf(now)).s1;
  expect(Object.keys(old.byConcept)).not.toContain('chosen');
  expect(Object.keys(tracked.byConcept)).toEqual(expect.arrayContaining(['majorities', 'chosen', 'knowing']));
  expect({ ...tracked, byConcept: null }).toEqual({ ...old, byConcept: null });
  const { evidence } = await now.desk.ask('evidence', { scope: { meeting: 1 }, who: 's1' });
  expect(evidence.filter(({ graded, outcome }) => graded || outcome !== 'right')).toEqual([]);
});

test.each([
  ['warns a veteran about a rule until they have kept it', { tracksRules: true }, [false, true]],
  ['stays silent for a veteran unless the rules are tracked', {}, [false, false]],
])('the referee %s', async (_, options, expected) => {
  const live = await started(['correct', 'correct'], options);
  await live.pass(1000, () => live.rooms[0].state.series === 3);
  const [{ line, token }] = live.people;
  const { room } = await line.ask('enter', { code: live.rooms[0].code, token, session: null, have: 0 });
  expect(room.game.header).toMatchObject({ level: 'exam', uncoached: true });
  expect(['O1', 'G10'].map((rule) => isWarnedOf(room.game.header, rule))).toEqual(expected);
});

test('a time that an officer picks when no vote was reported is marked as a routine move', async () => {
  const live = await started(['correct', 'correct']);
  await live.play(1);
  await live.pass(1);
  expect((await marksOf(live)).s1.byConcept.choosing).toMatchObject({ right: 2, routine: 1 });
});

test('a rule no longer counts as learnt once it is broken again', () => {
  const move = (rule, kept) => ({ source: { kind: 'move', rule, kept } });
  expect(rulesLearnt([move('G3'), move(null, ['G3']), move(null, ['O1', 'O3']), move('O3')])).toEqual(['G3', 'O1']);
});

test('the dashboard is sent the warning that a student is looking at, before they count as stuck', async () => {
  const live = await started(['stuck', 'stuck']);
  const warned = () => live.desk.view.students.find(({ screen }) => screen);
  await live.pass(200, warned);
  expect(warned().screen).toMatchObject({ session: live.rooms[0].state.session, warning: { blocks: false } });
  expect(warned().stuck).toBeUndefined();
});

test('a vote that didn’t count is not listed as a missed activity for an absent student', async () => {
  const live = await started(['correct', 'correct']);
  await live.play(1);
  await live.next();
  await live.teach({ type: 'discuss', after: 0 });
  await live.pass(10);
  await live.next();
  expect(await live.activitiesOf(live.people[0])).toContain('vote true');
  expect(await live.activitiesOf({ student: 's9' })).toEqual(['play false']);
});

test('after a meeting of battles, the next has the march and its briefing, and the third only the march', async () => {
  const live = await BattleClass.open('week two');
  const steps = ['arrive', 'battles', 'end'].map((kind) => ({ kind, minutes: 10, id: kind }));
  await live.teach({ type: 'set-steps', steps });
  const next = async (from) => {
    await live.teach({ type: 'next-meeting', from });
    return live.desk.view.agenda.steps;
  };
  const second = await next(1);
  expect(second.map(({ kind }) => kind)).toEqual(['arrive', 'brief', 'missions', 'end']);
  expect(second.reduce((sum, { minutes }) => sum + minutes, 0)).toBe(30);
  expect((await next(2)).map(({ kind, minutes }) => `${kind} ${minutes}`)).toEqual([
    'arrive 10',
    'missions 10',
    'end 10',
  ]);
});
