/** The match in which a room's players take turns to command the red army. */
import type { Seat } from '../../game/seats.ts';
import type { Member } from '../events.ts';
import { runningMatch, stillToCommand, withLeaver, withTurn, type Match, type TurnResult } from '../match.ts';
import type { RoomPart } from './base.ts';
import type { RoomWithBattles } from './battles.ts';
import { playersIn, seatOf, sightsIn } from './members.ts';

export interface RoomWithMatch extends RoomWithBattles {
  /** The match to which the last finished game belonged. */
  readonly match?: Match | undefined;
  /** With `versus`: the seat that the red army's commander gave up. */
  readonly redsSeat?: Seat | undefined;
}

export const matchPart: RoomPart<RoomWithMatch> = {
  commanded: (room, { member }) => (room.settings.versus ? { redsSeat: seatOf(room, member) ?? undefined } : {}),
  over(room, { turn }) {
    if (turn === undefined) return room.match ? { match: undefined } : {};
    return { match: endedIfComplete(matchAfter(room, turn), playersIn(room)) };
  },
  'match-ended': ({ match }, { by }) => ({ match: match && { ...match, isOver: true, ...(by && { endedBy: by }) } }),
  stood: (room, { member }) => (room.match ? { match: withoutPlayer(room, room.match, member) } : {}),
  left(room, { member, forfeits }) {
    const match = forfeits ? { entrants: [...room.members.keys()], ...runningMatch(room.match) } : room.match;
    return match ? { match: withoutPlayer(room, withLeaver(match, member), member) } : {};
  },
};

/** Those who have left, but whose names the room keeps until its next game, because a match's result shows them. */
export const leaversInResult = ({ phase, match }: RoomWithMatch): readonly Member[] =>
  phase === 'over' ? (match?.leftAfterEnd ?? []) : [];

/** A commander who stands down during the game has still had their turn. */
function matchAfter(room: RoomWithMatch, turn: TurnResult): Match {
  const commander = [...sightsIn(room)].find(([, sight]) => sight === 'red')?.[0] ?? null;
  return withTurn(
    runningMatch(room.match),
    { ...turn, commander, session: room.session ?? '' },
    room.predictions ?? [],
  );
}

/** During a game, the match goes on whoever goes, because that game's turn still belongs to it. */
function withoutPlayer(room: RoomWithMatch, match: Match, member: Member): Match {
  const others = playersIn(room).filter((player) => player !== member);
  return room.phase === 'playing' ? match : endedIfComplete(match, others);
}

/** Ends the match once no player is owed a turn, so that somebody who comes later waits for the rematch. */
function endedIfComplete(match: Match, players: readonly Member[]): Match {
  return stillToCommand(match, players).length > 0 ? match : { ...match, isOver: true };
}
