import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, describe, expect, test, vi } from 'vitest';
import NotesNow from '../../client/dashboard/now/NotesNow.svelte';
import { attendanceOf, rollOf } from '../../client/words/identities.ts';
import { nextPress, skipAhead, stepBack } from '../../client/dashboard/plan/next-press.ts';
import PlanEditor from '../../client/dashboard/plan/PlanEditor.svelte';
import PlanSheet from '../../client/dashboard/plan/PlanSheet.svelte';
import { lecture } from '../../client/paxos/class/lecture.ts';
import SlideRound from '../../client/paxos/class/SlideRound.svelte';
import { PLANS, SLIDES, type PlanStep } from '../../shared/class/plan.ts';
import { deskView, fakeModel, student } from './support/dashboard.ts';
import { FIRST_STEP } from './support/plan.ts';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

const LAST_SLIDE = SLIDES.length - 1;
const viewAt = (at: number, slide = 0, steps: readonly PlanStep[] = PLANS[50]) =>
  deskView({ plan: { ...FIRST_STEP, steps, at, slide } });

describe('moving through the plan', () => {
  test('Next shows every slide before it leaves the briefing', () => {
    expect(nextPress(viewAt(1))?.command).toEqual({ type: 'slide', slide: 1 });
    expect(nextPress(viewAt(1, LAST_SLIDE))?.command).toEqual({ type: 'step', from: 1, to: 2 });
  });

  test('going back retraces the slides, but never leaves missions', () => {
    expect(stepBack(viewAt(1, 2))).toEqual({ type: 'slide', slide: 1 });
    expect(stepBack(viewAt(2))).toEqual({ type: 'step', from: 2, to: 1 });
    expect(stepBack(viewAt(3))).toBeNull();
  });

  test('skipping ahead is offered only before the first missions, and not where Next leads there', () => {
    const offers = PLANS[90].map((_, at) => skipAhead(viewAt(at, 0, PLANS[90]))).filter((offer) => offer !== null);
    expect(offers).toEqual([0, 1].map((from) => ({ type: 'step', from, to: 3, campaign: true })));
    expect(skipAhead(viewAt(0, 0, PLANS.free))).toBeNull();
  });
});

test('the notes follow the slide, and any slide is one press away', async () => {
  const view = viewAt(1, SLIDES.indexOf('failure'));
  const { model, taught } = fakeModel(view);
  render(NotesNow, { model, view, lecture });
  expect(screen.getByText(/why a later officer can’t change/)).toBeTruthy();
  await fireEvent.click(screen.getByRole('button', { name: /^Slide 2 / }));
  expect(taught).toEqual([{ type: 'slide', slide: 1 }]);
});

test.each([
  ['phase-1', 3, /proposes.*06:00/],
  ['phase-2', 2, /06:00 is chosen/],
  ['failure', 3, /general 2.*06:00|06:00.*general 2/i],
] as const)('the slide "%s" plays its moves and stops', async (part, moves, ending) => {
  vi.useFakeTimers();
  const { container } = render(SlideRound, { part });
  await vi.advanceTimersByTimeAsync(60_000);
  const told = [...container.querySelectorAll('ol > li')].map(({ textContent }) => textContent);
  expect(told).toHaveLength(moves);
  expect(told.at(-1)).toMatch(ending);
});

test('the sheet times every step, and has the notes of a repeated step once', () => {
  render(PlanSheet, { view: viewAt(0, 0, PLANS[90]), lecture, onclose: vi.fn() });
  expect(screen.getAllByRole('listitem').at(-1)?.textContent).toMatch(/Wrap-up\s+85–90 min/);
  expect(screen.getAllByRole('heading', { name: 'Missions' })).toHaveLength(1);
  expect(screen.getAllByRole('heading', { name: /^Slide/ })).toHaveLength(SLIDES.length);
});

describe('the editor', () => {
  function editorAt(at: number, steps: readonly PlanStep[]) {
    const view = viewAt(at, 0, steps);
    const { model, taught } = fakeModel(view);
    render(PlanEditor, { model, view, onclose: vi.fn() });
    return taught;
  }
  const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }));

  test.each([
    ['before the wrap-up', 0, 6],
    ['after the wrap-up once the class is there', 6, 7],
  ])('adds a step %s', async (_, at, index) => {
    const taught = editorAt(at, PLANS[50]);
    await press('Add step');
    await press('Save plan');
    expect(taught).toEqual([{ type: 'plan', steps: PLANS[50].toSpliced(index, 0, { kind: 'missions', minutes: 10 }) }]);
  });

  test('describes what a game step can play', async () => {
    const steps = PLANS.free.slice(0, 3);
    const taught = editorAt(0, steps);
    await fireEvent.click(screen.getByLabelText(/One guided game without a story/));
    await press('Save plan');
    expect(taught).toEqual([{ type: 'plan', steps: steps.with(2, { kind: 'play', minutes: null, lesson: null }) }]);
  });
});

test('attendance counts the roster and those who are not on it, and a student who is away is not present', () => {
  const student = {
    student: 's1',
    record: 'r1',
    name: 'Ada',
    place: null,
    is: 'here',
    awayFor: 0,
    listed: true,
  } as const;
  const students = [
    student,
    { ...student, student: 's2', record: 'r2', name: 'Bo', is: 'away' },
    { ...student, student: 's4', name: 'Ada’s nickname' },
    { ...student, student: 's3', record: 'rs3', name: 'Zoe', listed: false },
  ] as const;
  const roster = ['Ada', 'Bo', 'Cy'].map((name) => ({ name, id: null, email: null, username: null }));
  expect(attendanceOf({ roster, students })).toEqual({ here: 2, all: 4 });
});

test('the roll shows who has joined, and tells namesakes apart', () => {
  const roster = ['Ann', 'Li', 'Li'].map((name, i) => ({ name, id: `${i}`, email: null, username: null }));
  const students = [student('s1', 'ANN', null, { key: 'id:0' }), student('s2', 'Li', null, { key: 'id:2' })];
  expect(rollOf({ roster, students }).map((one) => [one.label, one.students[0]?.student])).toEqual([
    ['Ann', 's1'],
    ['Li · 1', undefined],
    ['Li · 2', 's2'],
  ]);
});
