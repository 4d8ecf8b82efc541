/** The server's standings against an independent model (model.ts), over random terms. */
import { expect, onTestFinished, test } from 'vitest';
import { Dice } from '#shared/engine/game/dice.ts';
import { shelfStream } from '#shared/host/base/stream-names.ts';
import { seedsFrom } from '../../support/seeds.ts';
import { Checks } from './checks.ts';
import { randomSteps } from './steps.ts';
import { Term, type Device } from './term.ts';

const WEEKS = 4;

/** By week, all that the server says about its end. */
async function weeksOf({ server, sittings }: Term): Promise<Map<number, object>> {
  const { weeks } = await server.request('trend');
  const entries = await Array.fromAsync(new Set(sittings.map(({ meeting }) => meeting)), async (meeting) => {
    const { standings } = await server.request('standings', { scope: { meeting } });
    return [meeting, { standings, counts: weeks.find((week) => week.meeting === meeting) }];
  });
  return new Map(entries);
}

test.each(seedsFrom(1, 40))(
  'every screen, export and phone agrees with the model, and no later week, restart or shelving changes a week (seed %i)',
  async (seed) => {
    const term = await Term.open(new Dice(`standings ${seed}`));
    const { server } = term;
    onTestFinished(() => server.close());
    const steps = randomSteps(term, WEEKS);
    const phones = new Map<Device, { standings: object; stamp: string }>();
    let before = new Map<number, object>();

    for (const [i, step] of steps.entries()) {
      const firstChanged = await step(term);
      server.hangUp();
      await server.wait(1000);

      const after = await weeksOf(term);
      for (const [week, was] of before)
        if (week < firstChanged) expect(after.get(week), `week ${week} after step ${i}, ${step.name}`).toEqual(was);
      before = after;

      const checks = await Checks.of(term);
      await checks.expectStandingsAndTrend();
      if (term.chance(15) || i === steps.length - 1) await checks.expectColumns();
      for (const device of term.devices.filter(() => term.chance(25))) {
        const now = await checks.expectPhone(device);
        if (now.stamp === phones.get(device)?.stamp) expect(now).toEqual(phones.get(device));
        phones.set(device, now);
      }
      server.hangUp();
    }
    const shelves = await Promise.all(
      [1, 2].map((meeting) => server.store.names(shelfStream(server.code, `meeting ${meeting}`))),
    );
    expect(shelves.some(({ size }) => size > 0)).toBe(true);
  },
);
