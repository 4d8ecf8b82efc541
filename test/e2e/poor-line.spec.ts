/** A battle and a vote on lecture-hall Wi-Fi. Nobody reloads a page or presses anything twice. */
import { PIN } from '../support/by-name.ts';
import { expect, NO_NETWORK, test } from './fixtures.ts';
import { skipDawn } from './support/dawn.ts';
import { AccessPoint } from './support/access-point.ts';
import { besideDesk, Instructor, givePin } from './support/class.ts';
import { accept, preparePromise, promise, refuse } from './support/general.ts';
import { announceOnly, ask, propose } from './support/officer.ts';
import { Person } from './support/person.ts';
import { IPHONE, judgedTwice } from './support/table.ts';

const question = { text: 'Is a time chosen?', options: ['Certainly', 'Not yet'], answer: 0 };
const STEPS = [{ kind: 'arrive' }, { kind: 'vote', question }].map((step) => ({ ...step, minutes: null }));

for (const transport of ['polling', 'websocket'] as const) {
  test(`a battle and a vote survive stalls and cuts, by ${transport} @ci`, async ({ browser, baseURL, tolerate }) => {
    tolerate(NO_NETWORK);
    const phone = await AccessPoint.before(baseURL, transport);
    const laptop = await AccessPoint.before(baseURL, 'websocket');
    const bo = await Person.arrive(browser, 'Bo', { ...IPHONE, baseURL: phone.origin });
    const ann = new Instructor((await Person.arrive(browser, 'Ann', { baseURL: laptop.origin })).page, 'Ann');
    const lost = bo.page.getByText('Connection lost');

    /** The slow return makes answers and frames share a packet. */
    async function whileCut(meanwhile: () => Promise<unknown>): Promise<void> {
      phone.cut();
      await expect(lost).toBeVisible();
      await meanwhile();
      phone.lag = 150;
      phone.mend();
      await expect(lost).toBeHidden();
    }

    await test.step('a battle', async () => {
      await bo.join(await ann.createRoom());
      await expect(bo.button('Leave seat: general 2')).toBeVisible();
      expect(phone.handshakes).toBe(1);
      await ann.button('Start the battle').click();
      await bo.atTable('A2');
      await expect.poll(() => phone.upgrades > 0).toBe(transport === 'websocket');
      await whileCut(() => ask(ann, 1));
      await promise(bo, 1);
      expect(await bo.page.getByText(/2 tabs/).count()).toBe(0);
      const stamp = await preparePromise(bo, 2);
      await whileCut(() => bo.press(stamp));
      await accept(bo, 2, '06:00');
      phone.lag = 0;
      phone.stall();
      await propose(ann, 1, '07:00');
      phone.mend();
      await refuse(bo);
      await ask(ann, 4);
      await promise(bo, 4, [2, '06:00']);
      await propose(ann, 4, '06:00');
      await accept(bo, 4, '06:00');
      await announceOnly(ann, 4, '06:00');
      await bo.move(bo.stamp('Attack at 06:00'));
      await whileCut(() => ann.press(ann.stamp('Attack at 06:00')));
      phone.lag = 0;
      for (const { page } of [ann, bo]) await skipDawn(page);
      await expect(bo.page.getByRole('heading', { name: 'Consensus reached: 06:00' })).toBeVisible();
      const { text } = await judgedTwice(ann);
      expect(text.match(/"type":"answered","by":"A2"/g)).toHaveLength(6);
    });

    await test.step('a vote', async () => {
      await bo.page.goto(`/class/${await ann.openClass()}`);
      await besideDesk(ann.page, (instructor) => instructor.rule({ type: 'set-steps', steps: STEPS }));
      await bo.page.getByLabel('Your name').fill('Bo');
      phone.cut();
      await bo.page.keyboard.press('Enter');
      await expect(bo.button(/^Joining/)).toHaveAttribute('aria-busy', 'true');
      phone.mend();
      await givePin(bo.page);
      await expect(bo.page.getByRole('heading', { name: 'You’re in' })).toBeVisible();

      await whileCut(async () => {
        laptop.stall();
        await ann.next('').click();
        await expect(ann.next('')).toHaveAttribute('aria-busy', 'true');
        await expect(ann.next('')).toContainText('Waiting for the server');
        await expect(ann.page.getByRole('banner')).toContainText('waiting');
        laptop.mend();
        await expect(ann.next('Talk it over')).not.toHaveAttribute('aria-busy');
      });
      await expect(bo.button(/Not yet/)).toBeVisible();
      phone.stall();
      await bo.button(/Not yet/).click();
      for (const stage of ['Talk it over', 'Vote again']) await ann.next(stage).click();
      await expect(ann.next('Reveal')).toBeVisible();
      phone.mend();
      await expect(bo.page.getByText('Vote again.')).toBeVisible();
      await whileCut(() => bo.button(/Certainly/).click());
      await expect(bo.page.getByText('Your vote for A is in')).toBeVisible();
      await expect(bo.page.getByText('That vote has closed')).toBeHidden();
      const vanished = { code: ann.code, name: 'Cy', token: 'c'.repeat(32), newPin: PIN };
      await besideDesk(ann.page, (line) => line.request('attend', vanished));
      await expect(ann.page.getByText('Offline: Cy')).toBeVisible();
    });

    for (const point of [phone, laptop]) point.close();
  });
}
