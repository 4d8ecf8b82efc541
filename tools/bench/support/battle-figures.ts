/** What a battle's record says about the experience of its players. */
import { RED_MOVES, redMoveIn } from '#shared/engine/game/commands.ts';
import { personSeated } from '#shared/engine/game/events.ts';
import { quorumOf, type Seat } from '#shared/engine/game/seats.ts';
import { analyseGame, type IndexedGame } from '#shared/protocols/paxos/account/ballots.ts';
import { featsIn, TEACHING_FEATS, type Feat } from '#shared/protocols/paxos/account/feats.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import type { Letter } from '#shared/protocols/paxos/letters.ts';
import { sessionIndexOf } from '#shared/protocols/paxos/replay/session-index.ts';
import type { PlayedBattle } from './battle-table.ts';

export function lettersIn({ events }: PlayedBattle): ReadonlyMap<string, Letter> {
  const letters = events.flatMap((event): Letter | [] =>
    event.type === 'sent' ? event.letter : event.type === 'answered' ? (event.reply ?? []) : [],
  );
  return new Map(letters.map((letter) => [letter.id, letter]));
}

export const secondsOf = ({ events }: PlayedBattle): number => (events.at(-1)?.at ?? 0) / 1000;

/** How long the game went on after its commander had spent the last move, in seconds. Null if a move was left. */
export function secondsWithoutMoves(battle: PlayedBattle): number | null {
  let left = battle.header.redLimits?.moves ?? Infinity;
  for (const event of battle.events) {
    const move = redMoveIn(event);
    left -= move === null ? 0 : RED_MOVES[move];
    if (left === 0) return secondsOf(battle) - event.at / 1000;
  }
  return null;
}

/** Whether the armies' last orders name different times. */
export function isParted({ events }: PlayedBattle): boolean {
  const orders = new Map(events.flatMap((event) => (event.type === 'ordered' ? [[event.army, event.value]] : [])));
  return new Set([...orders.values()].filter((value) => value !== null)).size > 1;
}

/** For each majority of promises or acceptances that an officer got: whether a person's reply was among the first to arrive. */
export function majoritiesIn(battle: PlayedBattle): readonly boolean[] {
  const letters = lettersIn(battle);
  const quorum = quorumOf(battle.header.armies);
  const people = new Set<Seat>();
  const byPerson = new Set<string>();
  const replies = new Map<string, Map<Seat, boolean>>();
  for (const event of battle.events) {
    if (event.type === 'seated' && personSeated(event) === null) people.delete(event.seat);
    else if (event.type === 'seated') people.add(event.seat);
    if (event.type === 'answered' && event.reply !== null && people.has(event.by)) byPerson.add(event.reply.id);
    const letter = event.type === 'delivered' ? letters.get(event.letter) : undefined;
    if (letter?.kind !== 'promise' && letter?.kind !== 'accepted') continue;
    const key = `${letter.kind} ${letter.n}`;
    const earlier = replies.getOrInsert(key, new Map());
    if (earlier.size < quorum) earlier.set(letter.from, byPerson.has(letter.id));
  }
  return [...replies.values()].flatMap((first) => (first.size < quorum ? [] : [[...first.values()].includes(true)]));
}

export const gameIn = (battle: PlayedBattle): IndexedGame => analyseGame(sessionIndexOf(battle), judgeRecord(battle));

export const MOMENTS = Object.values(TEACHING_FEATS).flat();

export const featsOf = (game: IndexedGame, seat: Seat): readonly Feat['type'][] =>
  featsIn(game).flatMap((feat) => (feat.seat === seat ? feat.type : []));

export const SHORTCUTS = ['my own time', 'the later hour', 'the left button', 'never change my time'] as const;

/** The shortcuts that would have been wrong at a move of this correct player. A desk offers times in the order of the clock. */
export function refutedFor(game: IndexedGame, seat: Seat): readonly (typeof SHORTCUTS)[number][] {
  const feats = featsOf(game, seat);
  const differences = game.ballots.flatMap(({ officer, proposal, promises, gaveUp }) => {
    const times = [gaveUp, ...promises.map(({ letter }) => letter.accepted?.value)];
    return officer === seat && proposal ? times.map((time) => time?.localeCompare(proposal.value)) : [];
  });
  const isWrong = [
    feats.includes('adopted'),
    differences.includes(1),
    differences.includes(-1),
    feats.includes('replaced'),
  ];
  return SHORTCUTS.filter((_, i) => isWrong[i]);
}

/** Whether an officer followed a report of a proposal that never was chosen. */
export const followsUnchosen = ({ ballots, verdict }: IndexedGame): boolean =>
  ballots.some(({ report }) => report !== null && !verdict.chosen.some(({ n }) => n === report.letter.accepted?.n));

/** The longest time, in seconds, from a move or a letter of this seat to the next letter that reaches it, or to the end. */
export function longestSilence(battle: PlayedBattle, seat: Seat): number {
  const letters = lettersIn(battle);
  let last = 0;
  let longest = 0;
  let open = 0;
  for (const event of battle.events) {
    const letter = event.type === 'delivered' ? letters.get(event.letter) : undefined;
    const isNews = letter?.to === seat || event.type === 'ended';
    const isMove = event.type === 'sent' ? event.letter.from === seat : 'by' in event && event.by === seat;
    if (isNews && open === 0) longest = Math.max(longest, event.at - last);
    if (isNews || isMove) last = event.at;
    // A general with a letter in hand isn't waiting.
    if (isNews && (letter?.kind === 'prepare' || letter?.kind === 'accept')) open += 1;
    if (isMove && event.type === 'answered') open -= 1;
  }
  return longest / 1000;
}

/** When the first letter reaches this seat, in seconds, or the battle's length if none does. */
export function firstLetterAt(battle: PlayedBattle, seat: Seat): number {
  const letters = lettersIn(battle);
  const first = battle.events.find((event) => event.type === 'delivered' && letters.get(event.letter)?.to === seat);
  return first === undefined ? secondsOf(battle) : first.at / 1000;
}

/** What a player might learn by heart. Each rule picks one of the times that were proposed, which it gets in their order. */
const RULES: Readonly<Record<string, (times: readonly string[]) => string | undefined>> = {
  first: (times) => times[0],
  second: (times) => times[1] ?? times[0],
  last: (times) => times.at(-1),
  earliest: (times) => times.toSorted()[0],
  latest: (times) => times.toSorted().at(-1),
};

/** For each such rule, and for "the lowest number wins": whether it names this battle's chosen time. */
export function predictionsIn({ ballots, verdict }: IndexedGame): Readonly<Record<string, boolean>> {
  const proposals = ballots.flatMap(({ n, proposal }) => (proposal ? { n, ...proposal } : []));
  const times = [...new Set(proposals.toSorted((a, b) => a.seq - b.seq).map(({ value }) => value))];
  const chosen = verdict.chosen[0]?.value;
  const lowest = proposals.toSorted((a, b) => a.n - b.n)[0]?.value === chosen;
  return { lowest, ...Object.fromEntries(Object.entries(RULES).map(([name, rule]) => [name, rule(times) === chosen])) };
}
