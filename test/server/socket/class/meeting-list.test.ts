/** Preparing meetings ahead, and opening past ones. */
import { expect, test } from 'vitest';
import { digestOf } from '#shared/class/meetings/agenda/concurrent-edits.ts';
import { snapshotStream } from '#shared/host/base/stream-names.ts';
import { crossingLesson } from '#shared/protocols/paxos/lessons/ladder/crossing.ts';
import { teamClass } from '../../../support/team-class.ts';
import { accepted } from '../../../support/term-class.ts';
import { shortestSolution } from '#shared/learning/puzzles/puzzles.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';

const planWith = (text) => [
  { id: 'arrive', kind: 'arrive', minutes: 1 },
  { id: 'vote', kind: 'vote', minutes: 1, question: { text, options: ['Yes', 'No'], answer: 0 } },
  { id: 'slides', kind: 'slides', minutes: 1, slides: Array.from({ length: 10 }, () => text.padEnd(2000, '.')) },
];
const add = (id, protocol = 'paxos') => ({
  type: 'add-meeting',
  id,
  topic: `Topic ${id}`,
  protocol,
  steps: planWith(`Secret ${id}`),
});
const fetch = async (who, meeting) => accepted(await who.request('meeting', { meeting })).meeting;
const listIn = async (term) => (await term.desk()).meetings.map(({ key, number }) => `${key} ${number}`);

test('preparing a future meeting changes nothing for students, and sends none of its questions to the projector', async () => {
  const { term, tokens, connect, owner } = await teamClass();
  const projector = await connect(owner.token);
  const seen = async () => [await term.enter(tokens[0]), await term.phone.request('ownTerm', {}), await term.table()];
  const before = await seen();
  for (const id of ['a', 'b', 'c']) await term.teach(add(id));
  await term.teach({ type: 'set-steps', meeting: 'b', protocol: 'raft', steps: planWith('Secret again') });
  await term.teach({ type: 'move-meeting', meeting: 'c', before: 'a' });
  await term.teach({ type: 'remove-meeting', meeting: 'a' });
  expect(await listIn(term)).toEqual(['1 1', 'c null', 'b null']);
  await projector.until(() => projector.desk.meetings[2]?.key === 'b', 'the list');
  expect(await seen()).toEqual(before);
  expect(JSON.stringify(term.phone.received)).not.toMatch(/Secret|Topic/);
  expect(JSON.stringify(projector.received)).not.toContain('Secret');
});

test('a command that would undo a colleague’s change is refused', async () => {
  const { term, invite } = await teamClass();
  const tam = await invite('Tam', 'co-instructor');
  const refusal = async (command) => (await tam.teach({ meeting: 'a', ...command })).code;
  await term.teach(add('a'));
  const { steps, topic } = await fetch(tam, 'a');
  const replaces = digestOf(steps);
  await term.teach({ type: 'set-steps', meeting: 'a', replaces, steps: planWith('Better') });
  await term.teach({ type: 'set-topic', meeting: 'a', topic: 'Better', seen: topic });
  expect(await refusal({ type: 'set-steps', steps, replaces })).toBe('unknown-step');
  expect(await refusal({ type: 'remove-meeting', replaces })).toBe('changed-meanwhile');
  expect(await refusal({ type: 'set-topic', topic: 'Mine', seen: topic })).toBe('changed-meanwhile');
  await term.hold(2, 'Mon');
  expect(await refusal({ type: 'remove-meeting' })).toBe('changed-meanwhile');
  expect(await refusal({ type: 'move-meeting', before: null })).toBe('changed-meanwhile');
  expect(await fetch(tam, 2)).toMatchObject({ key: 'a', topic: 'Better', steps: planWith('Better') });
});

test('a section that is behind gets the revised agenda and its protocol, and uses up no prepared meeting', async () => {
  const { term } = await teamClass();
  for (const command of [add('a', 'raft'), add('b'), add('c')]) await term.teach(command);
  for (const meeting of [2, 3]) await term.hold(meeting, 'Mon');
  await term.teach({ type: 'set-steps', meeting: 2, steps: planWith('Revised') });
  await term.hold(2, 'Tue');
  expect(await term.desk()).toMatchObject({
    settings: { room: { protocol: 'raft' } },
    agenda: { steps: planWith('Revised') },
  });
  expect(await listIn(term)).toEqual(['1 1', 'a 2', 'b 3', 'c null']);
});

test('a past meeting keeps its agenda, votes and topic, from a snapshot and from the log', async () => {
  const { term, tokens, invite } = await teamClass();
  for (const id of ['a', 'b']) await term.teach(add(id));
  await term.hold(2, 'Mon');
  await term.enter(tokens[0]);
  await term.teach({ type: 'go', from: 0, to: 1 });
  const { number, question } = (await term.desk()).discussion;
  const option = question.options[1].id;
  await term.study(tokens[0], { type: 'vote', discussion: number, option });
  await term.teach({ type: 'advance-discussion', discussion: number, stage: 'revealed', skip: true });
  for (let meeting = 3; meeting <= 12; meeting += 1) await term.hold(meeting, 'Mon');
  expect((await fetch(await invite('Tam', 'assistant', ['Tue']), 2)).votes).toEqual([]);
  expect((await term.store.names(snapshotStream(term.code))).size).toBeGreaterThan(0);

  for (const reopen of [undefined, () => term.store.remove(snapshotStream(term.code)).then(() => term.store)]) {
    await term.restart(reopen);
    expect(await fetch(term.instructor, 2)).toMatchObject({
      steps: planWith('Secret a'),
      votes: [{ section: 'Mon', first: { [option]: 1 } }],
    });
    expect((await term.desk()).played).toMatchObject([{ meeting: 1, roomNumber: 1, section: 'Mon' }]);
    expect((await term.book()).columns).toContainEqual(expect.objectContaining({ id: 'meeting_2', topic: 'Topic a' }));
  }
});

test('a lesson cannot be deleted while a meeting’s agenda uses it', async () => {
  const { term, owner } = await teamClass();
  await term.teach({ type: 'keep-lesson', lesson: { ...crossingLesson, id: 'ours' } });
  await term.teach({ ...add('a'), steps: [{ kind: 'play', minutes: 5, lesson: 'ours' }] });
  expect((await owner.teach({ type: 'drop-lesson', lesson: 'ours' })).code).toBe('lesson-in-use');
  await term.teach({ type: 'remove-meeting', meeting: 'a' });
  await term.teach({ type: 'drop-lesson', lesson: 'ours' });
});

test.each([{}, { puzzle: 'accept-everything' }])(
  'a past meeting shows who came, and who solved its puzzle %j',
  async (named) => {
    const { term, tokens, invite } = await teamClass();
    await term.attend('Eve');
    await term.teach({ ...add('a'), steps: planWith('Long').with(1, { kind: 'warm-up', minutes: 5, ...named }) });
    await term.hold(2, null);
    await term.teach({ type: 'go', from: 0, to: 1 });
    expect((await fetch(term.instructor, 2)).students.filter(({ tookPart }) => tookPart)).toEqual([]);
    const { puzzle } = (await term.desk()).warmUp;
    const moves = shortestSolution(ALL_PROTOCOLS, puzzle);
    await term.study(tokens[0], { type: 'solve', puzzle, moves });
    await term.study(tokens[1], { type: 'try', puzzle, moves: moves.slice(0, 3) });
    async function check() {
      expect(
        (await fetch(term.instructor, 2)).students.map(({ name, present, tookPart, puzzles }) => [
          name,
          present,
          tookPart,
          puzzles,
        ]),
      ).toEqual([
        ['Ada', true, true, { [puzzle]: { tried: true, moves } }],
        ['Zebulon', true, true, { [puzzle]: { tried: true } }],
        ['Eve', false, false, {}],
      ]);
      for (const who of ['s1', 's2']) {
        const { activities } = await term.instructor.request('evidence', { scope: { meeting: 2 }, who });
        expect(activities).toEqual([{ kind: 'warm-up', done: true, puzzle, solved: who === 's1' }]);
      }
    }
    await check();
    for (let meeting = 3; meeting <= 12; meeting += 1) await term.hold(meeting, null);
    expect(JSON.stringify(await fetch(await invite('Tam', 'assistant', ['Tue']), 2))).not.toMatch(/Ada|moves/);
    await term.restart();
    await check();
    await term.restart(() => term.store.remove(snapshotStream(term.code)).then(() => term.store));
    await check();
    await term.records({ type: 'delete', record: 'r1' });
    expect(JSON.stringify(await fetch(term.instructor, 2))).not.toMatch(/Ada|moves/);
  },
);

test('students see the name of the class, before and after joining', async () => {
  const { term, tokens } = await teamClass();
  await term.teach({ type: 'name-class', name: 'CS 451' });
  expect((await term.phone.request('look', { code: term.code })).class.name).toBe('CS 451');
  expect((await term.enter(tokens[0])).className).toBe('CS 451');
});
