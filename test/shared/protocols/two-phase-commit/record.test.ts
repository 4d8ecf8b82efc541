import { expect, test } from 'vitest';
import { writeRecord } from '#shared/engine/game/record.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { judgeRecord } from '#shared/protocols/two-phase-commit/judge.ts';
import { headerOf } from './scene.ts';

const sent = (from, kind, to, id = 'L1') => ({ type: 'sent', letter: { id, from, to, kind } });
const wrote = (by, state) => ({ type: 'wrote', by, notebook: { state } });
const raid = (seat) => ({ type: 'crashed', seat });
const recover = (seat) => ({ type: 'recovered', seat });
const PREPARE = sent('P1', 'prepare', 'A1');
const DELIVERED = { type: 'delivered', letter: 'L1' };
const YES = { id: 'L2', from: 'A1', to: 'P1', kind: 'yes', re: 'L1' };
const ANSWER = { type: 'answered', by: 'A1', re: 'L1', notebook: { state: 'prepared' }, reply: YES };
const replying = (change) => [PREPARE, DELIVERED, { ...ANSWER, reply: { ...YES, ...change } }];

function reading(events, header = {}) {
  const stamped = events.map((event, i) => ({ seq: i + 1, at: i, ...event }));
  return readRecord(PROTOCOLS, writeRecord({ header: { ...headerOf('test'), ...header }, events: stamped }));
}

test.each([
  ['unknown-format', { protocol: 'three-phase-commit' }],
  ['unknown-format', { protocol: undefined }],
  ['bad-field', { armies: 1 }],
  ['bad-field', { armies: 6 }],
  ['bad-field', { id: '' }],
])('reports %s for a header with %o', (code, header) => {
  expect(reading([], header).flaw).toMatchObject({ line: 1, code });
});

test.each([
  ['bad-field', 'the officer is prepared', [wrote('P1', 'prepared')]],
  ['bad-field', 'an unknown state', [wrote('A1', 'ready')]],
  ['bad-field', 'a notebook of Paxos', [{ type: 'wrote', by: 'A1', notebook: { promised: 0, accepted: null } }]],
  ['bad-field', 'no notebook', [{ type: 'wrote', by: 'P1' }]],
  ['bad-field', 'no reply, not even null', [PREPARE, DELIVERED, { ...ANSWER, reply: undefined }]],
  ['bad-field', 'a raid on nobody', [raid()]],
  ['seq-gap', 'a missing line', [{ ...PREPARE, seq: 2 }]],
  ['time-runs-back', 'an earlier time', [{ ...PREPARE, at: 9 }, DELIVERED]],
  ['after-end', 'a raid after the end', [{ type: 'ended' }, raid('P1')]],
  ['unknown-seat', 'a second officer', [sent('P2', 'prepare', 'A1')]],
  ['unknown-seat', 'a fourth general', [raid('A4')]],
  ['seat-down', 'sending', [raid('P1'), PREPARE]],
  ['seat-down', 'writing', [raid('A1'), wrote('A1', 'aborted')]],
  ['seat-down', 'answering', [PREPARE, DELIVERED, raid('A1'), ANSWER]],
  ['seat-down', 'receiving', [PREPARE, raid('A1'), DELIVERED]],
  ['seat-down', 'a second raid', [raid('A1'), raid('A1')]],
  ['seat-up', 'a second recovery', [raid('A1'), recover('A1'), recover('A1')]],
  ['wrong-way', 'a general prepares', [sent('A1', 'prepare', 'A2')]],
  ['wrong-way', 'a general sends a decision unasked', [sent('A1', 'commit', 'A2')]],
  ['wrong-way', 'a vote that answers nothing', [sent('A1', 'yes', 'P1')]],
  ['wrong-way', 'the officer asks', [sent('P1', 'ask', 'A1')]],
  ['wrong-way', 'a kind of Paxos', [sent('P1', 'accept', 'A1')]],
  ['wrong-way', 'a general asks itself', [sent('A1', 'ask', 'A1')]],
  ['wrong-way', 'the officer tells itself', [sent('P1', 'abort', 'P1')]],
  ['id-reused', 'by a letter', [PREPARE, PREPARE]],
  ['id-reused', 'by a reply', replying({ id: 'L1' })],
  ['letter-unknown', 'a delivery', [DELIVERED]],
  ['letter-unknown', 'an answer', [ANSWER]],
  ['not-addressee', 'another general answers', [PREPARE, DELIVERED, { ...ANSWER, by: 'A2' }]],
  ['not-delivered', 'in transit', [PREPARE, ANSWER]],
  ['not-delivered', 'burnt', [PREPARE, DELIVERED, raid('A1'), recover('A1'), ANSWER]],
  [
    'not-delivered',
    'burnt twice',
    [PREPARE, DELIVERED, raid('A1'), recover('A1'), DELIVERED, raid('A1'), recover('A1'), ANSWER],
  ],
  ['reply-unfit', 'unsure to a prepare', replying({ kind: 'unsure' })],
  ['reply-unfit', 'an acknowledgement', [sent('P1', 'commit', 'A1'), DELIVERED, ANSWER]],
  ['reply-misaddressed', 'to another seat', replying({ to: 'A2' })],
  ['reply-misaddressed', 'from another seat', replying({ from: 'A2' })],
  ['reply-misaddressed', 'to another letter', replying({ re: 'L9' })],
])('reports %s for an invalid event: %s', (code, _, events) => {
  expect(reading(events).flaw).toMatchObject({ line: events.length + 1, code });
});

test.each([
  [
    'a burnt letter is delivered again and answered',
    [PREPARE, DELIVERED, raid('A1'), recover('A1'), DELIVERED, ANSWER],
  ],
  [
    'a letter in transit survives raids on both seats',
    [PREPARE, raid('P1'), raid('A1'), recover('A1'), DELIVERED, ANSWER],
  ],
  ['a letter to a raided seat is captured', [raid('A1'), PREPARE, { type: 'captured', letter: 'L1' }]],
  [
    'the officer answers a vote',
    [
      ...replying({}),
      { ...DELIVERED, letter: 'L2' },
      { ...wrote('P1', 'working'), type: 'answered', re: 'L2', reply: null },
    ],
  ],
  [
    'unknown types and fields',
    [{ type: 'ordered', by: 'P9' }, { type: 'constructor' }, { ...PREPARE, by: 'A2', notebook: 1 }],
  ],
])('accepts a record: %s', (_, events) => {
  expect(judgeRecord(reading(events).record)).toMatchObject({ outcome: 'undecided', violations: [] });
});

test('there are three generals by default, and the settings of Paxos are ignored', () => {
  const { record } = reading([], { armies: undefined, tent: 7 });
  expect(Object.keys(judgeRecord(record).decided)).toEqual(['P1', 'A1', 'A2', 'A3']);
});
