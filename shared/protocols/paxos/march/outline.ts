import type { Outline } from '#shared/engine/game/outline.ts';
import { seatsOf } from '#shared/engine/game/seats.ts';
import type { SettingsOf } from '#shared/engine/game/setting-table.ts';
import { RULES } from '../rules.ts';
import { CAMPAIGN_PACES } from '#shared/engine/room/campaign.ts';
import { NIGHTS } from '../forts.ts';

export const outline = {
  id: 'march',
  campaignOf: 'paxos',
  armies: { least: 3, most: 5 },
  seats: seatsOf,
  rules: RULES,
  nights: NIGHTS,
  noRedSeat: true,
  settings: {
    clock: { is: CAMPAIGN_PACES, fallback: 'brisk', label: 'lobby_clock', inCampaign: true },
    /** A seed that friends can share. If omitted, each march gets a new one. */
    road: { is: /^[A-Z0-9]{1,12}$/, label: 'lobby_road', inCampaign: true },
  },
} as const satisfies Outline;

export type Settings = SettingsOf<typeof outline.settings>;
export type NightId = (typeof outline.nights)[number];
