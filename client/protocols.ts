/** The page's registry of protocols. Every part loads on demand, so that a page downloads only the protocol that it shows. */
import type { Component } from 'svelte';
import { protocolIdOf, type Named } from '../shared/protocols.ts';
import { parts as paxos } from './paxos/parts.ts';
import type { Presenter } from './questions/presenter.ts';

/** What a protocol supplies to the page, with its types erased. */
interface Parts {
  readonly questions: Presenter;
  readonly table: Component;
}

type Loaders = { readonly [Name in keyof Parts]: () => Promise<{ readonly default: unknown }> };

const REGISTRY: Readonly<Record<string, Loaders>> = {
  paxos,
};

/** Fits `Later`'s `part`. */
export function pagePart<Name extends keyof Parts>(named: Named, name: Name): Promise<{ default: Parts[Name] }> {
  const loaders = REGISTRY[protocolIdOf(named)];
  if (loaders === undefined) return Promise.reject(new RangeError(`unknown protocol: ${protocolIdOf(named)}`));
  return loaders[name]() as Promise<{ default: Parts[Name] }>;
}
