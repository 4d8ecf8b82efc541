/**
 * A class's games, for Past games. These are plain requests, because entering the class would mark a student as present,
 * and count as an instructor's visit, which delays the class's expiry.
 */
import { findGame } from '../../shared/class/state/games.ts';
import { teacherWith } from '../../shared/class/state/students.ts';
import { hasMove } from '../../shared/engine/game/record.ts';
import { playedGames } from '../../shared/host/class/class-views.ts';
import { storedRecord } from '../../shared/host/room/verdict-cache.ts';
import type { PlayedGame } from '../../shared/wire/class-view.ts';
import { refused, type Refused } from '../../shared/wire/refusal.ts';
import type { ClassGame, ClassGames, ShareRequests } from '../../shared/wire/shares.ts';
import { hashOf } from '../system/random-ids.ts';
import { accessTo, viewOf, type Sharing } from './replay-links.ts';

/** A large class has thousands of games. Older ones are listed unread, and the page drops any that it can't show. */
const MOST_READ = 200;

export async function listGames(
  { code, token }: ShareRequests['shares/games'],
  sharing: Sharing,
): Promise<ClassGames | Refused> {
  const classroom = await sharing.classes.find(code);
  const who = classroom?.whoHas(hashOf(token)) ?? null;
  if (classroom === null || who === null) return refused('bad-token');
  const { state, names, team } = classroom;
  const teacher = teacherWith(state, hashOf(token));
  const isTheirs = ({ room }: PlayedGame): boolean =>
    teacher ? team.seesGamesIn(teacher, room) : [...(state.members.get(room)?.values() ?? [])].includes(who);

  async function isListed({ session }: PlayedGame): Promise<boolean> {
    await new Promise<void>((resolve) => sharing.clock.soon(resolve));
    if (teacher === null) {
      const game = await openGame({ code, token, session }, sharing);
      return !('ok' in game) && hasMove('text' in game ? game.text : JSON.stringify(game.log.events));
    }
    const text = await storedRecord(sharing.protocols, sharing.store, session);
    return text.includes('"type":"ended"') && hasMove(text);
  }

  const all = playedGames(state, names).filter((game) => !game.gone && isTheirs(game));
  const games = all.slice(0, -MOST_READ);
  // A damaged game doesn't hide the others.
  for (const game of all.slice(-MOST_READ)) if (await isListed(game).catch(() => false)) games.push(game);
  return { name: state.name ?? null, rehearsal: state.rehearsal !== null, games };
}

/** The whole record if this member may share it, and otherwise their own seat's log. */
export async function openGame(request: ShareRequests['shares/game'], sharing: Sharing): Promise<ClassGame | Refused> {
  const classroom = await sharing.classes.find(request.code);
  if (classroom === null) return refused('bad-token');
  const access = await accessTo(request, sharing, classroom.hidesReplays);
  if ('ok' in access) return access;
  const played = findGame(classroom.state, request.session);
  if (played === null) return refused('session-gone');
  const { everything, sight } = access;
  const seat = sight === 'red' ? null : sight;
  if (!everything && seat === null) return refused('record-closed');
  const view = await viewOf(request.session, everything ? null : seat, sharing);
  return 'ok' in view ? view : { ...view, room: played.room, lesson: played.lesson, place: sight };
}
