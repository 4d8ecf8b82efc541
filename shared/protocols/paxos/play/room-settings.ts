import type * as Room from '#shared/engine/room/settings.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { outline } from '../outline.ts';
import type { Scene } from './scene/scene.ts';
import type { InstructionsBySeat } from './stage.ts';
import type { PaxosSettings } from '../settings.ts';

export interface RoomSettings extends Room.RoomSettings, PaxosSettings {
  readonly scene?: Scene;
  readonly stage?: InstructionsBySeat;
}

export const ROOM_DEFAULTS = defaultSettings(outline) as RoomSettings;
