/** Loads a protocol's parts for the pages of a class, which show the rest of their content meanwhile. */
import { createSubscriber } from 'svelte/reactivity';
import type { Named } from '../../shared/game/protocol-id.ts';
import { loadedPart, pagePart, type Parts } from '../protocols.ts';

let announce = (): void => undefined;
const subscribe = createSubscriber((update) => {
  announce = update;
});

/** Reactive. Undefined until the part has loaded. After a failure, the next call tries again. */
export function classPart<Name extends 'classWords' | 'dashboard'>(named: Named, name: Name): Parts[Name] | undefined {
  const part = loadedPart(named, name);
  if (part !== undefined) return part;
  subscribe();
  pagePart(named, name).then(
    () => announce(),
    () => undefined,
  );
  return undefined;
}
