/** The dashboard and the projector while a class's game is presented. */
import { cleanup, render, screen } from '../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import InDashboard from '#client/pages/InDashboard.svelte';
import InWall from '#client/pages/InWall.svelte';
import { firstDebriefCursor } from '#client/platform/net/debrief-follow.svelte.ts';
import { exampleText } from '../../support/example-text.ts';
import { agenda } from '../support/agenda.ts';
import { dashboardView } from '../support/dashboard.ts';
import { setTabQuery, startRouter } from '#client/platform/browser/navigation.ts';
import { PAGES } from '#client/pages/pages.ts';
import { settled } from '../support/fake-socket.ts';
import { fakeLines } from '../support/stand-ins.ts';

const lines = fakeLines();
startRouter(PAGES);

const PLACE = { code: 'K7Q4MX', token: 't'.repeat(32) };
const session = 'story-crossing';

afterEach(cleanup);

/** Opens a page of a class whose rooms have closed, during the debrief of `game`. */
async function open(Page, game: object): Promise<void> {
  render(Page, { credential: PLACE, oncredential: () => undefined, onlost: () => undefined });
  const line = lines.at(-1);
  line.open();
  await settled();
  const played = [{ session, room: 'R00M01', ...game }];
  const view = dashboardView({ rooms: [], students: [], played, agenda: agenda({ at: 1, elapsed: 0 }) });
  line.take('enterClass').answer({ ok: true, class: view, led: firstDebriefCursor(session) });
  await line.flush();
  await expect.poll(() => line.asked).toContain('debrief');
  while (line.asked[0] !== 'debrief') line.take(line.asked[0]);
  line.take('debrief').answer({ ok: true, session, text: exampleText(session) });
  await line.flush();
}

test.each([
  [{ roomNumber: 1, battle: 2 }, 'Room 1, battle 2'],
  [{ assignment: 3 }, 'Homework 3'],
])('the projector titles the game %j of a closed room “%s”', async (game, name) => {
  await open(InWall, game);
  await screen.findByRole('heading', { name });
});

test('the dashboard has no agenda bar during a debrief', async () => {
  await setTabQuery(PLACE.code, { tab: 'meetings', debrief: session }, true);
  await open(InDashboard, { roomNumber: 1 });
  await screen.findByRole('slider');
  expect(screen.queryByRole('region', { name: 'Agenda' })).toBeNull();
});
