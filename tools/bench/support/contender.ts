/** The interface of a benchmarked server, and the letters that every such server receives. */

/** Seats by number: 0 to 2 are the officers P1 to P3, 3 to 5 the generals A1 to A3. */
export const SEATS = ['P1', 'P2', 'P3', 'A1', 'A2', 'A3'] as const;
export const ARMIES = 3;
/** The seat number of the watcher. */
export const WATCHER = SEATS.length;

/** Callbacks from a board to the load generator. */
export interface BoardListener {
  /** A letter of this board is acknowledged. */
  readonly acknowledged: () => void;
  /** This seat has received letter n; `id` names the letter in the answer. */
  readonly arrived: (seat: number, n: number, id: string) => void;
  /** The watcher has seen this many letters arrive. */
  readonly watched: (letters: number) => void;
}

export interface Board {
  /** `act` is a whole command, as text. */
  readonly send: (from: number, to: number, act: string) => void;
  readonly close: () => void;
}

export interface Contender {
  readonly name: string;
  /** A script, and its arguments. */
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Connects six players and one who watches; `index` tells boards apart. */
  readonly board: (port: number, index: number, listener: BoardListener) => Promise<Board>;
}

/** Returns an id that is unique in a room and as long as the page's ids. */
function commandId(n: number, seat: number): string {
  return `${seat}${String(n).padStart(23, '0')}`;
}

export function prepare(officer: number, general: number, n: number): string {
  return `{"id":"${commandId(n, officer)}","command":{"type":"prepare","to":["${SEATS[general]}"],"n":${n}}}`;
}

/** The general's promise, and the number in its notebook. */
export function promise(general: number, re: string, n: number): string {
  return (
    `{"id":"${commandId(n, general)}","command":{"type":"answer","re":"${re}","entry":{"promised":${n}},` +
    `"reply":{"kind":"promise","accepted":null}}}`
  );
}

/** The text between `before` and `after`, from `at` on. */
export function between(text: string, before: string, after: string, at = 0): string {
  const begin = text.indexOf(before, at) + before.length;
  return begin < before.length ? '' : text.slice(begin, text.indexOf(after, begin));
}

/** The whole number that follows `before`. */
export function numberAfter(text: string, before: string, at = 0): number {
  let i = text.indexOf(before, at) + before.length;
  let number = 0;
  for (let digit = text.charCodeAt(i) - 48; digit >= 0 && digit <= 9; digit = text.charCodeAt(i) - 48) {
    number = number * 10 + digit;
    i += 1;
  }
  return number;
}
