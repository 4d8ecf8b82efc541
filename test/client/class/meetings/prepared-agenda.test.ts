import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { createRawSnippet } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import AgendaBar from '#client/class/meetings/agenda/AgendaBar.svelte';
import AgendaChoice from '#client/class/meetings/agenda/AgendaChoice.svelte';
import TeachTab from '#client/class/whole/dashboard/TeachTab.svelte';
import SlidePicture from '#client/protocols/paxos/class/SlidePicture.svelte';
import CommitPicture from '#client/protocols/two-phase-commit/class/SlidePicture.svelte';
import { lecture as commitLecture } from '#client/protocols/two-phase-commit/class/lecture.ts';
import { attendanceOf } from '#client/ui/words/identities.ts';
import { AGENDAS, SLIDES, type MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import { dashboardView, fakeModel } from '../../support/dashboard.ts';
import { agenda } from '../../support/agenda.ts';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

const viewAt = (at: number, slide = 0, steps: readonly MeetingStep[] = AGENDAS[50]) =>
  dashboardView({ agenda: agenda({ at, slide }, steps) });

function teachAt(at: number, slide = 0, steps: readonly MeetingStep[] = AGENDAS[50]) {
  const view = viewAt(at, slide, steps);
  const { model, taught } = fakeModel(view);
  const access = createRawSnippet(() => ({ render: () => '<p></p>' }));
  render(TeachTab, { model, view, room: null, onroom: vi.fn(), onlead: vi.fn(), access });
  return taught;
}

test('the notes follow the slide, and any slide is one press away', async () => {
  const taught = teachAt(1, SLIDES.indexOf('failure'));
  await screen.findByText(/why a later officer can’t change/);
  await fireEvent.click(await screen.findByRole('button', { name: /^Slide 2 / }));
  expect(taught).toEqual([{ type: 'slide', slide: 1 }]);
});

test('the agenda’s bar has a line of the notes only while the step’s page doesn’t show them', async () => {
  const view = viewAt(1);
  render(AgendaBar, { model: fakeModel(view).model, view });
  const line = () => screen.getByRole('button', { name: /^Notes/ }).querySelector('[data-cuts]').textContent;
  await expect.poll(line).not.toBe('');
  const said = line();
  teachAt(1);
  expect((await screen.findByRole('note')).textContent).toContain(said);
  await expect.poll(line).toBe('');
});

test('the Multi-Paxos agenda starts the march at night 4, and has its own questions and speaker notes', async () => {
  const view = viewAt(0);
  const { model, taught } = fakeModel(view);
  render(AgendaChoice, { model, view });
  const { value } = await screen.findByRole('option', { name: 'Multi-Paxos' });
  await fireEvent.change(screen.getByRole('combobox'), { target: { value } });
  const [{ steps }] = taught;
  expect(steps[2]).toMatchObject({ kind: 'missions', firstNight: 4 });
  const keys = steps.flatMap(({ question }) => question?.options[question.answer] ?? []);
  expect(keys).toEqual([expect.stringContaining('from fort 4 onwards'), '07:00 at fort 4, and anything at fort 5']);
  cleanup();
  // The server stores a step's fields in its own order.
  const stored = steps.map((step) => Object.fromEntries(Object.entries(step).toReversed()));
  render(AgendaChoice, { model, view: viewAt(0, 0, stored) });
  await screen.findByRole('option', { name: 'Multi-Paxos', selected: true });
  expect(screen.getAllByRole('button').map(({ textContent }) => textContent.trim())).toEqual(['50 min']);
  cleanup();
  const playing = viewAt(2, 0, steps);
  render(AgendaBar, { model: fakeModel(playing).model, view: playing });
  await fireEvent.click(screen.getByRole('button', { name: /^Notes/ }));
  await screen.findByText(/when a leader may skip phase 1/);
});

test.each([
  ['phase-1', 3, /propose.*06:00/],
  ['phase-2', 2, /06:00 is chosen/],
  ['failure', 3, /general 2.*06:00|06:00.*general 2/i],
] as const)('the slide "%s" waits for a click before each move', async (slide, moves, ending) => {
  vi.useFakeTimers();
  const { container, rerender } = render(SlidePicture, { slide, beat: 0 });
  const told = () => [...container.querySelectorAll('ol > li')].map(({ textContent }) => textContent);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(told()).toEqual([]);
  await rerender({ beat: moves });
  expect(told()).toHaveLength(moves);
  expect(told().at(-1)).toMatch(ending);
  await rerender({ beat: 1 });
  expect(told()).toHaveLength(1);
});

test.each(['phase-1', 'phase-2', 'failure'] as const)(
  'each click on two-phase commit’s "%s" shows a new move',
  async (slide) => {
    const { container, rerender } = render(CommitPicture, { slide, beat: 0 });
    const moves = commitLecture.slides[slide].animation?.moves ?? [];
    const told = new Set<string | undefined>();
    for (const beat of moves.keys()) {
      await rerender({ beat: beat + 1 });
      told.add(container.querySelector('.story > p')?.textContent);
    }
    expect(told.size).toBe(Math.max(3, moves.length));
  },
);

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
    { ...student, student: 's3', record: 'rs3', name: 'Zoe', listed: false },
  ] as const;
  const roster = ['Ada', 'Bo', 'Cy'].map((name) => ({ name, id: null, email: null, username: null }));
  expect(attendanceOf({ roster, students })).toEqual({ here: 2, all: 4 });
});
