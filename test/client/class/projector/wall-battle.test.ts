import { expect, test } from 'vitest';
import { battleOnWall } from '../../../../client/class/projector/wall-battle.ts';
import dashboard from '../../../../client/protocols/paxos/class/dashboard.ts';

const CHOSEN = { kind: 'chosen', value: '09:00' };
const BROKEN = { kind: 'broken', values: ['08:00', '09:00'] };

const shown = (phase, summary, members = ['m1', 'm2', null]) =>
  battleOnWall({
    code: 'ROOM',
    protocol: { dashboard },
    model: {
      view: { phase, seats: members.map((member) => ({ member })), series: { number: 2 }, game: { session: 'now' } },
    },
    summary: { session: 'now', phase, slips: [{ seat: 'A1', rule: 'promise-kept' }], ...summary },
  });

test.each([CHOSEN, BROKEN])('the projector keeps the outcome of a running battle in the fog: $kind', (outcome) => {
  const nothing = [{ room: 'ROOM', number: 2, outcome: null }];
  expect(shown('playing', { outcome })).toEqual(nothing);
  expect(shown('playing', { outcome, phase: 'over', session: 'before' })).toEqual(nothing);
  expect(shown('over', { outcome, session: 'before' })).toEqual(nothing);
});

test('at dawn, it shows the outcome without saying who erred', () => {
  expect(shown('over', { outcome: CHOSEN })[0].outcome).toEqual({ kind: 'chosen', words: '09:00 chosen' });
  expect(shown('over', { outcome: BROKEN })).toEqual([
    { room: 'ROOM', number: 2, outcome: { kind: 'broken', words: expect.stringMatching(/^agreement broken$/i) } },
  ]);
});

test.each([CHOSEN, BROKEN])('it shows no outcome for somebody who played alone: $kind', (outcome) => {
  expect(shown('over', { outcome }, ['m1', null, null])[0].outcome).toBeNull();
});
