/** Nothing that a reader has prepared is lost by opening another address, another tab or another game. */
import { cleanup, fireEvent, render, screen, within } from '../../support/render.ts';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import BoardPage from '#client/pages/BoardPage.svelte';
import { m } from '#messages';
import { packFragment, unpackFragment } from '#client/replay/library/packing.ts';
import { savedLines, saveLines } from '#client/replay/library/saved-lines.ts';
import { packedLinesIn } from '#client/replay/viewer/address.ts';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import { applyReaderAction } from '#shared/protocols/paxos/replay/play-on.ts';
import { PATIENCE_MS } from '../../../support/patience.ts';
import { exampleSession, openDesk } from '../../support/replays.ts';

afterEach(() => {
  cleanup();
  localStorage.clear();
  history.replaceState(null, '', '/');
});

const EMPTY = { header: { format: RECORD_FORMAT, id: 'board', armies: 3 }, events: [] };

/** Officer 1 asks with the number `n`, and then the actions follow. */
function line(n: number, ...actions: string[]) {
  const prepare = { type: 'move', seat: 'P1', move: { type: 'prepare', n, to: ['A1', 'A2', 'A3'] } };
  let events = [];
  for (const action of [prepare, ...actions.map((type) => ({ type }))])
    events = applyReaderAction({ ...EMPTY, events }, events.length, action);
  return JSON.parse(JSON.stringify({ from: 0, events }));
}
const MINE = line(1);
const THEIRS = line(4);
const THIRD = line(7);
const delivered = (n: number) => line(n, 'deliver-all');

const linesOf = (packs: string) => packs.split('~').flatMap((packed) => unpackFragment(packed).value ?? []);
const saved = () => linesOf(savedLines('board 3'));
const inAddress = () => linesOf(packedLinesIn(location.hash));
const prepare = (...lines) => saveLines('board 3', packFragment(lines));
const eventually = (read, wanted) => vi.waitFor(() => expect(read()).toEqual(wanted), PATIENCE_MS);
const press = async (name, where = screen) => fireEvent.click(await where.findByRole('button', { name }));

async function open(rest = ''): Promise<void> {
  cleanup();
  history.replaceState(null, '', `/board${rest}`);
  render(BoardPage);
  await screen.findByRole('slider');
}

async function beginLine(): Promise<void> {
  await fireEvent.keyDown(window, { key: 'Home' });
  await press('Prepare #2', within(await screen.findByRole('group', { name: 'Officer 2' })));
}

test('a what-if branch continued from someone’s link is saved after the reader’s own, which still open first', async () => {
  prepare(MINE);
  await open(`?line=1#~${packFragment([THEIRS])}`);
  await eventually(inAddress, [THEIRS, MINE]);
  expect(saved()).toEqual([MINE]);
  await press('Deliver all');
  await eventually(saved, [MINE, delivered(4)]);
  await open();
  await eventually(inAddress, [MINE, delivered(4)]);
});

test('a link’s what-if branches stay in the URL when the reader’s own don’t fit beside them', async () => {
  prepare(...Array.from({ length: 99 }, (_, i) => line(i + 1)));
  const linked = [delivered(4), delivered(7)];
  await open(`?line=2#~${packFragment(linked)}`);
  await eventually(() => new URLSearchParams(location.search).has('at'), true);
  expect(inAddress()).toEqual(linked);
});

test('a saved what-if branch stays unchanged when a branch from a link continues it', async () => {
  prepare(MINE);
  await open(`?line=1#~${packFragment([delivered(1)])}`);
  await press('Let correct players finish');
  await eventually(() => saved().length, 2);
  expect(saved()[0]).toEqual(MINE);
});

test('opening an old bookmark doesn’t overwrite what-if moves that were saved since', async () => {
  const finished = line(1, 'finish');
  prepare(finished);
  await open(`?line=1#~${packFragment([MINE])}`);
  await beginLine();
  await eventually(() => saved().length, 2);
  expect(saved()[0]).toEqual(finished);
});

test('moving, undoing and deleting leave another tab’s saved what-if branches alone', async () => {
  prepare(MINE, THIRD);
  await open();
  prepare(MINE, THIRD, THEIRS);
  await press('Deliver all');
  await eventually(saved, [delivered(1), THIRD, THEIRS]);
  await press('Undo');
  await eventually(saved, [MINE, THIRD, THEIRS]);
  await press('Delete this line');
  await press('Yes, delete permanently');
  await eventually(saved, [THIRD, THEIRS]);
});

test('a tab saves its what-if branches again after another tab has cleared the board', async () => {
  prepare(MINE, THIRD);
  await open();
  saveLines('board 3', '');
  await press('Deliver all');
  await eventually(saved, [delivered(1), THIRD]);
});

test('a 13th what-if branch is kept with the others, in storage and in the URL', async () => {
  const twelve = Array.from({ length: 12 }, (_, i) => line(1 + 3 * i));
  prepare(...twelve);
  await open();
  await beginLine();
  await eventually(() => [saved().length, inAddress().length], [13, 13]);
  expect(saved().slice(0, 12)).toEqual(twelve);
  localStorage.clear();
  await open(location.search + location.hash);
  expect(screen.getByRole('combobox', { name: m.line_pick() }).options).toHaveLength(13);
});

test('what-if branches that are too large for a URL are all saved, and the URL holds the one on screen', async () => {
  const many = Array.from({ length: 40 }, (_, i) => line(2 + i, 'finish'));
  expect(packFragment(many)).toBeNull();
  saveLines('board 3', [MINE, ...many].map((one) => packFragment([one])).join('~'));
  await open();
  await press('Deliver all');
  await eventually(inAddress, [delivered(1)]);
  expect(saved()).toEqual([delivered(1), ...many]);
});

test('the analysis board’s saved branches aren’t evicted by those of any number of other games', () => {
  prepare(MINE);
  for (let game = 0; game < 50; game += 1) saveLines(`game-${game} 3`, packFragment([THEIRS]));
  expect(saved()).toEqual([MINE]);
});

test('a saved what-if branch that is invalid for the game is kept, and doesn’t hide the others', async () => {
  const unfit = { from: 0, events: [{ seq: 1, at: 0, type: 'delivered', letter: 'x' }] };
  prepare(unfit, MINE);
  await open();
  await press('Deliver all');
  await eventually(saved, [unfit, delivered(1)]);
});

test('going Back from a board with a different number of armies doesn’t mix the two boards’ what-if branches', async () => {
  saveLines('board 5', packFragment([THEIRS]));
  await open('?armies=5');
  history.replaceState(null, '', `/board?line=1#~${packFragment([MINE])}`);
  await fireEvent.popState(window);
  await eventually(() => screen.getByRole('combobox', { name: m.analysis_board_armies() }).value, '3');
  await press('Deliver all');
  await eventually(saved, [delivered(1)]);
});

test('clearing a board that has several what-if branches asks for confirmation', async () => {
  prepare(MINE);
  await open(`#~${packFragment([THEIRS])}`);
  await press('Clear the board');
  expect(saved()).toEqual([MINE]);
  await press('Delete all 2 lines?');
  await eventually(() => [saved(), location.hash], [[], '']);
  await open(location.search);
});

test('what-if branches that are made on a page that keeps none in its URL, such as a debrief, are saved too', async () => {
  openDesk(exampleSession('story-stubborn'), { at: 48 });
  await press(/^What if officer 1 had proposed/);
  await eventually(() => linesOf(savedLines('story-stubborn 3')).length, 1);
  cleanup();
  openDesk(exampleSession('story-stubborn'));
  await screen.findByRole('option', { name: /^What if officer 1/ });
});

test('a page in an iframe saves what-if moves, but can’t delete saved ones', async () => {
  const { top } = window;
  vi.stubGlobal('top', {});
  onTestFinished(() => vi.stubGlobal('top', top));
  prepare(MINE, THIRD);
  await open();
  expect(screen.queryByRole('button', { name: /Delete|Clear/ })).toBeNull();
  await press('Deliver all');
  await eventually(saved, [delivered(1), THIRD]);
  for (const name of ['Undo', 'Undo']) await press(name);
  await eventually(inAddress, [THIRD]);
  expect(saved()[0]).toEqual(delivered(1));
});

test.each(['?at=46', '?at=6&as=P1&hide=1', '?at=0&line=1', '?fort=2', `#~${packFragment([THEIRS]).slice(0, 50)}`])(
  '/board%s reports an incomplete link, instead of showing the reader’s own board',
  async (rest) => {
    prepare(MINE);
    history.replaceState(null, '', `/board${rest}`);
    render(BoardPage);
    expect((await screen.findByRole('alert')).textContent).toBe(m.lasting_damaged());
    expect(screen.queryByRole('slider')).toBeNull();
  },
);
