/** The settings of a room that plays Paxos. */
import type * as Room from '../../room/settings.ts';
import { defaultSettings } from '../../room/settings.ts';
import { outline } from '../outline.ts';
import type { Scene } from '../play/scene/scene.ts';
import type { Stage } from '../play/stage.ts';
import type { RuleSettings } from '../settings.ts';

export interface RoomSettings extends Room.RoomSettings, RuleSettings {
  /** The time that each officer wishes for, army 1 first. */
  readonly wishes: readonly string[];
  readonly scene?: Scene;
  readonly stage?: Stage;
}

export const ROOM_DEFAULTS = defaultSettings(outline) as RoomSettings;
