/** A seat's part of a lesson, as its player is told it, and the rules that come with it. */
import { beforeEach, describe, expect, test } from 'vitest';
import { language } from '../../client/i18n/language.svelte.ts';
import { nextStepFor } from '../../client/paxos/lessons/next-step.ts';
import { LessonContext } from '../../client/paxos/lessons/lesson-context.svelte.ts';
import { hasCome, timesSeen } from '../../shared/paxos/lessons/moments.ts';
import { actOf } from '../../client/paxos/lessons/part.ts';
import { rulesOf } from '../../client/paxos/lessons/rule-cards.ts';
import type { Cue } from '../../shared/paxos/play/script.ts';
import type { Decision } from '../../shared/lessons/lesson.ts';
import { RULES } from '../../shared/paxos/rules.ts';
import { isAcceptor } from '../../shared/game/seats.ts';
import type { PartView } from '../../shared/room/hosting.ts';
import { GeneralSeat } from './support/general-seat.ts';
import { OfficerSeat } from './support/officer-seat.ts';

beforeEach(() => {
  localStorage.clear();
  language.choose('en');
});

const part = (cues: readonly Cue[], rest: Partial<PartView> = {}): PartView => ({
  cues,
  done: 0,
  due: true,
  rests: false,
  breaks: null,
  ...rest,
});
const PREPARE: Cue = { when: null, do: { type: 'prepare', to: ['A1', 'A2'], n: 1 } };
const COMMIT: Cue = {
  when: { type: 'delivered', kind: 'promise', n: 1, to: 'P1', times: 2 },
  do: { type: 'accept', to: ['A1', 'A2'], n: 1, value: '06:00' },
};

describe('directionFor', () => {
  test('a cue that is due is said, and may be written where the level is guided', () => {
    const seat = new OfficerSeat({ level: 'guided' });
    const direction = nextStepFor(new LessonContext(() => part([PREPARE])), seat.play.view);
    expect(direction.words).toBe('Ask generals 1 and 2 to promise number 1.');
    expect(direction.button).toEqual({ does: 'write', act: PREPARE.do });
    const silent = new OfficerSeat({ level: 'exam' });
    expect(nextStepFor(new LessonContext(() => part([PREPARE])), silent.play.view)).toMatchObject({
      words: direction.words,
      button: null,
    });
  });

  test('at an examination nobody says what to do but that dawn is near', () => {
    const seat = new GeneralSeat('exam');
    seat.prepare(1, 1);
    const silent = {
      words: 'Now it’s up to you. Follow the rules and reach the goal.',
      kind: 'now',
      button: null,
      free: true,
      help: null,
    };
    for (const none of [null, part([])])
      expect(nextStepFor(new LessonContext(() => none), seat.play.view)).toEqual(silent);
    const told = part([PREPARE], { done: 1 });
    expect(nextStepFor(new LessonContext(() => told), seat.play.view).button).toEqual({ does: 'open' });
    expect(nextStepFor(new LessonContext(() => null), new OfficerSeat({ level: 'exam' }).play.view).free).toBe(false);
  });

  test('a cue that is not due is waited for, and nothing is told of what is to come', () => {
    const seat = new OfficerSeat();
    const here = new LessonContext(() => part([PREPARE, COMMIT], { done: 1, due: false }));
    expect(nextStepFor(here, seat.play.view)).toMatchObject({
      words: 'Your turn is coming. Until then, watch the valley.',
      kind: 'wait',
      button: null,
      free: false,
    });
  });

  test('between its cues a general answers', () => {
    const seat = new GeneralSeat('exam');
    const later: Cue = { when: { type: 'sent', from: 'P3' }, do: { type: 'write', entry: { accepted: null } } };
    const here = new LessonContext(() => part([later], { due: false }));
    expect(nextStepFor(here, seat.play.view).words).toBe('Your turn is coming. Until then, watch the valley.');
    seat.prepare(1, 1);
    expect(nextStepFor(here, seat.play.view)).toMatchObject({ kind: 'now', button: { does: 'open' } });
  });

  test('O1: what the lesson leaves to the player is asked, not said; help comes in steps', () => {
    const seat = new OfficerSeat({ level: 'guided' });
    seat.by('P1', { type: 'prepare', to: ['A1', 'A2'], n: 1 });
    seat.answer('A1', 'A2');
    const due = () => part([PREPARE, COMMIT], { done: 1 });
    const decisions: readonly Decision[] = [{ by: 'P1', act: 'accept' }];
    const step = nextStepFor(new LessonContext(due, () => decisions), seat.play.view);
    expect(step).toMatchObject({ words: 'Which time will you propose under number 1?', button: null, free: false });
    expect(step.words + step.help?.steps.join(' ')).not.toContain('06:00');
    expect(step.help).toMatchObject({ act: COMMIT.do, steps: [expect.any(String), expect.any(String)] });
    const other = nextStepFor(new LessonContext(due, () => [{ by: 'P1', act: 'accept', n: 2 }]), seat.play.view);
    expect(other.button).toEqual({ does: 'write', act: COMMIT.do });
  });

  test('coached, who has asked and waits is told that one may try again', () => {
    const seat = new OfficerSeat({ level: 'coached' });
    seat.by('P1', { type: 'prepare', to: ['A1', 'A2', 'A3'], n: 1 });
    const { words, kind } = nextStepFor(new LessonContext(() => null), seat.play.view);
    expect([kind, words]).toEqual(['wait', 'Wait for replies. If no more arrive, you can try again.']);
  });

  test('letters are opened before anything else', () => {
    const seat = new OfficerSeat({ level: 'guided' });
    const here = new LessonContext(() => part([PREPARE]));
    here.table = {
      unopened: () => 1,
      pressing: () => 1,
      reading: () => null,
      advice: () => null,
      openNext: () => {},
      goOn: () => {},
      write: () => {},
    };
    expect(nextStepFor(here, seat.play.view).button).toEqual({ does: 'open' });
  });

  test('whoever rests afterwards only watches, and may let the night end', () => {
    const seat = new OfficerSeat({ level: 'guided' });
    const here = new LessonContext(() => part([PREPARE], { done: 1, due: false, rests: true }));
    expect(here.bound).toBe(true);
    expect(nextStepFor(here, seat.play.view)).toMatchObject({
      words: 'You’ve done your part. Now watch what happens.',
      free: true,
      button: null,
    });
    const without = new LessonContext(() => part([], { due: false, rests: true }));
    expect(nextStepFor(without, seat.play.view).words).toMatch(/^You don’t write any letters in this story/);
  });

  test('a general that was told a time is shown the order that follows', () => {
    const seat = new GeneralSeat('guided');
    seat.announce('06:00');
    const here = new LessonContext(() => null);
    expect(nextStepFor(here, seat.play.view)).toMatchObject({
      words: 'Order your army to attack at 06:00.',
      button: { does: 'write', act: { type: 'order', value: '06:00' } },
    });
  });
});

describe('actOf', () => {
  test('a claim brings the letters that prove it; what is not due asks for nothing', () => {
    const seat = new OfficerSeat();
    seat.by('P1', { type: 'prepare', to: ['A1', 'A2'], n: 1 });
    seat.answer('A1', 'A2');
    const promises = [...seat.play.view.received.keys()];
    seat.by('P1', { type: 'accept', to: ['A1', 'A2'], n: 1, value: '06:00' });
    seat.answer('A1', 'A2');
    const claim: Cue = { when: null, do: { type: 'claim', n: 1, value: '06:00' } };
    const evidence = [...seat.play.view.received.keys()].filter((id) => !promises.includes(id));
    expect([promises.length, evidence.length]).toEqual([2, 2]);
    expect(actOf(part([claim]), seat.play.view)).toEqual({ type: 'claim', n: 1, value: '06:00', evidence });
    expect(actOf(part([claim], { due: false }), seat.play.view)).toBeNull();
    expect(actOf(part([claim], { done: 1 }), seat.play.view)).toBeNull();
  });

  test('an answer finds its letter, once it is there', () => {
    const seat = new GeneralSeat('exam');
    const reply = { kind: 'promise', accepted: null } as const;
    const cue: Cue = {
      when: null,
      do: { type: 'answer', letter: { kind: 'prepare', n: 2 }, entry: { promised: 2 }, reply },
    };
    seat.prepare(1, 1);
    expect(actOf(part([cue]), seat.play.view)).toBeNull();
    const re = seat.prepare(2, 2);
    expect(actOf(part([cue]), seat.play.view)).toEqual({ type: 'answer', re, entry: { promised: 2 }, reply });
  });
});

describe('the rule card', () => {
  const idsOf = (table: Parameters<typeof rulesOf>[0]) => rulesOf(table).flatMap(({ ids }) => ids);
  const met = ({ play: { view } }: GeneralSeat | OfficerSeat) =>
    rulesOf(view).flatMap(({ ids, isMet }) => (isMet(view) ? [ids[0]] : []));

  test('every rule that can be broken on purpose is on the card of a general or of an officer', () => {
    const { header } = new GeneralSeat('exam').play;
    const [general, officer] = [idsOf({ seat: 'A1', header }), idsOf({ seat: 'P1', header })];
    const all = new Set([...general, ...officer]);
    expect(RULES.filter(({ id, severity }) => severity !== 'odd' && !all.has(id))).toEqual([]);
    expect(general.some((rule) => rule.startsWith('O') && rule !== 'O8')).toBe(false);
    expect(officer.some((rule) => rule.startsWith('G'))).toBe(false);
    // Among announcements alone nobody proposes, and nobody can prove a time.
    expect(idsOf({ seat: 'P1', header: { ...header, letters: 'announcements' } })).toEqual(['X1']);
  });

  test('a general’s rules come one by one, as their letters do, and none goes again', async () => {
    const seat = new GeneralSeat('exam');
    const now = () => met(seat);
    expect(isAcceptor(seat.play.seat)).toBe(true);
    expect(now()).toEqual([]);
    const first = seat.prepare(1, 1);
    expect(now()).toEqual(['G2', 'G4']);
    await seat.act({ type: 'answer', re: first, entry: { promised: 1 }, reply: { kind: 'promise', accepted: null } });
    expect(now()).toEqual(['G2', 'G4']);
    const accept = seat.accept(1, '06:00');
    expect(now()).toEqual(['G2', 'G4', 'G8']);
    await seat.act({
      type: 'answer',
      re: accept,
      entry: { accepted: { n: 1, value: '06:00' } },
      reply: { kind: 'accepted' },
    });
    seat.prepare(2, 2);
    expect(now()).toEqual(['G2', 'G4', 'G8']);
    seat.accept(1, '06:00');
    expect(now()).toEqual(['G2', 'G4', 'G8', 'G3']);
    seat.prepare(2, 3);
    expect(now()).toEqual(['G2', 'G4', 'G8', 'G3', 'G11']);
  });

  test('an officer starts with its numbers, and learns the rest as it goes', () => {
    const seat = new OfficerSeat();
    expect(met(seat)).toEqual(['O6']);
    seat.by('P1', { type: 'prepare', to: ['A1', 'A2'], n: 1 });
    expect(met(seat)).toEqual(['O6', 'O1']);
    seat.answer('A1', 'A2');
    expect(met(seat)).toEqual(['O6', 'O1', 'O3']);
  });
});

describe('moments', () => {
  test('own letters are sent, others’ arrive, and an answer is to a letter', async () => {
    const seat = new GeneralSeat('exam');
    const re = seat.prepare(1, 1);
    const arrived = { type: 'delivered', kind: 'prepare', to: 'A2' } as const;
    const { view } = seat.play;
    expect(timesSeen(view, arrived)).toBe(1);
    expect(timesSeen(view, { ...arrived, n: 2 })).toBe(0);
    const answered = { type: 'answered', kind: 'prepare', n: 1 } as const;
    expect(hasCome(view, answered)).toBe(false);
    await seat.act({ type: 'answer', re, entry: { promised: 1 }, reply: { kind: 'promise', accepted: null } });
    expect(hasCome(view, answered)).toBe(true);
    expect(hasCome(view, { ...answered, times: 2 })).toBe(false);
    expect(hasCome(view, { type: 'sent', kind: 'promise' })).toBe(true);
  });
});
