import { ROOM_DEFAULTS, type RoomSettings } from '../../shared/protocols/paxos/room/settings.ts';

/** The settings with which a client of wire version 4 opens Paxos's campaign. */
export function oldCampaignSettings(armies = ROOM_DEFAULTS.armies, mission = 1): RoomSettings {
  return { ...ROOM_DEFAULTS, armies, mission, campaign: true };
}
