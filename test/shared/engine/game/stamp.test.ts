import { expect, test } from 'vitest';
import type { UnstampedEvent } from '#shared/protocols/paxos/play/events.ts';
import { stampEvent } from '#shared/engine/game/decide.ts';
import { unionMembers } from '../../../support/union-members.ts';

const messenger = { letter: 'L1', copy: 1, due: 5000, fate: 'arrive', until: null } as const;
const notebook = { promised: 4, accepted: { n: 1, value: '06:00' } };

const HAPPENINGS: { readonly [Type in UnstampedEvent['type']]: Extract<UnstampedEvent, { type: Type }> } = {
  sent: { type: 'sent', letter: { id: 'L1', from: 'P1', to: 'A2', kind: 'prepare', n: 4 } },
  delivered: { type: 'delivered', letter: 'L1', copy: 1 },
  captured: { type: 'captured', letter: 'L1', copy: 2 },
  departed: { type: 'departed', ...messenger },
  diverted: { type: 'diverted', ...messenger, due: null, until: { type: 'answered', kind: 'accept' } },
  answered: {
    type: 'answered',
    by: 'A2',
    re: 'L1',
    notebook,
    reply: { id: 'L2', from: 'A2', to: 'P1', n: 4, re: 'L1', kind: 'promise', accepted: notebook.accepted },
  },
  wrote: { type: 'wrote', by: 'A1', notebook },
  claimed: { type: 'claimed', by: 'P1', n: 4, value: '06:00', evidence: ['L3', 'L4'] },
  ordered: { type: 'ordered', army: 2, by: 'A2', value: null },
  seated: { type: 'seated', seat: 'P3', player: 'm2', bot: false },
  crashed: { type: 'crashed', seat: 'A1', due: 30_000 },
  recovered: { type: 'recovered', seat: 'A1' },
  stepped: { type: 'stepped', step: 2, say: { en: 'Officer 2 wakes up.' } },
  cued: { type: 'cued', seat: 'P1', cue: null },
  chose: { type: 'chose', seat: 'P1', step: 2, option: 'yes' },
  dawn: { type: 'dawn', ends: 60_000 },
  paused: { type: 'paused' },
  resumed: { type: 'resumed' },
  ended: { type: 'ended' },
};

test('every type of event has an example', () => {
  const types = unionMembers('shared/protocols/paxos/play/events.ts', 'GameEvent', 'type');
  expect(Object.keys(HAPPENINGS).sort()).toEqual(types);
});

test.each(Object.values(HAPPENINGS))(
  'stamping a $type event puts the fields seq and at first, and keeps all its other fields',
  (happening) => {
    expect(JSON.stringify(stampEvent(happening, 7, 1234))).toBe(JSON.stringify({ seq: 7, at: 1234, ...happening }));
  },
);

test('stamping an event drops unknown fields', () => {
  const event = stampEvent({ ...HAPPENINGS.wrote, secret: 'x' } as UnstampedEvent, 1, 0);
  expect(event).not.toHaveProperty('secret');
});
