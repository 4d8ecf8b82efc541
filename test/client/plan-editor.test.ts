/** The instructor's own material: the plan editor, its files, the notes and the printed plan. */
import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import NotesEditor from '../../client/dashboard/plan/NotesEditor.svelte';
import PlanEditor from '../../client/dashboard/plan/PlanEditor.svelte';
import PlanSheet from '../../client/dashboard/plan/PlanSheet.svelte';
import { lecture } from '../../client/paxos/class/lecture.ts';
import { digestOf } from '../../shared/class/plan-edits.ts';
import { readPlan, writePlan } from '../../shared/class/plan-file.ts';
import { PLANS, type Step } from '../../shared/class/plan.ts';
import { oneOfficer } from '../../shared/paxos/lessons/ladder/one-officer.ts';
import { refused } from '../../shared/wire/refusal.ts';
import { deskView, fakeModel } from './support/dashboard.ts';
import { settled } from './support/fake-socket.ts';
import { agenda } from './support/plan.ts';

beforeEach(() => localStorage.clear());
afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

const STEPS = agenda({}, PLANS[50]).steps;
const question = { text: 'How **many**?', options: ['2', '3'], answer: 1 };
const viewAt = (at: number, steps: readonly Step[] = STEPS, slide = 0) =>
  deskView({ agenda: agenda({ at, slide, elapsed: at === 0 ? null : 0 }, steps) });
const withStep = (at: number, fields: object) => STEPS.map((step, i) => (i === at ? { ...step, ...fields } : step));

const button = (name: string | RegExp) => screen.getByRole('button', { name });
async function press(name: string | RegExp): Promise<void> {
  await fireEvent.click(button(name));
  await settled();
}
const field = (label: string | RegExp) => screen.findByRole<HTMLInputElement>('textbox', { name: label });
const type = async (label: string | RegExp, value: string) =>
  fireEvent.input(await field(label), { target: { value } });

function open(Editor: typeof PlanEditor, view = viewAt(0)) {
  const fake = fakeModel(view);
  const onclose = vi.fn();
  const { rerender } = render(Editor, { model: fake.model, view, lecture, onclose });
  const saved = () => fake.taught.findLast((command) => command.type === 'set-steps')?.steps;
  return { ...fake, onclose, rerender, saved };
}

describe('the editor', () => {
  test.each([
    ['before the wrap-up', 0, 6],
    ['after the wrap-up once the class is there', 6, 7],
  ])('adds slides %s', async (_, at, index) => {
    const { taught, onclose } = open(PlanEditor, viewAt(at));
    await press('Add a step');
    await press(/^Your slides/);
    await type('Slide 1', '# One');
    await press('Add a slide');
    await type('Slide 2', '# Two');
    await press('Move up: Slide 2');
    await press('Save plan');
    const added = { kind: 'slides', minutes: 3, slides: ['# Two', '# One'], id: expect.any(String) as string };
    expect(taught).toEqual([
      { type: 'set-steps', steps: STEPS.toSpliced(index, 0, added), protocol: 'paxos', replaces: digestOf(STEPS) },
    ]);
    expect([onclose.mock.calls.length, localStorage.length]).toEqual([1, 0]);
  });

  test('moves a step with the focus, removes a past one but not the current one, and can undo that', async () => {
    const { saved } = open(PlanEditor, viewAt(2));
    await press('Move down: 4. Missions');
    expect(document.activeElement).toBe(button('Move down: 5. Missions'));
    await press('Remove: 3. Warm-up');
    await press('Remove: 2. Briefing');
    await press('Remove: 1. Arrival');
    await press('Undo');
    await press('Save plan');
    expect(saved()?.map(({ id }) => id)).toEqual(['0', '2', '4', '3', '5', '6']);
  });

  test('saves nothing while a field is wrong, and opens its step', async () => {
    const { taught, saved } = open(PlanEditor);
    await press(/^4\. Missions/);
    await type('Minutes', '1.5');
    await press(/^1\. Arrival/);
    await press('Save plan');
    expect(taught).toEqual([]);
    expect(document.activeElement).toBe(await field('Minutes'));
    expect(screen.getByRole('alert').textContent).toContain('from 1 to 180');
    await type('Minutes', '１７');
    expect((await field('Minutes')).value).toBe('１７');
    await press('Save plan');
    expect(saved()).toEqual(withStep(3, { minutes: 17 }));
  });

  test('keeps a draft through a refusal and a reload, on top of what has changed meanwhile', async () => {
    const first = open(PlanEditor);
    await press('Remove: 3. Warm-up');
    await press(/^3\. Missions/);
    await type('Title', 'Campaign');
    first.refusals.push(refused('unknown-step'));
    await press('Save plan');
    expect(screen.getByText(/plan has changed/)).toBeTruthy();
    cleanup();
    // The class has reached the step that the draft removes.
    const { saved } = open(PlanEditor, viewAt(2, withStep(3, { minutes: 9 })));
    await press('Save plan');
    expect(saved()).toEqual(withStep(3, { minutes: 9, title: 'Campaign' }));
  });

  test.each([
    ['Keep my version', 'Mine'],
    ['Use the other version', 'Theirs'],
  ])('asks about a field that another device has changed too: %s', async (choice, title) => {
    const { taught, saved, rerender } = open(PlanEditor);
    await press(/^4\. Missions/);
    await type('Title', 'Mine');
    await rerender({ view: viewAt(0, withStep(3, { title: 'Theirs' })) });
    await type('Minutes', '5');
    await press('Save plan');
    expect(taught).toEqual([]);
    await press(choice);
    await press('Save plan');
    expect(saved()).toEqual(withStep(3, { title, minutes: 5 }));
  });
});

describe('a file', () => {
  const lesson = { ...oneOfficer, id: 'mine' };
  const steps: Step[] = [...PLANS[20], { kind: 'play', minutes: 5, lesson: 'mine' }];
  const plan = { protocol: 'paxos', steps, lessons: [lesson] };
  const load = (text: string) =>
    fireEvent.change(document.querySelector('[type=file]') ?? document, {
      target: { files: [new File([text], 'plan.json')] },
    });

  test('is saved with the lessons that it needs', async () => {
    const created = vi.spyOn(URL, 'createObjectURL');
    vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
    const { request } = open(PlanEditor, { ...viewAt(0, steps), lessons: [lesson, oneOfficer] });
    request.mockResolvedValue({ ok: true, lesson });
    await press('Save to a file');
    await screen.findByText(/answers to your questions/);
    const blob = created.mock.calls[0]?.[0] as Blob;
    expect(readPlan(new Uint8Array(await blob.arrayBuffer()))).toEqual({ ok: true, plan });
  });

  test('is loaded for review, and saving brings its lessons and leaves the class at its step', async () => {
    const { taught, saved } = open(PlanEditor, viewAt(3));
    await load(writePlan(plan));
    await screen.findByText(/Saving adds the lesson/);
    expect(taught).toEqual([]);
    await press('Save plan');
    await waitFor(() => expect(saved()).toMatchObject(steps));
    expect([taught[0], saved()?.[3]?.id]).toEqual([{ type: 'keep-lesson', lesson }, '3']);
  });

  test.each([
    [
      { steps: [{ kind: 'ticket', minutes: 5, questions: [{ ...question, options: ['a', 'b'.repeat(201)] }] }] },
      'plan.json wasn’t loaded. Step 1 › question 1 › option 2: This is too long. Shorten it to 200 characters.',
    ],
    [{ protocol: 'two-phase-commit', steps: PLANS[20] }, /Start the next meeting and load it there/],
  ] as const)('that is refused leaves the plan alone (%#)', async (fields, words) => {
    open(PlanEditor, viewAt(3));
    await load(writePlan({ ...plan, ...fields }));
    await screen.findByText(words);
    expect(localStorage).toHaveLength(0);
  });
});

describe('the notes', () => {
  test('start from the built-in text, and stay with their slide when the class moves on', async () => {
    open(NotesEditor, viewAt(1, STEPS, 1));
    await press('Edit notes');
    expect((await field(/Slide 2/)).value).toContain(lecture.slides.roles.notes.say());
    await type(/Slide 2/, '<b>Slowly</b>');
    cleanup();
    const { saved } = open(NotesEditor, viewAt(2));
    await press('Save notes');
    expect(saved()).toEqual(withStep(1, { slideNotes: { roles: '<b>Slowly</b>' } }));
  });

  test('show an edit from another device before replacing it, and can be restored', async () => {
    const { saved, rerender } = open(NotesEditor, viewAt(3, withStep(3, { notes: 'Mine' })));
    await press('Edit notes');
    await rerender({ view: viewAt(3, withStep(3, { notes: 'Theirs' })) });
    expect(screen.getByRole('alert').nextElementSibling?.textContent).toBe('Theirs');
    await press('Restore the original notes');
    await press('Replace your text?');
    await press('Save notes');
    expect(saved()).toEqual(STEPS);
  });
});

test('the printed plan times every step, and has own material and the built-in notes of a repeated step once', () => {
  const own: Step[] = [
    { kind: 'slides', minutes: null, slides: ['# Raft\nTerms'], notes: 'Take questions' },
    { kind: 'vote', minutes: null, question },
  ];
  render(PlanSheet, { view: viewAt(0, [...own, ...PLANS[90]]), lecture, onclose: vi.fn() });
  expect(screen.getAllByRole('listitem').at(-1)?.textContent).toMatch(/Wrap-up\s+85–90 min/);
  expect(screen.getAllByRole('heading', { name: 'Missions' })).toHaveLength(1);
  expect(screen.getAllByRole('heading', { name: /^Slide/ })).toHaveLength(6);
  for (const text of ['Slide 1 · Raft', 'Take questions', 'How many?']) expect(screen.getByText(text)).toBeTruthy();
});
