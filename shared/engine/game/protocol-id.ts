/** How stored data and requests name their protocol, and how to find that protocol in a list. */

/** Anything that may name a protocol: a header, a room's settings, a lesson or a verdict. */
export interface Named {
  /** Left out for Paxos. */
  readonly protocol?: string;
}

/** The first formats had no `protocol` field. */
const UNNAMED = 'paxos';

export const protocolIdOf = ({ protocol = UNNAMED }: Named): string => protocol;

/** For spreading into anything that names its protocol. Paxos is never named, so that older readers still read it. */
export const protocolField = (named: Named): Named =>
  protocolIdOf(named) === UNNAMED ? {} : { protocol: protocolIdOf(named) };

interface Identified {
  readonly outline: { readonly id: string };
}

export function findProtocol<P extends Identified>(protocols: readonly P[], named: Named): P | undefined {
  return protocols.find(({ outline }) => outline.id === protocolIdOf(named));
}

/** For a name that has been validated. Use `findProtocol` for one that comes from outside. */
export function protocolIn<P extends Identified>(protocols: readonly P[], named: Named): P {
  const protocol = findProtocol(protocols, named);
  if (protocol === undefined) throw new RangeError(`unknown protocol: ${protocolIdOf(named)}`);
  return protocol;
}
