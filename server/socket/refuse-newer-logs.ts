/** Homes that this server leaves to newer ones. The balancer asks another server as soon as this one refuses them. */
import { NewerStream } from '../../shared/host/base/log-version.ts';
import type { SocketDeps } from './deps.ts';

const MOST_HOMES = 10_000;

/** This request has met a newer log. Anybody may name any home: it counts only where that log is of it. */
export async function refuseNewerLogs(
  home: string,
  request: object,
  { classes, elsewhere }: SocketDeps,
): Promise<void> {
  const code = 'code' in request ? String(request.code) : null;
  if (code !== home && !(await isNewerClass(home, code, classes))) return;
  if (elsewhere.size >= MOST_HOMES) elsewhere.clear();
  elsewhere.add(home);
}

/** Its own log is newer, or it has this room, which is. */
async function isNewerClass(home: string, room: string | null, classes: SocketDeps['classes']): Promise<boolean> {
  try {
    const state = (await classes.find(home))?.state;
    return state !== undefined && room !== null && (state.rooms.includes(room) || state.attempts.has(room));
  } catch (error) {
    return error instanceof NewerStream;
  }
}
