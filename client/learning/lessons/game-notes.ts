/** Stores a learner's results for recent games in this browser: one note for each question or decision. */
import { recall, remember } from '../../platform/browser/storage.ts';

export interface ResultNote {
  /** Which question or decision of the lesson it was. */
  readonly index: number;
  readonly right: boolean;
}

const GAMES = 12;

export class GameNotes<One extends ResultNote> {
  readonly #key: string;
  readonly #isOne: (given: Partial<Record<keyof One, unknown>>) => boolean;

  /** `isOne` validates stored notes. Only valid notes are returned. */
  constructor(key: string, isOne: (given: Partial<Record<keyof One, unknown>>) => boolean = () => true) {
    this.#key = key;
    this.#isOne = isOne;
  }

  of(session: string): readonly One[] {
    return this.#kept().find(([id]) => id === session)?.[1] ?? [];
  }

  keep(session: string, note: One): void {
    const others = this.of(session).filter(({ index }) => index !== note.index);
    const rest = this.#kept().filter(([id]) => id !== session);
    remember(this.#key, JSON.stringify([...rest, [session, [...others, note]]].slice(-GAMES)));
  }

  #kept(): readonly (readonly [string, readonly One[]])[] {
    try {
      const read: unknown = JSON.parse(recall(this.#key) ?? '[]');
      return Array.isArray(read) ? read.filter((game) => this.#isGame(game)) : [];
    } catch {
      return [];
    }
  }

  #isGame(game: unknown): game is readonly [string, readonly One[]] {
    if (!Array.isArray(game) || game.length !== 2 || typeof game[0] !== 'string' || !Array.isArray(game[1]))
      return false;
    return game[1].every((one: unknown) => {
      if (typeof one !== 'object' || one === null) return false;
      const given = one as Partial<Record<keyof One, unknown>>;
      return Number.isInteger(given.index) && typeof given.right === 'boolean' && this.#isOne(given);
    });
  }
}
