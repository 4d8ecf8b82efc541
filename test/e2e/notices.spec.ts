/** At a seat, a notice covers nothing that a decision needs, and moves no control. */
import type { Page } from '@playwright/test';
import { newToken } from '#server/system/random-ids.ts';
import { acceptorsOf, proposersOf } from '#shared/engine/game/seats.ts';
import { battleSettings } from '#shared/engine/room/battle.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';
import { LivePlayer } from '../support/live-player.ts';
import { seatTable } from '../support/live-table.ts';
import { expect, NO_NETWORK, test } from './fixtures.ts';
import { check } from './support/look.ts';
import { IPHONE, takeOver } from './support/table.ts';

const SCREENS = { phone: IPHONE, laptop: { viewport: { width: 1280, height: 800 } } };
const NEEDED = '.seat :is(.name, .cell, .desk h2, .controls, .stamp, nav button), .secret';

/** The words of each needed thing that a notice, or the button into which notices fold, lies over. */
const covered = (page: Page) =>
  page.locator(NEEDED).evaluateAll((needed) => {
    const notices = [...document.querySelectorAll(':not(.folded) > .notices, header [aria-expanded]')];
    const meet = (a, b) =>
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
    return needed
      .filter((one) => notices.some((notice) => meet(notice.getBoundingClientRect(), one.getBoundingClientRect())))
      .map(({ textContent }) => textContent);
  });

const placesOfControls = (page: Page) =>
  page
    .locator('.seat :is(button.cell, .stamp, nav button)')
    .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));

/** Returns a check that a notice has come, and has harmed nothing since this call. */
async function watchNotices(page: Page) {
  const before = await placesOfControls(page);
  expect(before.length).toBeGreaterThan(0);
  return async (words: string) => {
    await expect(page.locator('.seat').getByText(words)).toBeAttached();
    await expect.poll(() => covered(page), words).toEqual([]);
    expect(await placesOfControls(page), words).toEqual(before);
  };
}

/** Stands between the page and the server, to bring about what would take minutes or a race. It drops every move as late. */
async function interpose(page: Page) {
  const line = { room: {}, isUp: false, close: () => Promise.resolve() };
  await page.routeWebSocket(/socket\.io/, (socket) => {
    const server = socket.connectToServer();
    line.close = () => socket.close();
    server.onMessage((text) => {
      if (!text.startsWith('42["room"')) return socket.send(text);
      line.isUp = true;
      socket.send(`42${JSON.stringify(['room', { ...JSON.parse(text.slice(2))[1], ...line.room }])}`);
    });
    socket.onMessage((text) => {
      const id = /^42(\d+)\["act"/.exec(text)?.[1];
      if (id === undefined) server.send(text);
      else socket.send(`43${id}[{"ok":false,"code":"overtaken"}]`);
    });
  });
  await page.reload();
  return line;
}

for (const [screen, options] of Object.entries(SCREENS)) {
  for (const seat of ['P1', 'A1']) {
    test(`stacked notices never cover the letters of ${seat} on a ${screen}`, async ({
      browser,
      baseURL,
      tolerate,
    }) => {
      tolerate(NO_NETWORK);
      const { host, at, close } = await seatTable({ origin: baseURL });
      for (const n of [1, 4]) {
        await at('P1').do({ type: 'prepare', to: acceptorsOf(3), n });
        for (const general of acceptorsOf(3).map(at)) {
          const re = await general.letter('prepare', 'P1', n);
          await general.do({ type: 'answer', re, entry: { promised: n }, reply: { kind: 'promise', accepted: null } });
        }
      }
      for (const n of [5, 8, 11]) await at('P2').do({ type: 'prepare', to: ['A1'], n });
      const person = await takeOver(at(seat), browser, options);
      const { page } = person;
      const line = await interpose(page);
      let speed = 1;
      const pushRoom = () => host.arrange({ type: 'speed', speed: (speed = 1.5 - speed) });
      await expect.poll(() => pushRoom().then(() => line.isUp)).toBe(true);
      await expect(person.desk).toBeVisible();
      const expectHarmless = await watchNotices(page);

      await person.press(person.stamp(/^(Refuse|Propose)/));
      await expectHarmless('Your move arrived too late');
      at('A3').close();
      await host.arrange({ type: 'bot', seat: 'A3', on: true });
      await expectHarmless('A bot is playing for player A3.');
      line.room = { hostGone: true, fork: { session: 'earlier', seq: 3 } };
      await pushRoom();
      await expectHarmless('This what-if game');
      await expectHarmless('the host, has left');
      await page.routeWebSocket(/socket\.io/, (socket) => socket.close());
      await page.context().setOffline(true);
      await line.close();
      await expectHarmless('Connection lost');
      await check(page, 'notices');

      // An officer's valley has room for them, and a general's doesn't.
      if (screen === 'phone' && seat.startsWith('A'))
        await page.getByRole('button', { name: /\d notices$/ }).press('Enter');
      await person.press(person.button('Dismiss'));
      await expect(page.getByText('Your move arrived too late')).toHaveCount(0);
      close();
    });
  }

  test(`the host’s notices never cover the letters on a ${screen}`, async ({ browser, baseURL }) => {
    const host = await new LivePlayer(baseURL, 'Ann').open(battleSettings(outline));
    await host.sit('A2');
    const officers = proposersOf(3).map((seat) => new LivePlayer(baseURL, seat));
    for (const officer of officers) await (await officer.join(host.code)).sit(officer.name);
    await host.arrange({ type: 'start' });
    await host.arrange({ type: 'speed', speed: 8 });
    const { page } = await takeOver(host, browser, options);
    const expectHarmless = await watchNotices(page);

    await expectHarmless('End the battle');
    const guest = new LivePlayer(baseURL, 'Cat');
    await guest.request('claim', { code: host.code, name: 'Cat', token: newToken(), again: false });
    await expectHarmless('Cat is asking to join.');
    for (const one of [guest, ...officers]) one.close();
  });
}
