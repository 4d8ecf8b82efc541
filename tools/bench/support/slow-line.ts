/** A TCP proxy on which all connections share one slow line from the server. */
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { setTimeout as wait } from 'node:timers/promises';

/** The connections take turns, with this many bytes each. */
const PACKET_BYTES = 8192;

/** Returns the proxy's port. It ends with the process. */
export async function slowLineTo(port: number, bitsPerSecond: number): Promise<number> {
  let freeAt = 0;

  async function* slowed(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const chunk of chunks) {
      for (let from = 0; from < chunk.length; from += PACKET_BYTES) {
        const packet = chunk.subarray(from, from + PACKET_BYTES);
        freeAt = Math.max(freeAt, performance.now()) + (8000 * packet.length) / bitsPerSecond;
        await wait(freeAt - performance.now());
        yield packet;
      }
    }
  }

  const proxy = createServer((client: Socket) => {
    const server = connect(port, '127.0.0.1');
    Promise.all([pipeline(client, server), pipeline(server, slowed, client)]).catch(() => undefined);
  });
  await once(proxy.listen(0, '127.0.0.1').unref(), 'listening');
  return (proxy.address() as AddressInfo).port;
}
