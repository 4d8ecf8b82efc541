import { cleanup, fireEvent, render, screen, waitFor } from '../../support/render.ts';
import { createRawSnippet } from 'svelte';
import { afterEach, describe, expect, test, vi } from 'vitest';
import TeachTab from '#client/class/whole/dashboard/TeachTab.svelte';
import { BATTLE_AGENDAS, AGENDAS, type MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import { refused } from '#shared/wire/refusal.ts';
import { dashboardView, fakeModel, student } from '../../support/dashboard.ts';
import { agenda } from '../../support/agenda.ts';

afterEach(cleanup);

const SLIDE: MeetingStep = { kind: 'slides', minutes: 2, slides: ['Hi'] };
const OWN = [...BATTLE_AGENDAS[20], SLIDE];
const BATTLE = { kind: 'battles', minutes: null, optional: true, sets: true } as const;
const GO = { type: 'go', from: 0, to: 1 };

function prepared(steps: readonly MeetingStep[] = BATTLE_AGENDAS[50], rest = {}) {
  const view = dashboardView({ agenda: agenda({}, steps), rooms: [], ...rest });
  const fake = fakeModel(view);
  const access = createRawSnippet(() => ({ render: () => '<p></p>' }));
  render(TeachTab, { model: fake.model, view, access, onroom: vi.fn(), onedit: vi.fn(), onread: vi.fn() });
  return { ...fake, view };
}

const button = (name: RegExp | string) => screen.getByRole('button', { name });
const click = (name: RegExp | string) => fireEvent.click(button(name));

/** The arrival step, with the choice of another way to teach unfolded. */
async function arrive(steps?: readonly MeetingStep[], rest = {}) {
  const shown = prepared(steps, rest);
  const other = screen.queryByRole('button', { name: 'Choose another' });
  if (other !== null) await fireEvent.click(other);
  return shown;
}
const kindsOf = ({ steps }) => steps.map(({ kind }) => kind);

describe('starting a game from the arrival step', () => {
  test.each([
    ['Start a battle', BATTLE],
    [/^Play the story/, { ...BATTLE, story: true }],
    [/^Play the march/, { kind: 'missions', minutes: null, optional: true }],
  ])('pressing %s replaces the ready-made agenda with a short one, and starts its game', async (name, game) => {
    const { taught, view } = await arrive();
    await click(name);
    await waitFor(() => expect(taught).toMatchObject([{ type: 'set-steps' }, GO]));
    expect(kindsOf(taught[0])).toEqual(['arrive', game.kind, 'discuss', 'end']);
    expect(taught[0].steps.slice(0, 2)).toEqual([
      { kind: 'arrive', minutes: null, id: view.agenda.steps[0].id },
      { ...game, id: expect.any(String) },
    ]);
  });

  test.each([
    ['has a step of the instructor’s own', OWN, {}],
    ['has other times', BATTLE_AGENDAS[20].map((step) => ({ ...step, minutes: 9 })), {}],
    [
      'another section was taught from',
      BATTLE_AGENDAS[20],
      {
        sittings: [
          { meeting: 1, section: 'Mon', began: 1, held: true },
          { meeting: 1, section: 'Thu', began: null, held: false },
        ],
      },
    ],
  ])('an agenda that %s keeps all its steps when a battle is inserted', async (_, steps, rest) => {
    const { taught, view } = await arrive(steps, rest);
    await click('Start a battle');
    expect(taught[0].steps[1]).toMatchObject(BATTLE);
    expect(taught[0].steps.toSpliced(1, 1)).toEqual(view.agenda.steps);
  });

  test('a game that already follows the arrival isn’t added again', async () => {
    const { taught } = await arrive([OWN[0], BATTLE, SLIDE]);
    await click('Start a battle');
    expect(taught).toEqual([GO]);
  });

  test('nothing starts if the agenda is refused', async () => {
    const { taught, refusals } = await arrive();
    refusals.push(refused('changed-meanwhile'));
    await click('Start a battle');
    await waitFor(() => expect(button('Start a battle').getAttribute('aria-busy')).toBe('false'));
    expect(taught).toMatchObject([{ type: 'set-steps' }]);
  });

  test('the “Start a battle” button says how many rooms the students need', async () => {
    await arrive(undefined, { students: Array.from({ length: 13 }, (_, i) => student(`s${i}`, `Student ${i}`)) });
    expect(screen.getByRole('button', { description: /3 rooms of 6/ }).textContent).toContain('Start a battle');
    expect(button(/^Play the story/).textContent).toContain('5 to a room');
  });

  test.each([
    ['two-phase-commit', 'Start a game', 'play'],
    ['raft', 'Start a puzzle', 'warm-up'],
  ])('%s, which has no battles, offers "%s"', async (protocol, name, kind) => {
    const { settings } = dashboardView();
    const { taught } = await arrive(AGENDAS[20], { settings: { ...settings, room: { ...settings.room, protocol } } });
    expect(screen.queryByRole('button', { name: /battle|story|march/ })).toBeNull();
    await click(name);
    expect(kindsOf(taught[0])[1]).toBe(kind);
  });
});

describe('teaching a meeting', () => {
  test('a new class offers “Just play” until a length is chosen, even the one that it starts with', async () => {
    prepared();
    button('Start a battle');
    await click('50 min');
    expect(screen.queryByRole('button', { name: 'Start a battle' })).toBeNull();
  });

  test('a prepared agenda puts away “Just play”, the protocol and the length, until another is to be chosen', async () => {
    const choices = () => [/Start a battle/, /90 min/].map((name) => screen.queryByRole('button', { name }) !== null);
    prepared(BATTLE_AGENDAS[20]);
    expect([...choices(), screen.queryByRole('combobox')]).toEqual([false, false, null]);
    await click('Choose another');
    await waitFor(() => expect(document.activeElement).toBe(screen.getByRole('combobox')));
    expect(choices()).toEqual([true, true]);
    await click('90 min');
    await waitFor(() => expect(document.activeElement).toBe(button('Start briefing')));
    expect(choices()).toEqual([false, false]);
  });

  test('in a new class, the only primary button is “Start briefing”', async () => {
    await arrive();
    expect([...document.querySelectorAll('.primary')].map((one) => one.textContent.trim())).toEqual(['Start briefing']);
  });

  test('choosing another protocol loads its ready-made agenda, with new step ids', async () => {
    const { taught, view } = await arrive();
    expect(button('50 min').getAttribute('aria-pressed')).toBe('true');
    await fireEvent.change(screen.getByRole('combobox'), { target: { value: 'two-phase-commit' } });
    expect(taught).toMatchObject([{ type: 'set-steps', protocol: 'two-phase-commit', steps: AGENDAS[20] }]);
    expect(JSON.stringify(taught)).not.toContain(`"id":"${view.agenda.steps[1]?.id}"`);
  });

  test('an agenda with the instructor’s own steps is replaced only after a confirmation', async () => {
    const { taught } = await arrive(OWN);
    await click('90 min');
    expect(taught).toEqual([]);
    await click('Replace agenda');
    expect(taught).toMatchObject([{ steps: BATTLE_AGENDAS[90] }]);
  });

  test('a free-play agenda is replaced by a ready-made one without a confirmation', async () => {
    const { taught } = await arrive(BATTLE_AGENDAS.free.with(1, BATTLE));
    await click('90 min');
    expect(taught).toMatchObject([{ steps: BATTLE_AGENDAS[90] }]);
  });

  test('an assistant can begin the agenda, and is offered no change to it', async () => {
    const { taught } = await arrive(undefined, { you: { id: 't1', role: 'assistant', sections: null } });
    expect(screen.queryByRole('button', { name: /battle|min$|Edit/ })).toBeNull();
    await click('Start briefing');
    expect(taught).toEqual([GO]);
  });

  test('the ready-made agendas and “Start a battle” disappear once students have finished a step', async () => {
    await arrive(undefined, { agenda: agenda({ finished: ['0'] }) });
    await screen.findByRole('heading', { name: 'Arrival' });
    expect(screen.queryByRole('button', { name: /90 min|Start a battle/ })).toBeNull();
  });
});
