import { expect, onTestFinished, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { MAX_ASSIGNMENTS } from '#shared/class/homework/homework.ts';
import { crossingLesson } from '#shared/protocols/paxos/lessons/ladder/crossing.ts';
import { accepted, TermClass } from '../../../support/term-class.ts';

const questions = [{ text: 'Unseen question', options: ['Yes', 'No'], answer: 1 }];
const homework = { title: 'Unseen title', until: null, task: { kind: 'own', questions, sealed: false } };

async function drafted() {
  const term = await TermClass.open();
  onTestFinished(() => term.close());
  await term.teach({ type: 'save-draft', homework });
  return { term, refusal: async (command) => (await term.instructor.teach(command, newToken())).code };
}

test('students can neither see a draft nor be marked on it until it is assigned', async () => {
  const { term } = await drafted();
  await term.restart();
  const token = await term.attend('Ada');
  await term.enter(token);
  accepted(await term.phone.request('ownTerm', {}));
  expect(await term.begin(1, { name: 'Ada' })).toMatchObject({ code: 'unknown-assignment' });
  expect(JSON.stringify(term.phone.received)).not.toContain('Unseen');
  expect((await term.book()).columns.map(({ kind }) => kind)).not.toContain('homework');
  expect(JSON.stringify(await term.desk())).not.toContain('Unseen question');
  expect(await term.instructor.request('draft', { draft: 1 })).toEqual({ ok: true, homework });

  await term.teach({ type: 'assign', ...homework, draft: 1 });
  expect((await term.desk()).drafts).toEqual([]);
  expect((await term.enter(token)).homework).toMatchObject([{ assignment: 1, title: homework.title }]);
});

test('an edited draft keeps its place in the list, and commands based on its old version are refused', async () => {
  const { term, refusal } = await drafted();
  await term.teach({ type: 'save-draft', homework: { ...homework, title: 'Second' } });
  await term.teach({ type: 'save-draft', homework: { ...homework, title: 'Edited' }, replaces: 1 });
  expect(await refusal({ type: 'save-draft', homework, replaces: 1 })).toBe('changed-meanwhile');
  expect(await refusal({ type: 'assign', ...homework, draft: 1 })).toBe('changed-meanwhile');
  expect(await refusal({ type: 'drop-draft', draft: 1 })).toBe('changed-meanwhile');
  expect((await term.desk()).drafts.map(({ title }) => title)).toEqual(['Edited', 'Second']);
});

test('drafts count against the limit, and a full class can still assign them', async () => {
  const { term, refusal } = await drafted();
  for (let i = 1; i < MAX_ASSIGNMENTS; i += 1) await term.assign();
  expect(await refusal({ type: 'save-draft', homework })).toBe('too-many-assignments');
  expect(await refusal({ type: 'assign', ...homework })).toBe('too-many-assignments');
  expect(await refusal({ type: 'assign', ...homework, draft: 1 })).toBeUndefined();
});

test('a draft can be edited and assigned after its lesson is deleted', async () => {
  const { term } = await drafted();
  const game = { title: null, until: null, lesson: 'ours', own: true };
  await term.teach({ type: 'keep-lesson', lesson: { ...crossingLesson, id: 'ours' } });
  await term.teach({ type: 'save-draft', homework: game });
  await term.teach({ type: 'drop-lesson', lesson: 'ours' });
  await term.teach({ type: 'save-draft', homework: game, replaces: 2 });
  await term.teach({ type: 'assign', ...game, draft: 3 });
  expect((await term.desk()).assignments).toMatchObject([{ lesson: { id: 'ours' } }]);
});
