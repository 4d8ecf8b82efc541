/** The testing library, with a `render` that hands the protocols down as the router does. */
import { render as renderBare } from '@testing-library/svelte';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { rootContext } from '#client/protocol.ts';
import { OFFERED_PROTOCOLS } from '#client/protocols/registry.ts';

export * from '@testing-library/svelte';
export { OFFERED_PROTOCOLS };

await Promise.all(OFFERED_PROTOCOLS.flatMap(({ live, full }) => [live?.load(), full.load()]));

export const [paxos, twoPhaseCommit, march] = OFFERED_PROTOCOLS.map(({ full }) => full.value);

export const castOf = (named) => protocolIn(OFFERED_PROTOCOLS, named).cast;

/** `protocol` stands for a `WithProtocol` above the component. */
export function render(Component, props = {}, protocol = paxos) {
  return renderBare(Component, { props, context: rootContext(OFFERED_PROTOCOLS, protocol) });
}
