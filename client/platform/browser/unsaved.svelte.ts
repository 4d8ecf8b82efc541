/** Collects every failed write to this browser's storage. PageNotices.svelte shows the warning and the downloads. */
import { untrack } from 'svelte';
import { SvelteMap, SvelteSet } from 'svelte/reactivity';

export type RescueKind = 'progress' | 'lesson' | 'link' | 'game';

/** A way to save data that exists only in this page. */
export interface Rescue {
  readonly kind: RescueKind;
  readonly download: () => unknown;
}

export class FailedSaves {
  /** True from the first failed write until the user dismisses the warning. Only new data to rescue brings it back. */
  isShown = $state(false);
  #hasWarned = false;
  readonly #failed = new SvelteSet<string>();
  readonly #rescues = new SvelteMap<string, Rescue>();

  /** True if a reload would lose something. */
  get any(): boolean {
    return this.#failed.size > 0;
  }

  get kinds(): readonly RescueKind[] {
    const kinds = [...this.#rescues.values()].map(({ kind }) => kind);
    return kinds.filter((kind, index) => kinds.indexOf(kind) === index);
  }

  has(id: string): boolean {
    return this.#failed.has(id);
  }

  /** Records the outcome of a write. Calling it in an effect creates no reactive dependency. */
  report(id: string, isSaved: boolean, rescue?: Rescue): void {
    untrack(() => {
      if (isSaved) {
        this.#failed.delete(id);
        this.#rescues.delete(id);
        return;
      }
      if (!this.#hasWarned || (rescue !== undefined && !this.#rescues.has(id))) this.isShown = true;
      this.#hasWarned = true;
      this.#failed.add(id);
      if (rescue !== undefined) this.#rescues.set(id, rescue);
    });
  }

  async download(kind: RescueKind): Promise<void> {
    for (const rescue of this.#rescues.values()) if (rescue.kind === kind) await rescue.download();
  }
}

export const failedSaves = new FailedSaves();
