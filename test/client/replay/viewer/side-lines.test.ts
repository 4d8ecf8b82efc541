import { cleanup, fireEvent, render, screen, within } from '../../support/render.ts';
import { afterEach, describe, expect, test, vi } from 'vitest';
import OpenSession from '#client/pages/OpenSession.svelte';
import * as files from '#client/platform/browser/save-file.ts';
import { packFragment } from '#client/replay/library/packing.ts';
import { library } from '#client/replay/library/library.ts';
import ReplayPage from '#client/pages/ReplayPage.svelte';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { letterSentBy } from '#shared/engine/game/events.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { sideLineOf } from '#shared/engine/replay/side-line.ts';
import { applyReaderAction } from '#shared/protocols/paxos/replay/play-on.ts';
import { prngOf } from '../../../support/prng.ts';
import { randomGame } from '../../../support/random-game.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { judgeText } from '#shared/engine/judge/judge.ts';
import { caption, exampleSession, gameOf, openDesk, ownSession, sessionOf } from '../../support/replays.ts';
import { PATIENCE_MS } from '../../../support/patience.ts';
import { fakeWays } from '../../support/stand-ins.ts';

const crossing = exampleSession('story-crossing');
const stubborn = exampleSession('story-stubborn');

fakeWays({ id: 'some' });
afterEach(() => {
  cleanup();
  localStorage.clear();
  history.replaceState(null, '', '/');
});

const press = async (name, where = screen) => fireEvent.click(await where.findByRole('button', { name }));
const row = async (name) => within(await screen.findByRole('group', { name }));
const title = () => document.querySelector('.result h2')?.textContent;
const result = () => document.querySelector('.result p b')?.textContent ?? title();
const LOST = 'What if “accept #2, 07:00” hadn’t reached general 3?';
const where = () => screen.getByRole('slider').getAttribute('aria-valuetext').split(':')[0];
const branches = () => [...document.querySelectorAll('.branch b')].map(({ textContent }) => textContent);

/** Officer 2's proposal is on its way to generals 2 and 3. */
async function loseProposal() {
  await press('Another move…');
  await press('Lose', await row(/^accept #2.*to general 3/));
}

describe('a what-if branch of a replay', () => {
  test('has its own result, is finished in one press, and stays in the list of the game as played', async () => {
    const { head } = openDesk(crossing, { at: 27 });
    await loseProposal();
    expect([title(), result(), where()]).toEqual([LOST, 'No result yet.', 'Move 13 of 13']);
    expect(branches()).toEqual(['As played']);
    await press('Let correct players finish');
    expect(result()).toBe('Consensus reached: 07:00.');
    expect(document.querySelector('.reason').textContent).toMatch(
      /only one general accepted it\. In round #3, general 2 reported 07:00/,
    );
    expect(head.seq).toBe(27);
    await press('Back to the game as played');
    expect([result(), branches()]).toEqual(['Consensus reached: 07:00', [LOST]]);
    await press(/general 3\? Consensus/);
    expect(where()).toMatch(/^Move 13 of/);
  });

  test('is kept when another branches off it, and is followed when its move is made again', async () => {
    openDesk(crossing, { at: 27 });
    await loseProposal();
    await press('Previous move');
    await press('Copy', await row(/^accept #2.*to general 3/));
    await row(/^accept #2.*×2/);
    expect(branches()).toEqual(['As played', LOST]);
    await press('Previous move');
    await press('Lose', await row(/^accept #2.*to general 3/));
    expect(branches()).toEqual(['As played', expect.stringContaining('twice')]);
    await press('Previous move');
    expect(screen.queryByRole('button', { name: 'Undo' })).toBeNull();
    const deletion = ['Delete this line', 'Yes, delete permanently'];
    for (const name of [...deletion, /twice\? No result/, ...deletion]) await press(name);
    expect([result(), branches()]).toEqual(['Consensus reached: 07:00', []]);
  });

  test('can replace the move on screen with a wrong one, such as accepting below the promise (G3)', async () => {
    openDesk(crossing, { at: 24 });
    await press('Another move…');
    await press('Accept', await row(/^accept #1.*to general 2/));
    expect(where()).toBe('Move 11 of 11');
    await press('Let correct players finish');
    expect(result()).toMatch(/^Agreement broken/);
  });

  test('takes no move that is incomplete, and the form says what is missing', async () => {
    openDesk(crossing, { at: 3 });
    await press('Another move…');
    await press('Any other move by officer 2');
    const form = within(screen.getByRole('form'));
    const type = (value) => fireEvent.input(form.getByLabelText('Number'), { target: { value } });
    await type('two');
    await press('Make this move');
    expect(form.getByRole('status').textContent).toBe('Enter a whole number of at least 1.');
    await type('１');
    expect(form.getByRole('status').textContent).toMatch(/^Breaks the rule/);
    await press('Make this move');
    expect(caption()).toMatch(/^Officer 2 used #1/);
  });

  test.each([
    ['a player’s own log', ownSession('story-crossing', 'P1'), {}],
    ['two-phase commit', exampleSession('two-phase-commit/blocked'), {}],
    ['a game that somebody else presents', crossing, { presenter: { follows: true, onrejoin() {} } }],
  ])('is not offered in %s', (_, session, props) => {
    openDesk(session, props);
    expect(screen.queryByRole('button', { name: 'Another move…' })).toBeNull();
  });
});

describe('a replay’s URL', () => {
  const open = () => render(OpenSession, { id: null, session: crossing, name: 'Crossing' });

  test('restores the what-if branch and the position, and the browser keeps the branch for the next visit', async () => {
    history.replaceState(null, '', '/replay/some?at=27');
    open();
    await loseProposal();
    await vi.waitFor(() => expect(location.search).toContain('line=1'), PATIENCE_MS);
    const before = [result(), where(), caption()];
    cleanup();
    open();
    await screen.findByRole('slider');
    expect([result(), where(), caption()]).toEqual(before);

    cleanup();
    history.replaceState(null, '', '/replay/some');
    open();
    await press(/general 3\? No result/);
    expect([result(), where(), caption()]).toEqual(before);
    await press('Undo');
    expect([result(), where(), branches()]).toEqual(['Consensus reached: 07:00', 'Move 12 of 25', []]);
  });

  test.each([
    ['is missing', ''],
    ['is cut short', `#~${packFragment([{ from: 0, events: [] }]).slice(0, -4)}`],
    [
      'is impossible in this game',
      `#~${packFragment([{ from: 0, events: [{ seq: 1, at: 0, type: 'delivered', letter: 'x' }] }])}`,
    ],
  ])('causes a “damaged or incomplete” alert if its what-if branch %s', async (_, hash) => {
    history.replaceState(null, '', `/replay/some?line=1${hash}`);
    open();
    expect((await screen.findByRole('alert')).textContent).toContain('damaged or incomplete');
    expect(result()).toBe('Consensus reached: 07:00');
  });
});

test.each(seedsFrom(1, 100))(
  'correcting or playing on from each mistake of a random game gives well-formed captions and results: seed %i',
  (seed) => {
    const { header, events } = randomGame(seed, { armies: 3, slips: 0.12 });
    const game = gameOf(sessionOf(writeRecord({ header: { ...crossing.record.header, ...header }, events })));
    const { record, protocol } = game.session;
    const cast = namedCast(protocol.words.cast);
    const lines = game
      .lines('all')
      .filter(({ fault }) => fault)
      .flatMap(({ first, last }) => [
        game.correctionOf(first),
        sideLineOf(record, applyReaderAction(record, last, { type: 'deliver-all' })),
        sideLineOf(record, applyReaderAction(record, last, { type: 'finish', like: { events, from: last } })),
      ]);
    for (const side of [game, ...lines.map((line) => game.along(line))]) {
      const told = side.stops('all').map(({ words, reason }) => `${words(cast)} ${reason?.(cast) ?? ''}`);
      expect([side.result(cast), ...told].join()).not.toMatch(/undefined|NaN|\{/);
    }
  },
);

test.each(seedsFrom(1, 60))(
  'a hand-made what-if branch has no result until it is finished, and then has the judge’s verdict: seed %i',
  (seed) => {
    const chance = prngOf(seed);
    const { header, events } = randomGame(seed, { armies: 3, slips: 0.12 });
    const game = gameOf(sessionOf(writeRecord({ header: { ...crossing.record.header, ...header }, events })));
    const { record, protocol } = game.session;
    const cast = namedCast(protocol.words.cast);
    const from = chance.pick(game.lines('all').slice(1)).last;
    let made = { ...record, events: record.events.slice(0, from) };
    for (let moves = chance.between(1, 4); moves > 0; moves -= 1) {
      const { id: letter } = chance.pick(made.events.flatMap((event) => letterSentBy(event) ?? []).slice(-4));
      const type = chance.pick(['capture', 'capture', 'copy', 'deliver', 'deliver-all', 'answer-all']);
      const after = applyReaderAction(made, made.events.length, { type, letter });
      if (Array.isArray(after)) made = { ...record, events: after };
    }
    const ended = applyReaderAction(made, made.events.length, { type: 'finish', like: { events, from } });
    const [open, finished] = [made.events, ended].map((one) => game.along(sideLineOf(record, one)));
    if (open.side.line.events.at(-1)?.type !== 'ended') expect(open.result(cast)).toBe('No result yet');
    expect(finished.result(cast)).toBe(gameOf(sessionOf(writeRecord({ ...record, events: ended }))).result(cast));
  },
);

test('an unfinished what-if branch says only “No result yet”, even if the real game broke agreement', async () => {
  openDesk(stubborn, { at: 48 });
  await press('Another move…');
  await press('Lose', await row(/^accept #3.*to general 1/));
  expect(document.querySelector('.result p').textContent.trim()).toBe('No result yet.');
});

test('a lecturer can hide what comes next', async () => {
  openDesk(stubborn, { at: 47 });
  expect(document.body.textContent).toContain('broken');
  await fireEvent.click(screen.getByLabelText('Hide what comes next'));
  expect(document.body.textContent).not.toContain('broken');
});

test('Download saves the what-if game while it is on screen, and otherwise the game as played', async () => {
  const saved = vi.spyOn(files, 'saveFile').mockReturnValue();
  const card = { id: 'some', origin: 'file', name: 'game', armies: 3, seat: null };
  vi.spyOn(library, 'find').mockResolvedValue({ card, body: { kind: 'record', text: stubborn.text } });
  render(ReplayPage);
  for (const name of [/^What if officer 1 had proposed/, 'Download', 'Back to the game as played', 'Download'])
    await press(name);
  const [[, corrected], [, played]] = saved.mock.calls;
  expect(judgeText([stubborn.protocol], corrected).verdict.outcome).toBe('consensus');
  expect(played).toBe(stubborn.text);
});
