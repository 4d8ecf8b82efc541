import type { Outline } from '../game/protocol.ts';
import { MAX_ARMIES, MIN_ARMIES, seatsOf } from '../game/seats.ts';
import { RULES } from './rules.ts';

export const outline = {
  id: 'paxos',
  armies: { least: MIN_ARMIES, most: MAX_ARMIES },
  seats: seatsOf,
  rules: RULES,
} as const satisfies Outline;
