import { expect, test } from 'vitest';
import { summaryOf } from '#client/protocols/paxos/judge/summary.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { accountOf } from '#shared/protocols/paxos/account/account.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { sessionIndexOf } from '#shared/protocols/paxos/replay/session-index.ts';
import { example } from '../../../shared/protocols/paxos/table/games.ts';
import { castOf } from '../../support/render.ts';

const agreed = example('story-crossing');
const holds = [1, 2, 3].map((army) => {
  const seq = agreed.events.length + army;
  return { seq, at: 1000 * seq, type: 'ordered', army, by: `P${army}`, value: null };
});
const record = { header: { ...agreed.header, battle: true }, events: [...agreed.events, ...holds] };
const reader = { cast: namedCast(castOf(record.header)), header: record.header };

test.each([
  ['with the record', sessionIndexOf(record)],
  ['without it', null],
])('if the armies agree but stay in camp, and the red army scores, the headline is a loss %s', (_, index) => {
  const account = { ...accountOf(judgeRecord(record), index), winner: 'red' };
  expect(summaryOf(account, reader).headline).toEqual({ words: 'No army attacked', won: false, tone: 'broken' });
});
