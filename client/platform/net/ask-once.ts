import { showBusyUntil } from '../browser/waiting-button.ts';
import { NEW_BALANCER_KEY } from './balancer-key.ts';
import { Connection } from './connection.svelte.ts';
import { connectSocket } from './socket-interface.ts';

/** Opens a connection for `use`, and closes it afterwards. A new room or class may be opened on any server. */
export async function askOnce<Result>(
  use: (connection: Connection) => Promise<Result>,
  line = connectSocket(NEW_BALANCER_KEY, { brief: true }),
): Promise<Result> {
  const connection = new Connection(line);
  try {
    return await showBusyUntil(use(connection));
  } finally {
    connection.close();
  }
}
