import { splitInstanceId } from '#shared/engine/judge/instances.ts';
import { library } from './library.ts';
import { nameFor } from './session-summary.ts';
import type { StoredSession } from './stored-session.ts';

/** Finds a game by the id in its header. A fort is found in its night, unless its own record has been imported. */
export async function findStored(id: string): Promise<(StoredSession & { readonly fort: number | null }) | null> {
  const own = await library.find(nameFor(id));
  if (own !== null) return { ...own, fort: null };
  const { game, instance } = splitInstanceId(id);
  const night = await library.find(nameFor(game));
  return night && { ...night, fort: instance };
}
