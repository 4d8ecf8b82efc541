import { describe, expect, test } from 'vitest';
import { questionSet } from '#shared/class/homework/task-presets.ts';
import { conceptBlueprint, coveringBlueprint } from '#shared/class/evidence/blueprint.ts';
import type { ClassEvent } from '#shared/class/whole/types.ts';
import { MARKING_SCHEME } from '#shared/class/evidence/mark-pair.ts';
import { studentMarksIn } from '#shared/class/marks/scope-marks.ts';
import { sittingResultsOf } from '#shared/class/meetings/sitting-marks.ts';
import { quizAtStep } from '#shared/class/meetings/ticket/ticket-quiz.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { CLASS_DEFAULTS, withEvent } from '../../../support/class-state.ts';
import { decideClass, decideClassInternal, decideStudent, NO_CLASS } from '#shared/class/whole/class.ts';
import { decideWorksheet } from '#shared/class/homework/worksheets.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { conceptsOf, isCore, allConcepts, type Concept } from '#shared/learning/questions/concepts.ts';
import { generateQuestion, type Question } from '#shared/learning/questions/question.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { studentMarksView } from '#shared/wire/marks-view.ts';

const PAXOS = conceptsOf(protocolIn(PROTOCOLS, {}).outline);
const COMMIT = conceptsOf(protocolIn(PROTOCOLS, { protocol: 'two-phase-commit' }).outline);
const STEPS = (['arrive', 'missions', 'ticket', 'end'] as const).map((kind) => ({ kind, minutes: 6 }));
const OPENING = { code: 'K7Q4MX', link: 'link', passphrase: '', settings: CLASS_DEFAULTS };
const scope = { meeting: 1 };

/** A class of three without a server, under the first marking scheme. `earlier`: the log of an earlier release, instead of a new class. */
class Course {
  state = NO_CLASS;
  now = 0;

  constructor(earlier?: readonly ClassEvent[]) {
    if (earlier) this.log({ type: 'opened', ...OPENING }, { type: 'planned', steps: STEPS }, ...earlier);
    else this.#take(decideClassInternal(PROTOCOLS, NO_CLASS, { type: 'open', ...OPENING, agenda: STEPS }, 9));
    this.log(...['s1', 's2', 's3'].map((student) => ({ type: 'arrived', student, token: student }) as const));
  }

  get meeting() {
    return sittingResultsOf(PROTOCOLS, this.state).at(-1);
  }

  log(...events: ClassEvent[]): void {
    this.state = events.reduce(withEvent, this.state);
  }

  teach(command): void {
    const context = { fresh: [], playing: new Set<string>(), now: this.now };
    this.#take(decideClass(PROTOCOLS, this.state, command, context));
  }

  step(kind: string): void {
    this.teach({
      type: 'go',
      scheme: 1,
      from: this.state.agenda.at,
      to: this.state.agenda.steps.findIndex((one) => one.kind === kind),
    });
  }

  openCountedTicket(): void {
    this.step('ticket');
    this.teach({ type: 'count-activity', activity: 'ticket', on: true });
  }

  /** Answers one question for each letter: r is right, and w is wrong. A person does the first homework. */
  answer(who: string, results: string): readonly Question[] {
    const isHomework = who.startsWith('p');
    const sheet = { assignment: 1, person: who };
    if (isHomework) this.log({ type: 'worksheet-begun', ...sheet, token: who, at: 0 });
    const send = (command) =>
      isHomework
        ? decideWorksheet(PROTOCOLS, this.state, sheet, command, { student: null, now: this.now })
        : decideStudent(PROTOCOLS, this.state, command, who, this.now);
    return [...results].map((result) => {
      const [{ quiz, concept, seed }] = this.#take(send({ type: 'pose' }));
      const question = generateQuestion(PROTOCOLS, concept, seed);
      const option = question.options.find(({ id }) => (id === question.key) === (result === 'r'))?.id;
      this.#take(send({ type: 'pick', question: `${quiz}-${this.state.quizzes.get(quiz)?.length}`, option }));
      return question;
    });
  }

  slip(who: string): void {
    const source = { kind: 'move', session: 'game', decision: 'move 1', rule: 'O3', stopped: false };
    const evidence = [{ concept: 'choosing', right: false, helped: false, source }];
    this.log({ type: 'observed', scope: { meeting: this.state.sitting }, who, evidence });
  }

  assign(concepts: readonly Concept[], count: number): void {
    this.teach({ type: 'assign', task: { kind: 'questions', concepts, count }, title: null, until: null, scheme: 1 });
  }

  #take(decision) {
    if (!decision.ok) throw new Error(decision.code);
    this.log(...decision.events);
    return decision.events;
  }
}

const conceptsIn = (questions: readonly Question[]) => questions.map(({ concept }) => concept);

describe('a meeting', () => {
  test('is graded by its exit ticket alone, whatever the moves in its games', () => {
    const course = new Course();
    for (const who of ['s1', 's3']) course.slip(who);
    expect(course.meeting).toMatchObject({ ticket: 'none', marks: { s1: { understanding: 0 } } });
    expect(course.meeting?.marks['s1']).not.toHaveProperty('incomplete');
    course.openCountedTicket();
    const own = course.answer('s1', 'rrrrrrrr');
    const other = course.answer('s2', 'rrwrrrrw');
    expect(conceptsIn(own)).toEqual(conceptsIn(other));
    expect(own).not.toEqual(other);
    expect(course.meeting?.ticket).toBe('open');
    course.step('end');
    course.teach({ type: 'next-meeting', from: 1 });
    expect(sittingResultsOf(PROTOCOLS, course.state)[0]).toMatchObject({
      ticket: 'closed',
      marks: { s1: { understanding: 100 }, s2: { understanding: 67 }, s3: { understanding: 0, incomplete: true } },
    });
    const { marks, evidence } = studentMarksView(PROTOCOLS, course.state, scope, 's1');
    expect(marks).toMatchObject({ understanding: 100, graded: { size: 8, right: 8 } });
    expect(evidence.filter(({ graded }) => !graded)).toMatchObject([{ source: { kind: 'move' } }]);
  });

  test('needs four exit ticket answers for a mark, and stopping there scores the same as getting the rest wrong', () => {
    const course = new Course();
    course.openCountedTicket();
    for (const [who, results] of Object.entries({ s1: 'rrr', s2: 'rrrr', s3: 'rrrrwwww' })) course.answer(who, results);
    expect(course.meeting?.marks).toEqual({
      s1: { participation: 100, understanding: 0, incomplete: true },
      s2: { participation: 100, understanding: 33 },
      s3: { participation: 100, understanding: 33 },
    });
  });

  test('lets students finish a started exit ticket in the first minutes of the closing step, but not start one', () => {
    const course = new Course();
    course.step('ticket');
    for (const who of ['s1', 's2']) course.answer(who, 'rr');
    course.step('end');
    course.answer('s1', 'rrrrrr');
    expect(course.meeting?.marks['s1']?.understanding).toBe(100);
    expect(quizAtStep(paxos.outline, course.state, 's3', course.now)).toBeNull();
    expect(quizAtStep(paxos.outline, course.state, 's2', course.now + 10 * 60_000)).toBeNull();
  });

  test('has one ticket of one size, even if its step is changed and entered again', () => {
    const course = new Course();
    course.step('ticket');
    course.answer('s1', 'wwrrrrrr');
    course.step('end');
    course.teach({ type: 'set-steps', steps: STEPS.map((step) => ({ ...step, minutes: 1 })) });
    course.step('ticket');
    expect(decideStudent(PROTOCOLS, course.state, { type: 'pose' }, 's1', 0)).toEqual({ ok: true, events: [] });
    expect(quizAtStep(paxos.outline, course.state, 's2', 0)?.size).toBe(8);
    expect(course.meeting?.marks['s1']?.understanding).toBe(67);
  });
});

describe('homework', () => {
  const marksOf = ({ state }) => studentMarksIn(PROTOCOLS, state, { assignment: 1 }, 'p1');
  function courseWith(task) {
    const course = new Course();
    course.teach({ type: 'assign', task, title: null, until: null, scheme: MARKING_SCHEME });
    return course;
  }

  test.each([
    ['rrrrrrww', 67, 100],
    ['rrr', 38, 50],
    ['rwwwwwww', 0, 100],
  ])('of eight questions, answered %s, gives understanding %i and participation %i', (results, ...marks) => {
    const course = courseWith({ kind: 'questions', concepts: PAXOS, count: 8 });
    course.answer('p1', results);
    expect([marksOf(course).understanding, marksOf(course).participation]).toEqual(marks);
  });

  test('made of course items gives the whole exam the same weight as one puzzle', () => {
    const items = ['no-report', 'one-reply', 'no-promise'];
    const course = courseWith({ kind: 'course', items, concepts: PAXOS.slice(0, 4) });
    course.answer('p1', 'rr');
    expect(marksOf(course).understanding).toBe(13);
    course.log({ type: 'solved', assignment: 1, person: 'p1', puzzle: 'no-report' });
    expect(marksOf(course).understanding).toBe(38);
  });
});

describe('after an upgrade that changes the grading rule', () => {
  test.each<ClassEvent>([
    { type: 'stepped', step: 1, at: 5 },
    { type: 'played', room: 'R1', session: 'game', scope },
  ])(
    'a meeting that already has a $type event keeps the old grading rule, and the next one uses the new rule',
    (begun) => {
      const course = new Course([begun]);
      course.step('ticket');
      course.slip('s1');
      course.answer('s1', 'rr');
      expect(course.meeting?.marks).toEqual({ s1: { participation: 100, understanding: 56 } });
      course.teach({ type: 'next-meeting', from: 1 });
      expect(sittingResultsOf(PROTOCOLS, course.state).map(({ ticket }) => ticket)).toEqual([undefined, 'none']);
      expect(studentMarksIn(PROTOCOLS, course.state, scope, 's1').understanding).toBe(56);
    },
  );

  test('a meeting that has not begun uses the new grading rule', () => {
    const course = new Course([]);
    course.openCountedTicket();
    course.answer('s1', 'rr');
    expect(course.meeting?.marks['s1']?.incomplete).toBe(true);
  });

  test('homework that was assigned before the upgrade keeps the old grading rule', () => {
    const task = { kind: 'questions', concepts: ['choosing'], count: 4 } as const;
    const before = new Course([{ type: 'assigned', assignment: 1, task, title: null, until: null }]);
    const after = new Course([]);
    after.assign(task.concepts, task.count);
    const marks = [before, after].map((course) => {
      course.answer('p1', 'rr');
      return studentMarksIn(PROTOCOLS, course.state, { assignment: 1 }, 'p1').understanding;
    });
    expect(marks).toEqual([50, 33]);
  });
});

describe('a graded set', () => {
  test.each([5, 6, 7, 8, 18, 25, 40])('of %i questions is mostly about the core concepts', (size) => {
    for (const concepts of [PAXOS, COMMIT]) {
      const planned = conceptBlueprint(PROTOCOLS, concepts, size, size);
      expect(planned).toHaveLength(size);
      expect(planned.filter((concept) => isCore(PROTOCOLS, concept)).length).toBeGreaterThan(size / 2);
    }
  });

  test('covers every concept over three exit tickets, and in any homework with enough questions', () => {
    expect(new Set([0, 1, 2].flatMap((turn) => conceptBlueprint(PROTOCOLS, PAXOS, 5, turn)))).toEqual(new Set(PAXOS));
    for (const concepts of [PAXOS, COMMIT, PAXOS.slice(4), PAXOS.slice(5), PAXOS.slice(1, 3)]) {
      for (const size of [concepts.length, concepts.length + 2, questionSet(concepts).count]) {
        expect(new Set(coveringBlueprint(PROTOCOLS, concepts, size, 1))).toEqual(new Set(concepts));
      }
    }
  });

  test('as homework has the same concepts for a weak and a strong student', () => {
    const course = new Course();
    course.assign(PAXOS, 12);
    expect(conceptsIn(course.answer('p1', 'w'.repeat(12)))).toEqual(conceptsIn(course.answer('p2', 'r'.repeat(12))));
  });

  test.each([...allConcepts(PROTOCOLS).map((concept) => [[concept]]), [COMMIT]])(
    'of 40 questions on %s has no duplicates',
    (concepts) => {
      const course = new Course();
      course.assign(concepts, 40);
      const asked = course
        .answer('p1', 'r'.repeat(40))
        .map(({ prompt, position }) => JSON.stringify([prompt, position]));
      expect(new Set(asked).size).toBe(40);
    },
  );
});

describe('an exit ticket whose concepts the instructor chose', () => {
  const planWith = (fields) => STEPS.map((step) => (step.kind === 'ticket' ? { ...step, ...fields } : step));
  const own = (count: number) =>
    Array.from({ length: count }, (_, i) => ({ text: `Question ${i}`, options: ['yes', 'no'], answer: 0 }));

  function courseWith(fields): Course {
    const course = new Course();
    course.teach({ type: 'set-steps', steps: planWith(fields) });
    course.step('ticket');
    return course;
  }

  test('asks about each of them and no other, even if the agenda changes after the first answer', () => {
    const concepts = ['promising', 'accepting', 'choosing', 'knowing', 'unreliable', 'progress'];
    const course = courseWith({ concepts });
    const first = conceptsIn(course.answer('s1', 'rrrrrrrr'));
    expect(new Set(first)).toEqual(new Set(concepts));
    course.teach({ type: 'set-steps', steps: planWith({ concepts: [] }) });
    expect(conceptsIn(course.answer('s2', 'rrrrrrrr'))).toEqual(first);
  });

  test.each([
    [{ concepts: [], questions: own(6) }, 6],
    [{ concepts: [], questions: own(2) }, 5],
    [{ concepts: [] }, 5],
    [{ concepts: COMMIT }, 8],
  ])('with the settings %j has %i questions', (fields, size) => {
    expect(quizAtStep(paxos.outline, courseWith(fields).state, 's1', 0)).toMatchObject({ size, concepts: PAXOS });
  });

  test('can be marked on the instructor’s questions alone', () => {
    const course = courseWith({ concepts: [], questions: own(6) });
    const send = (command) => course.log(...decideStudent(PROTOCOLS, course.state, command, 's1', 0).events);
    for (let i = 1; i <= 6; i += 1) {
      send({ type: 'pose' });
      send({ type: 'pick', question: `ticket-1-s1-${i}`, option: 'a' });
    }
    expect(course.meeting?.marks['s1']).toMatchObject({ understanding: 100 });
  });
});

test('the sum of an early release’s meeting leaves out a game that was marked after it had ended', () => {
  const course = new Course([]);
  const observe = (decision, right) => {
    const evidence = [{ concept: 'promising', right, helped: false, source: { kind: 'move', session: 'g', decision } }];
    course.log({ type: 'observed', scope, who: 's1', evidence });
  };
  observe('first', true);
  course.teach({ type: 'next-meeting', from: 1 });
  observe('late', false);
  expect(course.state.term.ended[0].marks.s1.understanding).toBe(100);
  expect(studentMarksView(PROTOCOLS, course.state, scope, 's1').sums).toMatchObject([{ kind: 'concepts', mark: 100 }]);
});
