import { describe, expect, test } from 'vitest';
import { readRecord } from '../../shared/paxos/play/record.ts';
import { judgeRecord } from '../../shared/paxos/judge/judge.ts';
import { sessionIndexOf } from '../../shared/paxos/replay/session-index.ts';
import { haltsOf, remarksAt } from '../../shared/replay/talking-point.ts';
import { remarksOf, stopsOf, tourOf } from '../../shared/paxos/replay/tour.ts';
import { exampleText } from '../support/example-text.ts';

function opened(name: string) {
  const read = readRecord(exampleText(name));
  if (!read.ok) throw new Error(name);
  const index = sessionIndexOf(read.record);
  const verdict = judgeRecord(read.record);
  const stops = stopsOf(index, verdict);
  const at = (seq: number) => remarksAt(stops, seq).map(({ type }) => type);
  return { index, verdict, stops, at };
}

describe('what a class talks about', () => {
  test('a turning point is told from its event until the next one', () => {
    const { at } = opened('break-o3');
    expect([22, 23, 25, 28].map(at)).toEqual([['bound'], ['violation'], ['violation'], ['broken']]);
  });

  test('nothing of what comes later is told: not even how many letters will be captured', () => {
    const { index, stops } = opened('five-armies');
    for (const seq of index.seqs) {
      for (const stop of remarksAt(remarksOf(stops), seq)) {
        expect(stop.seq).toBeLessThanOrEqual(seq);
        if (stop.type === 'captured') expect(stop.count).toBe(1);
      }
    }
    expect(stops).toContainEqual(expect.objectContaining({ type: 'captured', count: 2 }));
  });

  test('the presenter pauses once at each turning point', () => {
    expect(haltsOf(opened('break-o3').stops)).toEqual([0, 1, 8, 14, 15, 22, 23, 28, 29]);
  });

  test('a tour that is too long keeps the last number', () => {
    const { index, verdict, stops } = opened('story-stubborn');
    expect(stops.length).toBeGreaterThan(14);
    const last = stops.findLast(({ type }) => type === 'proposal');
    expect(tourOf(index, verdict)).toContainEqual(last);
  });
});

test('the tour of a game of announcements follows its letters, and says nothing of ballots', () => {
  const { index, verdict } = opened('two-armies');
  const stops = tourOf({ ...index, header: { ...index.header, letters: 'announcements' } }, verdict);
  expect([...new Set(stops.map(({ type }) => type))]).toEqual(['letter', 'battle']);
});
