/** A faster encoder for Socket.IO's format. It skips the search for binary data, and inserts serialized JSON unchanged. */
import { Decoder, type Packet } from 'socket.io-parser';
import { jsonOf } from '#shared/host/base/json-text.ts';

class Encoder {
  encode({ type, nsp, id, data }: Packet): readonly [string] {
    const way = nsp === '/' ? '' : `${nsp},`;
    const body = Array.isArray(data)
      ? `[${data.map(jsonOf).join(',')}]`
      : data === undefined
        ? ''
        : JSON.stringify(data);
    return [`${type}${way}${id ?? ''}${body}`];
  }
}

export const parser = { Encoder, Decoder };
