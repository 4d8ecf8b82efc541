/**
 * What a player has tapped towards their next move. It is stored in the browser, so that it survives a reload and shows in
 * every tab. It belongs to one seat at one moment of one game, and lapses once that seat has moved on.
 */
import { onStorageChange, recall, remember } from '../../platform/browser/storage.ts';
import type { PlayerGame } from '../../ui/board/player-game.ts';

const KEY = 'unsent';
const SEATS = 12;

type Game = Pick<PlayerGame, 'header' | 'seat' | 'view' | 'notebooks'>;

interface Stored {
  readonly seat: string;
  readonly moment: string;
  readonly values: Readonly<Record<string, string | undefined>>;
}

export class MoveDrafts {
  readonly #play: Game;
  readonly #isStored: boolean;
  readonly #seat: string;
  #all = $state.raw<readonly Stored[]>([]);

  /** Create it during component initialisation. A replay's drafts are not stored, because its game has the same id. */
  constructor(play: Game, isStored: boolean) {
    this.#play = play;
    this.#isStored = isStored;
    this.#seat = `${play.header.id} ${play.seat}`;
    if (!isStored) return;
    this.#all = read();
    $effect(() => onStorageChange(KEY, () => (this.#all = read())));
  }

  get(name: string): string | undefined {
    return this.#values[name];
  }

  /** An undefined value removes its draft. */
  set(changed: Stored['values']): void {
    this.#keep([{ seat: this.#seat, moment: this.#moment, values: { ...this.#values, ...changed } }]);
  }

  clear(): void {
    if (this.#all.some(({ seat }) => seat === this.#seat)) this.#keep([]);
  }

  get #moment(): string {
    const { view, notebooks } = this.#play;
    return [view.sent.length, notebooks.length, view.mishap].join(' ');
  }

  get #values(): Stored['values'] {
    return this.#all.find(({ seat, moment }) => seat === this.#seat && moment === this.#moment)?.values ?? {};
  }

  #keep(own: readonly Stored[]): void {
    this.#all = [...this.#all.filter(({ seat }) => seat !== this.#seat), ...own].slice(-SEATS);
    if (this.#isStored) remember(KEY, JSON.stringify(this.#all));
  }
}

function read(): readonly Stored[] {
  try {
    return (JSON.parse(recall(KEY) ?? '[]') as readonly Stored[]).filter(({ values }) => typeof values === 'object');
  } catch {
    return [];
  }
}
