import { cleanup, fireEvent, OFFERED_PROTOCOLS, paxos, render, screen } from '../../support/render.ts';
import * as v from 'valibot';
import { afterEach, describe, expect, test, vi } from 'vitest';
import StepFields from '#client/class/meetings/agenda/StepFields.svelte';
import { unitMaterial } from '#client/class/material/unit.ts';
import { lectureFor, nearestAgenda } from '#client/class/meetings/meeting-list.ts';
import { stepNotesOf } from '#client/class/meetings/steps/table.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { materialSchema } from '#shared/class/material/schema.ts';
import { minutesOf } from '#shared/class/meetings/agenda/agenda.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { conceptsOf } from '#shared/learning/questions/concepts.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { dashboardView } from '../../support/dashboard.ts';
import { agenda } from '../../support/agenda.ts';

const PROTOCOLS = OFFERED_PROTOCOLS.map(({ full }) => full.value);

afterEach(() => {
  cleanup();
  language.choose('en');
});

const repeatsIn = (all) => all.filter((one, i) => all.indexOf(one) < i);
const ticketIn = ({ steps }) => steps.find(({ kind }) => kind === 'ticket');

/** What the instructor says on arrival and at the wrap-up, and the projector's key points. */
function scriptsOf(meetings) {
  return meetings.map(({ protocol, steps }, i) => {
    const { outline, lecture } = protocolIn(PROTOCOLS, { protocol });
    const settings = { room: defaultSettings(outline), leftovers: 'bots' };
    const view = dashboardView({ meetings, meeting: i + 1, settings, agenda: agenda({}, steps) });
    const [arrival, wrapUp] = [steps[0], steps.at(-1)].map((step) => stepNotesOf(step, lecture, view)[0].builtIn.say());
    const { opening, takeaways } = lectureFor(lecture, view);
    return { arrival, wrapUp, opening: opening(), points: takeaways.map((words) => words()) };
  });
}

describe.each(['en', 'zh'])('the five-week unit in %s', (locale) => {
  function unit() {
    language.choose(locale);
    return v.parse(materialSchema(ALL_PROTOCOLS, v.number()), unitMaterial(PROTOCOLS));
  }

  test('sets no puzzle, lesson, question or briefing twice', () => {
    const { meetings, homework } = unit();
    const taught = meetings.flatMap(({ protocol, steps }) =>
      steps.flatMap(({ kind, campaign, puzzle, question, questions = [] }) => {
        if (kind === 'brief') return `briefing on ${campaign ? 'the march' : protocol}`;
        if (kind === 'warm-up') return puzzle ?? protocolIn(PROTOCOLS, { protocol }).outline.classPuzzles[0];
        return (question ? [question] : questions).map(({ text }) => text);
      }),
    );
    const set = homework.map(({ task }) => task.items ?? task.questions?.map(({ text }) => text) ?? []);
    expect(set.map(({ length }) => length)).toEqual([5, 2, 8, 5, 0]);
    expect(repeatsIn([...taught, ...set.flat()])).toEqual([]);
  });

  test('gives each meeting its own opening, key points and wrap-up', () => {
    const scripts = scriptsOf(unit().meetings);
    expect(repeatsIn(scripts.flatMap(({ opening, wrapUp, points }) => [opening, wrapUp, ...points]))).toEqual([]);
    for (const { arrival, opening } of scripts) expect(arrival).toContain(opening);
    expect(scripts[2].wrapUp).toContain('Multi-Paxos');
  });

  test('splits Paxos’s concepts between two exit tickets, and asks only about Multi-Paxos in week 3', () => {
    const { meetings, homework } = unit();
    const [first, second, third] = meetings.map(ticketIn);
    expect([...first.concepts, ...second.concepts]).toEqual(conceptsOf(paxos.outline));
    expect(third.concepts).toEqual([]);
    const questions = [...third.questions, ...homework[2].task.questions];
    expect(questions).toHaveLength(14);
    for (const { text, options } of questions) {
      expect(text).toMatch(/entr|log|条目|日志/i);
      expect(options).toHaveLength(4);
    }
  });
});

test.each(['paxos', 'raft', 'two-phase-commit'])(
  'a further meeting on %s skips the briefing, and opens with “Welcome back”',
  (protocol) => {
    const { outline } = protocolIn(PROTOCOLS, { protocol });
    const meetings = [];
    for (let i = 0; i < 3; i += 1) meetings.push({ protocol, steps: nearestAgenda(outline, 50, meetings) });
    expect(meetings.map(({ steps }) => steps.some(({ kind, campaign }) => kind === 'brief' && !campaign))).toEqual([
      true,
      false,
      false,
    ]);
    expect(new Set(meetings.map(({ steps }) => minutesOf(steps))).size).toBe(1);
    const [first, ...later] = scriptsOf(meetings);
    expect(first.arrival).toContain('enter your name');
    for (const { arrival } of later) {
      expect(arrival).toContain('Welcome back');
      expect(arrival).not.toContain(first.opening);
    }
  },
);

test('the editor stores an exit ticket’s selected concepts, and omits the list when all are selected', async () => {
  const [missing, ...concepts] = conceptsOf(paxos.outline);
  const onchange = vi.fn();
  const step = { kind: 'ticket', minutes: 6, id: 't' };
  const edit = (one) =>
    render(StepFields, { view: dashboardView(), protocol: paxos, step: one, checked: false, onchange });
  const box = () => screen.getAllByRole('checkbox').find(({ value }) => value === missing);
  edit(step);
  await fireEvent.click(box());
  expect(onchange).toHaveBeenLastCalledWith({ ...step, concepts });
  cleanup();
  edit({ ...step, concepts });
  await fireEvent.click(box());
  expect(onchange).toHaveBeenLastCalledWith(step);
});
