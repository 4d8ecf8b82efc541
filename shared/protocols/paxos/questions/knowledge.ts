/**
 * What a seat can tell from its own letters (SPEC.md, "Answer keys"). The answer is yes if a statement holds in every
 * rule-abiding game that fits the letters, and no if it holds in none. If no such game exists, because somebody broke a
 * rule, the letters are taken at face value.
 */
import type { PlayerView } from '../play/view.ts';
import type { Knowledge } from '../knowledge.ts';
import type { Letter, Pair } from '../letters.ts';
import { armyOf, isAcceptor, quorumOf, type Seat } from '#shared/engine/game/seats.ts';
import type { RuleSettings } from '../settings.ts';
import { addToTally, bitCount, type AcceptorTally } from '../tally.ts';
import {
  armiesIn,
  assuming,
  armyBit,
  findGame,
  numbersToSearch,
  partialGameOf,
  quorumAmong,
  type PartialGame,
} from './possible-games.ts';
import { TIMES, type PaxosSeatPosition, type Reason, type WitnessGame, type WitnessPair } from './question.ts';
import type { YesNoUnknown } from '#shared/learning/questions/candidates.ts';

export interface Conclusion {
  readonly verdict: YesNoUnknown;
  readonly reason: Reason;
  /** Null unless the verdict is "unknown" and a rule-abiding game fits the position. */
  readonly witnesses: WitnessPair | null;
}

export function positionFromView({ header, seat, sent, received, knowledge, notebook }: PlayerView): PaxosSeatPosition {
  const letters = [
    ...sent.map((letter, i) => ({ letter, order: i + 0.5 })),
    ...[...received.values()].map(({ letter, after }) => ({ letter, order: after })),
  ]
    .sort((a, b) => a.order - b.order)
    .map(({ letter }) => letter);
  return { ...positionFromLetters(header, seat, letters, knowledge), notebook: isAcceptor(seat) ? notebook : null };
}

/** `letters` are those that the seat sent or received. */
export function positionFromLetters(
  { armies, tent }: RuleSettings,
  seat: Seat,
  letters: readonly Letter[],
  { evidence }: Knowledge,
): PaxosSeatPosition {
  const votes = [...evidence].flatMap(([n, values]) =>
    [...values].filter(([, voters]) => (voters & armyBit(armyOf(seat))) !== 0).map(([value]) => ({ n, value })),
  );
  return {
    armies,
    seat,
    letters,
    votes: isAcceptor(seat) || tent === 'shared' ? votes : null,
    notebook: null,
  };
}

export function deduceIsChosen(position: PaxosSeatPosition): Conclusion {
  const proof = proofIn(position);
  if (proof !== null) return certain('yes', proof);
  const { armies, votes } = position;
  if (votes?.length === 0 && quorumOf(armies) === armies) return certain('no', { code: 'needs-you' });

  const [best] = votesSeen(position);
  const reason: Reason = best === undefined ? { code: 'no-votes-seen' } : { code: 'too-few', ...best };
  const outline = fittingOutline(position);
  if (outline === null) return { verdict: 'unknown', reason, witnesses: null };
  const values = timesNamed(position);
  const no = findGame(outline, true);
  if (no === null) return certain('yes', { code: 'implied', values });
  return unknown(reason, gameChoosing(position, outline, [...values, unnamedTime(values)]), no);
}

/** Can a time that none of the letters names be chosen? One that is already chosen counts. */
export function deduceIsOpen(position: PaxosSeatPosition): Conclusion {
  const values = timesNamed(position);
  if (values.length === 0) return certain('yes', { code: 'no-time-named' });
  const proof = proofIn(position);
  if (proof !== null) return certain('no', proof);

  const { armies } = position;
  const seen = votesSeen(position);
  const generals = [...new Set(seen.flatMap((vote) => vote.generals))].sort((a, b) => a - b);
  const blocked = armies - generals.length < quorumOf(armies);
  const closed = certain(
    'no',
    blocked
      ? { code: 'closed', generals, values: [...new Set(seen.map(({ pair }) => pair.value))].sort() }
      : { code: 'implied', values },
  );
  const reason: Reason = { code: 'maybe-open', values };
  const outline = fittingOutline(position);
  if (outline === null) return blocked ? closed : { verdict: 'unknown', reason, witnesses: null };

  const yes = findGame(proposing(outline, unnamedTime(values)));
  if (yes === null) return closed;
  return unknown(reason, yes === 'gave-up' ? yes : withLastAccepted(yes), gameChoosing(position, outline, values));
}

/** `timesLeft` runs while a game is being played, so its searches give up early. */
const QUICK_STEPS = 25;

/**
 * The times that can still be chosen, or null if the seat cannot rule out a new one. `chosen`: one of them must have
 * been chosen already. It is a quick form of `deduceIsChosen` and `deduceIsOpen` that builds no witnesses.
 */
export function timesLeft(
  position: PaxosSeatPosition,
): { readonly values: readonly string[]; readonly chosen: boolean } | null {
  const proof = proofIn(position);
  if (proof?.code === 'proven') return { values: [proof.pair.value], chosen: true };
  if (proof?.code === 'announced') return { values: [proof.value], chosen: true };
  const { armies } = position;
  const named = timesNamed(position);
  if (named.length === 0) return null;
  const voters = new Set(votesSeen(position).flatMap(({ generals }) => generals));
  const blocked = armies - voters.size < quorumOf(armies);
  const outline = fittingOutline(position, QUICK_STEPS);
  if (outline === null) return blocked ? { values: named, chosen: false } : null;

  const mayBeProposed = (value: string): boolean => findGame(proposing(outline, value), false, QUICK_STEPS) !== null;
  if (!blocked && mayBeProposed(unnamedTime(named))) return null;
  return { values: named.filter(mayBeProposed), chosen: findGame(outline, true, QUICK_STEPS) === null };
}

/** The partial game, assuming that `value` is proposed next, under a new highest number. */
export function proposing(outline: PartialGame, value: string): PartialGame {
  const everyone = (1 << outline.armies) - 1;
  return assuming(outline, outline.slots.at(-1)?.n ?? 0, { value, mayPromise: everyone, future: true });
}

/** Has this general accepted a proposal that the position contains? */
export function deduceHasAccepted(position: PaxosSeatPosition, army: number, pair: Pair): Conclusion {
  const outline = partialGameOf(position);
  const { voters = 0, mayVote = 0 } = outline.slots.find(({ n }) => n === pair.n) ?? {};
  const general = armyBit(army);
  const no = (voters & general) === 0 ? findGame(assuming(outline, pair.n, { mayVote: mayVote & ~general })) : null;
  if (no === null) return certain('yes', { code: 'vote-seen', army, pair });
  const yes = (mayVote & general) === 0 ? null : findGame(assuming(outline, pair.n, { voters: voters | general }));
  if (yes === null) return certain('no', { code: 'vote-excluded', army, pair });
  return unknown({ code: 'vote-unseen', army, pair }, yes, no);
}

function certain(verdict: YesNoUnknown, reason: Reason): Conclusion {
  return { verdict, reason, witnesses: null };
}

function unknown(reason: Reason, yes: ReturnType<typeof findGame>, no: ReturnType<typeof findGame>): Conclusion {
  return { verdict: 'unknown', reason, witnesses: isGame(yes) && isGame(no) ? [yes, no] : null };
}

export const isGame = (found: ReturnType<typeof findGame>): found is WitnessGame =>
  found !== null && found !== 'gave-up';

/** Null if no rule-abiding game fits the position, or if it is too large to search. */
export function fittingOutline(position: PaxosSeatPosition, maxSteps?: number): PartialGame | null {
  if (!isSearchable(position)) return null;
  const outline = partialGameOf(position);
  return outline.consistent && isGame(findGame(outline, false, maxSteps)) ? outline : null;
}

/** The cost of one search step grows quickly with the numbers in play. */
const MAX_NUMBERS = 64;

export function isSearchable(position: PaxosSeatPosition): boolean {
  return numbersToSearch(position).length <= MAX_NUMBERS;
}

/** A game in which one of the values is chosen: under a number that the seat knows if possible, or under a new one. */
export function gameChoosing(
  { letters }: PaxosSeatPosition,
  outline: PartialGame,
  values: readonly string[],
): WitnessGame | null {
  const { armies, slots } = outline;
  for (const { n, value, voters, mayVote, promisers } of [...slots].reverse()) {
    if (value === null) continue;
    // A general may reject a copy of a letter that it once accepted, but that would make a confusing example.
    const willing = letters.reduce(
      (mask, letter) => (letter.kind === 'reject' && letter.n === n ? mask & ~armyBit(armyOf(letter.from)) : mask),
      mayVote,
    );
    const majority = quorumAmong(armies, [voters, willing & promisers, willing]);
    const game = bitCount(majority) < quorumOf(armies) ? null : findGame(assuming(outline, n, { voters: majority }));
    if (isGame(game)) return game;
  }
  const { n = 0, mayVote = 0 } = slots.at(-1) ?? {};
  const voters = quorumAmong(armies, [mayVote]);
  for (const value of bitCount(voters) < quorumOf(armies) ? [] : values) {
    const game = findGame(assuming(outline, n, { value, voters }));
    if (isGame(game)) return game;
  }
  return null;
}

export function withLastAccepted(game: WitnessGame): WitnessGame {
  return game.map((ballot) => (ballot.future ? { ...ballot, accepted: ballot.promised } : ballot));
}

/** The votes that the position shows, by proposal: the most votes first, and then the highest number. */
export function votesSeen(position: PaxosSeatPosition): readonly { pair: Pair; generals: readonly number[] }[] {
  const { armies, seat, letters, votes } = position;
  const tally: AcceptorTally = new Map();
  for (const vote of votes ?? []) addToTally(tally, vote, armyOf(seat), quorumOf(armies));
  for (const letter of letters) {
    const vote = letter.kind === 'accepted' ? letter : letter.kind === 'promise' ? letter.accepted : null;
    if (vote !== null) addToTally(tally, vote, armyOf(letter.from), quorumOf(armies));
  }
  return [...tally]
    .flatMap(([n, values]) =>
      [...values].map(([value, voters]) => ({ pair: { n, value }, generals: armiesIn(voters, armies) })),
    )
    .sort((a, b) => b.generals.length - a.generals.length || b.pair.n - a.pair.n);
}

/** Direct proof that a time is chosen: the votes of a quorum, or somebody else's announcement. */
function proofIn(position: PaxosSeatPosition): Reason | null {
  const [best] = votesSeen(position);
  if (best !== undefined && best.generals.length >= quorumOf(position.armies)) return { code: 'proven', ...best };
  for (const letter of position.letters) {
    if (letter.kind === 'announce' && letter.from !== position.seat) {
      return { code: 'announced', by: letter.from, value: letter.value };
    }
  }
  return null;
}

export function timesNamed({ letters, votes }: PaxosSeatPosition): readonly string[] {
  const named = letters.flatMap((letter) => {
    if (letter.kind === 'promise') return letter.accepted === null ? [] : [letter.accepted.value];
    return 'value' in letter ? [letter.value] : [];
  });
  return [...new Set([...named, ...(votes ?? []).map(({ value }) => value)])].sort();
}

export function unnamedTime(named: readonly string[]): string {
  let time: string | undefined = TIMES.findLast((value) => !named.includes(value));
  for (let minute = 0; time === undefined || named.includes(time); minute += 1) {
    time = `${10 + Math.floor(minute / 60)}:${String(minute % 60).padStart(2, '0')}`;
  }
  return time;
}
