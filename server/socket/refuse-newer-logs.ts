/** Refuses rooms and classes whose logs a newer server version wrote. The load balancer then tries another server. */
import { NewerStream } from '../../shared/host/base/log-version.ts';
import type { SocketDeps } from './deps.ts';

const MOST_HOMES = 10_000;

/** Called when a request hits a newer log. A client can name any `home`, so the log must belong to that home. */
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

/** Whether the class's own log is newer, or the class owns the room with the newer log. */
async function isNewerClass(home: string, room: string | null, classes: SocketDeps['classes']): Promise<boolean> {
  try {
    const state = (await classes.find(home))?.state;
    return state !== undefined && room !== null && (state.rooms.includes(room) || state.attempts.has(room));
  } catch (error) {
    return error instanceof NewerStream;
  }
}
