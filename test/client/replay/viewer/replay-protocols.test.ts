import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { ReplayedGame } from '#client/replay/viewer/game.svelte.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { replayPartOf } from '#client/replay/viewer/replay-part.ts';
import { cleanup, fireEvent, render, screen, within, castOf } from '../../support/render.ts';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { library } from '#client/replay/library/library.ts';
import { OFFERED_PROTOCOLS } from '#client/protocols/registry.ts';
import SideBySide from '#client/replay/viewer/SideBySide.svelte';
import { sessionSeats } from '#client/replay/viewer/open-session.ts';
import { judge } from '#shared/engine/judge/judge.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { exampleText } from '../../../support/example-text.ts';
import { exampleSession, gameOf, openDesk } from '../../support/replays.ts';
import { fakeWays } from '../../support/stand-ins.ts';

const BLOCKED = 'two-phase-commit/blocked-after-commit';
const SPLIT = 'two-phase-commit/break-t3';

fakeWays({});
afterEach(cleanup);

const judged = ({ record }) => judge(PROTOCOLS, { ok: true, record });

describe.each(['story-stubborn', 'vanished-officer', BLOCKED, SPLIT, 'two-phase-commit/burnt-votes'])(
  'the replay of %s',
  (name) => {
    const session = exampleSession(name);

    test('every event has a caption, from every seat', () => {
      for (const as of ['all', ...sessionSeats(session)]) {
        const track = gameOf(session).track(as);
        const told = track.seqs.map((seq) => track.words(seq, castOf(session.record.header)));
        expect(told.filter((words) => /^$|undefined|Something happens/.test(words))).toEqual([]);
      }
    });

    test('its turning points are in chronological order', () => {
      const part = replayPartOf(protocolIn(OFFERED_PROTOCOLS, session.record.header).full.value);
      const account = part.account(judged(session).verdict, session.index);
      const seqs = part.stops(session.index, account).map(({ seq }) => seq);
      expect(seqs.length).toBeGreaterThan(3);
      expect(seqs).toEqual(seqs.toSorted((a, b) => a - b));
    });

    test('the keyboard reaches its end and its start', async () => {
      const { head } = openDesk(session);
      await fireEvent.keyDown(window, { key: 'End' });
      expect(head.seq).toBe(session.index.seqs.at(-1));
      await fireEvent.keyDown(window, { key: 'Home' });
      expect(head.seq).toBe(0);
    });
  },
);

test.each([
  [BLOCKED, /decided to commit.*raided.*Blocked.*can only wait/],
  [SPLIT, /aborted without being told to.*attacked, but .* went home.*wasn’t all or none/],
  ['two-phase-commit/one-veto', /said no.*decided to abort.*every army went home/],
])('the captions at the turning points of %s tell the game’s story in order', (name, story) => {
  const session = exampleSession(name);
  const stops = new ReplayedGame(session, judged(session).verdict).stops('all');
  expect(stops.map(({ words }) => words(namedCast(castOf(session.record.header)))).join(' ')).toMatch(story);
});

test('the caption of a reused number names both officers, and the number’s owner', () => {
  const session = exampleSession('number-reused');
  const stops = new ReplayedGame(session, judged(session).verdict).stops('all');
  expect(stops.map(({ words }) => words(namedCast(castOf(session.record.header))))).toContain(
    'officer 2 used #1 after officer 1 had. It belongs to officer 1.',
  );
});

test('two games side by side step independently, and each opens its full replay', async () => {
  const keep = vi.spyOn(library, 'keep').mockResolvedValue();
  vi.spyOn(library, 'find').mockResolvedValue(null);
  const sides = [BLOCKED, 'vanished-officer'].map((name, i) => ({
    heading: `Game ${i}`,
    caption: name,
    text: exampleText(name),
  }));
  render(SideBySide, { sides });
  const [left, right] = sides.map(({ heading }) => within(screen.getByRole('region', { name: heading })));
  expect(await left.findAllByText('decision: commit')).not.toEqual([]);
  expect(await right.findAllByText(/^chosen: /)).not.toEqual([]);

  await fireEvent.click(left.getByRole('button', { name: 'Previous move' }));
  const isAtEnd = (side) => side.getByRole('button', { name: 'Next move' }).getAttribute('aria-disabled');
  expect([left, right].map(isAtEnd)).toEqual(['false', 'true']);

  await fireEvent.click(left.getByRole('button', { name: /Open the full replay/ }));
  await expect.poll(() => keep.mock.calls[0]?.[0].body.text).toBe(sides[0].text);
});
