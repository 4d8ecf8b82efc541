/** The names that people have typed, by pseudonym. They are indexed, because every newcomer's is compared with all the others. */
import { looseKeys, type TypedNames } from '../../class/people/roster/identify.ts';
import type { NameOf } from '../../class/people/records/records.ts';
import { withoutNumber } from '../../engine/room/names.ts';

const keysOf = (name: string): readonly string[] => looseKeys(withoutNumber(name));

export class NameIndex implements TypedNames {
  readonly #names: Map<string, string>;
  /** Built when somebody first types a name, because most visits to a class need none. */
  #users: Map<string, Set<string>> | null = null;

  constructor(names: ReadonlyMap<string, string>) {
    this.#names = new Map(names);
  }

  get all(): ReadonlyMap<string, string> {
    return this.#names;
  }

  readonly of: NameOf = (who) => this.#names.get(who) ?? null;

  readonly alike = (name: string): readonly string[] => {
    if (this.#users === null) {
      this.#users = new Map();
      for (const [who, own] of this.#names) this.#add(who, own);
    }
    return [...new Set(keysOf(name).flatMap((key) => [...(this.#users?.get(key) ?? [])]))];
  };

  /** Null deletes the name. */
  set(who: string, name: string | null): void {
    const before = this.of(who);
    if (before === name) return;
    for (const key of before === null ? [] : keysOf(before)) {
      const users = this.#users?.get(key);
      if (users?.delete(who) && users.size === 0) this.#users?.delete(key);
    }
    if (name === null) {
      this.#names.delete(who);
    } else {
      this.#names.set(who, name);
      this.#add(who, name);
    }
  }

  #add(who: string, name: string): void {
    for (const key of keysOf(name)) this.#users?.set(key, (this.#users.get(key) ?? new Set<string>()).add(who));
  }
}
