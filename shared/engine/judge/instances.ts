/** A game of many instances has one log. The id `SESSION.N` names the ordinary record of its instance N. */
import { protocolIn } from '../game/protocol-id.ts';
import type { Protocol } from '../game/protocol.ts';
import { writeRecord } from '../game/record.ts';
import { readRecord } from './judge.ts';

/** With null, the id of the whole game. */
export const instanceId = (game: string, instance: number | null): string =>
  instance === null ? game : `${game}.${instance}`;

/** `game` is the session that is stored, and whose access rules apply. A host's own ids have no dots. */
export function splitInstanceId(id: string): { readonly game: string; readonly instance: number | null } {
  const [, game, instance] = /^(.+)\.([1-9]\d*)$/.exec(id) ?? [];
  return game === undefined ? { game: id, instance: null } : { game, instance: Number(instance) };
}

/** Takes one instance's record out of the game's. Empty if it has no such instance. With null, the game's own record. */
export function instanceRecordText(protocols: readonly Protocol[], text: string, instance: number | null): string {
  if (instance === null) return text;
  const read = readRecord(protocols, text);
  const record = read.ok ? protocolIn(protocols, read.record.header).instances(read.record)[instance - 1] : undefined;
  return record === undefined ? '' : writeRecord(record);
}
