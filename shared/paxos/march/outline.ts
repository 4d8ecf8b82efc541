import type { Outline } from '../../game/outline.ts';
import { seatsOf } from '../../game/seats.ts';
import { RULES } from '../rules.ts';

export const outline = {
  id: 'march',
  campaignOf: 'paxos',
  armies: { least: 3, most: 5 },
  seats: seatsOf,
  rules: RULES,
  nights: ['first', 'road', 'storm', 'raids', 'turncoat'],
  noRedSeat: true,
} as const satisfies Outline;

export type NightId = (typeof outline.nights)[number];
