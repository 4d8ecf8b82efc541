/**
 * Searches the rule-abiding games that fit what one seat has seen (SPEC.md, "Answer keys").
 *
 * A general's actions only go up in number, so every game can be reordered to run ballot by ballot, and is then
 * described by its votes. Removing a vote never makes a proposal illegal, unless it is the vote whose report justified
 * that proposal. So the search starts from the votes that the seat has seen, and adds a hidden vote only to justify a
 * proposal that has no justification yet. Sets of generals are bit masks.
 */
import type { Letter, Pair, PromiseLetter } from '../letters.ts';
import { valuesAllowedBy, allowsValue } from '../safe-values.ts';
import { armiesOf, armyOf, isAcceptor, quorumOf } from '#shared/engine/game/seats.ts';
import { bitCount } from '../tally.ts';
import type { PaxosSeatPosition, WitnessGame } from './question.ts';

/** What is settled about one number, and what may still be assumed. */
export interface BallotConstraints {
  readonly n: number;
  /** The number is the seat's own, so the seat knows what was proposed under it, and why. */
  own: boolean;
  value: string | null;
  voters: number;
  mayVote: number;
  promisers: number;
  mayPromise: number;
  future: boolean;
}

/** A partial game. Its last slot is above every number that the seat has seen. */
export interface PartialGame {
  readonly armies: number;
  readonly slots: readonly BallotConstraints[];
}

/** How many unseen numbers are tried between two numbers that the seat has seen. */
const GAP = 3;
/** Bounds the time spent on a position. The tests' random games need far fewer steps. */
const MAX_STEPS = 2000;

export const armyBit = (army: number): number => 1 << (army - 1);
export const armiesIn = (mask: number, armies: number): readonly number[] =>
  armiesOf(armies).filter((army) => (mask & armyBit(army)) !== 0);

/** The constraints that a position imposes. `consistent` is false if its letters show a broken rule. */
export function partialGameOf(position: PaxosSeatPosition): PartialGame & { readonly consistent: boolean } {
  const { armies, seat, letters, votes } = position;
  const everyone = (1 << armies) - 1;
  const home = armyBit(armyOf(seat));
  const slots = numbersToSearch(position).map((n): BallotConstraints => ({
    n,
    own: false,
    value: null,
    voters: 0,
    mayVote: votes === null ? everyone : everyone & ~home,
    promisers: 0,
    mayPromise: isAcceptor(seat) ? everyone & ~home : everyone,
    future: false,
  }));
  const byNumber = new Map(slots.map((slot) => [slot.n, slot]));
  const conflicts: Pair[] = [];
  const propose = (pair: Pair, voters: number): void => {
    const slot = byNumber.get(pair.n);
    if (slot === undefined || (slot.value ??= pair.value) !== pair.value) conflicts.push(pair);
    else slot.voters |= voters;
  };

  for (const letter of letters) {
    const slot = letter.kind === 'announce' ? undefined : byNumber.get(letter.n);
    if (slot === undefined) continue;
    const sender = armyBit(armyOf(letter.from));
    if (letter.kind === 'accept') propose(letter, 0);
    if (letter.kind === 'accepted') propose(letter, sender);
    if (letter.kind === 'promise' && letter.accepted !== null) propose(letter.accepted, sender);
    if (supportsProposal(letter)) {
      slot.promisers |= sender;
      slot.mayPromise |= sender;
    }
    if (!isAcceptor(seat)) slot.own = true;
  }
  for (const vote of votes ?? []) propose(vote, home);

  // A general can vote only for an accept that was sent to it, and for nothing that its report leaves out.
  const excluded = new Map(slots.map((slot) => [slot, slot.own ? everyone : 0]));
  for (const letter of letters) {
    const slot = letter.kind === 'accept' ? byNumber.get(letter.n) : undefined;
    if (slot?.own) excluded.set(slot, (excluded.get(slot) ?? 0) & ~armyBit(armyOf(letter.to)));
  }
  for (const letter of letters) {
    if (letter.kind !== 'promise') continue;
    for (const slot of slots) {
      if (slot.n <= (letter.accepted?.n ?? 0) || slot.n >= letter.n) continue;
      excluded.set(slot, (excluded.get(slot) ?? 0) | armyBit(armyOf(letter.from)));
    }
  }
  for (const [slot, generals] of excluded) slot.mayVote &= ~generals;

  const consistent =
    conflicts.length === 0 &&
    [...excluded].every(([slot, generals]) => (slot.voters & generals) === 0) &&
    letters.every((letter) => letter.kind !== 'promise' || (letter.accepted?.n ?? 0) <= letter.n) &&
    slots.every(({ own, n, value }) => !own || value === null || promisesAllow(position, { n, value }));
  return { armies, slots, consistent };
}

/** The numbers in the position, a few from each gap between them, and one above them all. */
export function numbersToSearch({ letters, votes }: PaxosSeatPosition): readonly number[] {
  const seen = new Set(votes?.map(({ n }) => n));
  for (const letter of letters) {
    if (letter.kind !== 'announce') seen.add(letter.n);
    if (letter.kind === 'promise' && letter.accepted !== null) seen.add(letter.accepted.n);
    if (letter.kind === 'reject' && letter.promised > 0) seen.add(letter.promised);
  }
  const numbers: number[] = [];
  let last = 0;
  for (const n of [...seen].sort((a, b) => a - b)) {
    for (let unseen = last + 1; unseen < n && unseen <= last + GAP; unseen += 1) numbers.push(unseen);
    numbers.push((last = n));
  }
  return [...numbers, last + 1];
}

/** A late promise may report a vote under its own number. The proposal cannot have relied on such a promise. */
function supportsProposal(letter: Letter): letter is PromiseLetter {
  return letter.kind === 'promise' && letter.accepted?.n !== letter.n;
}

function promisesAllow({ armies, letters }: PaxosSeatPosition, { n, value }: Pair): boolean {
  const reports = new Map<number, Pair | null>();
  for (const letter of letters) {
    if (supportsProposal(letter) && letter.n === n) reports.set(armyOf(letter.from), letter.accepted);
  }
  return allowsValue(valuesAllowedBy(reports, quorumOf(armies)), value);
}

export function assuming({ armies, slots }: PartialGame, n: number, change: Partial<BallotConstraints>): PartialGame {
  return { armies, slots: slots.map((slot) => (slot.n === n ? { ...slot, ...change } : slot)) };
}

/** A rule-abiding completion of the partial game, or null. With `undecided`, nothing may be chosen. */
export function findGame(
  outline: PartialGame,
  undecided = false,
  maxSteps = MAX_STEPS,
): WitnessGame | null | 'gave-up' {
  const quorum = quorumOf(outline.armies);
  const tried = new Set<string>();

  function search(current: PartialGame): WitnessGame | null {
    const { slots } = current;
    const key = slots.map(({ value, voters }) => `${voters}${value ?? ''}`).join();
    if (tried.has(key) || tried.size > maxSteps) return null;
    tried.add(key);
    if (undecided && slots.some(({ voters }) => bitCount(voters) >= quorum)) return null;

    let fewest: readonly PartialGame[] | null = null;
    for (const [index, { own, value }] of slots.entries()) {
      if (own || value === null || quorumFor(current, index, value) !== 0) continue;
      const options = repairs(current, index, value);
      if (fewest === null || options.length < fewest.length) fewest = options;
      if (options.length === 0) break;
    }
    if (fewest === null) return witnessOf(current);
    for (const repaired of fewest) {
      const game = search(repaired);
      if (game !== null) return game;
    }
    return null;
  }

  return search(outline) ?? (tried.size > maxSteps ? 'gave-up' : null);
}

/**
 * Walks down from a slot. Yields each lower slot, and finally null, with the generals that may promise and have cast
 * no vote in between, for as long as they are a quorum.
 */
function* below({ armies, slots }: PartialGame, index: number): Generator<[BallotConstraints | null, number, number]> {
  let silent = slots[index]?.mayPromise ?? 0;
  for (let lower = index - 1; lower >= -1 && bitCount(silent) >= quorumOf(armies); lower -= 1) {
    const slot = slots[lower] ?? null;
    yield [slot, silent, lower];
    silent &= ~(slot?.voters ?? 0);
  }
}

/** A quorum whose reports allow the value in this slot, or 0. */
function quorumFor(outline: PartialGame, index: number, value: string): number {
  for (const [slot, silent] of below(outline, index)) {
    if (slot === null || (slot.value === value && (slot.voters & silent) !== 0)) {
      const reporters = silent & (slot?.voters ?? 0);
      const { promisers = 0, voters = 0 } = outline.slots[index] ?? {};
      return quorumAmong(outline.armies, [reporters & -reporters, promisers & silent, voters & silent, silent]);
    }
  }
  return 0;
}

/** Takes generals from each group in turn until they are a quorum. */
export function quorumAmong(armies: number, groups: readonly number[]): number {
  let members = 0;
  for (const army of groups.flatMap((group) => armiesIn(group, armies))) {
    if (bitCount(members) < quorumOf(armies)) members |= armyBit(army);
  }
  return members;
}

/** Every way to justify a proposal with one more hidden vote, lowest number first. */
function repairs(outline: PartialGame, index: number, value: string): readonly PartialGame[] {
  const { armies, slots } = outline;
  // Whether the value could be proposed in a slot at all, ignoring the harm that hidden votes do to other proposals.
  const reachable = new Map<number, boolean>();
  const canCarry = (slot: BallotConstraints, at: number): boolean => {
    if (slot.value !== null || slot.own) return slot.value === value;
    let found = reachable.get(at);
    if (found === undefined) {
      found = [...below(outline, at)]
        .reverse()
        .some(
          ([lower, silent, i]) =>
            lower === null || ((silent & (lower.voters | lower.mayVote)) !== 0 && canCarry(lower, i)),
        );
      reachable.set(at, found);
    }
    return found;
  };
  // Generals with the same past are interchangeable, so one of them is enough.
  const pasts = armiesOf(armies).map((army) =>
    slots.map((slot) => [slot.voters, slot.mayVote, slot.mayPromise].map((mask) => mask & armyBit(army) && 1)).join(),
  );
  const distinct = armiesOf(armies).filter((army) => pasts.indexOf(pasts[army - 1] ?? '') === army - 1);

  return [...below(outline, index)].reverse().flatMap(([slot, silent, at]) => {
    if (slot === null || !canCarry(slot, at)) return [];
    return distinct
      .filter((army) => (silent & slot.mayVote & armyBit(army)) !== 0)
      .map((army) => assuming(outline, slot.n, { value, voters: slot.voters | armyBit(army) }));
  });
}

function witnessOf(outline: PartialGame): WitnessGame {
  const { armies, slots } = outline;
  return slots.flatMap(({ n, own, value, voters, promisers, future }, index) => {
    if (value === null && promisers === 0) return [];
    const quorum = own || value === null ? 0 : quorumFor(outline, index, value);
    return [{ n, promised: armiesIn(promisers | quorum, armies), value, accepted: armiesIn(voters, armies), future }];
  });
}
