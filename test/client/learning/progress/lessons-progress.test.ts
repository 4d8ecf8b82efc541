/** How far a learner has come, whatever the browser does to it. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import {
  mergeProgress,
  NO_PROGRESS,
  earnedStarsOf,
  parseProgress,
  PROGRESS_FORMAT,
  type StoredProgress,
} from '#client/learning/progress/stored-progress.ts';
import { ruleToPractise } from '#client/learning/lessons/recommendation.ts';
import { LearnerProgress, type LessonGameResult } from '#client/learning/progress/progress.svelte.ts';
import { OFFERED_PROTOCOLS } from '../../support/render.ts';

beforeEach(() => {
  localStorage.clear();
});
afterEach(() => {
  vi.restoreAllMocks();
});

const result = (rest: Partial<LessonGameResult> = {}): LessonGameResult => ({
  lesson: 'one-officer',
  session: 'g1',
  reached: 2,
  goals: 2,
  broken: [],
  stopped: null,
  ...rest,
});

describe('LearnerProgress', () => {
  test('a lesson is done once half its goals were reached in one game', () => {
    const progress = new LearnerProgress();
    progress.note(result({ reached: 1, goals: 3 }));
    expect(progress.isDone('one-officer')).toBe(false);
    progress.note(result({ session: 'g2', reached: 1 }));
    progress.note(result({ session: 'g3', reached: 0 }));
    expect(progress.isDone('one-officer')).toBe(true);
    expect(progress.climbed('one-officer')).toEqual({ times: 3, best: 1, goals: 2 });
  });

  test('a finished lesson stays finished when its number of goals changes', () => {
    const progress = new LearnerProgress();
    progress.note(result());
    progress.note(result({ session: 'g2', reached: 3, goals: 4 }));
    expect(progress.climbed('one-officer')).toEqual({ times: 2, best: 2, goals: 2 });
    progress.note(result({ session: 'g2', reached: 4, goals: 4 }));
    expect(progress.climbed('one-officer')).toEqual({ times: 2, best: 4, goals: 4 });
  });

  test('the latest answers on each concept are stored, and a merge takes the longer history of each', () => {
    const progress = new LearnerProgress();
    for (const right of [false, true, true, false, true, true]) progress.answered('chosen', right);
    progress.answered('knowing', false);
    const chosen = { asked: 6, recent: [true, true, false, true, true] };
    const knowing = { asked: 2, recent: [true, true] };
    const concepts = { chosen: { asked: 1, recent: [false] }, knowing, 'no id': knowing, progress: { asked: 'x' } };
    progress.add(JSON.stringify({ ...NO_PROGRESS, concepts }));
    progress.add(JSON.stringify(NO_PROGRESS));
    expect(new LearnerProgress().kept.concepts).toEqual({ chosen, knowing });
  });

  test('the completion time that the first release stored survives another game and a merge', () => {
    const old = { ...NO_PROGRESS, lessons: { 'one-officer': { times: 1, best: 2, goals: 2, done: 1767603600000 } } };
    localStorage.setItem('progress', JSON.stringify(old));
    new LearnerProgress().note(result());
    expect(new LearnerProgress().climbed('one-officer')).toMatchObject({ times: 2, done: 1767603600000 });
    const newer = { ...NO_PROGRESS, lessons: { 'one-officer': { times: 3, best: 2, goals: 2 } } };
    expect(mergeProgress(newer, old).lessons['one-officer']).toMatchObject({ times: 3, done: 1767603600000 });
  });

  test('a game counts once, after a reload as well', () => {
    new LearnerProgress().note(result({ broken: ['G4'] }));
    const later = new LearnerProgress();
    later.note(result({ broken: ['G4'] }));
    expect(later.climbed('one-officer')?.times).toBe(1);
    expect(later.kept.mistakes).toEqual({ G4: 1 });
  });

  test('the red army’s best score (fewest messengers stopped) is kept, and an unscored game doesn’t change it', () => {
    const progress = new LearnerProgress();
    const noted = (session: string, stopped: number | null) => {
      progress.note(result({ lesson: 'red-army', session, stopped }));
      return progress.climbed('red-army')?.fewest;
    };
    expect(noted('g1', null)).toBeUndefined();
    expect([noted('g2', 9), noted('g3', 4), noted('g4', 7), noted('g5', null)]).toEqual([9, 4, 4, 4]);
    expect(new LearnerProgress().climbed('red-army')?.fewest).toBe(4);
    expect(noted('g6', 0)).toBe(0);
  });

  test('a rule’s count of mistakes falls with each game that doesn’t break it, until it is removed', () => {
    const progress = new LearnerProgress();
    progress.note(result({ broken: ['G4', 'G4', 'O1'] }));
    progress.note(result({ session: 'g2', broken: ['O1'] }));
    expect(progress.kept.mistakes).toEqual({ G4: 1, O1: 2 });
    progress.note(result({ session: 'g3' }));
    expect(progress.kept.mistakes).toEqual({ O1: 1 });
  });

  test('two right moves in a row turn off help for that move, and a wrong one turns it back on', () => {
    const progress = new LearnerProgress();
    progress.practised('prepare', true);
    expect(progress.can('prepare')).toBe(false);
    progress.practised('prepare', true);
    expect(progress.can('prepare')).toBe(true);
    expect(progress.can('accept')).toBe(false);
    expect(new LearnerProgress().can('prepare')).toBe(true);
    progress.practised('prepare', false);
    progress.practised('prepare', true);
    expect(progress.can('prepare')).toBe(false);
  });

  test('when storage is full, new results add to the progress in memory, not to the stored copy', () => {
    const progress = new LearnerProgress();
    progress.note(result({ reached: 1 }));
    vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
      throw new DOMException('full', 'QuotaExceededError');
    });
    progress.note(result({ session: 'g2' }));
    progress.note(result({ session: 'g3' }));
    expect(progress.climbed('one-officer')).toEqual({ times: 3, best: 2, goals: 2 });
  });

  test('what another tab has deleted is not brought back', () => {
    const one = new LearnerProgress();
    one.note(result());
    new LearnerProgress().clear();
    one.note(result({ lesson: 'crossing', session: 'g2' }));
    expect(Object.keys(one.kept.lessons)).toEqual(['crossing']);
  });

  test('what another tab has noted meanwhile is kept', () => {
    const one = new LearnerProgress();
    const other = new LearnerProgress();
    one.note(result({ lesson: 'crossing' }));
    other.note(result({ session: 'g2' }));
    expect(Object.keys(new LearnerProgress().kept.lessons).sort()).toEqual(['crossing', 'one-officer']);
  });

  test('a full storage loses nothing while the page is open', () => {
    vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
      throw new DOMException('full', 'QuotaExceededError');
    });
    const progress = new LearnerProgress();
    progress.note(result());
    expect(progress.isDone('one-officer')).toBe(true);
  });

  test('clearing progress removes it from memory and from storage', () => {
    const progress = new LearnerProgress();
    progress.note(result());
    progress.clear();
    expect(progress.kept).toEqual(NO_PROGRESS);
    expect(new LearnerProgress().kept).toEqual(NO_PROGRESS);
  });

  test('importing an exported file restores progress, twice adds nothing, and other files are refused', () => {
    const here = new LearnerProgress();
    here.note(result({ broken: ['G4'] }));
    const file = here.text();
    here.clear();
    expect(here.add(file)).toBe(true);
    expect(here.add(file)).toBe(true);
    expect(here.isDone('one-officer')).toBe(true);
    expect(here.kept.mistakes).toEqual({ G4: 1 });
    expect(here.add('{"format":"three-armies.record/1"}')).toBe(false);
    expect(here.add('no JSON')).toBe(false);
  });
});

describe('parseProgress', () => {
  test.each(['', 'null', '[]', '7', '"x"', '{}', '{"format":"three-armies.progress/2"}'])(
    '%s is not a progress file',
    (text) => {
      expect(parseProgress(text)).toBeNull();
    },
  );

  test('invalid entries and unknown fields are dropped, and valid ones are kept', () => {
    const text = JSON.stringify({
      format: PROGRESS_FORMAT,
      lessons: {
        'one-officer': { times: 2, best: 1, goals: 2, more: 1 },
        crossing: { times: -1, best: 1, goals: 2 },
        retry: { times: 1, best: 3, goals: 2 },
        'a b': { times: 1, best: 1, goals: 1 },
        duel: 'x',
        'red-army': { times: 1, best: 2, goals: 2, fewest: 6 },
        'five-armies': { times: 1, best: 1, goals: 2, fewest: -1 },
      },
      mistakes: { G4: 2, G5: 'many', Z9: 4, 'no id': 4, O1: 1.5, O2: 0 },
      rules: ['G4', 'Z9', 'no id', 4],
      streaks: { prepare: 2, cook: 2 },
      sessions: ['g1', 5, 'x'.repeat(200)],
      name: 'Ada',
    });
    expect(parseProgress(text)).toEqual({
      format: PROGRESS_FORMAT,
      lessons: {
        'one-officer': { times: 2, best: 1, goals: 2 },
        'red-army': { times: 1, best: 2, goals: 2, fewest: 6 },
        'five-armies': { times: 1, best: 1, goals: 2 },
      },
      // A newer version may know the rule Z9.
      mistakes: { G4: 2, Z9: 4 },
      rules: ['G4', 'Z9'],
      streaks: { prepare: 2 },
      sessions: ['g1'],
    });
  });

  test('corrupt stored progress is treated as no progress', () => {
    localStorage.setItem('progress', '{"format":');
    expect(new LearnerProgress().kept).toEqual(NO_PROGRESS);
  });
});

test('merging takes the better of each value, in either order', () => {
  const one: StoredProgress = {
    ...NO_PROGRESS,
    lessons: { a: { times: 3, best: 1, goals: 2, fewest: 5 } },
    mistakes: { G4: 2 },
  };
  const other: StoredProgress = {
    ...NO_PROGRESS,
    lessons: { a: { times: 1, best: 2, goals: 2 } },
    mistakes: { G4: 1, O1: 1 },
  };
  const both = { lessons: { a: { times: 3, best: 2, goals: 2, fewest: 5 } }, mistakes: { G4: 2, O1: 1 } };
  expect(mergeProgress(one, other)).toMatchObject(both);
  expect(mergeProgress(other, one)).toMatchObject(both);
});

describe('puzzles and course pages', () => {
  test('keep their best result, which survives a reload', () => {
    const progress = new LearnerProgress();
    for (const fewest of [9, 6, 8]) progress.finish('no-report', { fewest });
    for (const best of [3, 7, 5]) progress.finish('exam', { best, goals: 9 });
    progress.finish('replicas');
    const later = new LearnerProgress();
    expect(later.kept.items).toEqual({ 'no-report': { fewest: 6 }, exam: { best: 7, goals: 9 }, replicas: {} });
    expect(['replicas', 'exam', 'paxos'].map((id) => later.isDone(id))).toEqual([true, true, false]);
  });

  test('keep every star that was earned, here or in an imported file', () => {
    const none = { solved: true, par: false, unaided: false };
    const progress = new LearnerProgress();
    const imported = (item: object) => progress.add(JSON.stringify({ ...NO_PROGRESS, items: { 'one-reply': item } }));
    const shown = () => earnedStarsOf(new LearnerProgress().finished('one-reply') ?? {});
    expect(shown()).toBeNull();
    for (const stars of [undefined, null, 3, { par: 'yes' }]) imported({ fewest: 8, stars });
    expect(shown()).toEqual(none);
    progress.finish('one-reply', { stars: { ...none, unaided: true } });
    progress.finish('one-reply', { stars: none });
    expect(shown()).toEqual({ ...none, unaided: true });
    imported({ stars: { ...none, par: true } });
    expect(shown()).toEqual({ solved: true, par: true, unaided: true });
  });

  test('are separate from custom lessons with the same id', () => {
    const progress = new LearnerProgress();
    progress.note(result({ lesson: 'paxos' }));
    progress.finish('exam');
    expect([progress.isDone('paxos'), progress.climbed('exam')]).toEqual([false, null]);
  });

  test('are exported and imported, and invalid entries are dropped', () => {
    const there = new LearnerProgress();
    there.finish('no-report', { fewest: 6 });
    const file = there.text();
    there.clear();
    const here = new LearnerProgress();
    here.finish('no-report', { fewest: 8 });
    here.add(file);
    const items = { exam: { best: 10, goals: 9 }, paxos: null, assemble: 1, crossing: {}, unknown: {} };
    here.add(JSON.stringify({ ...NO_PROGRESS, items }));
    expect(here.kept.items).toEqual({ 'no-report': { fewest: 6 }, exam: {} });
  });
});

test('finishing the item “assemble” in an earlier release counts as finishing the workshop', () => {
  const here = new LearnerProgress();
  here.clear();
  here.add(JSON.stringify({ ...NO_PROGRESS, items: { assemble: {} } }));
  expect([here.isDone('workshop'), here.kept.items]).toEqual([true, { assemble: {} }]);
});

describe('ruleToPractise', () => {
  test('picks the rule that was broken most often, or none if no rule was broken', () => {
    expect(ruleToPractise(OFFERED_PROTOCOLS, {})).toBeNull();
    const practise = ruleToPractise(OFFERED_PROTOCOLS, { L1: 1, O1: 3 });
    expect(practise?.rule).toBe('O1');
    expect(practise?.protocol.outline.id).toBe('paxos');
  });
});
