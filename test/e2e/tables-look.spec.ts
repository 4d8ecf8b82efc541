/** How the desks of generals and officers look in each of their states, in a game whose other players are programs. */
import { settingsWith } from '../support/live-table.ts';
import { LivePlayer } from '../support/live-player.ts';
import { expect, NO_NETWORK, test } from './fixtures.ts';
import { lookAround, LOOKS, NARROW, PHONE } from './support/look.ts';
import { read } from './support/officer.ts';
import type { Person } from './support/person.ts';
import { takeOver } from './support/table.ts';

const NAMES = { P1: 'Olga', P2: 'Omar', P3: 'Otto', A1: 'Ann', A2: 'Bo', A3: 'Cem' };

let visits = 0;

/** Its page has the place to itself again once this is done. */
async function briefly(origin: string, { code, token }: LivePlayer, act: (player: LivePlayer) => Promise<void>) {
  // Commands of each visit need ids of their own.
  visits += 1;
  const player = new LivePlayer(origin, `visit ${visits}`);
  Object.assign(player, { code, token });
  await player.enter(true);
  await act(player);
  player.close();
}

/** `lookAround` leaves the page in Chinese. */
async function lookAtWritingFreely(person: Person, state: string): Promise<void> {
  await expect(await person.freeForm()).toBeVisible();
  await lookAround(person.page, state);
  await person.page.getByRole('button', { name: '关闭', exact: true }).click();
}

test('the players’ desks pass the visual checks, from the first letter to a broken agreement', async ({
  browser,
  baseURL,
  tolerate,
}) => {
  const origin = baseURL ?? '';
  const options = { ...NARROW, baseURL: origin };
  const host = await new LivePlayer(origin, 'Ms Wu').open(settingsWith({}, { level: 'coached', dawn: 3_600_000 }));
  const seats = ['P1', 'P2', 'P3', 'A1', 'A2', 'A3'] as const;
  // Officer 2 stays idle. A bot's letters would come first on a slow machine.
  const [p1, p2, p3, a1, a2, a3] = await Promise.all(
    seats.map((seat) => new LivePlayer(origin, NAMES[seat]).join(host.code)),
  );
  if (!p1 || !p2 || !p3 || !a1 || !a2 || !a3) throw new Error('nobody came');
  const players = [p1, p2, p3, a1, a2, a3];
  for (const [i, player] of players.entries()) await player.sit(seats[i] ?? 'P1');
  expect(await host.arrange({ type: 'start' })).toEqual({ ok: true });
  for (const player of players) {
    await player.until(() => player.room?.phase === 'playing', 'the game to begin');
    await player.enter(true);
  }

  const olga = await takeOver(p1, browser, options);
  const bo = await takeOver(a2, browser, options);
  const officer = olga.page;
  const general = bo.page;
  await lookAround(officer, 'officer-first');
  await lookAround(general, 'general-first');

  await olga.move(olga.stamp('用 #1 请求承诺'));
  await bo.press(bo.stamp('记下 #1（承诺）'));
  await lookAround(general, 'general-letter');
  await bo.press(bo.stamp('拒绝'));
  await expect(bo.warning).toBeVisible();
  await lookAround(general, 'general-warned');
  await lookAtWritingFreely(bo, 'general-freely');

  const grant = async (player: LivePlayer): Promise<void> => {
    const re = await player.letter('prepare', 'P1', 1);
    await player.do({ type: 'answer', re, entry: { promised: 1 }, reply: { kind: 'promise', accepted: null } });
  };
  await grant(a1);
  await olga.press(olga.stamp('提议 06:00'));
  await expect(olga.warning).toBeVisible();
  await lookAround(officer, 'officer-warned');
  await grant(a3);
  await read(olga, 1, 'promised');
  await lookAround(officer, 'officer-replies');
  await lookAtWritingFreely(olga, 'officer-freely');
  await olga.drawer('信件');
  await lookAround(
    officer,
    'officer-letters',
    LOOKS.filter(({ viewport }) => viewport === PHONE),
  );

  await host.do({ type: 'pause' });
  await expect(general.getByText(/The game is paused\.|暂停/).first()).toBeVisible();
  await lookAround(general, 'general-paused');
  await host.do({ type: 'resume' });

  await briefly(origin, p1, (p) => p.do({ type: 'accept', to: ['A1', 'A3'], n: 1, value: '06:00' }));
  for (const player of [a1, a3]) {
    const re = await player.letter('accept', 'P1', 1);
    const entry = { promised: 1, accepted: { n: 1, value: '06:00' } };
    await player.do({ type: 'answer', re, entry, reply: { kind: 'accepted' } });
  }
  // Officer 3 asks nobody, and two generals may not refuse.
  await p3.do({ type: 'accept', to: ['A2', 'A3'], n: 9, value: '09:00' });
  const obey = async (player: LivePlayer): Promise<void> => {
    const re = await player.letter('accept', 'P3', 9);
    const entry = { promised: 9, accepted: { n: 9, value: '09:00' } };
    await player.do({ type: 'answer', re, entry, reply: { kind: 'accepted' } });
  };
  await briefly(origin, a2, obey);
  await obey(a3);
  await host.do({ type: 'dawn', within: 3_600_000 });
  await expect(general.getByText(/Dawn is near|天快亮了/).first()).toBeVisible();
  await lookAround(general, 'general-dawn');
  tolerate(NO_NETWORK);
  await general.context().setOffline(true);
  await expect(general.getByText(/Connection lost|正在重连/).first()).toBeVisible();
  await lookAround(general, 'general-offline');
  await general.context().setOffline(false);

  await host.do({ type: 'end' });
  await expect(general.getByRole('heading', { name: /Verdict|裁决/ })).toBeVisible();
  await lookAround(general, 'verdict-broken');
  for (const page of [officer, general]) await page.context().close();
  for (const player of [host, ...players]) player.close();
});
