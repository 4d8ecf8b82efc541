import { randomStreamOf, sha256 } from './chance.ts';

/** Random choices that depend only on the seed. */
export class Dice {
  readonly #seed: string;
  #rolls = 0;

  constructor(seed: string) {
    this.#seed = seed;
  }

  /** An integer from 0 to `count` - 1. */
  below(count: number): number {
    this.#rolls += 1;
    return Math.floor(randomStreamOf(this.#seed, String(this.#rolls), sha256).draw() * count);
  }

  pick<const T>(items: readonly T[]): T {
    return items[this.below(items.length)] as T;
  }

  shuffled<T>(items: readonly T[]): T[] {
    const rest = [...items];
    return items.flatMap(() => rest.splice(this.below(rest.length), 1));
  }
}
