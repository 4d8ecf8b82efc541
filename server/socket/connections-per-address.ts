/** Tracks connections by address. At a limit, a connection in no room and no class is closed to make space. */

/** An Engine.IO connection, the layer below Socket.IO. */
export interface EngineIoConnection {
  readonly close: () => unknown;
  readonly on: (event: 'close', closed: () => void) => unknown;
}

interface Caller {
  readonly isIdle: boolean;
}

export class ConnectionsByAddress {
  readonly #most: number;
  /** Oldest first. Null: the connection has no caller yet. */
  readonly #byAddress = new Map<string, Map<EngineIoConnection, Caller | null>>();

  constructor(most: number) {
    this.#most = most;
  }

  /** Whether this address may open another connection. On a full server, the busiest addresses lose one first. */
  makeRoom(address: string, isFull: boolean): boolean {
    const connections = this.#byAddress.get(address) ?? new Map<EngineIoConnection, Caller | null>();
    if (connections.size >= this.#most) return closeIdle(connections);
    return !isFull || [...this.#byAddress.values()].sort((a, b) => b.size - a.size).some(closeIdle);
  }

  add(address: string, connection: EngineIoConnection): void {
    const connections = this.#byAddress.get(address) ?? new Map<EngineIoConnection, Caller | null>();
    this.#byAddress.set(address, connections.set(connection, null));
    connection.on('close', () => {
      connections.delete(connection);
      if (connections.size === 0 && this.#byAddress.get(address) === connections) this.#byAddress.delete(address);
    });
  }

  /** Attaches the caller, which tells whether the connection is in a room or a class. */
  attach(address: string, connection: EngineIoConnection, caller: Caller): void {
    const connections = this.#byAddress.get(address);
    if (connections?.has(connection) === true) connections.set(connection, caller);
  }
}

/** Closes the oldest connection that is in no room and no class. Returns false if there is none. */
function closeIdle(connections: Map<EngineIoConnection, Caller | null>): boolean {
  for (const [connection, caller] of connections) {
    if (caller?.isIdle === false) continue;
    connections.delete(connection);
    connection.close();
    return true;
  }
  return false;
}
