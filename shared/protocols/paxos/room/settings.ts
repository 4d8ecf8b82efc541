import type * as Room from '#shared/engine/room/settings.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { outline } from '../outline.ts';
import type { Scene } from '../play/scene/scene.ts';
import type { InstructionsBySeat } from '../play/stage.ts';
import type { PaxosSettings } from '../settings.ts';

export interface RoomSettings extends Room.RoomSettings, PaxosSettings {
  readonly scene?: Scene;
  readonly stage?: InstructionsBySeat;
}

export const ROOM_DEFAULTS = defaultSettings(outline) as RoomSettings;
