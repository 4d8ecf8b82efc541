import type { ClassModel } from '../../class/class-model.svelte.ts';
import type { Connection } from '../../net/connection.svelte.ts';
import type { RoomModel } from '../../play/room-model.svelte.ts';

/** The part of the class model that is needed to manage stored games. */
export interface SessionsModel extends Pick<ClassModel, 'view' | 'status'> {
  readonly request: Connection['request'];
  readonly teach: ClassModel['teach'];
  readonly rooms: ReadonlyMap<string, Pick<RoomModel, 'view'>>;
}
