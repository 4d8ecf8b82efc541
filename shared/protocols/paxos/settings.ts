import { MAX_ARMIES } from '../../engine/game/seats.ts';
import type { SettingsOf, SettingTable } from '../../engine/game/setting-table.ts';

export const TIME_PATTERN = /^([01]\d|2[0-3]):[0-5]\d$/;

export const SETTINGS = {
  /** `textbook`: accept n ≥ promised. `seed`: then a general may also refuse n > promised, as the story's generals do. */
  acceptRule: { is: ['textbook', 'seed'], default: 'textbook', label: 'lobby_accept', advanced: true },
  /** `shared`: an officer also knows its own general's votes. */
  tent: { is: ['separate', 'shared'], default: 'separate', label: 'lobby_tent', advanced: true },
  /** With `announcements` as the only letters, nothing is ever proven and anybody may name a time. Default: all. */
  letters: { is: ['announcements'] },
  /** The time that each officer wishes for, army 1 first. */
  wishes: {
    is: { each: TIME_PATTERN, least: 1, most: MAX_ARMIES },
    default: ['06:00', '07:00', '08:00', '09:00', '10:00', '11:00', '12:00', '13:00', '14:00'],
  },
} as const satisfies SettingTable;

export type PaxosSettings = SettingsOf<typeof SETTINGS>;

export interface RuleSettings extends Pick<PaxosSettings, 'acceptRule' | 'tent' | 'letters'> {
  /** Number of armies, and so of acceptors; MIN_ARMIES … MAX_ARMIES. */
  readonly armies: number;
}

/** Whether the host has left the officers' times alone, so that the cunning red army may deal them. */
export const areDefaultWishes = (wishes: readonly string[]): boolean =>
  wishes.every((wish, i) => wish === SETTINGS.wishes.default[i]);
