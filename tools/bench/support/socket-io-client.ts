/** A Socket.IO client on top of WebSocketClient: requests with their acknowledgements, and the events of the server. */
import { WebSocketClient } from './websocket.ts';

interface Request {
  readonly answered: (answer: string) => void;
  readonly failed: (error: Error) => void;
}

export class SocketIoClient {
  readonly #onPacket: (packet: string) => void;
  readonly #socket: WebSocketClient;
  readonly #requests = new Map<number, Request>();
  /** Handles the first frames, until the handshake is over. */
  #onHandshake: ((text: string) => void) | null = null;
  #acks = 0;
  #isClosed = false;

  private constructor(port: number, onPacket: (packet: string) => void) {
    this.#onPacket = onPacket;
    const onText = (text: string): void => {
      (this.#onHandshake ?? this.#receive)(text);
    };
    this.#socket = new WebSocketClient(port, '/socket.io/?EIO=4&transport=websocket', onText, () => {
      this.#isClosed = true;
      for (const { failed } of this.#requests.values()) failed(new Error('The server closed the connection.'));
    });
  }

  /** `onPacket` gets every packet that answers no `ask`: `2[…]` is an event, `3<id>[…]` acknowledges a `send`. */
  static async open(port: number, auth: object, onPacket: (packet: string) => void): Promise<SocketIoClient> {
    const client = new SocketIoClient(port, onPacket);
    const connected = new Promise<void>((resolve, reject) => {
      client.#onHandshake = (text) => {
        if (text.startsWith('0')) client.#socket.send(`40${JSON.stringify(auth)}`);
        else if (text.startsWith('40')) {
          client.#onHandshake = null;
          resolve();
        } else reject(new Error(`The server refused the connection: ${text}`));
      };
    });
    await client.#socket.opened;
    await connected;
    return client;
  }

  send(args: string): void {
    this.#acks += 1;
    this.#socket.send(`42${this.#acks}${args}`);
  }

  /** Resolves to the text of the answer. */
  async ask(name: string, payload: object): Promise<string> {
    if (this.#isClosed) throw new Error('The server closed the connection.');
    return new Promise((answered, failed) => {
      this.#requests.set(this.#acks + 1, { answered, failed });
      this.send(JSON.stringify([name, payload]));
    });
  }

  close(): void {
    this.#socket.close();
  }

  readonly #receive = (text: string): void => {
    if (text === '2') {
      this.#socket.send('3');
      return;
    }
    const packet = text.slice(1);
    if (this.#requests.size > 0 && packet.startsWith('3')) {
      const begin = packet.indexOf('[');
      const id = Number(packet.slice(1, begin));
      const request = this.#requests.get(id);
      if (request !== undefined) {
        this.#requests.delete(id);
        request.answered(packet.slice(begin + 1, -1));
        return;
      }
    }
    this.#onPacket(packet);
  };
}
