/** Takes a term's steps on the server, and checks its gradebook after each. */
import { cellsOf, faultsAt, type Cell } from './checks.ts';
import { ClassServer, StepEnded } from './class-server.ts';
import { guessPin, pair, sayNamesake, signIn } from './device-steps.ts';
import { Driver } from './driver.ts';
import { DAY, MINUTE } from './history.ts';
import {
  advance,
  approve,
  assign,
  discard,
  extend,
  list,
  merge,
  move,
  reschedule,
  settle,
} from './instructor-steps.ts';
import { LESSON } from './material.ts';
import { BYSTANDER, type Plan, type Step, type StepOf } from './random-term.ts';
import { leave, letIn, work, workAsTwins } from './work-steps.ts';

export interface Failure extends Plan {
  readonly faults: readonly string[];
}

const STEPS: { [Type in Step['type']]: (driver: Driver, step: StepOf<Type>) => Promise<void> } = {
  work,
  pair,
  leave,
  advance,
  assign,
  reschedule,
  extend,
  approve,
  discard,
  move,
  merge,
  settle,
  twins: workAsTwins,
  'sign-in': signIn,
  namesake: sayNamesake,
  'wrong-pin': guessPin,
  roster: list,
  'let-in': letIn,
  lock: ({ server }, { on }) => server.teach({ type: 'lock', on }),
  pass: ({ server }, { days }) => server.run(days * DAY),
  restart: ({ server }) => server.restartAfter(0),
  outage: async (driver, { minutes }) => {
    const from = driver.server.now;
    await driver.server.restartAfter(minutes * MINUTE);
    driver.note({ type: 'outage', from });
  },
};

async function take(driver: Driver, step: Step): Promise<void> {
  try {
    await STEPS[step.type](driver, step);
  } catch (error) {
    if (!(error instanceof StepEnded)) throw error;
  }
  driver.server.hangUp();
  await driver.server.wait(1000);
}

async function openClass({ hasSections }: Plan): Promise<Driver> {
  const server = await ClassServer.open();
  const driver = new Driver(server, hasSections ? ['Mon', 'Thu'] : [null]);
  for (const section of driver.sections.filter(Boolean)) await server.teach({ type: 'add-section', section });
  await server.teach({ type: 'keep-lesson', lesson: LESSON });
  await take(driver, { type: 'work', device: BYSTANDER, name: BYSTANDER, amount: 0, knows: [] });
  return driver;
}

/** Returns the steps up to the first after which something is wrong, or null. */
export async function firstFailure(plan: Plan): Promise<Failure | null> {
  const driver = await openClass(plan);
  const { server, facts } = driver;
  let before: readonly Cell[] = [];
  try {
    for (const [i, step] of plan.steps.entries()) {
      const earlierFacts = [...facts];
      await take(driver, step);
      const book = await server.book();
      const cells = cellsOf(book);
      const names = book.rows.map(({ name }) => name);
      const faults = [
        ...server.faults,
        ...faultsAt({ step, now: server.now, earlierFacts, facts, names, before, cells }),
      ];
      if (faults.length > 0) return { ...plan, steps: plan.steps.slice(0, i + 1), faults };
      before = cells;
    }
    return null;
  } finally {
    await server.close();
  }
}

/** Leaves out as many steps as it can while the term still fails at its last. */
export async function shrunk(failure: Failure): Promise<Failure> {
  let smallest = failure;
  for (const size of [16, 8, 4, 2, 1, 1]) {
    for (let end = smallest.steps.length - 1; end > 0; end -= size) {
      const steps = smallest.steps.filter((_, i) => i < end - size || i >= end);
      if (steps.length === smallest.steps.length) continue;
      const smaller = await firstFailure({ ...smallest, steps });
      if (smaller?.steps.at(-1) === steps.at(-1)) smallest = smaller;
    }
  }
  return smallest;
}
