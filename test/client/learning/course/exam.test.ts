/** The course's exam: what it may ask, and its page. */
import { hash } from 'node:crypto';
import PaxosExam from '#client/protocols/paxos/course/PaxosExam.svelte';
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { tick } from 'svelte';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { recall, remember } from '#client/platform/browser/storage.ts';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { drawExam, examQuestions, itemToRevisit, EXAM_COVERAGE } from '#client/protocols/paxos/course/exam.ts';
import { newExamAttempt, parseExamAttempt } from '#client/learning/course/exam.ts';
import { explanationWords, questionHeading } from '#client/protocols/paxos/questions/words.ts';
import { COURSE_ITEMS } from '#shared/learning/course/course.ts';
import type { Letter } from '#shared/protocols/paxos/letters.ts';
import type { Question } from '#shared/protocols/paxos/questions/question.ts';
import { seedsFrom } from '../../../support/seeds.ts';

const longExam = (seed: string) => drawExam(seed, false).map(({ question }) => question as Question);
const IDS: readonly string[] = COURSE_ITEMS.map(({ id }) => id);

describe('the questions', () => {
  const exams = seedsFrom(1, 1000).map((seed) => examQuestions(`${seed % 2 ? '' : 'v2:'}${seed}`));
  const all = exams.flat();
  const withForm = (form: string): readonly Question[] => all.filter(({ prompt }) => prompt.form === form);
  const keyOf = ({ options, key }: Question) => options.find(({ id }) => id === key);
  const lettersOf = <Kind extends Letter['kind']>({ position }: Question, kind: Kind) =>
    position.letters.filter((letter): letter is Extract<Letter, { kind: Kind }> => letter.kind === kind);
  const reportsOf = (question: Question) => lettersOf(question, 'promise').flatMap(({ accepted }) => accepted ?? []);

  test('every form of question in the exam is taught by a core item before it', () => {
    expect(new Set(all.map((question) => `${question.prompt.form}: ${itemToRevisit(question)}`))).toEqual(
      new Set([
        'promises-needed: one-reply',
        'overlap: one-reply',
        'must-reject: no-promise',
        'answer-accept: no-promise',
        'allowed-times: first-report',
        'proven-time: same-number',
        'is-chosen: who-knows',
        'notebook-before-promise: memory-only',
      ]),
    );
    const before = COURSE_ITEMS.slice(0, IDS.indexOf('exam')).flatMap(({ id, core }) => (core ? [id] : []));
    for (const [form, { item, draw }] of Object.entries(EXAM_COVERAGE)) {
      expect(withForm(form).length > 0, form).toBe(draw !== null);
      // The puzzle is optional, because the whole round teaches its point too.
      expect(draw === null ? [...IDS, null] : [...before, 'same-number'], form).toContain(item);
    }
  });

  test('every exam covers six ideas, and offers at least three options for each', () => {
    expect(new Set(exams.map((exam) => exam.map(itemToRevisit).join(' ')))).toEqual(
      new Set(['one-reply no-promise first-report same-number who-knows memory-only']),
    );
    expect(all.filter(({ options }) => options.length < 3)).toEqual([]);
  });

  test('no question’s scenario has five generals, a duplicate letter, a refusal or a letter of an old round', () => {
    for (const { position } of all) {
      const { armies, letters } = position;
      expect(armies).toBe(3);
      expect(new Set(letters.map(({ id }) => id)).size).toBe(letters.length);
      expect(letters.filter(({ kind }) => kind === 'reject' || kind === 'announce')).toEqual([]);
      expect(new Set(letters.map((letter) => 'n' in letter && letter.n)).size).toBeLessThanOrEqual(1);
    }
  });

  test('no general accepts a number above its promise, in a question’s scenario or in an option', () => {
    for (const question of all) {
      const promisers = lettersOf(question, 'promise').map(({ from }) => from);
      for (const { from } of lettersOf(question, 'accepted')) expect(promisers).toContain(from);
      const { notebook } = question.position;
      if (notebook === null) continue;
      for (const { n } of lettersOf(question, 'accept')) expect(n).toBeLessThanOrEqual(notebook.promised);
      for (const option of question.options) {
        if (option.kind === 'request' && option.value !== null) expect(option.n).toBeLessThanOrEqual(notebook.promised);
        if ('notebook' in option) expect(option.notebook.accepted?.n ?? 0).toBeLessThanOrEqual(notebook.promised);
      }
    }
  });

  test('questions on keeping a promise are about a lower accept, and only the right option refuses', () => {
    for (const question of withForm('must-reject')) {
      expect(keyOf(question)).toMatchObject({ value: expect.any(String) });
    }
    for (const { options, key } of withForm('answer-accept')) {
      const refusals = options.filter((option) => option.kind === 'move' && option.reply.kind === 'reject');
      expect(refusals.map(({ id }) => id)).toEqual([key]);
    }
  });

  test('questions on reports use reports that disagree, or that agree under different numbers', () => {
    for (const question of withForm('allowed-times')) {
      const [lower, higher] = reportsOf(question).toSorted((a, b) => a.n - b.n);
      expect(lower?.value).not.toBe(higher?.value);
      expect(keyOf(question)).toMatchObject({ value: higher?.value });
    }
    for (const question of withForm('proven-time')) {
      const reports = reportsOf(question);
      expect([new Set(reports.map(({ value }) => value)).size, new Set(reports.map(({ n }) => n)).size]).toEqual([
        2, 3,
      ]);
      expect(question.key).toBe('no-time');
    }
  });

  test('“is it chosen?” has the answer “can’t tell” for a general, and “yes” for an officer with two acceptances', () => {
    const cases = withForm('is-chosen').map(
      (question) => `${question.position.seat[0]} ${lettersOf(question, 'accepted').length} ${question.key}`,
    );
    expect(new Set(cases)).toEqual(new Set(['A 1 unknown', 'P 2 yes']));
  });

  test.each([
    ['', '7d1fbb1b6ab6a1b6'],
    ['v2:', '6d5026fe08c156b2'],
  ])('a stored attempt with the seed prefix “%s” keeps its questions', (prefix, digest) => {
    const text = JSON.stringify(Array.from({ length: 40 }, (_, seed) => examQuestions(`${prefix}${seed}`)));
    expect(hash('sha256', text).slice(0, 16)).toBe(digest);
  });

  test('a new attempt draws on the newest generator', () => {
    expect(newExamAttempt().seed).toMatch(/^v3:/);
  });

  test('the long exam’s generator still produces the same questions for each seed as in an earlier release', () => {
    const text = JSON.stringify(['1', '2', '3', '4', '5', '6', '7', '8'].map((seed) => longExam(seed)));
    expect(hash('sha256', text).slice(0, 16)).toBe('a462389e066ccd79');
  });
});

describe('the page', () => {
  beforeEach(() => {
    localStorage.clear();
    progress.clear();
  });
  afterEach(() => {
    cleanup();
    vi.useRealTimers();
  });

  const stored = () => parseExamAttempt(drawExam, recall('exam'));
  const text = (): string => document.body.textContent;
  const press = (name: string | RegExp) => fireEvent.click(screen.getByRole('button', { name }));
  const pick = (id?: string) => fireEvent.click(document.querySelector(`[data-option="${id}"]`) ?? document.body);
  const wrongIn = ({ options, key }: Question) => options.find(({ id }) => id !== key)?.id;
  const links = () => [...document.querySelectorAll('li a')].map((link) => link.getAttribute('href'));

  async function open(): Promise<void> {
    cleanup();
    vi.useRealTimers();
    render(PaxosExam);
    await screen.findByRole('heading', { level: 1 });
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  }

  async function answerRight({ key }: Question): Promise<void> {
    await pick(key);
    vi.runOnlyPendingTimers();
    await tick();
    await press(/Next question|See results/);
  }

  test.each([null, 'null', '{', '{"seed":1,"answers":[]}', '{"seed":"1","answers":["no such option"]}'])(
    'ignores the invalid stored attempt %s',
    (given) => {
      expect(parseExamAttempt(drawExam, given)).toBeNull();
    },
  );

  test('opens with its title, which doesn’t call it final, above the first question', async () => {
    await open();
    const [first] = examQuestions(stored()?.seed ?? '');
    expect(text().trim()).toMatch(/^Question 1 of 6 · The Paxos exam/);
    expect(questionHeading(first)).toMatch(/^(You have these promises|How many more promises)/);
  });

  test('waits after a right answer, explains it, and ignores a double tap', async () => {
    await open();
    const [first] = examQuestions(stored().seed);
    await pick(first.key);
    vi.runOnlyPendingTimers();
    expect(screen.getByRole('status').textContent).toContain(explanationWords(first));
    await press('Next question');
    await fireEvent.click(document.querySelector('[data-option]'), { detail: 2 });
    expect(stored().answers).toHaveLength(1);
  });

  test('a reload returns to an answer’s explanation, also the last one’s', async () => {
    await open();
    for (const question of examQuestions(stored().seed)) {
      await pick(wrongIn(question));
      await open();
      expect(screen.getByRole('status').textContent).toContain(explanationWords(question));
      await press(/Next question|See results/);
    }
    await open();
    expect(text()).toContain('You got 0 of 6 right.');
  });

  test('uses the puzzles’ terms, and “Take a new exam” starts again with a new seed', async () => {
    await open();
    const seed = stored()?.seed ?? '';
    for (const question of examQuestions(seed)) {
      expect(screen.getByRole('heading').textContent).toBe(questionHeading(question));
      expect(`${text()} ${explanationWords(question)}`).not.toMatch(/\boks?\b|reject/i);
      await answerRight(question);
    }
    expect(text()).toContain('You got 6 of 6 right.');
    expect([...document.querySelectorAll('a')].at(-1)?.getAttribute('href')).toBe('/puzzles/paxos');
    await press('Take a new exam');
    expect(stored()).toMatchObject({ answers: [], submitted: false });
    expect(stored()?.seed).not.toBe(seed);
  });

  test('explains each wrong answer, links to the course item that teaches it, and records the result only once', async () => {
    await open();
    const questions = examQuestions(stored()?.seed ?? '');
    for (const [at, question] of questions.entries()) {
      if (question.concept !== 'promising' && question.concept !== 'knowing') await answerRight(question);
      else {
        await pick(wrongIn(question));
        await pick(question.key);
        expect(screen.getByRole('status').textContent).toContain(explanationWords(question));
        await press('Next question');
      }
      if (at === 2) await open();
    }
    await open();
    expect(text()).toMatch(/You got 4 of 6 right.*Next: .*counts on nothing lower/s);
    expect(links()).toEqual(['/puzzles/no-promise?at=summary&from=exam', '/course/who-knows?from=exam']);
    expect(progress.kept.concepts).toMatchObject({
      promising: { asked: 1, recent: [false] },
      chosen: { asked: 1, recent: [true] },
    });
    expect(progress.finished('exam')).toEqual({ best: 4, goals: 6 });
  });

  describe('a nine-question attempt stored by an earlier release', () => {
    const questions = longExam('0.25');
    const store = (answers: readonly unknown[], submitted: boolean) =>
      remember('exam', JSON.stringify({ seed: '0.25', answers, submitted }));

    test('shows its result, and a higher percentage on the shorter new exam replaces its score', async () => {
      store([...questions.slice(0, 2).map(wrongIn), ...questions.slice(2).map(({ key }) => key)], true);
      progress.finish('exam', { best: 7, goals: 9 });
      await open();
      expect([text(), links().length]).toEqual([expect.stringContaining('You got 7 of 9 right.'), 2]);
      expect(progress.kept.concepts).toBeUndefined();
      await press('Take a new exam');
      for (const question of examQuestions(stored()?.seed ?? '')) await answerRight(question);
      expect(progress.finished('exam')).toEqual({ best: 6, goals: 6 });
    });

    test.each([0, 6, 9])('can be finished after %i answers', async (count) => {
      store(
        questions.slice(0, count).map(({ key }) => key),
        false,
      );
      await open();
      for (const question of questions.slice(count)) await answerRight(question);
      expect(text()).toContain('You got 9 of 9 right.');
      expect(progress.finished('exam')).toEqual({ best: 9, goals: 9 });
    });
  });
});
