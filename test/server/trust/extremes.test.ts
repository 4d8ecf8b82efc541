/**
 * Sends every request with each field at its extremes, from each kind of sender, to a server with a small heap. The cases
 * come from the schemas, so a new request or field needs no change here.
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { classStages, type Stage } from '../../support/class-stages.ts';
import { casesOf, REQUESTS } from '../../support/extreme-requests.ts';
import type { Case } from '../../support/extreme-values.ts';
import { isLong } from '../../support/seeds.ts';
import { TrialServer } from '../../support/trial-server.ts';

const CASES_IN_A_TEST = 100;
/** With these, a request has got no further than the checks of its form and its sender. */
const TURNED_AWAY = ['bad-request', 'not-entered', 'not-instructor', 'not-student', 'not-permitted', 'bad-token'];

/** Outside the long run: every large number near the top of a request, and a sample of the other cases. */
const isSampled = ({ label, depth }: Case, i: number): boolean =>
  isLong || (label.endsWith('= large') && depth <= 3) || i % 50 === 25;

/** A request with one kind of command. */
const forms = REQUESTS.flatMap((request) =>
  [...Map.groupBy(casesOf(request), ({ ordinary }) => JSON.stringify(ordinary)).values()].map((cases) => ({
    name: request.name,
    title: request.name + cases[0].label.replace(/ = .*/, ''),
    ordinary: cases[0].ordinary,
    cases: cases.filter(isSampled),
  })),
);
const batches = forms.flatMap((form) =>
  [...Map.groupBy(form.cases, (_, i) => Math.floor(i / CASES_IN_A_TEST) + 1)].map(
    ([part, cases]) => [form.title, part, form, cases] as const,
  ),
);

const server = new TrialServer();
let stages: readonly Stage[];
/** The first stage at which somebody's request of this form is accepted, if its values are ordinary. */
const stageOf = new Map<object, Stage>();
const handled = new Set<string>();

beforeAll(async () => {
  stages = await classStages();
  for (const stage of stages) {
    for (const form of forms.filter((one) => !stageOf.has(one))) {
      const replies = await server.send(stage, form.name, form.ordinary);
      if (replies.some(({ ok }) => ok)) stageOf.set(form, stage);
      if (replies.some(({ ok, code }) => ok || !TURNED_AWAY.includes(code))) handled.add(form.name);
    }
  }
});
afterAll(() => server.kill());

test('every request has a case that gets to its handler, and most are accepted with ordinary values', () => {
  expect(REQUESTS.map(({ name }) => name).filter((name) => !handled.has(name))).toEqual([]);
  expect(stageOf.size / forms.length).toBeGreaterThan(3 / 4);
});

test.each(batches)(
  '%s is answered quickly at its extremes, and does no harm later (%i)',
  async (_, __, form, cases) => {
    const faults: string[] = [];
    for (const { label, payload } of cases) {
      await server.sendAndCarryOn(stageOf.get(form) ?? stages.at(-1), form.name, payload).catch((error: Error) => {
        faults.push(`${label}: ${error.message}`);
        server.kill();
      });
    }
    expect(faults).toEqual([]);
  },
);

test.each([
  [{ meeting: 3 }, undefined],
  [{ meeting: 4 }, 'unknown-meeting'],
  [{ assignment: 3 }, undefined],
  [{ assignment: 4 }, 'unknown-assignment'],
])('in a class of three meetings and three assignments, the refusal of the scope %j is %s', async (scope, code) => {
  const [stage] = stages;
  const replies = await server.send(stage, 'evidence', { scope, who: 's1' });
  for (const name of ['student with a PIN', 'owner'])
    expect(replies[stage.senders.findIndex((sender) => sender.name === name)]).toMatchObject(
      code ? { code } : { ok: true },
    );
});
