/** Packets are written as Socket.IO's own encoder writes them. */
import { Encoder, PacketType, type Packet } from 'socket.io-parser';
import { expect, test } from 'vitest';
import { parser } from '#server/socket/packet-encoder.ts';
import { RawJson } from '#shared/host/base/json-text.ts';

const DATA = { text: '许诺 "06:00"', list: [1, null, { left: undefined }], none: undefined };

const PACKETS: readonly Packet[] = [
  { type: PacketType.CONNECT, nsp: '/', data: { sid: 'an-id' } },
  { type: PacketType.CONNECT, nsp: '/other', data: undefined },
  { type: PacketType.DISCONNECT, nsp: '/' },
  { type: PacketType.CONNECT_ERROR, nsp: '/', data: { message: 'old-version' } },
  { type: PacketType.EVENT, nsp: '/', data: ['nudged'] },
  { type: PacketType.EVENT, nsp: '/other', data: ['room', DATA, 'K7Q4MX'], id: 0 },
  { type: PacketType.ACK, nsp: '/', data: [DATA], id: 12 },
  { type: PacketType.ACK, nsp: '/', data: [], id: 13 },
];

test.each(PACKETS)('the packet %j is encoded exactly as the Socket.IO encoder does it', (packet) => {
  expect(new parser.Encoder().encode(packet)).toEqual(new Encoder().encode(packet));
});

test('pre-serialised JSON is encoded to the same packet as the value itself', () => {
  const event = { type: PacketType.EVENT, nsp: '/' } as const;
  const answer = { type: PacketType.ACK, nsp: '/', id: 1 } as const;
  const json = new RawJson(JSON.stringify(DATA));
  const encoder = new parser.Encoder();
  expect(encoder.encode({ ...event, data: ['log', json] })).toEqual(encoder.encode({ ...event, data: ['log', DATA] }));
  expect(encoder.encode({ ...answer, data: [json] })).toEqual(encoder.encode({ ...answer, data: [DATA] }));
});
