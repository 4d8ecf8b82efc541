/** The smallest protocol in the real room page. It supplies only its title, its desk and the words for its letters. */
import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { fakeClock } from '../../bench/support/fake-clock.ts';
import { Lazy } from '../../client/browser/lazy.svelte.ts';
import { Connection } from '../../client/net/connection.svelte.ts';
import RoomPages from '../../client/pages/RoomPages.svelte';
import { RoomModel } from '../../client/play/room-model.svelte.ts';
import { rootContext, type Offered } from '../../client/protocol.ts';
import { defineCast, defineWords } from '../../client/words/protocol-words.ts';
import { sha256 } from '../../shared/game/chance.ts';
import { judgeGame } from '../../shared/host/base/judge-game.ts';
import { memoryStore } from '../../shared/host/base/memory-store.ts';
import { createHost } from '../../shared/host/host.ts';
import { defaultSettings } from '../../shared/room/settings.ts';
import { testHost } from '../support/host-table.ts';
import { twoArmies } from '../two-armies/protocol.ts';
import { quiet, socketTo } from './support/solo-lesson.ts';
import desk from './support/TwoArmiesDesk.svelte';

const { outline } = twoArmies;
const cast = defineCast({ outline, title: () => 'Two armies' });
const words = defineWords({ cast, letter: ({ kind }) => (kind === 'ack' ? 'Got it' : 'Shall we attack?') });
const code = new Lazy(() => Promise.resolve({ default: { ...twoArmies, words, desk } }));
const offered: Offered[] = [{ outline, cast, table: code, full: code }];

afterEach(cleanup);

async function press(name: string) {
  await fireEvent.click(await screen.findByRole('button', { name }));
  await quiet();
}

async function openRoom() {
  const clock = fakeClock();
  const host = testHost({ PROTOCOLS: [twoArmies], createHost, memoryStore, judgeGame, sha256 }, clock, 'seed');
  const connect = () => new Connection(socketTo({ host, tokenHash: (token) => `hash of ${token}` }));
  const opened = await connect().request('open', { name: 'Ada', settings: defaultSettings(outline) });
  const model = new RoomModel(offered, connect(), opened);
  onTestFinished(() => model.close());
  render(RoomPages, { props: { model }, context: rootContext(offered) });
  return { model, clock };
}

async function startGame() {
  const room = await openRoom();
  for (const name of ['Sit here: general 1', 'Put a bot in the empty seat', 'Start game']) await press(name);
  return room;
}

test('the lobby offers only what the protocol has', async () => {
  await openRoom();
  await screen.findByText('2 armies');
  expect(screen.getByText(/^Two armies · /)).toBeDefined();
  expect(['3 armies', 'Campaign'].filter((text) => screen.queryByText(text) !== null)).toEqual([]);
});

test('a game against the bot is played from the desk, and ends with its verdict', async () => {
  const { model, clock } = await startGame();
  await press('Propose');
  for (let second = 0; second < 30; second++) {
    clock.advance(1000);
    await quiet();
  }
  await screen.findByText('Got it');
  await press('Attack');
  await model.rule({ type: 'end' });
  await screen.findAllByText('Agreed');
  await screen.findByText('You didn’t break any rules.');
});

test('the ending tells of a broken rule', async () => {
  const { model } = await startGame();
  await press('Attack');
  await model.rule({ type: 'end' });
  await screen.findAllByText('Agreement broken');
  await screen.findAllByText('Someone made an unsafe move.');
  await screen.findAllByText('1 rule broken');
});
