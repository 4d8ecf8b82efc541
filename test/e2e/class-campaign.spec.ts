/** A class's campaign on the students' phones, the dashboard and the projector. */
import { CLASS_DEFAULTS } from '../../shared/class/state.ts';
import { LiveInstructor } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { attend } from './table/class.ts';
import { PHONE } from './table/look.ts';

const steps = (['arrive', 'missions', 'end'] as const).map((kind) => ({ kind, minutes: 10 }));
const TO_MISSIONS = { type: 'step', from: 0, to: 1, campaign: true } as const;

test('each meeting opens with the first night of its own protocol', async ({ browser, baseURL: origin }) => {
  const baseURL = origin ?? '';
  const instructor = new LiveInstructor(baseURL, 'instructor');
  const code = await instructor.openClass(CLASS_DEFAULTS);
  const { page } = await attend(browser, code, 'Ann', { baseURL, viewport: PHONE });
  const [paxos, commit] = [page.getByText(/Rival plans/), page.getByText(/All or none/)];
  for (const [i, protocol] of ['paxos', 'two-phase-commit', 'paxos'].entries()) {
    if (i > 0) await instructor.rule({ type: 'next-meeting', from: i });
    await instructor.rule({ type: 'plan', steps, protocol });
    // A fresh page has loaded nothing of the protocol yet.
    await page.reload();
    await expect(page.getByRole('heading', { name: 'You’re in' })).toBeVisible();
    await instructor.rule(TO_MISSIONS);
    const [own, other] = protocol === 'paxos' ? [paxos, commit] : [commit, paxos];
    await expect(own.or(other).first()).toBeVisible();
    expect(await other.count()).toBe(0);
  }
  instructor.close();
  await page.context().close();
});
