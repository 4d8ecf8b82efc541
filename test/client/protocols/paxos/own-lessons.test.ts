import { readFileSync } from 'node:fs';
import type { KeyValueStorage } from '#client/platform/browser/storage.ts';
import { writeJson } from '#client/learning/lessons/json-text.ts';
import { lessonIdIn, OwnLessons } from '#client/learning/lessons/own-lessons.svelte.ts';
import { EditedLesson } from '#client/protocols/paxos/lessons/edit/edited-lesson.svelte.ts';
import { LessonImporter } from '#client/protocols/paxos/lessons/edit/lesson-intake.svelte.ts';
import { nameOf, newLessonText } from '#client/protocols/paxos/lessons/edit/new-lesson.ts';
import type { ScriptLesson } from '#shared/protocols/paxos/lessons/scripts/format.ts';
import { crossingLesson } from '#shared/protocols/paxos/lessons/ladder/crossing.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import type { SceneLesson } from '#shared/protocols/paxos/lessons/lesson.ts';
import { render, cleanup, fireEvent, screen, within } from '../../support/render.ts';
import { LESSONS } from '../../../support/built-in-lessons.ts';
import { afterEach, describe, expect, test, vi } from 'vitest';
import LessonEditor from '#client/protocols/paxos/lessons/edit/LessonEditor.svelte';
import { checkLesson } from '#shared/protocols/paxos/lessons/files/check.ts';
import { parseLesson } from '#shared/protocols/paxos/lessons/files/parse.ts';

afterEach(cleanup);

const OWN = writeJson({ ...oneOfficer, id: 'our-own' });

/** Each look at the clock is a moment later. */
/** An in-memory store. It lasts as long as its owner. */
function newMemory(): KeyValueStorage {
  const kept = new Map<string, string>();
  return {
    recall: (key) => kept.get(key) ?? null,
    remember: (key, value) => {
      kept.set(key, value);
      return true;
    },
    forget: (key) => void kept.delete(key),
  };
}

function shelf(memory: KeyValueStorage = newMemory()): OwnLessons {
  let now = 0;
  return new OwnLessons(memory, () => (now += 1));
}

describe('storing custom lessons', () => {
  test('another tab sees every edit and deletion, with the latest edit listed first', () => {
    const memory = newMemory();
    const own = shelf(memory);
    const first = own.add('{"id":"a"}');
    const second = own.add('{"id":"b"}');
    own.change(first, '{"id":"a2"');
    const tab = new OwnLessons(memory);
    expect(tab.all.map(({ text }) => text)).toEqual(['{"id":"a2"', '{"id":"b"}']);
    own.remove(second);
    tab.look();
    expect(tab.all.map(({ key }) => key)).toEqual([first]);
  });

  test('without storage, lessons are kept in memory and flagged as unsaved', () => {
    const own = shelf({ recall: () => null, remember: () => false, forget: () => undefined });
    expect(own.lasting).toBe(true);
    const key = own.add(OWN);
    own.look();
    expect([own.find(key)?.text, own.lasting]).toEqual([OWN, false]);
  });

  test('an edit that full storage refuses stays in memory, and is saved once there is room', () => {
    const memory = newMemory();
    let full = false;
    const own = shelf({
      ...memory,
      remember: (key, value) => !full && memory.remember(key, value),
    });
    const first = own.add('{"id":"a"}');
    const second = own.add('{"id":"b"}');
    full = true;
    own.change(first, '{"id":"a2"}');
    own.look();
    expect([own.find(first)?.text, own.find(second)?.text, own.lasting]).toEqual(['{"id":"a2"}', '{"id":"b"}', false]);
    full = false;
    own.change(first, '{"id":"a3"}');
    expect([new OwnLessons(memory).find(first)?.text, own.lasting]).toEqual(['{"id":"a3"}', true]);
  });

  test('malformed stored data is ignored', () => {
    const memory = newMemory();
    memory.remember('own-lessons', '["x", 3, "y"]');
    memory.remember('own-lesson/x', '{"text":5}');
    expect(new OwnLessons(memory).all).toEqual([]);
    memory.remember('own-lessons', '{');
    expect(new OwnLessons(memory).all).toEqual([]);
  });
});

describe('new lessons', () => {
  test.each(LESSONS.map((lesson) => [lesson.id, lesson] as const))(
    'a copy of %s is valid, and has an id of its own',
    (_, lesson) => {
      const own = shelf();
      const text = newLessonText(own, lesson);
      own.add(text);
      expect(lessonIdIn(text)).toBe(`${lesson.id}-2`);
      expect(lessonIdIn(newLessonText(own, lesson))).toBe(`${lesson.id}-3`);
      expect(parseLesson(text)).toEqual({ ok: true, lesson: { ...lesson, id: `${lesson.id}-2` } });
    },
  );

  test('an empty lesson’s only errors are its missing texts', () => {
    const checked = parseLesson(newLessonText(shelf()));
    const faults = checked.ok ? [] : checked.faults;
    expect(new Set(faults.map(({ code }) => code))).toEqual(new Set(['no-language']));
    expect(faults.map(({ path }) => path)).toEqual(['title', 'idea', 'before.0', 'after.0', 'cards.0.text']);
  });

  test('a lesson is named by its title, else by its id, else “Untitled lesson”', () => {
    expect(nameOf({ text: OWN })).toBe('One officer');
    expect(nameOf({ text: '{"id":"x","title":{"en":" "}}' })).toBe('x');
    expect(nameOf({ text: '{' })).toBe('Untitled lesson');
  });
});

describe('importing lessons', () => {
  const file = (text: string, name = 'a.lesson.json') => ({ name, content: new Blob([text]) });

  test('of several files, valid ones are stored verbatim, and invalid ones are refused with all their errors', async () => {
    const own = shelf();
    const intake = new LessonImporter(own);
    const faulty = writeJson({ ...crossingLesson, armies: 12, minutes: 0, level: 'easy', pace: 5, mood: 1 });
    await intake.take([file(`${OWN}\n`), file(faulty, 'b'), file('{', 'c')]);
    expect(intake.brought.map(({ fate }) => fate.state)).toEqual(['kept', 'faulty', 'faulty']);
    expect(own.all.map(({ text }) => text)).toEqual([`${OWN}\n`]);
    const [, second] = intake.brought;
    expect(second?.fate.state === 'faulty' ? second.fate.faults.length : 0).toBe(5);
    expect(second && own.find(intake.mend(second) ?? '')?.text).toBe(faulty);
  });

  test('a duplicate id offers replacing or keeping both, and an identical text is stored once', async () => {
    const own = shelf();
    const intake = new LessonImporter(own);
    const other = OWN.replace('"minutes": ', '"minutes": 1');
    expect(parseLesson(other).ok).toBe(true);
    await intake.take([file(OWN), file(OWN), file(other), file(other)]);
    expect(intake.brought.map(({ fate }) => fate.state)).toEqual(['kept', 'kept', 'known', 'known']);
    expect(own.all).toHaveLength(1);
    const [, , third, fourth] = intake.brought;
    if (third) intake.keepBoth(third);
    expect(own.all.map(({ text }) => lessonIdIn(text))).toEqual(['our-own-2', 'our-own']);
    if (fourth) intake.replace(fourth);
    expect(own.withId('our-own')?.text).toBe(other);
    expect(intake.brought.map(({ fate }) => fate.state)).toEqual(['kept', 'kept', 'kept', 'kept']);
  });

  test('a file of another kind is named as such, but a lesson without its format can be mended', async () => {
    const intake = new LessonImporter(shelf());
    const picture = new Blob([Buffer.from('\x89PNG\r\n', 'latin1')]);
    const files = ['{"format":"three-armies-plan"}', 'Dear diary', picture, '{"id":"mine"}'];
    await intake.take(files.map((content) => ({ name: 'a', content })));
    expect(intake.brought.map(({ fate }) => fate)).toMatchObject([
      { fault: { code: 'other-file', params: { kind: 'plan' } } },
      { fault: { code: 'unknown-file' } },
      { fault: { code: 'unknown-file' } },
      { state: 'faulty' },
    ]);
  });

  test('a text that nests too deeply is edited as text, and not in the form', () => {
    const text = `{"id":${'['.repeat(50_000)}${']'.repeat(50_000)}}`;
    expect(new EditedLesson(() => text, vi.fn()).isForm).toBe(false);
  });

  test('UTF-16 is decoded, and a legacy encoding is refused instead of stored garbled', async () => {
    const own = shelf();
    const intake = new LessonImporter(own);
    const [before = '', after = ''] = writeJson({ ...crossingLesson, id: 'gbk', title: { en: 'A', zh: '@@' } }).split(
      '@@',
    );
    const gbk = new Blob([before, new Uint8Array([0xc8, 0xfd, 0xbe, 0xfc]), after]);
    const utf16 = new Blob([Buffer.from(`\uFEFF${OWN}`, 'utf16le')]);
    await intake.take([gbk, utf16].map((content) => ({ name: 'a', content })));
    expect(intake.brought.map(({ fate }) => fate)).toMatchObject([
      { state: 'failed', fault: { code: 'not-utf8', line: before.split('\n').length } },
      { state: 'kept' },
    ]);
    expect(own.all.map(({ text }) => text)).toEqual([OWN]);
  });

  test('a file over the limit is refused without being read', async () => {
    const intake = new LessonImporter(shelf());
    const large = file(OWN + ' '.repeat(1_000_000));
    const read = vi.spyOn(large.content, 'arrayBuffer');
    await intake.take([large]);
    expect(intake.brought[0]?.fate).toMatchObject({ fault: { code: 'file-too-large', params: { limit: 1 } } });
    expect(read).not.toHaveBeenCalled();
  });

  test('a file that cannot be read is reported as failed', async () => {
    const intake = new LessonImporter(shelf());
    const content = new Blob(['x']);
    vi.spyOn(content, 'arrayBuffer').mockRejectedValue(new Error('gone'));
    await intake.take([{ name: 'x', content }]);
    expect(intake.brought.map(({ fate }) => fate.state)).toEqual(['failed']);
  });
});

describe('settings of a lesson', () => {
  function editing(value: unknown): EditedLesson {
    let text = writeJson(value);
    return new EditedLesson(
      () => text,
      (next) => {
        text = next;
      },
    );
  }

  test('adding armies adds a preferred time for each', () => {
    const one = editing(oneOfficer);
    one.change({ armies: 5 });
    expect(JSON.parse(one.text)).toMatchObject({ armies: 5, wishes: ['06:00', '07:00', '08:00', '09:00', '10:00'] });
  });

  test('invalid values don’t break the form, and stay in the text until they are changed', () => {
    const one = editing({ ...oneOfficer, armies: 'many', valley: 3, tent: 'big' });
    expect(one.settings).toMatchObject({ armies: 9, valley: { capture: 0 }, tent: 'big' });
    one.change({ level: 'exam' });
    expect(JSON.parse(one.text)).toMatchObject({ armies: 'many', valley: 3, tent: 'big', level: 'exam' });
  });
});

describe('the editor', () => {
  // A short lesson and queries by label keep these tests quick: queries by role visit every field of the form.
  const prepare = { do: 'prepare', by: 'P1' };
  const accept = { do: 'accept', by: 'P1' };
  const SHORT = writeJson({
    ...oneOfficer,
    decisions: [],
    goals: [{ kind: 'consensus' }],
    scene: { officers: ['P1'], steps: [prepare, accept] },
  });

  function opened(text: string): OwnLessons {
    const own = shelf();
    const kept = own.find(own.add(text));
    if (kept === null) throw new Error('not kept');
    render(LessonEditor, { own, kept });
    return own;
  }
  const json = () => screen.getByLabelText<HTMLTextAreaElement>('Full lesson as JSON');
  const tryIt = () => screen.getByText('Try it with bots', { selector: 'button' });
  const faults = () => within(screen.getByRole('region', { name: 'Errors' })).queryAllByRole('listitem');

  test('the form and the JSON text update each other, and every keystroke is saved', async () => {
    const own = opened(SHORT);
    const title = screen.getByRole('textbox', { name: 'Title (English)' });
    await fireEvent.input(title, { target: { value: 'Our own' } });
    expect(JSON.parse(json().value)).toMatchObject({ title: { en: 'Our own' } });
    expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('Our own');
    const text = json().value.replace('Our own', 'Theirs');
    await fireEvent.input(json(), { target: { value: text } });
    expect((title as HTMLTextAreaElement).value).toBe('Theirs');
    expect(own.all[0]?.text).toBe(text);
  });

  test('an error links to its field or its place in the text, and the lesson can be tried once it is fixed', async () => {
    opened(SHORT.replace(/"pace": \[[^\]]*\]/, '"pace": [5, 1]').replace('"minutes": ', '"minutes": 9'));
    expect(faults().map((one) => one.textContent.trim())).toEqual([
      expect.stringMatching(/^minutes/),
      expect.stringMatching(/^pace/),
    ]);
    expect(tryIt().getAttribute('aria-disabled')).toBe('true');
    await fireEvent.click(screen.getByRole('button', { name: 'Go to minutes' }));
    expect(document.activeElement).toBe(screen.getByRole('textbox', { name: 'Length in minutes' }));
    await fireEvent.click(screen.getByRole('button', { name: 'Go to pace' }));
    await vi.waitFor(() => expect(document.activeElement).toBe(json()));
    expect(json().value.slice(json().selectionStart, json().selectionEnd)).toMatch(/^"pace": \[/);
    await fireEvent.input(screen.getByRole('textbox', { name: 'Length in minutes' }), { target: { value: '5' } });
    await fireEvent.input(json(), { target: { value: json().value.replace(/"pace": \[[^\]]*\]/, '"pace": [1, 2]') } });
    expect(faults()).toEqual([]);
    expect(tryIt().getAttribute('aria-disabled')).not.toBe('true');
  });

  test('invalid JSON hides the form, and shows the line and column of the error', async () => {
    opened(SHORT);
    await fireEvent.input(json(), { target: { value: '{ "id": ' } });
    expect(screen.queryByRole('textbox', { name: 'Length in minutes' })).toBeNull();
    expect(faults()[0]?.textContent).toContain('line 1, column 9');
  });

  test('paragraphs and goals can be edited, and an emptied translation is removed', async () => {
    const own = opened(SHORT);
    const lesson = () => JSON.parse(own.all[0]?.text ?? '') as Record<string, unknown[]>;
    const { before = [], goals = [] } = lesson();
    await fireEvent.click(screen.getByRole('button', { name: 'Add to “Introduction”' }));
    expect(lesson()['before']).toEqual([...before, {}]);
    await fireEvent.click(screen.getAllByRole('button', { name: /^Remove Paragraph/ })[before.length] as HTMLElement);
    expect(lesson()['before']).toEqual(before);
    await fireEvent.change(screen.getByRole('combobox', { name: `Goal 1` }), { target: { value: 'delay' } });
    expect(lesson()['goals']).toEqual([{ kind: 'delay', for: 60_000 }, ...goals.slice(1)]);
    await fireEvent.input(screen.getByRole('textbox', { name: 'Seconds' }), { target: { value: '90' } });
    await fireEvent.input(screen.getByLabelText(/^Most messengers stopped/), { target: { value: '12' } });
    expect(lesson()['goals']?.[0]).toEqual({ kind: 'delay', for: 90_000, budget: 12 });
    expect(checkLesson(lesson()).ok).toBe(true);
    await fireEvent.input(screen.getByRole('textbox', { name: 'Title (Chinese)' }), { target: { value: '' } });
    expect(lesson()['title']).toEqual({ en: 'One officer' });
  });

  const press = (name: string) => fireEvent.click(screen.getByLabelText(name, { selector: 'button' }));
  const choose = (field: HTMLElement, value: string) => fireEvent.change(field, { target: { value } });
  const select = (label: string) => screen.getByLabelText(label, { selector: 'select' });
  const step = (number: number) => within(screen.getByLabelText(`Step ${number}`, { selector: '[role=group]' }));
  const stored = (own: OwnLessons) => JSON.parse(own.all[0]?.text ?? '') as SceneLesson;

  test('steps are added, changed, narrated, moved and removed in the form', async () => {
    const own = opened(SHORT);
    await press('Add to “Steps”');
    await choose(step(3).getByLabelText('Officer'), 'P2');
    await fireEvent.click(step(3).getByLabelText('general 1'));
    await choose(step(3).getByLabelText('Add narration for'), 'P2');
    await fireEvent.input(step(3).getByLabelText(/Narration.*English/), { target: { value: 'Go.' } });
    await press('Move Step 3 up');
    const say = { P2: { en: 'Go.' } };
    expect(stored(own).scene).toEqual({
      officers: ['P1', 'P2'],
      steps: [prepare, { do: 'prepare', by: 'P2', reach: ['A2', 'A3'], say }, accept],
    });
    expect(step(2).getByLabelText<HTMLSelectElement>('Officer').value).toBe('P2');
    await vi.waitFor(() => expect(document.activeElement?.getAttribute('aria-label')).toBe('Move Step 2 up'));
    await choose(select('Step 2'), 'ask');
    await press('Remove Step 3');
    await press('Remove Officer whose first number is 2');
    expect(stored(own).scene).toEqual({ officers: ['P1'], steps: [prepare, { do: 'ask', topic: 'is-chosen', say }] });
  });

  test('the prologue, the headline and the saboteur have fields', async () => {
    const own = opened(SHORT);
    const headline = (value: string) =>
      fireEvent.input(screen.getByLabelText(/headline.*English/), { target: { value } });
    await press('Add to “Prologue”');
    await headline('Done');
    await choose(select('Saboteur'), 'P1');
    await choose(select('Rule that the saboteur is told to break'), 'O4');
    expect(stored(own)).toMatchObject({
      scene: { prologue: [prepare] },
      headline: { en: 'Done' },
      saboteur: { seat: 'P1', rule: 'O4' },
    });
    await headline('');
    await choose(select('Saboteur'), '');
    expect([stored(own).headline, stored(own).saboteur]).toEqual([undefined, undefined]);
  });

  test('a warning from the trial game leads to its place, and the lesson can still be tried', async () => {
    opened(SHORT);
    await press('Add to “Steps”');
    await choose(select('Step 3'), 'rain');
    expect(screen.getByText(/^Playable, but a trial game found 1 problem/)).toBeDefined();
    expect(tryIt().getAttribute('aria-disabled')).not.toBe('true');
    await press('Go to expect.breaks');
    await vi.waitFor(() => expect(document.activeElement).toBe(json()));
  });

  test('a version-1 lesson is edited and stored as version 1', async () => {
    const text = readFileSync('test/shared/learning/lessons/version-1/lost-notebook.json', 'utf8');
    const own = opened(text);
    expect(screen.queryByText('Scene')).toBeNull();
    await press('Add to “Questions that pause the game”');
    const before = JSON.parse(text) as ScriptLesson;
    const questions = [...before.questions, expect.objectContaining({ ask: 'chosen' })];
    expect(checkLesson(stored(own))).toEqual({ ok: true, lesson: { ...before, questions } });
  });
});
