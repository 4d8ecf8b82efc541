/** The smallest protocol in the real room page. It supplies only its title, its desk and the words for its letters. */
import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { Lazy } from '#client/platform/browser/lazy.svelte.ts';
import { m } from '#messages';
import { library } from '#client/replay/library/library.ts';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { newToken } from '#client/platform/net/new-token.ts';
import ReplayPage from '#client/pages/ReplayPage.svelte';
import RoomPages from '#client/pages/RoomPages.svelte';
import { RoomModel } from '#client/game/model/room-model.svelte.ts';
import { rootContext, type Offered } from '#client/protocol.ts';
import { defineCast, defineWords } from '#client/ui/words/protocol-words.ts';
import { sha256 } from '#shared/engine/game/chance.ts';
import { judgeGame } from '#shared/host/base/judge-game.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { createHost } from '#shared/host/host.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { testHost } from '../../support/host-table.ts';
import { twoArmies } from '../../conformance/two-armies/protocol.ts';
import { quiet, socketTo } from '../support/solo-lesson.ts';
import { fakeJudge, fakeWays } from '../support/stand-ins.ts';
import desk from '../support/TwoArmiesDesk.svelte';

const { outline } = twoArmies;
const cast = defineCast({ outline, title: () => 'Two armies' });
const words = defineWords({ cast, letter: ({ kind }) => (kind === 'ack' ? 'Got it' : 'Shall we attack?') });
const code = new Lazy(() => Promise.resolve({ default: { ...twoArmies, words, desk } }));
const offered: Offered[] = [{ outline, cast, live: code, full: code }];

fakeJudge('at once', [twoArmies]);
fakeWays({ id: 'stored' });
afterEach(cleanup);

async function press(name: string) {
  await fireEvent.click(await screen.findByRole('button', { name }));
  await quiet();
}

async function openRoom() {
  const clock = fakeClock();
  const host = testHost({ PROTOCOLS: [twoArmies], createHost, memoryStore, judgeGame, sha256 }, clock, 'seed');
  const deps = { host, tokenHash: (token: string) => `hash of ${token}` };
  const room = await host.rooms.open(defaultSettings(outline));

  /** Shows the room as a new member sees it. The first is its host. */
  async function join(name: string) {
    const token = newToken();
    await room.members.join(name, token);
    const model = new RoomModel(offered, new Connection(socketTo(deps)), { code: room.code, token });
    onTestFinished(() => model.close());
    cleanup();
    render(RoomPages, { props: { model }, context: rootContext(offered) });
    await quiet();
    return model;
  }
  return { model: await join('Ada'), clock, join };
}

async function startGame() {
  const room = await openRoom();
  for (const name of ['Sit here: general 1', 'Start game']) await press(name);
  return room;
}

async function play(clock: ReturnType<typeof fakeClock>, seconds = 30) {
  for (let second = 0; second < seconds; second++) {
    clock.advance(1000);
    await quiet();
  }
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
  await play(clock);
  await screen.findByText('Got it');
  await press('Attack');
  await model.rule({ type: 'end' });
  await screen.findAllByText('Decided');
  await screen.findAllByText('No mistakes got through');
});

test('the final screen reports a broken rule', async () => {
  const { model } = await startGame();
  await press('Attack');
  await model.rule({ type: 'end' });
  await screen.findAllByText('Agreement broke');
  await screen.findAllByText(/ broke the rule /);
  await screen.findAllByText('1 mistake');
});

test('a host without a seat watches the bots play', async () => {
  const { model, clock } = await openRoom();
  for (const type of ['fill', 'start'] as const) await model.arrange({ type });
  await screen.findByText('Game overview');
  await play(clock);
  await screen.findAllByText(/sends Shall we attack\? to general 2/);
});

test('a spectator sees who plays, and then the verdict', async () => {
  const { model, join } = await startGame();
  await join('Bo');
  await screen.findByRole('heading', { name: m.watch_spectator() });
  await model.rule({ type: 'end' });
  await screen.findAllByText(m.outcome_undecided());
});

test('the red army gets its own screen, and then the verdict', async () => {
  const { model, clock, join } = await openRoom();
  await (await join('Bo')).arrange({ type: 'command' });
  for (const type of ['fill', 'start'] as const) await model.arrange({ type });
  await screen.findByText(m.red_goal());
  // Two bots need more than half a minute to agree.
  await play(clock, 45);
  await model.rule({ type: 'end' });
  await screen.findAllByText(m.dawn_red_lost());
});

test('a stored game opens at its replay address, and plays to the end', async () => {
  const { model, clock } = await startGame();
  for (const name of ['Attack', 'Propose']) await press(name);
  await play(clock);
  await model.rule({ type: 'end' });
  await screen.findAllByText('1 mistake');
  const { text } = await model.record();
  const card = { id: 'stored', origin: 'file', name: 'Game.jsonl', armies: 2, seat: null, protocol: outline.id };
  vi.spyOn(library, 'find').mockResolvedValue({ card, body: { kind: 'record', text } } as never);
  cleanup();
  render(ReplayPage, { context: rootContext(offered) });
  const slider = await screen.findByRole<HTMLInputElement>('slider');
  await fireEvent.click(await screen.findByRole('button', { name: 'Verdict' }));
  await screen.findAllByText('1 mistake');
  await fireEvent(screen.getByRole('dialog'), new Event('close'));
  await fireEvent.keyDown(window, { key: 'Home' });
  await fireEvent.keyDown(window, { key: 'End' });
  await vi.waitFor(() => expect(slider.value).toBe(slider.max));
});
