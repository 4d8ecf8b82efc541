/** The steps of a random term, and how it is played. Any step can be left out, because one with nothing to act on does nothing. */
import { expect } from 'vitest';
import { prngOf } from '../../support/prng.ts';
import { check, checkOpenPages } from './checks.ts';
import { ClassServer } from './class-server.ts';
import * as instructor from './instructor-steps.ts';
import { BYSTANDER, LESSON } from './material.ts';
import { HOUR } from './model.ts';
import * as signIn from './sign-in-steps.ts';
import { Skipped, Term } from './term.ts';
import { doHomework, takePart } from './work-steps.ts';

type Action = (term: Term) => Promise<void>;

export interface Step {
  readonly action: Action;
  readonly seed: number;
}

async function restart(term: Term): Promise<void> {
  term.tell('restart');
  await term.server.restart();
}

async function passTime(term: Term): Promise<void> {
  const hours = term.random.pick([1.1, 3.1, 24, 72, 72]);
  term.tell('hours pass', hours);
  await term.server.run(hours * HOUR);
}

/** After these, each student's browsers must show exactly the seat and the questions that they showed before. */
const SIGN_INS = [signIn.comeBack, signIn.guess, signIn.setPin, signIn.signOut, signIn.openLink, signIn.launch];
/** These may sign a browser out, so every page stays open during them. */
const WATCHED = new Set([...SIGN_INS, signIn.replaceLink, instructor.merge, instructor.unmerge, instructor.clearList]);

const INCIDENTS: readonly (readonly [Action, weight: number])[] = [
  [signIn.join, 5],
  [signIn.comeBack, 2],
  [signIn.guess, 2],
  [signIn.setPin, 2],
  [signIn.signOut, 1],
  [signIn.openLink, 3],
  [signIn.replaceLink, 1],
  [instructor.merge, 4],
  [instructor.unmerge, 2],
  [instructor.keepApart, 1],
  [instructor.clearList, 2],
  [instructor.adjust, 4],
  [instructor.uploadMarks, 1],
  [instructor.setJoining, 2],
  [restart, 2],
];

export function randomSteps(seed: number): Step[] {
  const random = prngOf(seed);
  // Each term has much of some kinds of incident and none of others, so that rare ones meet.
  const incidents = INCIDENTS.flatMap(([action, weight]) => Array(weight * random.pick([0, 1, 1, 3])).fill(action));
  const some = (count: number, ...usual: [Action, ...Action[]]): Action[] =>
    Array.from({ length: count }, () => (random.chance(0.45) ? random.pickFrom(incidents) : random.pick(usual)));
  const { advance, assign, merge, clearList, sendGrades } = instructor;
  const perhaps = (chance: number, ...actions: Action[]): Action[] => (random.chance(chance) ? actions : []);
  const week = (): Action[] =>
    [
      perhaps(0.7, ...[2, 3, 1, 5].flatMap((count) => [advance, ...some(count, takePart)]), advance),
      [assign, ...some(5, doHomework), assign, ...some(7, doHomework), ...some(3, merge, doHomework), passTime],
    ].flat();
  const actions = [
    [...Array(4).fill(signIn.join), ...week()],
    [...perhaps(0.8, instructor.uploadRoster), ...week()],
    [...perhaps(0.7, instructor.connect, ...some(4, signIn.launch), sendGrades), ...week()],
    [...some(5, clearList, clearList, merge, signIn.launch), sendGrades],
  ].flat();
  return actions.map((action) => ({ action, seed: random.between(0, 2 ** 30) }));
}

export interface Outcome extends Pick<Term, 'story' | 'covered'> {
  /** The steps that were taken, of which the last has failed if there is a fault. */
  readonly steps: readonly Step[];
  readonly fault?: Error;
}

async function take(term: Term, { action, seed }: Step): Promise<void> {
  const { server } = term;
  if (!WATCHED.has(action)) server.hangUp();
  term.random = prngOf(seed);
  try {
    await action(term);
  } catch (error) {
    if (!(error instanceof Skipped)) throw error;
  }
  if (WATCHED.has(action)) await checkOpenPages(term);
  server.hangUp();
  await server.wait(1000);
  term.lines.clear();
  const before = SIGN_INS.includes(action) ? term.views : new Map();
  term.views = await check(term);
  for (const [student, view] of term.views)
    expect(view, `the work of ${student.name}`).toEqual(before.get(student) ?? view);
}

export async function play(steps: readonly Step[]): Promise<Outcome> {
  const term = new Term(await ClassServer.open());
  const { server, story, covered } = term;
  const taken: Step[] = [];
  try {
    await server.teach({ type: 'keep-lesson', lesson: LESSON });
    await signIn.join(term, BYSTANDER);
    for (const step of steps) {
      taken.push(step);
      await take(term, step);
    }
    return { story, covered, steps };
  } catch (fault) {
    return { story, covered, steps: taken, fault };
  } finally {
    term.course?.close();
    await server.close();
  }
}

/** Leaves out as many steps as it can while the term still fails at its last. */
export async function shrunk(failure: Outcome): Promise<Outcome> {
  let smallest = failure;
  for (const size of [16, 8, 4, 2, 1]) {
    for (let end = smallest.steps.length - 1; end > 0; end -= size) {
      const steps = smallest.steps.filter((_, i) => i < end - size || i >= end);
      if (steps.length === smallest.steps.length) continue;
      const smaller = await play(steps);
      if (smaller.steps.length === steps.length && smaller.fault) smallest = smaller;
    }
  }
  return smallest;
}
