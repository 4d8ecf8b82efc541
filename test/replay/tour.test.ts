import { expect, test } from 'vitest';
import { accountOf } from '../../shared/paxos/account/account.ts';
import { readRecord } from '../../shared/paxos/play/record.ts';
import { judgeRecord } from '../../shared/paxos/judge/judge.ts';
import { sessionIndexOf } from '../../shared/paxos/replay/session-index.ts';
import { tourOf } from '../../shared/paxos/replay/tour.ts';
import { exampleText } from '../support/example-text.ts';

function opened(name: string) {
  const read = readRecord(exampleText(name));
  if (!read.ok) throw new Error(name);
  const index = sessionIndexOf(read.record);
  const account = accountOf(judgeRecord(read.record), index);
  return { index, account, stops: tourOf(index, account) };
}

test('the turning points of a broken game lead from the mistake to the second time', () => {
  const { stops } = opened('break-o3');
  expect([...new Set(stops.map(({ seq }) => seq))]).toEqual([0, 1, 8, 14, 15, 22, 23, 28, 29]);
  const at = (seq: number) => stops.filter((stop) => stop.seq === seq).map(({ type }) => type);
  expect([22, 23, 28].map(at)).toEqual([['bound'], ['violation'], ['broken']]);
});

test('a tour that is too long keeps the last number', () => {
  const { stops } = opened('story-stubborn');
  expect(stops).toHaveLength(14);
  expect(stops.filter(({ type }) => type === 'proposal')).toMatchObject([{ n: 1 }, { n: 3 }]);
});

test('the tour of a game of announcements follows its letters, and says nothing of ballots', () => {
  const { index, account } = opened('two-armies');
  const stops = tourOf({ ...index, header: { ...index.header, letters: 'announcements' } }, account);
  expect([...new Set(stops.map(({ type }) => type))]).toEqual(['letter']);
});
