/**
 * An oracle for keys about knowledge that shares no code with the solver. It visits every interleaving of Paxos.tla's
 * actions for three acceptors that does not contradict a position, and asks the referee what is true in those that fit.
 */
import { castVote, recordGrant, newAcceptorState } from '#shared/protocols/paxos/acceptor-state.ts';
import { choosableValues } from '#shared/protocols/paxos/choosable.ts';
import type { Pair } from '#shared/protocols/paxos/letters.ts';
import { armyOf, isAcceptor } from '#shared/engine/game/seats.ts';
import type { PaxosSeatPosition } from '#shared/protocols/paxos/questions/question.ts';
import type { YesNoUnknown } from '#shared/learning/questions/candidates.ts';

const ARMIES = [1, 2, 3];
const QUORUMS = [
  [1, 2],
  [1, 3],
  [2, 3],
];

/** A message of Paxos.tla. 1a is left out, because it can always be sent. */
type Message = `1b ${number} ${number}` | `2a ${number} ${string}` | `2b ${number} ${number}`;

/** What has been sent under each number, by index. `promised` and `voted` have bit i set for army i. */
export type World = readonly { readonly n: number; value: string | null; promised: number; voted: number }[];
export type Statement = (world: World) => boolean;

const has = (mask: number, army: number): boolean => (mask & (1 << army)) !== 0;

function lastVote(world: World, army: number, below: number): Pair | null {
  const ballot = world.findLast(({ n, voted }) => n < below && has(voted, army));
  return ballot === undefined ? null : { n: ballot.n, value: ballot.value ?? '' };
}

export const someTimeIsChosen: Statement = (world) =>
  world.some(({ voted }) => QUORUMS.some((quorum) => quorum.every((army) => has(voted, army))));

export const hasVoted =
  (army: number, number: number): Statement =>
  (world) =>
    world.some(({ n, voted }) => n === number && has(voted, army));

export const newTimeIsChoosable =
  (named: readonly string[]): Statement =>
  (world) => {
    const acceptors = ARMIES.map((army) => {
      const acceptor = newAcceptorState();
      for (const { n, value, promised, voted } of world) {
        if (has(promised, army)) recordGrant(acceptor, n, 'P1');
        if (has(voted, army)) castVote(acceptor, { n, value: value ?? '' }, 'P1');
      }
      return acceptor;
    });
    const rounds = world.map(({ n, value, promised }) => ({
      n,
      accepts: new Set(value === null ? [] : [value]),
      promises: new Map(ARMIES.filter((army) => has(promised, army)).map((army) => [army, lastVote(world, army, n)])),
    }));
    const { open, values } = choosableValues(rounds, acceptors, 2);
    return open || [...values].some((value) => !named.includes(value));
  };

/** The numbers and values that a position uses, in order. */
export function labelsIn({ letters, votes }: PaxosSeatPosition): { numbers: number[]; values: string[] } {
  const pairs = [...(votes ?? []), ...letters, ...letters.flatMap((one) => ('accepted' in one && one.accepted) || [])];
  const promised = letters.flatMap((letter) => (letter.kind === 'reject' ? [letter.promised] : []));
  return {
    numbers: [...new Set([...pairs.flatMap((pair) => ('n' in pair ? [pair.n] : [])), ...promised])].sort(
      (a, b) => a - b,
    ),
    values: [...new Set(pairs.flatMap((pair) => ('value' in pair ? [pair.value] : [])))],
  };
}

/** The messages that must have been sent, the reports that they carried, and the numbers that the seat owns. */
function evidenceIn({ seat, letters, votes }: PaxosSeatPosition) {
  const sent = new Set<Message>();
  const reports = new Map<Message, number>();
  const vote = (army: number, { n, value }: Pair) => sent.add(`2a ${n} ${value}`).add(`2b ${n} ${army}`);
  for (const pair of votes ?? []) vote(armyOf(seat), pair);
  for (const letter of letters) {
    const army = armyOf(letter.from);
    if (letter.kind === 'accept') sent.add(`2a ${letter.n} ${letter.value}`);
    if (letter.kind === 'accepted') vote(army, letter);
    if (letter.kind !== 'promise') continue;
    if (letter.accepted !== null) vote(army, letter.accepted);
    if (letter.accepted?.n === letter.n) continue;
    sent.add(`1b ${letter.n} ${army}`);
    reports.set(`1b ${letter.n} ${army}`, letter.accepted?.n ?? 0);
  }
  const owned = new Set(letters.flatMap((letter) => (!isAcceptor(seat) && 'n' in letter ? [letter.n] : [])));
  return { sent, reports, owned };
}

/** Calls `visit` for each state that fits the position, until it returns true. */
function explore(
  position: PaxosSeatPosition,
  numbers: readonly number[],
  values: readonly string[],
  visit: Statement,
): void {
  const { seat, letters, votes } = position;
  const { sent, reports, owned } = evidenceIn(position);
  const maskOf = (holds: (army: number) => boolean): number =>
    ARMIES.filter(holds).reduce((all, army) => all | (1 << army), 0);
  const world: World = numbers.map((n) => ({ n, value: null, promised: 0, voted: 0 }));
  const limits = world.map((ballot) => {
    const { n } = ballot;
    const wrote = (kind: string, army: number): boolean =>
      !owned.has(n) || letters.some((one) => one.kind === kind && 'n' in one && one.n === n && one.to === `A${army}`);
    const seen = values.filter((value) => sent.has(`2a ${n} ${value}`));
    return {
      ballot,
      mustPropose: seen.length > 0,
      values: seen.length > 0 || owned.has(n) ? seen : values,
      mustPromise: maskOf((army) => sent.has(`1b ${n} ${army}`)),
      mustVote: maskOf((army) => sent.has(`2b ${n} ${army}`)),
      mustGrant: maskOf((army) =>
        letters.some((one) => one.kind === 'reject' && one.promised === n && one.from === `A${army}`),
      ),
      mayPromise: maskOf((army) => (seat === `A${army}` ? sent.has(`1b ${n} ${army}`) : wrote('prepare', army))),
      mayVote: maskOf((army) =>
        votes !== null && army === armyOf(seat) ? sent.has(`2b ${n} ${army}`) : wrote('accept', army),
      ),
      reports: new Map(ARMIES.map((army) => [army, reports.get(`1b ${n} ${army}`)])),
    };
  });
  const descending = limits.toReversed();
  const visited = new Set<number>();

  const isSafe = (n: number, promised: number, value: string): boolean =>
    QUORUMS.some((quorum) => {
      if (!quorum.every((army) => has(promised, army))) return false;
      const [highest] = quorum.flatMap((army) => lastVote(world, army, n) ?? []).sort((a, b) => b.n - a.n);
      return highest === undefined || highest.value === value;
    });

  function attempt<Field extends keyof World[number]>(
    ballot: World[number],
    field: Field,
    next: World[number][Field],
  ): boolean {
    const before = ballot[field];
    ballot[field] = next;
    const done = step();
    ballot[field] = before;
    return done;
  }

  function step(): boolean {
    let code = 0;
    let fits = true;
    // The acceptors that have acted under a higher number. They can no longer send what is missing under this one.
    let gone = 0;
    for (const { ballot, mustPropose, mustPromise, mustVote, mustGrant } of descending) {
      const { value, promised, voted } = ballot;
      const missing = (mustPromise & ~promised) | (mustVote & ~voted) | (mustGrant & ~(promised | voted));
      if ((missing & gone) !== 0) return false;
      fits &&= missing === 0 && (value !== null || !mustPropose);
      gone |= promised | voted;
      code = code * 512 + (value === null ? 0 : values.indexOf(value) + 1) * 64 + promised * 4 + voted / 2;
    }
    if (visited.has(code)) return false;
    visited.add(code);
    if (fits && visit(world)) return true;

    let higher = 0;
    for (const may of descending) {
      const { ballot } = may;
      const { n, value, promised, voted } = ballot;
      for (const army of ARMIES) {
        if (has(higher | voted, army)) continue;
        if (value !== null && has(may.mayVote, army) && attempt(ballot, 'voted', voted | (1 << army))) return true;
        if (!has(may.mayPromise & ~promised, army)) continue;
        const report = may.reports.get(army);
        if (report !== undefined && report !== (lastVote(world, army, n)?.n ?? 0)) continue;
        if (attempt(ballot, 'promised', promised | (1 << army))) return true;
      }
      if (value === null && may.values.some((next) => isSafe(n, promised, next) && attempt(ballot, 'value', next)))
        return true;
      higher |= promised | voted;
    }
    return false;
  }

  step();
}

/**
 * What the seat can tell about a statement. The search has one more value than the position, and one more number,
 * which it places above the others and in each gap in turn.
 */
export function searchVerdict(
  position: PaxosSeatPosition,
  holds: Statement,
  { extraNumber = true, extraValue = true } = {},
): YesNoUnknown | 'no-game' {
  const { numbers, values } = labelsIn(position);
  const unused = [0, ...numbers].map((n) => n + 1).filter((n) => !numbers.includes(n));
  const outcomes = new Set<boolean>();
  for (const extra of extraNumber ? unused.toReversed().map((n) => [n]) : [[]]) {
    const all = [...numbers, ...extra].sort((a, b) => a - b);
    explore(
      position,
      all,
      extraValue ? [...values, 'extra'] : values,
      (world) => outcomes.add(holds(world)).size === 2,
    );
    if (outcomes.size === 2) return 'unknown';
  }
  if (outcomes.size === 0) return 'no-game';
  return outcomes.has(true) ? 'yes' : 'no';
}
