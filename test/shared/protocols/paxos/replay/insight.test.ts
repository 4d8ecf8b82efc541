import { expect, test } from 'vitest';
import { readRecord, type SessionRecord } from '#shared/protocols/paxos/play/record.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { insightOf } from '#shared/protocols/paxos/account/insight.ts';
import { sessionIndexOf } from '#shared/protocols/paxos/replay/session-index.ts';
import { exampleText } from '../../../../support/example-text.ts';

function example(name: string): SessionRecord {
  const read = readRecord(exampleText(name));
  if (!read.ok) throw new Error(`${name} is no record`);
  return read.record;
}

function insight(name: string, seat: Seat) {
  const record = example(name);
  return insightOf(sessionIndexOf(record), judgeRecord(record), seat);
}

test('without a record, insightOf tells from the verdict alone that an officer knew the chosen time', () => {
  const verdict = judgeRecord(example('story-crossing'));
  expect(insightOf(null, verdict, 'P2')).toEqual({ type: 'knew', by: [] });
});

test('insightOf names the generals whose replies gave an officer proof, and names none for a general', () => {
  expect(insight('story-crossing', 'P2')).toEqual({ type: 'knew', by: ['A2', 'A3'] });
  expect(insight('story-sequential', 'P2')).toEqual({ type: 'knew', by: ['A1', 'A2'] });
  expect(insight('story-crossing', 'A1')).toEqual({ type: 'general' });
  expect(insight('story-crossing', 'P3')).toEqual({ type: 'answers', by: [] });
  expect(insight('duel', 'P1')).toBeNull();
});
