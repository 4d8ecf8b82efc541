/** How stored data and requests name their protocol, and how to find that protocol in a list. */

/** Anything that may name a protocol: a header, a room's settings, a lesson or a verdict. */
export interface Named {
  /** Left out for Paxos. */
  readonly protocol?: string;
}

/** The default protocol. The first record formats had no `protocol` field. */
const UNNAMED = 'paxos';

export const protocolIdOf = ({ protocol = UNNAMED }: Named): string => protocol;

/** The `protocol` field, to spread into an object. It is omitted for Paxos, which is the default. */
export const protocolField = (named: Named): Named =>
  protocolIdOf(named) === UNNAMED ? {} : { protocol: protocolIdOf(named) };

interface Identified {
  readonly outline: { readonly id: string };
}

export function findProtocol<P extends Identified>(protocols: readonly P[], named: Named): P | undefined {
  return protocols.find(({ outline }) => outline.id === protocolIdOf(named));
}

/** Looks up a protocol whose name has been validated. Use `findProtocol` for untrusted input. */
export function protocolIn<P extends Identified>(protocols: readonly P[], named: Named): P {
  const protocol = findProtocol(protocols, named);
  if (protocol === undefined) throw new RangeError(`unknown protocol: ${protocolIdOf(named)}`);
  return protocol;
}
