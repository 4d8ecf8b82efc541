import { expect, test } from 'vitest';
import { longRecord } from '../../../../bench/support/long-record.ts';
import { lettersOnRoads } from '../../../../client/replay/viewer/letters-on-roads.ts';
import { sessionIndexOf } from '../../../../shared/protocols/paxos/replay/session-index.ts';

test('the board keeps the last three letters that have just arrived or were captured since the turning point', () => {
  const index = sessionIndexOf(longRecord(200));
  for (const since of [0, index.captured.seqs[2], 120]) {
    for (const seq of index.seqs.filter((one) => one > since)) {
      const landed = index.drawing.flights.done
        .filter(({ fate, ended }) => ended === seq || (fate === 'captured' && ended > since && ended < seq))
        .slice(-3);
      const shown = lettersOnRoads(index, seq, 0, since).filter(({ captured, progress }) => captured || progress === 1);
      expect(shown.map(({ letter }) => letter)).toEqual(landed.map(({ letter }) => letter));
    }
  }
});
