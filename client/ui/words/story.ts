/** The scenes of a protocol's story, and the battles of a set. */
import type { Trick } from '../../../shared/engine/room/battle-set.ts';
import { m } from '../../platform/i18n/generated/messages.js';
import { messageFor } from './by-id.ts';

export const sceneTitle = (scene: string): string => messageFor(`acted_${scene}_title`) ?? scene;
/** What everyone may know before the scene. */
export const scenePremise = (scene: string): string => messageFor(`acted_${scene}_premise`) ?? '';
/** What the scene is about. It holds however the players have played it. */
export const sceneMoral = (scene: string): string => messageFor(`acted_${scene}_moral`) ?? '';

/** A battle's name, and its trick in one sentence. */
export const battleTitle = (trick: Trick): string =>
  ({ delay: m.trick_delay, copy: m.trick_copy, capture: m.trick_capture, raid: m.trick_raid })[trick]();
export const trickWords = (trick: Trick): string =>
  ({ delay: m.trick_delay_words, copy: m.trick_copy_words, capture: m.trick_capture_words, raid: m.trick_raid_words })[
    trick
  ]();
