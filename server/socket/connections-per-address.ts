/** Tracks connections by address. At a limit, a connection in no room and no class is closed to make space. */

/** An Engine.IO connection, the layer below Socket.IO. */
export interface Connection {
  readonly close: () => unknown;
  readonly on: (event: 'close', closed: () => void) => unknown;
}

interface Place {
  readonly isNowhere: boolean;
}

export class Connections {
  readonly #most: number;
  /** Oldest first. Null: the connection has no session yet. */
  readonly #byAddress = new Map<string, Map<Connection, Place | null>>();

  constructor(most: number) {
    this.#most = most;
  }

  /** Whether this address may open another connection. On a full server, the busiest addresses lose one first. */
  makeRoom(address: string, isFull: boolean): boolean {
    const here = this.#byAddress.get(address) ?? new Map<Connection, Place | null>();
    if (here.size >= this.#most) return closeIdle(here);
    return !isFull || [...this.#byAddress.values()].sort((a, b) => b.size - a.size).some(closeIdle);
  }

  add(address: string, connection: Connection): void {
    const here = this.#byAddress.get(address) ?? new Map<Connection, Place | null>();
    this.#byAddress.set(address, here.set(connection, null));
    connection.on('close', () => {
      here.delete(connection);
      if (here.size === 0 && this.#byAddress.get(address) === here) this.#byAddress.delete(address);
    });
  }

  /** Attaches the session, which tells whether the connection is in a room or a class. */
  place(address: string, connection: Connection, place: Place): void {
    const here = this.#byAddress.get(address);
    if (here?.has(connection) === true) here.set(connection, place);
  }
}

/** Closes the oldest connection that is in no room and no class. Returns false if there is none. */
function closeIdle(connections: Map<Connection, Place | null>): boolean {
  for (const [connection, place] of connections) {
    if (place?.isNowhere === false) continue;
    connections.delete(connection);
    connection.close();
    return true;
  }
  return false;
}
