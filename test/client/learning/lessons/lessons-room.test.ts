/** A lesson in its room: what stands above the table, what is asked meanwhile, and what comes of it. */
import { scriptAnswers } from '#client/protocols/paxos/lessons/scripts/answers.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { findBuiltInLesson } from '#shared/learning/lessons/built-in.ts';
import { forPlayers } from '#shared/learning/lessons/for-players.ts';
import type { PlayerEvent } from '#shared/protocols/paxos/play/redact.ts';
import type { LessonPartView } from '#shared/engine/room/hosting.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import { canTap, page, prompt, tap } from '../../support/desk.ts';
import { settled } from '../../support/fake-socket.ts';
import { lessonRoom, lessonView } from '../../support/lessons.ts';
import { render, cleanup, fireEvent, screen, within, OFFERED_PROTOCOLS } from '../../support/render.ts';
import { tick } from 'svelte';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import LessonQuestion from '#client/protocols/paxos/lessons/scripts/LessonQuestion.svelte';
import RoomPages from '#client/pages/RoomPages.svelte';
import released from '../../../shared/learning/lessons/version-1/one-after-another.json' with { type: 'json' };
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { parseLesson } from '#shared/protocols/paxos/lessons/files/parse.ts';

beforeEach(() => {
  localStorage.clear();
  progress.clear();
  language.choose('en');
});
afterEach(cleanup);

const press = (name: string | RegExp, where: HTMLElement = document.body) =>
  fireEvent.click(within(where).getByRole('button', { name }));
const promise = (id: string, army: number, at: number): PlayerEvent => ({
  at,
  type: 'delivered',
  letter: { id, from: `A${army}`, to: 'P1', kind: 'promise', n: 1, accepted: null, re: `re ${id}` },
});
const guided: Parameters<typeof lessonView>[0] = {
  game: { header: { ...headerOf(lessonView()), level: 'guided' } },
};

function headerOf({ game }: RoomView) {
  if (game === null) throw new Error('no game');
  return game.header;
}

async function sit(room: RoomView, ...events: readonly PlayerEvent[]) {
  const made = await lessonRoom(room, events);
  render(RoomPages, { model: made.model });
  await settled();
  await tick();
  return made;
}

const prepared: PlayerEvent = {
  at: 1,
  type: 'sent',
  letter: { id: 'p', from: 'P1', to: 'A1', kind: 'prepare', n: 1 },
};

describe('a seat’s screen in a lesson', () => {
  test('shows no loading note under the seat while the scene’s questions load', async () => {
    const { full } = OFFERED_PROTOCOLS[0];
    const spies = [
      vi.spyOn(full, 'value', 'get').mockReturnValue(undefined),
      vi.spyOn(full, 'load').mockReturnValue(new Promise(() => undefined)),
    ];
    onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));
    await sit(lessonView(guided));
    expect(document.querySelector('.seat')).not.toBeNull();
    expect(document.querySelector('.waiting-note')).toBeNull();
  });

  test('a scripted move takes precedence over the usual prompt and move', async () => {
    const part: LessonPartView = {
      cues: [{ when: null, do: { type: 'prepare', to: ['A2'], n: 5 } }],
      done: 0,
      due: true,
      rests: true,
      breaks: null,
    };
    const room = lessonView(guided);
    const { line } = await sit({ ...room, you: { ...room.you, part } });
    expect(prompt()).toBe('Ask general 2 to promise number 5.');
    await tap('Ask with #5');
    expect(line.take('act').request.command).toEqual({ type: 'prepare', to: ['A2'], n: 5 });
  });

  test('a general who is scripted to forge a report gets a “Follow the script” button', async () => {
    const answer = { entry: { promised: 1 }, reply: { kind: 'promise', accepted: { n: 9, value: '09:00' } } } as const;
    const cue = { when: null, do: { type: 'answer', letter: { kind: 'prepare' }, ...answer } } as const;
    const part: LessonPartView = { cues: [cue], done: 0, due: true, rests: false, breaks: null };
    const room = lessonView({
      seat: 'A1',
      game: { header: { ...headerOf(lessonView({ seat: 'A1' })), level: 'exam' } },
    });
    const { line } = await sit({ ...room, you: { ...room.you, part } }, { ...prepared, type: 'delivered' });
    await tap('Follow the script');
    expect(line.take('act').request.command).toEqual({ type: 'answer', re: 'p', ...answer });
  });

  test('a secret order to ignore the generals’ reports is shown only to the seat that has it', async () => {
    const part: LessonPartView = { cues: [], done: 0, due: false, rests: false, breaks: 'O3' };
    const room = lessonView();
    await sit({ ...room, you: { ...room.you, part } });
    expect(page()).toContain('Your task: For your eyes only: send 06:00, whatever the generals report');
    cleanup();
    await sit(room);
    expect(page()).not.toContain('For your eyes only');
  });

  test('the story and the goal can be looked up', async () => {
    await sit(lessonView());
    await press('Goal');
    const goal = screen.getByRole('dialog', { name: 'Goal' });
    expect(goal.textContent).toContain('Promises');
    expect(goal.textContent).toContain('exactly one attack time is chosen');
  });

  test('the rule card lists the rules needed so far, and flags new ones until it has been opened', async () => {
    // A laptop always shows the card, so only a phone has news of it.
    vi.spyOn(window, 'matchMedia').mockReturnValue(Object.assign(new EventTarget(), { matches: false }));
    await sit(lessonView(), prepared);
    expect(screen.getByRole('button', { name: 'Rules' }).title).toContain('Never share a number');
    await press('Rules');
    const card = screen.getByRole('dialog', { name: 'Rules' });
    expect(card.textContent).toContain('Never share a number with another officer');
    expect(card.textContent).toContain('Your numbers are 1, 4, 7 and so on.');
    expect(card.textContent).toContain('once 2 of the 3 generals have promised');
    expect(card.textContent).not.toContain('Propose the reported time');
    expect(within(card).getAllByText('new')).toHaveLength(2);
    card.dispatchEvent(new Event('close'));
    await tick();
    expect(screen.getByRole('button', { name: 'Rules' }).title).toBe('');
  });

  test('without a lesson there is no goal to look up', async () => {
    await sit(lessonView({}, { lesson: null }), prepared);
    expect(screen.getByRole('button', { name: 'Rules' })).toBeTruthy();
    expect(canTap('Goal')).toBe(false);
  });

  test('an unknown lesson shows no goal, and the seat can still play', async () => {
    await sit(lessonView({}, { lesson: { id: 'from-tomorrow', own: null, played: null, saboteurs: [] } }));
    expect(screen.queryByRole('button', { name: 'Goal' })).toBeNull();
    expect(canTap('Ask with #1')).toBe(true);
  });

  test('a host’s custom lesson shows its own title, tagged with its language', async () => {
    const own = findBuiltInLesson(PROTOCOLS, 'one-officer');
    if (own === null) throw new Error('no lesson');
    const title = { zh: '我的课' };
    const lesson = { id: 'mine', own: { ...own, title }, played: null, saboteurs: [] };
    await sit(lessonView({}, { lesson }), prepared);
    await press('More');
    await press('Goal');
    expect(screen.getByText('我的课').getAttribute('lang')).toBe('zh-CN');
  });
});

describe('a question of a version-1 lesson', () => {
  const read = parseLesson(JSON.stringify(released));
  if (!read.ok) throw new Error('the released lesson is invalid');
  const questions = [{ at: { type: 'delivered', kind: 'accepted', to: 'P1' }, ask: 'chosen' }] as const;
  const lesson = { id: 'mine', own: { ...forPlayers(read.lesson), questions }, played: 'mine', saboteurs: [] };
  const asking = (shape: Parameters<typeof lessonView>[0] = {}, rest: Partial<RoomView> = {}) =>
    lessonView(shape, { lesson, ...rest });

  const first = promise('L1', 1, 1);
  const second: PlayerEvent = {
    at: 2,
    type: 'delivered',
    letter: { id: 'L2', from: 'A2', to: 'P1', kind: 'accepted', n: 1, value: '06:00', re: 're L2' },
  };

  async function asked(room = asking(), ...events: readonly PlayerEvent[]) {
    const made = await lessonRoom(room, events);
    render(LessonQuestion, { model: made.model, view: room, session: 'g1' });
    await settled();
    return made;
  }

  test('appears at its moment, pauses the game, and stores the answer', async () => {
    const { line, model } = await asked(asking(), first);
    expect(screen.queryByRole('dialog')).toBeNull();
    line.send('log', { session: 'g1', from: 1, events: [second] });
    await line.flush();
    await tick();
    expect(screen.getByRole('group', { name: 'Has an attack time been chosen yet?' })).toBeTruthy();
    await settled();
    const { request } = line.take('act');
    expect(request.command).toEqual({ type: 'pause' });
    await press('I can’t tell');
    expect(screen.getByRole('dialog').textContent).toContain('Correct.');
    await press('Continue');
    expect(screen.queryByRole('dialog')).toBeNull();
    expect(scriptAnswers.of('g1')).toEqual([{ index: 0, ask: 'chosen', answer: null, right: true }]);
    model.close();
  });

  test('shows the right answer after a wrong one, with the letters that decide it', async () => {
    const { model } = await asked(asking(), first, second);
    await press('yes');
    const { textContent } = screen.getByRole('dialog');
    expect(textContent).toContain('Not quite. The right answer is ticked.');
    expect(textContent).toMatch(/general 2 accepted \(#?1, 06:00\)/);
    model.close();
  });

  test('resumes the game once it is answered, and is not asked again', async () => {
    const still = asking({ game: { running: false } });
    const { line, model } = await asked(still, first, second);
    await press('yes');
    await press('Continue');
    await settled();
    expect(line.take('act').request.command).toEqual({ type: 'resume' });
    cleanup();
    render(LessonQuestion, { model, view: still, session: 'g1' });
    expect(screen.queryByRole('dialog')).toBeNull();
    model.close();
  });

  test('resumes the game even if it is answered before the pause is acknowledged', async () => {
    const { line, model } = await asked(asking(), first, second);
    const paused = line.take('act');
    expect(paused.request.command).toEqual({ type: 'pause' });
    await press('yes');
    await press('Continue');
    await settled();
    expect(line.asked).toEqual([]);
    paused.answer({ ok: true, log: null });
    await line.flush();
    expect(line.take('act').request.command).toEqual({ type: 'resume' });
    model.close();
  });

  test('doesn’t resume the game if its own pause was refused', async () => {
    const { line, model } = await asked(asking(), first, second);
    line.take('act').answer({ ok: false, code: 'paused', params: {} });
    await line.flush();
    await press('yes');
    await press('Continue');
    await settled();
    expect(line.asked).toEqual([]);
    model.close();
  });

  test('is asked only of a host who plays alone, and never in a class', async () => {
    const people = asking();
    const seats = people.seats.map((one) => (one.seat === 'A2' ? { ...one, member: 'm3', bot: false } : one));
    await asked({ ...people, seats }, first, second);
    await asked(asking({}, { class: 'CLASS1' }), first, second);
    const guest = asking();
    await asked({ ...guest, you: { ...guest.you, host: false } }, first, second);
    expect(screen.queryByRole('dialog')).toBeNull();
  });
});

describe('stored answers', () => {
  test('malformed data in storage is ignored, and new answers can still be stored', () => {
    localStorage.setItem('asked', '[["g1",[{"index":0,"ask":"chosen","answer":"x","right":true}]],7]');
    expect(scriptAnswers.of('g1')).toEqual([]);
    scriptAnswers.keep('g1', { index: 1, ask: 'known', answer: ['P1'], right: false });
    expect(scriptAnswers.of('g1')).toHaveLength(1);
  });
});
