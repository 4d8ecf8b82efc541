/** Tracks a drag of the slider's thumb. During a drag, the position updates at once and texts only at intervals. */
import { untrack } from 'svelte';

/** Milliseconds. REST: the idle time that ends a drag. GLANCE: the minimum time between two text updates. */
const REST = 250;
const GLANCE = 250;

export class Drag {
  #moving = $state(false);
  #glances = $state(0);
  #glanced = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  get moving(): boolean {
    return this.#moving;
  }

  moved(): void {
    const now = performance.now();
    if (!this.#moving || now - this.#glanced >= GLANCE) {
      this.#moving = true;
      this.#glanced = now;
      this.#glances += 1;
    }
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.rest(), REST);
  }

  rest(): void {
    clearTimeout(this.#timer);
    this.#moving = false;
  }

  /** For use in a `$derived`. Calls `read` on every change, but only at intervals during a drag. */
  glance<T>(read: () => T): T {
    if (!this.#moving) return read();
    void this.#glances;
    return untrack(read);
  }
}
