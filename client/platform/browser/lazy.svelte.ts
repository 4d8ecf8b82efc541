import { untrack } from 'svelte';

export class Lazy<Value> {
  /** Reactive. Undefined until `load` has succeeded. */
  value = $state.raw<Value | undefined>();
  readonly #fetch: () => Promise<{ readonly default: Value }>;

  constructor(fetch: () => Promise<{ readonly default: Value }>) {
    this.#fetch = fetch;
  }

  /** After a failure, the next call tries again. */
  async load(): Promise<Value> {
    const { default: value } = await this.#fetch();
    this.value = value;
    return value;
  }

  /** Starts to load what will soon be shown. Whatever shows it reports a failure. */
  prefetch(): void {
    if (untrack(() => this.value) === undefined) this.load().catch(() => undefined);
  }
}

/** Returns a protocol's full bundle if it has loaded already, and otherwise the smaller part. */
export function bestLoadedBundle<P>(full: Lazy<P>, part: Lazy<P> = full): Lazy<P> {
  return untrack(() => full.value) === undefined ? part : full;
}

export const viewerOf = <P>({ full, viewer }: { readonly full: Lazy<P>; readonly viewer?: Lazy<P> }): Lazy<P> =>
  bestLoadedBundle(full, viewer);
