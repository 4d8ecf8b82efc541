/** Arranges a game's moves by round, in the order of time. A move's place depends only on the moves before it. */
import { binarySearch } from '#shared/engine/diagram/binary-search.ts';
import { letterSentBy, type GameEvent } from '#shared/engine/game/events.ts';
import type { Letter } from '#shared/engine/game/message-log.ts';
import type { MoveLine } from './moves.ts';
import type { RoundId, RoundsPart } from './replay-part.ts';
import type { ReplayTrack } from './track.ts';

/** The kinds of move that add nothing to a round. `news`: a claim, an announcement or an order, which follow from one. */
export type Routine = 'copy' | 'repeat' | 'news';

export interface ListedMove {
  /** The move's number. */
  readonly index: number;
  readonly line: MoveLine;
  /** The letter that the move sends, or that something happens to. Null if it has none, or several different ones. */
  readonly letter: Letter | null;
  readonly round: RoundId | null;
  readonly opensRound: boolean;
  readonly routine: Routine | null;
}

/** Consecutive moves of one round, or of none. */
export interface MoveGroup {
  readonly round: RoundId | null;
  readonly runs: MoveRun[];
}

export interface MoveRun {
  /** The number of its first move. */
  readonly index: number;
  readonly moves: ListedMove[];
  readonly folds: boolean;
}

export const isSameRound = (a: RoundId | null, b: RoundId | null): boolean =>
  a?.officer === b?.officer && a?.n === b?.n;

/** The letter that an event concerns. An answer without a reply concerns its request. */
function letterIn(event: GameEvent, { find }: ReplayTrack): Letter | null {
  if (event.type === 'answered') return event.reply ?? find(event.re);
  return letterSentBy(event) ?? ('letter' in event && typeof event.letter === 'string' ? find(event.letter) : null);
}

/** Events that say the same again have the same key. Null for an event that is never a repetition. */
function repetitionKey(event: GameEvent, track: ReplayTrack): string | null {
  const isArrival = event.type === 'delivered' && track.log !== null;
  const letter = isArrival ? track.find(event.letter) : letterSentBy(event);
  return letter && JSON.stringify({ ...letter, id: null, re: null });
}

/** Without `rounds`, no move has a round, and only copies and repetitions are routine. */
export function listMoves(lines: readonly MoveLine[], track: ReplayTrack, rounds?: RoundsPart): readonly ListedMove[] {
  const said = new Set<string | null>();
  const begun = new Set<string>();

  function routineOf({ events }: MoveLine, letter: Letter | null): Routine | null {
    const [event] = events;
    const keys = events.map((one) => repetitionKey(one, track));
    const isRepeat = keys.every((key) => key !== null && said.has(key));
    for (const key of keys) said.add(key);
    if (event === undefined) return null;
    if (event.type === 'departed') return 'copy';
    if (isRepeat) return 'repeat';
    if (rounds === undefined) return null;
    const isAnnouncement = keys[0] !== null && letter?.kind === 'announce';
    return isAnnouncement || ['claimed', 'ordered'].includes(event.type) ? 'news' : null;
  }

  return lines.map((line, index) => {
    // A turning point between moves has no events of its own, and goes with the event that caused it.
    const cause = track.events[binarySearch(track.events, ({ seq }) => seq >= line.first)];
    const event = line.events[0] ?? (cause?.seq === line.first ? cause : undefined);
    const isMixed = line.events[1]?.type === 'delivered';
    const letter = event === undefined || isMixed ? null : letterIn(event, track);
    const round = (letter && rounds?.roundOf(letter, track.find)) ?? null;
    const key = `${round?.officer} ${round?.n}`;
    const opensRound = round !== null && !begun.has(key);
    begun.add(key);
    return { index, line, letter, round, opensRound, routine: routineOf(line, letter) };
  });
}

/** Routine moves fold, unless `matters` selects them. A new group begins at the move `branch`, where a side line does. */
export function groupMoves(
  moves: readonly ListedMove[],
  matters: (move: ListedMove) => boolean,
  branch = Infinity,
): readonly MoveGroup[] {
  const groups: MoveGroup[] = [];
  for (const move of moves) {
    const { index, round } = move;
    const folds = move.routine !== null && !move.opensRound && index < branch && !matters(move);
    const group = groups.at(-1);
    const run = group?.runs.at(-1);
    const own = { index, moves: [move], folds };
    if (group === undefined || index === branch || !isSameRound(group.round, round))
      groups.push({ round, runs: [own] });
    else if (run?.folds === folds) run.moves.push(move);
    else group.runs.push(own);
  }
  return groups;
}
