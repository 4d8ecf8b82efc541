/**
 * The registry of protocols. An outline is always at hand. The rest of a protocol loads on demand, so that a page
 * downloads only the protocol that it plays.
 */
import type { Setting } from './game/header.ts';
import type { Outline, Protocol } from './game/protocol.ts';
import { outline as paxos } from './paxos/outline.ts';

const REGISTRY = [{ outline: paxos, load: () => import('./paxos/protocol.ts') }] as const;

export const OUTLINES = REGISTRY.map(({ outline }) => outline);

export type ProtocolId = (typeof OUTLINES)[number]['id'];
export type RuleId = (typeof OUTLINES)[number]['rules'][number]['id'];

/** Anything that may name a protocol: a header, a room's settings, a lesson or a verdict. Without a name, it is Paxos. */
export type Named = Pick<Setting, 'protocol'>;

export const protocolIdOf = ({ protocol = paxos.id }: Named): string => protocol;

export const isKnown = (named: Named): boolean => OUTLINES.some(({ id }) => id === protocolIdOf(named));

function entryOf(named: Named): (typeof REGISTRY)[number] {
  const entry = REGISTRY.find(({ outline }) => outline.id === protocolIdOf(named));
  if (entry === undefined) throw new RangeError(`unknown protocol: ${protocolIdOf(named)}`);
  return entry;
}

export const outlineOf = (named: Named): Outline => entryOf(named).outline;

const loaded = new Map<string, Protocol>();

/** This is where a protocol's types are erased. */
export async function loadProtocol(named: Named): Promise<Protocol> {
  const { outline, load } = entryOf(named);
  const protocol = (await load()).protocol as unknown as Protocol;
  loaded.set(outline.id, protocol);
  return protocol;
}

/** A server or a command loads them all when it starts. */
export async function loadAllProtocols(): Promise<void> {
  await Promise.all(OUTLINES.map(({ id }) => loadProtocol({ protocol: id })));
}

export function protocolOf(named: Named): Protocol {
  const protocol = loaded.get(protocolIdOf(named));
  if (protocol === undefined) throw new Error(`call loadProtocol before using ${protocolIdOf(named)}`);
  return protocol;
}
