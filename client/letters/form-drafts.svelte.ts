/**
 * Stores a player's unsent drafts and opened letters in this browser, by game and seat. They survive a lost connection
 * and a reload.
 */
import type { Seat } from '../../shared/game/seats.ts';
import { browserMemory, type Memory } from '../browser/storage.ts';

/** Fields by name, as they were typed. */
type Texts = Readonly<Record<string, string>>;
type Sheets = Readonly<Record<string, Texts>>;

/** The most games whose drafts are kept when this browser did not see the game end. */
const GAMES = 12;
const INDEX = 'drafts';

export class FormDrafts {
  readonly #key: string;
  readonly #memory: Memory;
  #sheets = $state.raw<Sheets>({});

  constructor(session: string, seat: Seat, memory: Memory = browserMemory) {
    this.#memory = memory;
    this.#key = `drafts/${session}/${seat}`;
    this.#sheets = sheetsIn(memory.recall(this.#key));
  }

  /** Returns the draft with this name. Missing fields come from `blank`. */
  read<Sheet extends { readonly [Field in keyof Sheet]: string }>(name: string, blank: Sheet): Sheet {
    return { ...blank, ...this.#sheets[name] };
  }

  has(name: string): boolean {
    return this.#sheets[name] !== undefined;
  }

  write(name: string, sheet: object & { readonly [field: string]: string }): void {
    this.#keep({ ...this.#sheets, [name]: sheet });
  }

  /** Deletes a draft that is in the log or no longer wanted. */
  drop(name: string): void {
    if (this.has(name)) this.#keep(Object.fromEntries(Object.entries(this.#sheets).filter(([key]) => key !== name)));
  }

  /** The game is over: nothing more will be sent. */
  clear(): void {
    this.#keep({});
  }

  #keep(sheets: Sheets): void {
    this.#sheets = sheets;
    const { recall, remember, forget } = this.#memory;
    const others = keysIn(recall(INDEX)).filter((key) => key !== this.#key);
    if (Object.keys(sheets).length === 0) {
      forget(this.#key);
      remember(INDEX, others.join(' '));
    } else {
      for (const key of others.splice(GAMES - 1)) forget(key);
      remember(INDEX, [this.#key, ...others].join(' '));
      remember(this.#key, JSON.stringify(sheets));
    }
  }
}

const keysIn = (index: string | null): string[] => (index ?? '').split(' ').filter((key) => key !== '');

/** Parses stored drafts, and keeps only string fields. */
function sheetsIn(text: string | null): Sheets {
  const kept = parsed(text);
  return Object.fromEntries(
    Object.entries(kept).map(([name, fields]) => [
      name,
      Object.fromEntries(
        Object.entries(objectIn(fields)).filter((field): field is [string, string] => typeof field[1] === 'string'),
      ),
    ]),
  );
}

function parsed(text: string | null): object {
  try {
    return objectIn(JSON.parse(text ?? '{}'));
  } catch {
    return {};
  }
}

function objectIn(value: unknown): object {
  return typeof value === 'object' && value !== null ? value : {};
}
