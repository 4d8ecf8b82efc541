/**
 * A match among friends (ADR 62). Everyone commands the red army for one turn, and whoever holds the armies back longest wins.
 * A turn that a defender spoils is played again, and that defender can't finish above its commander.
 */

/** A member's pseudonym. */
type Member = string;

/** A larger group would wait too long. Those who miss their turn go first in the rematch. */
export const MAX_TURNS = 6;

/** How a commander's turn went. A game names its players by seat, and a room by member. */
export interface TurnResult<Player = Member> {
  /** How long the armies were held back, less `wasted`. */
  readonly seconds: number;
  /** The seconds that were lost to the defenders' own delays, and don't count for the commander. */
  readonly wasted: number;
  readonly movesLeft: number;
  /** The game's deadline, in milliseconds. */
  readonly ends: number;
  /** The time that was chosen first, against which the generals' guesses are marked. */
  readonly chosen: string | null;
  /** The game was stopped before it had a result. */
  readonly stopped?: true;
  readonly foul?: Foul<Player>;
}

/** A defender broke a rule, or ran down the clock. */
export interface Foul<Player = Member> {
  readonly by: Player;
  readonly kind: 'rule' | 'stall';
}

export interface Turn extends TurnResult {
  /** Null if the commander left during the game. */
  readonly commander: Member | null;
  readonly session: string;
  /** False if the turn is to be played again, or its commander wasn't owed one. */
  readonly counts: boolean;
}

export interface Guesses {
  readonly right: number;
  readonly made: number;
}

export interface Match {
  /** In order of play, including those that didn't count. */
  readonly turns: readonly Turn[];
  readonly guesses: Readonly<Record<Member, Guesses>>;
  readonly isOver: boolean;
  /** The host who ended it early. */
  readonly endedBy?: Member;
  /**
   * Once somebody has left the running match, only these members can still get a turn. A room can't tell a newcomer from a
   * player who has come back for a second one.
   */
  readonly entrants?: readonly Member[];
  /** Those whom the result names, and who have left the room since the match ended. They keep their places. */
  readonly leftAfterEnd?: readonly Member[];
}

export const NEW_MATCH: Match = { turns: [], guesses: {}, isOver: false };

/** The match to which the next turn belongs. */
export const runningMatch = (match: Match | undefined): Match => (match?.isOver === false ? match : NEW_MATCH);

const turnOf = ({ turns }: Match, member: Member | null): Turn | undefined =>
  turns.find(({ commander, counts }) => counts && commander === member);

const isOwedTurn = (match: Match, member: Member): boolean =>
  turnOf(match, member) === undefined && match.entrants?.includes(member) !== false;

/** Those of these players who are still owed a turn, in the same order. */
export function stillToCommand(match: Match, players: readonly Member[]): readonly Member[] {
  const left = match.isOver ? 0 : MAX_TURNS - match.turns.filter(({ counts }) => counts).length;
  return players.filter((player) => isOwedTurn(match, player)).slice(0, left);
}

export function withTurn(
  match: Match,
  played: Omit<Turn, 'counts'>,
  predictions: readonly { readonly member: Member; readonly value: string; readonly stands: boolean }[],
): Match {
  const { commander, stopped, foul, chosen } = played;
  // A turn is repeated for stalling only once, so that slow defenders can still finish a match.
  const wasStalled = match.turns.some((turn) => turn.commander === commander && turn.foul?.kind === 'stall');
  const isFair = foul === undefined || (foul.kind === 'stall' && wasStalled);
  const counts = commander !== null && !stopped && isFair && isOwedTurn(match, commander);
  const guesses = { ...match.guesses };
  for (const { member, value, stands } of counts ? predictions : []) {
    const { right = 0, made = 0 } = guesses[member] ?? {};
    guesses[member] = { right: right + Number(stands === (value === chosen)), made: made + 1 };
  }
  // Of the turns that didn't count, only the last and one for each foul are needed, so restarts can't grow the room.
  const isRepeated = (turn: Turn): boolean =>
    turn.commander === commander && turn.foul?.by === foul?.by && turn.foul?.kind === foul?.kind;
  const earlier = match.turns.filter((turn) => turn.counts || (turn.foul !== undefined && !isRepeated(turn)));
  return { ...match, turns: [...earlier, { ...played, counts }], guesses };
}

/** Leaving a running match forfeits it, but nobody's leaving changes a final result. */
export function withLeaver(match: Match, member: Member): Match {
  const isNamed =
    member in match.guesses || match.turns.some(({ commander, foul }) => [commander, foul?.by].includes(member));
  return match.isOver && isNamed ? { ...match, leftAfterEnd: [...(match.leftAfterEnd ?? []), member] } : match;
}

const isRanked = (match: Match, member: Member, isInRoom: (member: Member) => boolean): boolean =>
  isInRoom(member) || match.leftAfterEnd?.includes(member) === true;

export interface Rung extends Pick<Turn, 'session' | 'seconds' | 'movesLeft'> {
  readonly member: Member;
  /** From 1. Those who tie share a place. */
  readonly place: number;
  /** The commander whose turn this member spoilt, if that has cost them places. */
  readonly below?: Member;
}

type Mark = Pick<Rung, 'seconds' | 'movesLeft' | 'below'>;

/** The longer time comes first, and then the turn that took fewer moves. */
const byMark = (a: Mark, b: Mark): number =>
  b.seconds - a.seconds || b.movesLeft - a.movesLeft || Number('below' in a) - Number('below' in b);

/**
 * The turn that gives a member their time. If the host ended the match before a turn could be played again, that turn stands as
 * far as it got, so that ending a match doesn't get rid of a rival.
 */
function rankedTurnOf(match: Match, member: Member): Turn | undefined {
  if (match.endedBy === undefined || !isOwedTurn(match, member)) return turnOf(match, member);
  return match.turns.filter(({ commander }) => commander === member).toSorted(byMark)[0];
}

/** The defender who spoilt a turn, or the host who stopped it and then ended the match. */
const spoilerOf = ({ endedBy }: Match, { commander, foul, stopped }: Turn): Member | undefined =>
  foul?.by ?? (stopped && endedBy !== commander ? endedBy : undefined);

/** Ranks the commanders, the best first, without those who left before the match ended. */
export function ladderOf(match: Match, isInRoom: (member: Member) => boolean): readonly Rung[] {
  const turns = match.turns.flatMap((turn) => {
    const { commander: member, session, seconds, movesLeft } = turn;
    const isOnLadder = member !== null && rankedTurnOf(match, member) === turn && isRanked(match, member, isInRoom);
    return isOnLadder ? [{ member, session, seconds, movesLeft }] : [];
  });
  const marked = turns.map((turn) => {
    const wronged = turns.filter(({ member }) =>
      match.turns.some((other) => other.commander === member && spoilerOf(match, other) === turn.member),
    );
    const limits = wronged.map(({ member, seconds, movesLeft }) => ({ seconds, movesLeft, below: member }));
    const mark = [turn, ...limits].reduce<Mark>((worst, one) => (byMark(one, worst) > 0 ? one : worst), turn);
    return { turn, mark };
  });
  return marked
    .toSorted((a, b) => byMark(a.mark, b.mark))
    .map(({ turn, mark }) => ({
      ...turn,
      place: 1 + marked.filter((other) => byMark(other.mark, mark) < 0).length,
      ...(mark.below !== undefined && { below: mark.below }),
    }));
}

/** The members with the most right guesses, and of those the fewest wrong ones. Null unless somebody guessed right. */
export function bestGuessers(
  match: Match,
  isInRoom: (member: Member) => boolean,
): (Guesses & { readonly members: readonly Member[] }) | null {
  const ranked = Object.entries(match.guesses)
    .filter(([member, { right }]) => right > 0 && isRanked(match, member, isInRoom))
    .sort(([, a], [, b]) => b.right - a.right || a.made - b.made);
  const best = ranked[0]?.[1];
  if (best === undefined) return null;
  const tied = ranked.filter(([, { right, made }]) => right === best.right && made === best.made);
  return { ...best, members: tied.map(([member]) => member) };
}
