/** The log of a term, written directly and so much faster than a class could play it. Each batch is one command's events. */
import type { ClassEvent } from '#shared/class/whole/types.ts';
import type { Evidence } from '#shared/class/evidence/evidence.ts';
import type { Scope } from '#shared/class/base/activities.ts';
import { AGENDAS } from '#shared/class/meetings/agenda/agenda.ts';
import { CLASS_DEFAULTS, PAXOS_QUESTIONS } from './class-state.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { findBuiltInLesson } from '#shared/learning/lessons/built-in.ts';
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

export interface TermShape {
  readonly code: string;
  /** The hash of a token: the instructor's, a student's such as `s1`, a worksheet's such as `p1 2`, or a room's. */
  readonly hash: (whose: string) => string;
  readonly students: number;
  readonly weeks: number;
  /** Every so many homeworks are a lesson, with this many attempts per student. */
  readonly lessons: { readonly every: number; readonly attempts: number };
  readonly games: number;
  readonly questions: number;
  /** Some work is finished weeks late, some games are marked late, and some students and assignments are deleted. */
  readonly isUntidy: boolean;
}

/** Games are deleted after this many weeks. */
const KEPT_WEEKS = 4;

type Batch = readonly ClassEvent[];

export function syntheticTerm(seed: string, shape: TermShape): readonly Batch[] {
  const { code, hash, students, weeks, lessons, games, questions, isUntidy } = shape;
  const dice = new Dice(seed);
  const batches: Batch[] = [
    [{ type: 'opened', code, link: hash('instructor'), passphrase: '', settings: CLASS_DEFAULTS }],
  ];
  const late: Batch[] = [];
  let numbers = Array.from({ length: students }, (_, i) => i + 1);
  const sometimes = (): boolean => isUntidy && dice.below(4) === 0;
  const outcome = () => ({
    concept: CONCEPTS[dice.below(CONCEPTS.length)] ?? 'choosing',
    right: dice.below(3) > 0,
    helped: false,
  });

  const game = (scope: Scope, who: string, session: string): Batch => {
    const command = { type: 'accept', to: ['A1', 'A2', 'A3'], n: 1, value: '09:00' } as const;
    const evidence = Array.from({ length: 6 }, (_, seq): Evidence => {
      const move = { session, seq, seat: 'P1', decision: `move ${seq}`, command, rule: null, stopped: false } as const;
      return { ...outcome(), source: { kind: 'move', ...move } };
    });
    return [{ type: 'observed', scope, who, evidence }];
  };

  const quiz = (scope: Scope, who: string, id: string): readonly Batch[] =>
    Array.from({ length: questions }, (_, i): Batch => {
      const answer = outcome();
      const source = { kind: 'question', topic: answer.concept, seed: `${id}-${i}`.padEnd(20), option: 'a' } as const;
      const isTicket = 'meeting' in scope;
      return [
        { type: 'posed', quiz: id, concept: answer.concept, seed: source.seed },
        { type: 'observed', scope, who, evidence: [{ ...answer, ...(isTicket && { ticket: true }), source }] },
        ...(i === 0 ? [tookPart(scope, who, isTicket ? 'ticket' : 'homework', true)] : []),
      ];
    });

  function meet(meeting: number): void {
    const scope = { meeting };
    for (const [i, number] of numbers.entries()) {
      const student = `s${number}`;
      const room = `R${meeting}-${Math.floor(i / 5)}`;
      batches.push([{ type: 'arrived', student, token: hash(student) }]);
      batches.push([{ type: 'enrolled', room, members: { [`m${i % 5}`]: student } }]);
      for (let night = 0; night < games; night += 1) {
        const session = `${room}-night-${night}`;
        if (i % 5 === 0) batches.push([played(room, session, scope), { type: 'marked', session }]);
        const marked = [...game(scope, student, session), tookPart(scope, student, `game ${session}`, !sometimes())];
        (sometimes() ? late : batches).push(marked);
      }
      batches.push(...quiz(scope, student, `ticket-${meeting}-${student}`));
    }
    const pair = () => ({ participation: 100, understanding: dice.below(101) });
    const marks = Object.fromEntries(numbers.map((number) => [`s${number}`, pair()]));
    batches.push([{ type: 'meeting-ended', meeting, marks, steps: AGENDAS[50] }]);
  }

  function setQuestions(assignment: number): void {
    const task = { ...PAXOS_QUESTIONS, count: questions };
    batches.push([
      { type: 'assigned', assignment, task, ...(!sometimes() && { uniform: true }), title: null, until: null },
    ]);
    for (const person of numbers.map((number) => `p${number}`)) {
      batches.push([{ type: 'worksheet-begun', assignment, person, token: hash(`${person} ${assignment}`), at: 0 }]);
      const answers = quiz({ assignment }, person, `homework-${assignment}-${person}`);
      const now = sometimes() ? dice.below(questions) : questions;
      batches.push(...answers.slice(0, now));
      late.push(...answers.slice(now));
    }
  }

  function setLesson(assignment: number): void {
    const lesson = findBuiltInLesson(PROTOCOLS, 'one-officer');
    const scope = { assignment };
    if (lesson === null) throw new Error('The built-in lesson is missing.');
    batches.push([{ type: 'assigned', assignment, lesson, own: false, title: null, until: null }]);
    for (const person of numbers.map((number) => `p${number}`)) {
      for (let number = 1; number <= lessons.attempts; number += 1) {
        const room = `${assignment}${person}-${number}`;
        const session = `game-${room}`;
        const result = { ended: 1.8e12, lasted: 90_000, outcome: 'consensus', goals: [true], broken: [], answers: [] };
        (number > 1 && isUntidy ? late : batches).push([
          { type: 'attempted', assignment, person, token: hash(room), room, role: 'P1', at: 1.8e12 },
          { type: 'enrolled', room, members: { m1: person } },
          played(room, session, scope),
          { type: 'scored', room, result: { ...result, acted: true } },
          ...(number === 1 ? game(scope, person, session) : []),
          tookPart(scope, person, 'homework', true),
          tookPart(scope, person, 'homework end', !sometimes()),
          { type: 'marked', session },
        ]);
      }
    }
  }

  const sessions: (readonly string[])[] = [];
  const dropped = new Set<string>();
  for (let week = 1; week <= weeks; week += 1) {
    const before = batches.length;
    meet(week);
    (week % lessons.every === 0 ? setLesson : setQuestions)(week);
    sessions.push(
      batches
        .slice(before)
        .flat()
        .flatMap((event) => (event.type === 'played' ? [event.session] : [])),
    );
    for (const session of sessions[week - 1 - KEPT_WEEKS] ?? []) batches.push([{ type: 'erased', session, due: true }]);
    // Nobody works after being deleted, or on an assignment that was removed.
    const isPossible = (batch: Batch) => ![...dropped].some((text) => JSON.stringify(batch).includes(text));
    if (week > 2) batches.push(...late.splice(0, dice.below(late.length + 1)).filter(isPossible));
    if (sometimes()) {
      const who = [`s${numbers[0]}`, `p${numbers[0]}`];
      numbers = numbers.slice(1);
      batches.push([{ type: 'deleted', who }]);
      for (const one of who) dropped.add(`"${one}"`);
    }
    if (sometimes() && week > 1) {
      batches.push([{ type: 'assignment-dropped', assignment: week - 1 }]);
      dropped.add(`"assignment":${week - 1}`);
    }
  }
  return batches;
}

function played(room: string, session: string, scope: Scope): ClassEvent {
  return { type: 'played', room, session, at: 1.8e12, scope, lesson: 'one-officer' };
}

type Participated = Extract<ClassEvent, { type: 'participated' }>;

function tookPart(scope: Scope, who: string, activity: Participated['activity'], done: boolean): Participated {
  return { type: 'participated', scope, who: [who], activity, done };
}
