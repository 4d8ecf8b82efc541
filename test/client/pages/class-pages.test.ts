import { cleanup, fireEvent, render, screen, within } from '../support/render.ts';
import { tick } from 'svelte';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { explanationWords, questionWords } from '#client/learning/questions/words.ts';
import { withoutKey } from '#shared/class/base/questions.ts';
import type { StudentDiscussion } from '#shared/class/meetings/discussion/discussion-views.ts';
import type { PlayerEvent } from '#shared/protocols/paxos/play/redact.ts';
import { generateQuestion } from '#shared/protocols/paxos/questions/generate.ts';
import { refused } from '#shared/wire/refusal.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { StudentView } from '#shared/wire/class-view.ts';
import { seatedView, studentDiscussion, studentView } from '../support/classes.ts';
import { canTap, prompt, stamps, tap } from '../support/desk.ts';
import { FakeLine, settled } from '../support/fake-socket.ts';
import { gameView, roomView } from '../support/rooms.ts';
import { PATIENCE_MS } from '../../support/patience.ts';
import { PuzzleSearch } from '#client/learning/puzzles/search.svelte.ts';
import kit from '#client/protocols/paxos/puzzles/kit.ts';
import { analyse } from '#shared/learning/puzzles/search.ts';
import InClass from '#client/pages/InClass.svelte';
import { classCredentials, forgetStudent } from '#client/accounts/student-credentials.ts';
import { OFFERED_PROTOCOLS } from '#client/protocols/registry.ts';
import { declineDeletion, leaveSideLines } from '../support/signing-out.ts';
import { fakeLines, fakeWays } from '../support/stand-ins.ts';

const lines = fakeLines();
const { goHome } = fakeWays();

const CODE = 'CLASS2';
const PLACE = { code: CODE, token: 't'.repeat(32) };
const ROOM = 'ROOM22';

const line = (): FakeLine => {
  const last = lines.at(-1);
  if (!last) throw new Error('no line');
  return last;
};
const button = (name: RegExp | string) => screen.getByRole('button', { name });
const press = (element: Element) => fireEvent.click(element);

async function flush(): Promise<void> {
  await line().flush();
  await tick();
}

async function show(view: StudentView): Promise<void> {
  line().send('class', view);
  await flush();
}

const inRoom = (shape: Parameters<typeof roomView>[0] = {}): RoomView =>
  roomView({ ...shape, rest: { code: ROOM, class: CODE, ...shape.rest } });

async function come(view: StudentView): Promise<void> {
  render(InClass, { credential: PLACE, identity: { signOut: () => forgetStudent(PLACE) } });
  line().open();
  await settled();
  line().take('enterClass').answer({ ok: true, class: view });
  await flush();
}

async function sit(room: RoomView, ...events: readonly PlayerEvent[]): Promise<void> {
  const log = room.game === null ? null : { session: room.game.session, from: 0, events };
  line().take('enter').answer({ ok: true, room, log, verdict: null });
  await flush();
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('scrollTo', vi.fn());
  classCredentials.remember(PLACE);
});
afterEach(() => {
  cleanup();
  localStorage.clear();
  sessionStorage.clear();
  vi.clearAllMocks();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

test('an exit ticket says what a wrong answer costs, and sends only the answer that is confirmed', async () => {
  const { concept, prompt, position, options } = generateQuestion('progress', 'a seed');
  const current = { id: 'ticket-1-s1-1', question: { concept, prompt, position, options }, answer: null };
  await come(
    studentView({
      activity: { kind: 'ticket', games: 'none' },
      quiz: { purpose: 'ticket', size: 5, answered: 0, right: 0, current },
    }),
  );
  await vi.dynamicImportSettled();
  await flush();
  expect(screen.getByText(/a wrong or missing one costs a third/)).toBeTruthy();
  for (const option of document.querySelectorAll('[data-option]')) await press(option);
  const confirm = button('Confirm my answer');
  await fireEvent.click(confirm, { detail: 2 });
  await flush();
  expect(() => line().take('study')).toThrow('study');
  await press(confirm);
  await flush();
  const sent = line().take('study');
  expect(sent.request.command).toEqual({ type: 'pick', question: current.id, option: options.at(-1)?.id });
  sent.answer({ ok: true });
  await flush();
  expect(() => line().take('study')).toThrow('study');
});

test('a student skips questions of the exit ticket, and can go back to them after the last one', async () => {
  const keyed = ['a', 'b', 'c'].map((seed) => generateQuestion('progress', seed));
  const asked = (number, answer: string | null = null) => {
    const question = keyed[number - 1];
    return { id: `ticket-1-s1-${number}`, question: answer === null ? withoutKey(question) : question, answer };
  };
  const ticket = (current, ...skipped) => {
    const answered = Number(skipped.some(({ answer }) => answer !== null));
    const listed = skipped.length > 0 && { skipped: skipped.map((one, i) => ({ ...one, number: i + 1 })) };
    const quiz = { purpose: 'ticket', size: 3, answered, right: answered, current, ...listed };
    return studentView({ activity: { kind: 'ticket', games: 'none' }, quiz });
  };
  async function pressAndExpect(name, command) {
    await press(button(name));
    await flush();
    const sent = line().take('study');
    expect(sent.request.command).toEqual(command);
    sent.answer({ ok: true });
  }
  await come(ticket(asked(1)));
  await vi.dynamicImportSettled();
  await flush();
  await fireEvent.click(button('Skip question'), { detail: 2 });
  await press(document.querySelector('[data-option]'));
  await pressAndExpect('Skip question', { type: 'skip', question: 'ticket-1-s1-1' });
  await show(ticket(asked(2), asked(1)));
  expect(screen.getByText('Question 2 of 3')).toBeTruthy();
  expect(button('Confirm my answer').getAttribute('aria-disabled')).toBe('true');

  await show(ticket(asked(3), asked(1), asked(2), asked(3)));
  expect(document.activeElement.textContent).toContain('You’ve skipped every question');
  await press(button('Go back to 3 skipped questions'));
  await press(button('Skip question'));
  expect(screen.getByText('Question 2 of 3')).toBeTruthy();
  const { key } = keyed[1];
  await press(document.querySelector(`[data-option="${key}"]`));
  await pressAndExpect('Confirm my answer', { type: 'pick', question: 'ticket-1-s1-2', option: key });
  await show(ticket(asked(3), asked(1), asked(2, key), asked(3)));
  expect(screen.getByText(explanationWords(OFFERED_PROTOCOLS, keyed[1]))).toBeTruthy();
  await press(button('Next question'));
  await press(button('Skip question'));
  expect(screen.getByText('You’re done. You got 1 of 1 right.')).toBeTruthy();
  expect(() => line().take('study')).toThrow('study');

  await press(button('Go back to 2 skipped questions'));
  await show({ ...ticket(asked(3), asked(1), asked(2, key), asked(3)), activity: { kind: 'end', games: 'none' } });
  expect(screen.getByText(/^Question 1 of 3/)).toBeTruthy();
  expect(line().take('evidence').request.who).toBe(studentView().student);
});

test('the wrap-up shows the exit ticket’s mark and explains its last answer, instead of showing the last game', async () => {
  const question = generateQuestion('progress', 'a seed');
  const graded = { size: 5, answered: 5, right: 4 };
  const marks = { ...studentView().marks, understanding: 73, weakest: [], graded, activities: { done: 1, offered: 1 } };
  await come(seatedView(ROOM, { activity: { kind: 'end', games: 'none' }, marks }));
  await sit(inRoom({ session: null, phase: 'over' }));
  await vi.dynamicImportSettled();
  await flush();
  const source = { kind: 'question', answered: { question, option: question.key } } as const;
  const evidence = [{ concept: 'progress', outcome: 'right', graded: true, misconception: null, source }] as const;
  line().take('evidence').answer({ ok: true, marks, evidence, standings: {}, activities: [], sums: [] });
  await flush();
  expect(screen.getByText('73')).toBeTruthy();
  expect(screen.getByText(explanationWords(OFFERED_PROTOCOLS, question)).closest('details')?.open).toBe(true);
  expect(screen.queryByText(/Your instructor will start the next game/)).toBeNull();
});

test('a student who needs a PIN is asked for it while she waits, and not while the games are on', async () => {
  await come(studentView({ needsPin: true }));
  expect(await screen.findByRole('heading', { name: 'Choose a PIN' })).toBeTruthy();
  await show(studentView({ needsPin: true, activity: { kind: 'battles', games: 'on' } }));
  expect(screen.queryByRole('heading', { name: 'Choose a PIN' })).toBeNull();
});

describe('waiting and being seated', () => {
  test('a student whose devices were signed out is told so, and not that they were removed', async () => {
    await come(studentView());
    line().send('outOfClass', 'elsewhere');
    await flush();
    expect(screen.getByRole('heading', { name: 'You’ve been signed out on this device' })).toBeTruthy();
    expect(screen.queryByText(/removed/)).toBeNull();
  });

  test('a waiting student sees how many are waiting, and enters the room automatically when seated', async () => {
    await come(studentView({ waiting: 4 }));
    expect(screen.getByRole('heading', { name: 'You’re in' })).toBeTruthy();
    expect(screen.getByText(/^4 people are waiting for a seat, including you/)).toBeTruthy();
    await show(seatedView(ROOM));
    await sit(inRoom({ session: null, phase: 'lobby' }));
    expect(screen.queryByRole('heading', { name: 'You’re in' })).toBeNull();
    expect(screen.getByText('You’re playing officer 1 in room 1.')).toBeTruthy();
    expect(screen.getByText(/your instructor to start the game/)).toBeTruthy();
  });

  test('a class’s room has no buttons to take a seat, leave it or leave the room', async () => {
    await come(seatedView(ROOM));
    await sit(inRoom({ session: null, phase: 'lobby' }));
    expect(screen.queryByRole('button', { name: /Sit here|Leave seat|Take any seat|Leave room/ })).toBeNull();
  });

  test('a student whom the room refuses can press “Try again”, and then enters it', async () => {
    await come(seatedView(ROOM));
    line().take('enter').answer(refused('bad-token'));
    await flush();
    await press(button('Try again'));
    line()
      .take('enterClass')
      .answer({ ok: true, class: seatedView(ROOM) });
    await flush();
    await sit(inRoom({ session: null, phase: 'lobby' }));
    expect(screen.getByText(/your instructor to start the game/)).toBeTruthy();
  });

  test('an empty seat is labelled as a bot, as on the projector', async () => {
    await come(seatedView(ROOM));
    const seats = roomView().seats.map((one) => ({ ...one, bot: false }));
    await sit(inRoom({ session: null, phase: 'lobby', rest: { seats } }));
    expect(screen.getAllByText('bot')).toHaveLength(5);
    expect(document.body.textContent).toContain('5 of 6 seats played by bots');
    expect(document.body.textContent).not.toMatch(/empty|free seat/i);
  });

  test('a new seat is announced until its player has made a move', async () => {
    await come(studentView());
    await show(seatedView(ROOM));
    await sit(inRoom());
    expect(screen.getByText('You’re now officer 1.')).toBeTruthy();
    await tap('Ask with #4');
    await flush();
    expect(screen.queryByText('You’re now officer 1.')).toBeNull();
  });

  test('whoever takes a seat over in the middle of a game is told that others played there before', async () => {
    await come(studentView());
    await show(seatedView(ROOM));
    const letter = { id: 'L1', from: 'P1', to: 'A1', kind: 'prepare', n: 1 } as const;
    await sit(inRoom({ seat: 'P1' }), { seq: 1, at: 0, type: 'sent', letter } as unknown as PlayerEvent);
    expect(screen.getByText('You’re now officer 1.')).toBeTruthy();
    expect(screen.getByText(/from before you took this seat/)).toBeTruthy();
    await tap('More', 'Ask with #4');
    line()
      .take('act')
      .answer({ ok: true, log: { session: 'g1', from: 1, events: [] } });
    await flush();
    expect(screen.queryByText(/from before you took this seat/)).toBeNull();
  });

  test('the notice about taking over a seat survives a reload, until it is dismissed', async () => {
    const letter = { id: 'L1', from: 'P1', to: 'A1', kind: 'prepare', n: 1 } as const;
    const before = { seq: 1, at: 0, type: 'sent', letter } as unknown as PlayerEvent;
    const reload = async (): Promise<void> => {
      cleanup();
      await come(seatedView(ROOM));
      await sit(inRoom({ seat: 'P1' }), before);
    };
    await come(studentView());
    await show(seatedView(ROOM));
    await sit(inRoom({ seat: 'P1' }), before);
    await reload();
    expect(screen.getByText(/from before you took this seat/)).toBeTruthy();
    await press(button('Dismiss'));
    expect(screen.queryByText(/from before you took this seat/)).toBeNull();
    await reload();
    expect(screen.queryByText(/from before you took this seat/)).toBeNull();
  });

  test('in a guided game without a lesson, a general is offered Promise and Hint, but not “Show me”', async () => {
    await come(seatedView(ROOM, { place: { room: ROOM, seat: 'A1', role: 'player' } }));
    const letter = { id: 'L1', from: 'P1', to: 'A1', kind: 'prepare', n: 1 } as const;
    const { header } = gameView('g1', 'A1');
    await sit(inRoom({ seat: 'A1', game: { header: { ...header, level: 'guided' } } }), {
      seq: 1,
      at: 0,
      type: 'delivered',
      letter,
      copy: 1,
    } as unknown as PlayerEvent);
    expect(['Promise', 'Hint', 'Show me'].map(canTap)).toEqual([true, true, false]);
  });

  test('a seat that the student already had is not announced', async () => {
    await come(seatedView(ROOM));
    await sit(inRoom());
    expect(screen.queryByText(/You’re now/)).toBeNull();
  });

  test('after a game, the page says what comes next', async () => {
    await come(seatedView(ROOM));
    await sit(inRoom({ session: null, phase: 'over' }));
    expect(screen.getByText(/Your instructor will start the next game/)).toBeTruthy();
    await show(seatedView(ROOM, { more: false }));
    expect(screen.queryByText(/next game/)).toBeNull();
    expect(screen.getByText(/will say what comes next/)).toBeTruthy();
  });

  test.each([false, true])(
    'leaving needs a confirmation and forgets the credentials; deletion is requested: %s',
    async (asks) => {
      await come(studentView());
      leaveSideLines();
      if (asks) await press(screen.getByLabelText(/^Also ask my instructor to delete/));
      await press(button('Leave class'));
      expect(line().asked).toEqual([]);
      await press(button('Yes, leave'));
      const { request, answer } = line().take('study');
      expect(request.command).toEqual(asks ? { type: 'leave' } : { type: 'leave', keep: true });
      answer({ ok: true });
      await flush();
      expect(classCredentials.recall(CODE)).toBeNull();
      expect(goHome).toHaveBeenCalledOnce();
      await declineDeletion();
    },
  );

  test('signing out sends nothing, and offers to delete what the browser has stored', async () => {
    await come(studentView());
    leaveSideLines();
    await press(button('Sign out'));
    await press(button('Yes, sign out'));
    expect([line().asked, classCredentials.all(CODE)]).toEqual([[], []]);
    await declineDeletion();
  });
});

describe('while a game is on', () => {
  test('when the instructor goes back a step, the board is hidden with a notice until the game resumes', async () => {
    await come(seatedView(ROOM, { activity: { kind: 'brief', games: 'paused' } }));
    await sit(inRoom());
    expect(screen.getByText(/so your game is paused/).closest('[role=status]')).toBeTruthy();
    expect(screen.queryByRole('button', { name: 'Ask with #4' })).toBeNull();
    await show(seatedView(ROOM, { activity: { kind: 'missions', games: 'on' } }));
    expect(screen.queryByText(/so your game is paused/)).toBeNull();
    expect(canTap('Ask with #4')).toBe(true);
  });

  test('a nudge is shown in a live region until it is dismissed, and the next one is shown again', async () => {
    await come(seatedView(ROOM));
    await sit(inRoom());
    expect(screen.queryByText(/A reminder from your instructor/)).toBeNull();
    line().send('nudged');
    await flush();
    expect(screen.getByText(/A reminder from your instructor/).closest('[role=status]')).toBeTruthy();
    await press(button('Got it'));
    expect(screen.queryByText(/A reminder from your instructor/)).toBeNull();
    line().send('nudged');
    await flush();
    expect(screen.getByText(/A reminder from your instructor/)).toBeTruthy();
  });

  test('a nudge disappears once the student makes a move', async () => {
    await come(seatedView(ROOM));
    await sit(inRoom({ seat: 'A1' }));
    line().send('nudged');
    await flush();
    await tap('More');
    expect(screen.getByText(/A reminder from your instructor/)).toBeTruthy();
    await tap('Stay in camp');
    await flush();
    expect(screen.queryByText(/A reminder from your instructor/)).toBeNull();
  });

  test('an instructor’s hint shows the built-in hint, isn’t recorded as help, and ends with the next move', async () => {
    await come(seatedView(ROOM));
    await sit(inRoom());
    expect(screen.queryByText('A hint from your instructor')).toBeNull();
    await show(seatedView(ROOM, { hint: 7 }));
    expect(prompt()).toMatch(/^A hint from your instructor.*1, 4, 7/);
    // The page only reports its screen, for the instructor's view of it.
    expect(new Set(line().asked)).toEqual(new Set(['stuck']));
    await tap('Ask with #1');
    await flush();
    expect(screen.queryByText('A hint from your instructor')).toBeNull();
    await show(seatedView(ROOM, { hint: 8 }));
    expect(screen.getByText('A hint from your instructor')).toBeTruthy();
  });

  test('an instructor’s note can come without the built-in hint, which the student may still ask for', async () => {
    await come(seatedView(ROOM));
    await sit(inRoom());
    await show(seatedView(ROOM, { hint: 7, hintNote: 'What comes first?', hintNoteOnly: true }));
    expect(prompt()).toMatch(/^A hint from your instructor\s*“What comes first\?”$/);
    expect(screen.getAllByText(/What comes first/)).toHaveLength(1);
    await press(button('Hint'));
    expect(prompt()).toMatch(/^[^“]*1, 4, 7/);
  });

  test('a hint that no desk shows is a notice, which outlasts its game until it is closed or the step ends', async () => {
    const notice = () => screen.queryByText('“Count the promises”');
    const hinted = (hint: number) => studentView({ hint, hintNote: 'Count the promises', hintNoteOnly: true });
    await come(hinted(7));
    await vi.waitFor(() => expect(notice()).not.toBeNull(), { timeout: PATIENCE_MS });
    await show(studentView());
    await press(within(notice().closest('p')).getByRole('button'));
    expect(notice()).toBeNull();
    await show(hinted(8));
    expect(notice()).not.toBeNull();
    await show(studentView({ activity: { kind: 'discuss', games: 'none' } }));
    expect(notice()).toBeNull();
  });

  test('an instructor’s hint opens the puzzle’s own hint, and isn’t reported as a hint that the student took', async () => {
    const puzzle = {
      activity: { kind: 'warm-up', games: 'none' },
      warmUp: { puzzle: 'accept-everything', moves: null },
    };
    // The search answers at once, without a worker.
    vi.spyOn(PuzzleSearch.prototype, 'start').mockImplementation(function (this: PuzzleSearch, challenge, moves = []) {
      const search = analyse(kit.model, challenge, kit.model.positionsOf(challenge, moves));
      let step = search.next();
      while (!step.done) step = search.next();
      this.result = step.value;
      return () => this.stop();
    });
    await come(studentView({ ...puzzle, hint: 7 }));
    await vi.waitFor(() => screen.getByRole('button', { name: 'Another hint' }), { timeout: PATIENCE_MS });
    expect(screen.getByText('A hint from your instructor')).toBeTruthy();
    await vi.advanceTimersByTimeAsync(2000);
    expect(line().take('puzzleProgress').request.hinted).toBe(false);
  });

  test('a partner who shares a seat sees its screen, is told who plays it, and can make no move', async () => {
    await come(seatedView(ROOM, { place: { room: ROOM, seat: 'A1', role: 'partner' } }));
    const room = inRoom({ seat: 'A1', role: 'partner' });
    const seats = room.seats.map((one) => (one.seat === 'A1' ? { ...one, name: 'Bea', member: 'm7' } : one));
    const letter = { id: 'L1', from: 'P1', to: 'A1', kind: 'prepare', n: 1 } as const;
    await sit({ ...room, seats }, { at: 0, type: 'delivered', letter });
    expect(screen.getByText(/You’re helping Bea/)).toBeTruthy();
    expect([button('Refuse').textContent.trim(), stamps()]).toEqual(['Refuse', []]);
    await tap('More');
    await press(button('Stay in camp'));
    expect(line().asked).toEqual([]);
  });

  test('“Take my seat back” from a bot is offered to the seat’s player, but not to their partner', async () => {
    await come(seatedView(ROOM));
    const kept = (role: 'player' | 'partner'): RoomView => {
      const room = inRoom({ seat: 'A1', role });
      return { ...room, seats: room.seats.map((one) => ({ ...one, bot: one.bot || one.seat === 'A1' })) };
    };
    await sit(kept('partner'));
    expect(screen.queryByRole('button', { name: 'Take my seat back' })).toBeNull();
    line().send('room', kept('player'));
    await flush();
    expect(button('Take my seat back')).toBeTruthy();
  });
});

describe('during a discussion', () => {
  const question = generateQuestion('choosing', 'seed');
  const [first, second] = question.options;
  const discussing = (rest: Partial<StudentDiscussion> = {}): StudentView =>
    seatedView(ROOM, { activity: { kind: 'discuss', games: 'none' }, discussion: studentDiscussion(question, rest) });

  test('Enter sends a reason, unless it only ends an input method’s composition', async () => {
    await come(discussing({ stage: 'second-vote', first: question.key, second: question.key, reason: '' }));
    const field = await vi.waitFor(() => screen.getByRole('textbox'), { timeout: PATIENCE_MS });
    await fireEvent.input(field, { target: { value: '可能已经选定' } });
    await fireEvent.keyDown(field, { key: 'Enter', isComposing: true });
    await fireEvent.keyDown(field, { key: 'Enter', keyCode: 229 });
    await flush();
    expect(line().asked).not.toContain('reason');
    await fireEvent.keyDown(field, { key: 'Enter' });
    await flush();
    line().take('enter');
    expect(line().take('reason').request).toEqual({ discussion: 1, text: '可能已经选定' });
  });

  test('the question replaces the room’s screen and takes the focus, without showing its explanation', async () => {
    await come(seatedView(ROOM));
    await sit(inRoom({ phase: 'lobby' }));
    expect(screen.getByRole('heading', { level: 1 }).textContent).toContain('Room');
    await show(discussing());
    expect(document.activeElement).toBe(screen.getByRole('heading', { level: 1, hidden: true }));
    expect(document.activeElement?.textContent).toBe(questionWords(OFFERED_PROTOCOLS, question));
    expect(document.body.textContent).not.toContain(explanationWords(OFFERED_PROTOCOLS, question));
  });

  test('one press casts a vote, and voting is disabled during the talking stage', async () => {
    await come(discussing());
    await sit(inRoom());
    await press(button(/^B/));
    expect(line().take('study').request.command).toEqual({
      type: 'vote',
      discussion: 1,
      round: 'first',
      option: second?.id,
    });
    await show(discussing({ stage: 'talk', first: second?.id ?? null }));
    const stamps = within(screen.getByRole('list', { name: 'Answers' })).getAllByRole('button');
    expect(new Set(stamps.map((stamp) => stamp.getAttribute('aria-disabled')))).toEqual(new Set(['true']));
  });

  test('the second vote starts with nothing selected, and reminds the student of their first vote', async () => {
    await come(discussing({ stage: 'second-vote', first: first?.id ?? null }));
    expect(screen.queryByRole('button', { pressed: true })).toBeNull();
    expect(screen.getByText('Your first vote was A.')).toBeTruthy();
  });

  test('the answer comes with its explanation and both tallies', async () => {
    const outcome = { question, first: { [question.key]: 7 }, second: { [question.key]: 19 }, origin: null };
    await come(discussing({ stage: 'revealed', outcome }));
    expect(screen.getByText(explanationWords(OFFERED_PROTOCOLS, question))).toBeTruthy();
    expect(button(/\(right answer\)$/).closest('li')?.textContent).toMatch(/1st vote\s*7\s*2nd vote\s*19/);
  });
});

test.each([
  [{ guestOf: 'Tuesday' }, /sitting in on Tuesday/],
  [{ earlierTicket: true }, /won’t change your marks/],
  [{ earlierTicket: true, absent: true }, /won’t change your marks/],
])('a student with %j is told which marks count', async (fields, words) => {
  await come({ ...studentView(), ...fields });
  expect(screen.getAllByText(words)).toHaveLength(1);
});
