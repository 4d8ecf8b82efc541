import { expect, test } from 'vitest';
import { readRecord, type SessionRecord } from '../../shared/paxos/play/record.ts';
import { judgeRecord } from '../../shared/paxos/judge/judge.ts';
import type { Seat } from '../../shared/game/seats.ts';
import { insightOf, reasonOf } from '../../shared/paxos/replay/reasons.ts';
import { sessionIndexOf } from '../../shared/paxos/replay/session-index.ts';
import { exampleText } from '../support/example-text.ts';

function example(name: string): SessionRecord {
  const read = readRecord(exampleText(name));
  if (!read.ok) throw new Error(`${name} is no record`);
  return read.record;
}

function reason(name: string, seat: Seat | null = null) {
  const record = example(name);
  return reasonOf(sessionIndexOf(record), judgeRecord(record), seat);
}

function insight(name: string, seat: Seat) {
  const record = example(name);
  return insightOf(sessionIndexOf(record), judgeRecord(record), seat);
}

test('a chosen time has the generals who accepted it, and its ballot number', () => {
  const chosen = reason('story-crossing');
  expect(chosen).toMatchObject({ type: 'chosen', value: '07:00', n: 2, by: ['A2', 'A3'] });
});

test('O4: a broken agreement has the act that broke it', () => {
  expect(reason('story-stubborn')).toEqual({ type: 'broken', values: ['07:00', '06:00'], by: 'P1', rule: 'O4' });
});

test('where nothing was chosen it says what was missing, first of the reader’s own proposal', () => {
  expect(reason('duel', 'P1')).toEqual({ type: 'acceptances', n: 3, value: '06:00', by: [] });
  expect(reason('duel', 'P2')).toEqual({ type: 'unasked', officer: 'P2', n: 4 });
});

test('among announcements alone the last one is never confirmed', () => {
  expect(reason('announcements-alone')).toEqual({ type: 'unconfirmed', by: 'P1' });
});

test('without a record it is what the verdict says', () => {
  const verdict = judgeRecord(example('story-crossing'));
  expect(reasonOf(null, verdict, 'P1')).toEqual({ type: 'chosen', value: '07:00', n: 2, by: [] });
  expect(insightOf(null, verdict, 'P2')).toEqual({ type: 'knew', by: [] });
  expect(reasonOf(null, judgeRecord(example('duel')), 'P1')).toEqual({ type: 'undecided' });
});

test('an officer could know by answers, a general could not', () => {
  expect(insight('story-crossing', 'P2')).toEqual({ type: 'knew', by: ['A2', 'A3'] });
  expect(insight('story-sequential', 'P2')).toEqual({ type: 'knew', by: ['A1', 'A2'] });
  expect(insight('story-crossing', 'A1')).toEqual({ type: 'general' });
  expect(insight('story-crossing', 'P3')).toEqual({ type: 'answers', by: [] });
  expect(insight('duel', 'P1')).toBeNull();
});
