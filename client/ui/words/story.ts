/** The scenes of a protocol's story. */
import { messageFor } from './by-id.ts';

export const sceneTitle = (scene: string): string => messageFor(`acted_${scene}_title`) ?? scene;
/** What everyone may know before the scene. */
export const scenePremise = (scene: string): string => messageFor(`acted_${scene}_premise`) ?? '';
/** What the scene is about. It holds however the players have played it. */
export const sceneMoral = (scene: string): string => messageFor(`acted_${scene}_moral`) ?? '';
