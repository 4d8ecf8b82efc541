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
  return new Proxy({} as Cast, { get: (_, key: keyof Cast) => castOf(named?.() ?? {})[key] });
}
