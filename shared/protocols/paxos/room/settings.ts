import type * as Room from '../../../engine/room/settings.ts';
import { defaultSettings } from '../../../engine/room/settings.ts';
import { outline } from '../outline.ts';
import type { Scene } from '../play/scene/scene.ts';
import type { Stage } from '../play/stage.ts';
import type { OwnSettings } from '../settings.ts';

export interface RoomSettings extends Room.RoomSettings, OwnSettings {
  readonly scene?: Scene;
  readonly stage?: Stage;
}

export const ROOM_DEFAULTS = defaultSettings(outline) as RoomSettings;
