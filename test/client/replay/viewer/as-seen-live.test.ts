/** A seat's table in a replay, beside the table that its player had during the game. */
import { cleanup } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { afterEach, expect, test } from 'vitest';
import { playBattle } from '../../../../tools/bench/support/battle-table.ts';
import Desk from '#client/protocols/paxos/desk/Desk.svelte';
import { anonymise } from '#client/replay/library/share/anonymise.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { seatsOf } from '#shared/engine/game/seats.ts';
import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
import { newView, viewEvent } from '#shared/protocols/paxos/play/view.ts';
import { prngOf } from '../../../support/prng.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { paxos, render } from '../../support/render.ts';
import { gameOf, openDesk, sessionOf } from '../../support/replays.ts';

afterEach(cleanup);

/** Takes the table off the screen, as text. */
function table() {
  flushSync();
  const rows = [...document.querySelectorAll('[data-round]')].map((row) => row.textContent.replaceAll(/\s+/g, ' '));
  cleanup();
  return rows;
}

function liveTable({ header, seat, events, seqs }, seq, lesson) {
  const view = events.filter((_, i) => seqs[i] <= seq).reduce(viewEvent, newView(header, seat));
  const play = { header, seat, view, notebooks: [] };
  render(
    Desk,
    { play, act: () => Promise.resolve(null), now: () => view.at, connected: true, paused: false, lesson },
    paxos,
  );
  return table();
}

test('a seat’s table reads as it did live, at any move and with any level of help, in a shared link too', async () => {
  const cells = [];
  for (const seed of seedsFrom(1, 8)) {
    const chance = prngOf(seed);
    const played = await playBattle({ seed: `seen ${seed}`, seats: ['P1', 'P2', 'A1'], sets: true });
    const lesson = seed % 4 === 0 ? paxos.lessons.builtIn[0] : null;
    const help = [{ level: 'exam' }, { level: 'coached' }, { level: 'coached', uncoached: seatsOf(3) }][seed % 3];
    const record = { ...played, header: { ...played.header, ...help, ...(lesson && { lesson: lesson.id }) } };
    const session = sessionOf(writeRecord(record));
    const linked = sessionOf(writeRecord(anonymise(paxos, { played: record, lines: [] }).played));
    for (const as of ['P1', 'P2', 'A1']) {
      const moves = gameOf(session).lines(as);
      const at = chance.pick(moves.slice(moves.length / 2)).last;
      const live = liveTable(perspectiveOf(session.index, as), at, lesson);
      openDesk(as === 'P2' ? linked : session, { at, as });
      expect(table(), `seed ${seed}, ${as}`).toEqual(live);
      cells.push(...live);
    }
  }
  expect(cells.join()).toMatch(/didn’t accept/);
  expect(cells.join()).toMatch(/Chosen/);
});
