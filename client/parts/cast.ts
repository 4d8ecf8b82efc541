/** Lets components name seats as the protocol on screen does, without each being told which protocol that is. */
import { getContext, setContext } from 'svelte';
import type { Named } from '../../shared/protocols.ts';
import { castOf } from '../protocols.ts';
import type { Cast } from '../words/protocol-words.ts';

const PROTOCOL = Symbol('protocol');

export function provideCast(named: () => Named): void {
  setContext(PROTOCOL, named);
}

/** Call it during component initialisation. It follows a change of protocol, and defaults to Paxos. */
export function castHere(): Cast {
  const named = getContext<(() => Named) | undefined>(PROTOCOL);
  const now = (): Cast => castOf(named?.() ?? {});
  return {
    title: () => now().title(),
    label: (who) => now().label(who),
    sign: (seat) => now().sign(seat),
    role: (seat) => now().role(seat),
    titled: (seat, name) => now().titled(seat, name),
    term: (seat) => now().term(seat),
    army: (seat) => now().army(seat),
    secret: (header) => now().secret(header),
  };
}
