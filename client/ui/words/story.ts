/** The scenes of a protocol's story, and the battles of a set. */
import type { Trick } from '#shared/engine/room/battle-set.ts';
import { messageFor } from './by-id.ts';

export const sceneTitle = (scene: string): string => messageFor(`acted_${scene}_title`) ?? scene;
/** What everyone may know before the scene. */
export const scenePremise = (scene: string): string => messageFor(`acted_${scene}_premise`) ?? '';
/** The scene's moral, which is true however the players have played it. */
export const sceneMoral = (scene: string): string => messageFor(`acted_${scene}_moral`) ?? '';

export const battleTitle = (trick: Trick): string => messageFor(`trick_${trick}`);
export const trickWords = (trick: Trick): string => messageFor(`trick_${trick}_words`);
