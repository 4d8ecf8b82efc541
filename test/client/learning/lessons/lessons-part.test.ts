/** A seat's part of a lesson, as its player is told it, and the rules that come with it. */
import { beforeEach, describe, expect, test } from 'vitest';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { m } from '#messages';
import { cast } from '#client/protocols/paxos/words/cast.ts';
import { nextStepFor } from '#client/protocols/paxos/lessons/next-step.ts';
import { LessonContext } from '#client/protocols/paxos/lessons/lesson-context.svelte.ts';
import { hasSeenEvent, timesSeen } from '#shared/protocols/paxos/lessons/scripts/questions.ts';
import { scriptedCommand, scriptedStep } from '#client/protocols/paxos/lessons/scripts/script.ts';
import { cardRulesOf } from '#client/protocols/paxos/lessons/rule-cards.ts';
import type { ScriptCue } from '#shared/protocols/paxos/lessons/scripts/script.ts';
import type { KeyDecision } from '#shared/learning/lessons/lesson.ts';
import { RULES } from '#shared/protocols/paxos/rules.ts';
import type { LessonPartView } from '#shared/engine/room/hosting.ts';
import { accept, GENERALS, paxos, prepare, promised, type SeatedGame } from '../../support/seated-game.ts';

beforeEach(() => {
  localStorage.clear();
  language.choose('en');
});

const part = (cues: readonly ScriptCue[], rest: Partial<LessonPartView> = {}): LessonPartView => ({
  cues,
  done: 0,
  due: true,
  rests: false,
  breaks: null,
  ...rest,
});
const PREPARE: ScriptCue = { when: null, do: { type: 'prepare', to: ['A1', 'A2'], n: 1 } };
const COMMIT: ScriptCue = {
  when: { type: 'delivered', kind: 'promise', n: 1, to: 'P1', times: 2 },
  do: { type: 'accept', to: ['A1', 'A2'], n: 1, value: '06:00' },
};

describe('the prompt for a player’s next step in a lesson', () => {
  function stepIn(
    { play: { view } }: SeatedGame,
    given: LessonPartView | null,
    { decisions = [] as KeyDecision[], company = false, letter = null } = {},
  ) {
    const here = new LessonContext(
      () => given,
      () => decisions,
      () => company,
    );
    return scriptedStep(here, view, letter, nextStepFor(here, view, letter, view.at, cast));
  }

  test('describes the scripted move that is due, with help except at the exam level', () => {
    const words = 'Ask generals 1 and 2 to promise number 1.';
    expect(stepIn(paxos('P1', { level: 'guided' }), part([PREPARE]))).toMatchObject({
      words,
      move: PREPARE.do,
      help: [],
    });
    expect(stepIn(paxos('P1'), part([PREPARE]))).toMatchObject({ words, help: null });
  });

  test('leaves the move to the player if nothing is scripted, with no help at the exam level', () => {
    for (const none of [null, part([])])
      expect(stepIn(paxos('P1'), none)).toEqual({
        words: m.lesson_free(),
        move: null,
        help: null,
        waits: false,
        isFree: false,
      });
    expect(stepIn(promised(paxos('P1')), null).isFree).toBe(true);
  });

  test('reveals nothing of a scripted move that isn’t due yet', () => {
    const later = part([PREPARE, COMMIT], { done: 1, due: false });
    expect(stepIn(paxos('P1'), later)).toMatchObject({
      words: m.lesson_turn_later(),
      move: null,
      waits: true,
      isFree: false,
    });
  });

  test('asks a general to answer the open letter while no scripted move is due', () => {
    const game = paxos('A2').by('P1', prepare(1)).wait();
    const [{ letter }] = game.play.view.received.values();
    const later: ScriptCue = { when: { type: 'sent', from: 'P3' }, do: { type: 'write', entry: { accepted: null } } };
    const step = stepIn(game, part([later], { due: false }), { letter });
    expect([step.words, step.scripted]).toEqual([m.desk_asks({ who: 'officer 1' }), undefined]);
  });

  test('is put as a question, without the answer, if the lesson leaves the decision to the player', () => {
    const game = promised(paxos('P1', { level: 'guided' }));
    const due = part([PREPARE, COMMIT], { done: 1 });
    const step = stepIn(game, due, { decisions: [{ by: 'P1', act: 'accept' }] });
    expect(step).toMatchObject({ words: m.decide_accept({ n: 1 }), move: COMMIT.do, help: { length: 2 } });
    expect(step.words + step.help.join(' ')).not.toContain('06:00');
    expect(stepIn(game, due, { decisions: [{ by: 'P1', act: 'accept', n: 2 }] }).words).toContain('06:00');
  });

  test('tells an officer who has sent prepare that the letters are under way, at the coached level', () => {
    const game = paxos('P1', { level: 'coached' }).by('P1', prepare(1));
    expect(stepIn(game, null)).toMatchObject({ words: m.desk_crossing(), waits: true });
  });

  test('tells a refused officer to let the other finish, at the guided level with other people playing', () => {
    const game = paxos('P1', { level: 'guided' })
      .by('P2', prepare(2))
      .answer(...GENERALS);
    game.by('P1', prepare(1)).answer(...GENERALS);
    expect(stepIn(game, null, { company: true }).words).toBe(m.lesson_other_first());
  });

  test('tells a seat with no scripted moves left to watch, or to end the game', () => {
    const rests = { due: false, rests: true };
    expect(stepIn(paxos('P1'), part([PREPARE], { done: 1, ...rests }))).toMatchObject({
      words: m.lesson_rests(),
      isFree: true,
    });
    expect(stepIn(paxos('P1'), part([], rests)).words).toBe(m.lesson_watches());
  });

  test('tells a general who has the announcement to order the attack, at the guided level', () => {
    const game = promised(paxos('A3', { level: 'guided' }))
      .by('P1', accept(1, '06:00'))
      .answer(...GENERALS);
    game.by('P1', { type: 'announce', to: ['A3'], value: '06:00' }).wait();
    const move = { type: 'order', value: '06:00' };
    expect(stepIn(game, null)).toMatchObject({ words: m.general_advice_order({ time: '06:00' }), move });
  });
});

describe('scriptedCommand', () => {
  test('a scripted claim that a time is chosen gets the acceptances as evidence, and yields no move unless it is due', () => {
    const seat = paxos('P1');
    seat.by('P1', { type: 'prepare', to: ['A1', 'A2'], n: 1 });
    seat.answer('A1', 'A2');
    const promises = [...seat.play.view.received.keys()];
    seat.by('P1', { type: 'accept', to: ['A1', 'A2'], n: 1, value: '06:00' });
    seat.answer('A1', 'A2');
    const claim: ScriptCue = { when: null, do: { type: 'claim', n: 1, value: '06:00' } };
    const evidence = [...seat.play.view.received.keys()].filter((id) => !promises.includes(id));
    expect([promises.length, evidence.length]).toEqual([2, 2]);
    expect(scriptedCommand(part([claim]), seat.play.view)).toEqual({ type: 'claim', n: 1, value: '06:00', evidence });
    expect(scriptedCommand(part([claim], { due: false }), seat.play.view)).toBeNull();
    expect(scriptedCommand(part([claim], { done: 1 }), seat.play.view)).toBeNull();
  });

  test('a scripted answer becomes a move only once its letter has arrived', () => {
    const seat = paxos('A2');
    const reply = { kind: 'promise', accepted: null } as const;
    const cue: ScriptCue = {
      when: null,
      do: { type: 'answer', letter: { kind: 'prepare', n: 2 }, entry: { promised: 2 }, reply },
    };
    seat.by('P1', prepare(1)).wait();
    expect(scriptedCommand(part([cue]), seat.play.view)).toBeNull();
    const [, re] = seat.by('P2', prepare(2)).wait().play.view.received.keys();
    expect(scriptedCommand(part([cue]), seat.play.view)).toEqual({ type: 'answer', re, entry: { promised: 2 }, reply });
  });
});

describe('the rule card', () => {
  const idsOf = (table: Parameters<typeof cardRulesOf>[0]) => cardRulesOf(table).flatMap(({ ids }) => ids);
  const met = ({ play: { view } }: SeatedGame) =>
    cardRulesOf(view).flatMap(({ ids, isMet }) => (isMet(view) ? [ids[0]] : []));

  test('every rule that can be broken on purpose is on the card of a general or of an officer', () => {
    const { header } = paxos('A2').play;
    const general = idsOf({ seat: 'A1', header });
    const officer = idsOf({ seat: 'P1', header });
    const all = new Set([...general, ...officer]);
    expect(RULES.filter(({ id, severity }) => severity !== 'odd' && !all.has(id))).toEqual([]);
    expect(general.some((rule) => rule.startsWith('O') && rule !== 'O8')).toBe(false);
    expect(officer.some((rule) => rule.startsWith('G'))).toBe(false);
    // Among announcements alone nobody proposes, and nobody can prove a time.
    expect(idsOf({ seat: 'P1', header: { ...header, letters: 'announcements' } })).toEqual(['X1']);
  });

  test('a general’s rules appear as the letters that need them arrive, and never disappear', () => {
    const game = paxos('A2');
    const after = (officer: string, move) => met(game.by(officer, move).answer('A2'));
    expect(met(game)).toEqual([]);
    expect(after('P1', prepare(1))).toEqual(['G2', 'G4']);
    expect(after('P1', accept(1, '06:00'))).toEqual(['G2', 'G4', 'G8']);
    expect(after('P2', prepare(2))).toEqual(['G2', 'G4', 'G8']);
    expect(after('P1', accept(1, '06:00'))).toEqual(['G2', 'G4', 'G8', 'G3']);
    expect(after('P3', prepare(2))).toEqual(['G2', 'G4', 'G8', 'G3', 'G11']);
  });

  test('an officer’s card starts with the rule on ballot numbers, and gains the others during play', () => {
    const seat = paxos('P1');
    expect(met(seat)).toEqual(['O6']);
    seat.by('P1', { type: 'prepare', to: ['A1', 'A2'], n: 1 });
    expect(met(seat)).toEqual(['O6', 'O1']);
    seat.answer('A1', 'A2');
    expect(met(seat)).toEqual(['O6', 'O1', 'O3']);
  });
});

describe('event triggers in a lesson’s script', () => {
  test('a trigger matches a letter’s arrival, answer or sending, by kind, number and count', () => {
    const seat = paxos('A2');
    seat.by('P1', prepare(1)).wait();
    const arrived = { type: 'delivered', kind: 'prepare', to: 'A2' } as const;
    const { view } = seat.play;
    expect(timesSeen(view, arrived)).toBe(1);
    expect(timesSeen(view, { ...arrived, n: 2 })).toBe(0);
    const answered = { type: 'answered', kind: 'prepare', n: 1 } as const;
    expect(hasSeenEvent(view, answered)).toBe(false);
    seat.reply('A2');
    expect(hasSeenEvent(view, answered)).toBe(true);
    expect(hasSeenEvent(view, { ...answered, times: 2 })).toBe(false);
    expect(hasSeenEvent(view, { type: 'sent', kind: 'promise' })).toBe(true);
  });
});
