/** The Meetings tab and its editor, on the real rules of a class. `teach` stands for a colleague. */
import { cleanup, fireEvent, render, screen, waitFor } from '../../support/render.ts';
import { afterEach, expect, test, vi } from 'vitest';
import MeetingsTab from '#client/class/whole/dashboard/term/MeetingsTab.svelte';
import AddUnit from '#client/class/material/AddUnit.svelte';
import {
  adoptEarlierDraft,
  copyRehearsalEdits,
  rehearsedMeeting,
  rehearsedSteps,
  storedEdits,
} from '#client/class/meetings/unsaved-agenda.ts';
import paxos from '#client/protocols/paxos/index.ts';
import { decideClass, evolveClass, NO_CLASS } from '#shared/class/whole/class.ts';
import { BATTLE_AGENDAS, minutesOf, newAgenda, AGENDAS, withIds } from '#shared/class/meetings/agenda/agenda.ts';
import { findMeeting, meetingsIn, meetingSummaries } from '#shared/class/meetings/meeting-list.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { meetingView } from '#shared/wire/meeting-view.ts';
import { CLASS_DEFAULTS } from '../../../support/class-state.ts';
import { PATIENCE_MS } from '../../../support/patience.ts';
import { fakeAddress, fakeModel, dashboardView } from '../../support/dashboard.ts';
import { agenda } from '../../support/agenda.ts';
import PastPuzzle from '#client/class/recap/timeline/PastPuzzle.svelte';
import { shortestSolution } from '#shared/learning/puzzles/puzzles.ts';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
  localStorage.clear();
});

const STEPS = withIds(AGENDAS[50]);
const SLIDE = { id: 'own', kind: 'slides', minutes: 2, slides: ['# Quorums\n\nAny two overlap'] };
const add = (id, protocol = 'paxos', steps = STEPS) => ({ type: 'add-meeting', id, topic: id, protocol, steps });
const next = (from) => ({ type: 'next-meeting', from });
const soon = (check) => waitFor(check, { timeout: PATIENCE_MS });
const press = async (name) => fireEvent.click(await soon(() => screen.getByRole('button', { name })));
const field = (label) => soon(() => screen.getByLabelText(label));
const type = async (label, value) => fireEvent.input(await field(label), { target: { value } });

/** Once the term is under way, the unit is behind its menu. */
async function offerUnit() {
  await press('More for this term');
  await press('Add the five-week unit…');
}

async function open(opened, commands, rest = {}) {
  let state = { ...NO_CLASS, settings: CLASS_DEFAULTS, agenda: newAgenda([...STEPS, SLIDE]) };
  let page = null;
  const view = () => {
    const { sitting, settings, agendaEdits, name } = state;
    const steps = withIds(state.agenda.steps);
    return dashboardView({
      name,
      meeting: sitting,
      settings,
      planEdits: agendaEdits,
      meetings: meetingSummaries(state),
      agenda: { ...agenda(), steps },
      ...rest,
    });
  };
  const stored = (key) => findMeeting(meetingsIn(state), key);
  async function teach(command) {
    const decision = decideClass(ALL_PROTOCOLS, state, command, { fresh: [], playing: new Set(), now: 0 });
    if (!decision.ok) return decision;
    state = decision.events.reduce((now, event) => evolveClass(ALL_PROTOCOLS, now, event), state);
    await page?.rerender({ view: view() });
    return null;
  }
  for (const command of commands) expect(await teach(command)).toBeNull();
  const { model, request } = fakeModel(view());
  request.mockImplementation((name, { meeting }) =>
    Promise.resolve(
      name === 'meeting'
        ? { ok: true, meeting: meetingView(state, stored(meeting), null) }
        : {
            ok: true,
            marks: {},
            standings: {},
            weeks: [],
            needs: [],
            gradebook: { columns: [], rows: [], staleIn: null },
          },
    ),
  );
  page = render(MeetingsTab, {
    model: { ...model, teach },
    view: view(),
    address: fakeAddress({ meeting: opened }),
    onlead: vi.fn(),
  });
  return { teach, stored, state: () => state };
}

test.each([
  ['left in place', []],
  ['moved', [{ type: 'move-meeting', meeting: 'a', before: null }]],
  ['removed', [{ type: 'remove-meeting', meeting: 'a' }]],
  ['begun', [next(1)]],
  ['begun and ended', [next(1), next(2)]],
])('two colleagues’ edits both survive when the meeting is %s meanwhile', async (_, meanwhile) => {
  const { teach, stored } = await open('a', [add('a'), add('b')]);
  await press('Edit agenda');
  await press(/^2\W+Briefing/);
  await type(/^Title/, 'Mine');
  const theirs = STEPS.with(2, { ...STEPS[2], title: 'Theirs' });
  await teach({ type: 'set-steps', meeting: 'a', steps: theirs });
  await soon(() => screen.getByRole('button', { name: /^3\W+Theirs/ }));
  for (const command of meanwhile) expect(await teach(command)).toBeNull();
  await press('Save agenda');
  await soon(() => expect(screen.queryByRole('dialog')).toBeNull());
  expect(stored('a')).toMatchObject({ topic: 'a', steps: theirs.with(1, { ...STEPS[1], title: 'Mine' }) });
  expect(stored('b').steps).toEqual(STEPS);
});

test('a topic that a colleague has just changed is overwritten on submit, but not on leaving the field', async () => {
  const { teach, stored } = await open('a', [add('a')]);
  await type('Topic', 'Mine');
  await teach({ type: 'set-topic', meeting: 'a', topic: 'Theirs' });
  await fireEvent.focusOut(await field('Topic'));
  expect(screen.getByRole('alert').textContent).toContain('Theirs');
  expect(stored('a').topic).toBe('Theirs');
  await fireEvent.submit((await field('Topic')).form);
  expect(stored('a').topic).toBe('Mine');
});

test('a new step goes before the exit ticket', async () => {
  await open('a', [add('a')]);
  await press('Edit agenda');
  await press('Add a step');
  await press(/^Vote/);
  expect(screen.getByRole('button', { name: /^7\W+Exit ticket/ })).toBeTruthy();
});

test('changing a meeting’s protocol keeps its duration, or says how long the closest agenda takes', async () => {
  const { stored } = await open('a', [add('a', 'paxos', withIds(AGENDAS[90]))]);
  await fireEvent.change(await field('Protocol of this meeting'), { target: { value: 'raft' } });
  await soon(() => screen.getByText(/closest agenda takes 50 minutes/));
  await fireEvent.change(await field('Protocol of this meeting'), { target: { value: 'paxos' } });
  expect([stored('a').protocol, minutesOf(stored('a').steps)]).toEqual(['paxos', 90]);
});

test('a past meeting shows its slides, and reusing its agenda also sets its protocol', async () => {
  const { stored } = await open(1, [next(1), add('a', 'raft', STEPS.slice(0, 1)), next(2)]);
  await soon(() => screen.getByText('Any two overlap'));
  await press('Use for meeting 3');
  screen.getByText(/will be discarded/);
  await press('Keep my agenda');
  expect(stored(3).protocol).toBe('raft');
  await press('Use for meeting 3');
  await press('Replace agenda');
  expect([stored(3).protocol, stored(3).steps.at(-1).slides]).toEqual(['paxos', SLIDE.slides]);
});

test('“Teach this first” swaps two meetings’ topics, protocols, steps and unsaved edits', async () => {
  const steps = [{ ...SLIDE, slides: ['Terms'] }, STEPS[0]];
  const { stored, state } = await open('a', [add('a', 'raft', steps), { type: 'set-topic', meeting: 1, topic: 'One' }]);
  const edits = (key) => storedEdits(dashboardView().code, key);
  edits(1).value = { base: STEPS, steps: [SLIDE] };
  await press(/^Teach this first/);
  expect(stored(1)).toMatchObject({ topic: 'a', protocol: 'raft', steps });
  expect(stored('a')).toMatchObject({ topic: 'One', protocol: 'paxos', steps: [...STEPS, SLIDE] });
  expect(state().agenda.at).toBe(0);
  await soon(() => expect([edits(1).value, edits('a').value?.steps]).toEqual([null, [SLIDE]]));
});

test.each([
  ['a new class', []],
  ['a class that has met', [next(1)]],
])('the five-week unit is added only once to %s, even if a second, stale page adds it again', async (_, before) => {
  const { teach, state } = await open(null, before);
  const plan = withIds(state().agenda.steps);
  const view = dashboardView({
    meeting: state().sitting,
    meetings: meetingSummaries(state()),
    agenda: agenda({}, plan),
  });
  const withdrawRefusalIf = vi.fn();
  if (before.length > 0) await offerUnit();
  render(AddUnit, { model: { teach, withdrawRefusalIf }, view, isSpare: true });
  const [own, other] = screen.getAllByRole('button', { name: 'Add the five-week unit' });
  await fireEvent.click(own);
  await soon(() => screen.getByText(/^The meetings are ready/));
  const added = state();
  await fireEvent.click(other);
  await soon(() => expect(withdrawRefusalIf).toHaveBeenCalledOnce());
  expect(state()).toBe(added);
  const [[isDone]] = withdrawRefusalIf.mock.calls;
  expect([
    isDone(view),
    isDone({ ...view, meetings: meetingSummaries(added), drafts: added.drafts.map(({ homework }) => homework) }),
  ]).toEqual([false, true]);
});

test.each([
  ['begun', [{ type: 'go', from: 0, to: 1 }], {}, 'meeting-begun'],
  [
    'held by another section',
    [
      { type: 'go', from: 0, to: 1 },
      { type: 'hold-meeting', from: 1, meeting: 1, section: null },
    ],
    {},
    'meeting-begun',
  ],
  ['ended', [next(1)], {}, 'changed-meanwhile'],
  ['edited', [], { replaces: 'earlier' }, 'changed-meanwhile'],
])('swapping two meetings is refused if the current one has been %s', async (_, meanwhile, seen, code) => {
  const { teach } = await open(null, [add('a'), add('b'), ...meanwhile]);
  expect(await teach({ type: 'swap-meeting', meeting: 'b', current: 1, ...seen })).toMatchObject({ code });
});

test('an empty list of weak concepts explains that questions without a concept are left out', async () => {
  await open(1, []);
  expect((await soon(() => screen.getByText(/^No concepts/))).textContent).toContain('questions without a concept');
});

test('“Add the five-week unit” is offered only until the class has that unit', async () => {
  const { state } = await open(null, [add('a')]);
  await press('Add the five-week unit');
  cleanup();
  await open(
    null,
    state().upcoming.map((one) => ({ ...one, type: 'add-meeting' })),
  );
  expect(screen.queryByText('Add the five-week unit')).toBeNull();
});

test('adding the five-week unit after two meetings starts at week 3, and replaces the unused next meeting', async () => {
  const { state } = await open(null, [{ type: 'set-steps', steps: withIds(BATTLE_AGENDAS[50]) }, next(1), next(2)]);
  await offerUnit();
  await press('Add the five-week unit');
  await soon(() => expect(state().drafts).toHaveLength(3));
  expect(meetingsIn(state()).map(({ topic }) => topic)).toEqual([
    null,
    null,
    'Multi-Paxos',
    'Raft',
    'Two-phase commit',
  ]);
});

test('the list adds and moves meetings', async () => {
  const { state } = await open(null, [add('a')]);
  await press('Add a meeting');
  await press('More for meeting 3');
  await press('Move earlier');
  expect(state()).toMatchObject({ upcoming: [{ topic: null }, { topic: 'a' }] });
});

test('a prepared meeting is removed from its row’s menu, after a confirmation', async () => {
  const { state } = await open(null, [add('a'), add('b')]);
  await press('More for meeting 2');
  await press('Remove');
  expect(state().upcoming).toHaveLength(2);
  await press(/^Yes, remove/);
  expect(state().upcoming).toMatchObject([{ topic: 'b' }]);
});

test('a draft agenda from an old release moves to the current meeting, and rehearsal edits to the rehearsed meeting', () => {
  localStorage.setItem('plan-draft/REAL', JSON.stringify({ base: STEPS, steps: [SLIDE] }));
  adoptEarlierDraft('REAL', 2);
  rehearsedSteps('TRIAL').value = STEPS;
  rehearsedMeeting('TRIAL').value = 'a';
  copyRehearsalEdits('TRIAL', 'REAL', STEPS.slice(1), 'paxos');
  expect([2, 'a'].map((key) => storedEdits('REAL', key).value.steps)).toEqual([[SLIDE], STEPS.slice(1)]);
});

test.each(['accept-everything', 'two-leaders'])(
  'a past meeting’s puzzle %s lists who solved it and who only tried',
  async (puzzle) => {
    vi.stubGlobal(
      'IntersectionObserver',
      class {
        observe = vi.fn();
        disconnect = vi.fn();
      },
    );
    const moves = shortestSolution(ALL_PROTOCOLS, puzzle);
    const students = [
      { record: 'r1', name: 'Ben', present: true, puzzles: { [puzzle]: { tried: true } } },
      { record: 'r2', name: 'Cara', present: true, puzzles: { [puzzle]: { tried: true, moves } } },
      { record: 'r3', name: 'Eve', present: false, puzzles: {} },
    ];
    render(PastPuzzle, { puzzle, students });
    await fireEvent.click(screen.getByText('1 of 2 solved it'));
    await soon(() => screen.getByRole('button', { name: 'Cara' }));
    expect(screen.getByText('Ben').parentElement.textContent).toContain('Tried, not solved');
  },
);

test('a past meeting’s briefing unfolds to show its slides', async () => {
  await open(1, [next(1)]);
  const details = (await soon(() => screen.getByText('Briefing'))).closest('details');
  details.open = true;
  await fireEvent(details, new Event('toggle'));
  await soon(() => expect(details.querySelectorAll('h2')).toHaveLength(6));
});

test('a meeting on Multi-Paxos isn’t called Paxos, in the list or on its page', async () => {
  await open(null, [add('Multi-Paxos: a log'), add('Leaders')]);
  const topics = screen.getAllByRole('rowheader').map((one) => one.textContent.trim().replace(/\s+/g, ' '));
  expect(topics.slice(1)).toEqual(['2 Multi-Paxos: a log', '3 Leaders Paxos']);
  cleanup();
  await open('a', [add('a', 'paxos', withIds(paxos.lecture.sequel.steps())), next(1)]);
  await soon(() => screen.getByText('Multi-Paxos', { selector: 'p.bold' }));
});

test('the first meeting’s date fills in the others weekly, and an incomplete year isn’t saved', async () => {
  const { state } = await open(null, [add('a'), add('b')]);
  await press('Set dates');
  await type('Meeting 1', '0027-01-11');
  await fireEvent.submit((await field('Meeting 1')).form);
  expect(screen.getByRole('alert').textContent).toContain('full date');
  await type('Meeting 1', '2027-01-11');
  await fireEvent.submit((await field('Meeting 1')).form);
  expect(state().schedule.map(([{ at }]) => new Date(at).getDate())).toEqual([11, 18, 25]);
  expect(state().schedule.map(([{ day }]) => day)).toEqual(['2027-01-11', '2027-01-18', '2027-01-25']);
});

test('a meeting date set in Los Angeles shows as the same day in the local time zone, in the table and the field', async () => {
  const monday = { meeting: 'a', section: null, at: Date.parse('2027-01-11T12:00-08:00'), day: '2027-01-11' };
  await open(null, [add('a'), { type: 'set-dates', dates: [monday] }]);
  screen.getByText(/^(Jan 11|11 Jan) · Paxos$/);
  await press('Set dates');
  expect(screen.getByLabelText('Meeting 2 · a', { selector: 'input' }).value).toBe('2027-01-11');
});

test('a later meeting that is started from its menu becomes the next one', async () => {
  const { stored } = await open(null, [add('a'), add('b')]);
  await press('More for meeting 3');
  await press('Start now…');
  screen.getByText(/becomes meeting 2/);
  await press('Yes, start meeting 2');
  await soon(() => expect([stored('b').number, stored('a').number]).toEqual([2, null]));
});

test('a homework that follows no meeting has a row of its own, from which it is closed', async () => {
  const task = { kind: 'questions', concepts: ['promising'], count: 3 };
  const terms = { title: 'Week 3', until: null, task, records: ['r1'] };
  const assignments = [{ ...terms, assignment: 1, open: true, attempts: 2, scored: 1, done: 4 }];
  const { state } = await open(null, [{ type: 'assign', ...terms }], { assignments });
  expect(screen.getByRole('row', { name: /^Other homework/ }).textContent).toContain('Week 3');
  await press('Week 3');
  screen.getByText('Homework 1 · open · for 1 student · 2 started · 1 finished');
  await press('Close now');
  await press('Close homework');
  expect(state().assignments[0].open).toBe(false);
});
