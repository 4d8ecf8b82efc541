/**
 * A class's games, for Past games. These are plain requests, because entering the class would mark a student as present,
 * and count as an instructor's visit, which delays the class's expiry.
 */
import { findClassGame, titleFieldsOf } from '#shared/class/meetings/rooms/games.ts';
import { teacherByToken } from '#shared/class/people/students.ts';
import { nameIn } from '#shared/class/people/records/records.ts';
import { personSeated, type Seated } from '#shared/engine/game/events.ts';
import type { GameHeader } from '#shared/engine/game/header.ts';
import { hasMove, timesIn } from '#shared/engine/game/record.ts';
import { gameLabelIn } from '#shared/engine/room/battle-set.ts';
import { playedGames } from '#shared/host/class/whole/views.ts';
import { storedRecord } from '#shared/host/room/verdict-cache.ts';
import type { PlayedGame } from '#shared/wire/class-view.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type {
  ClassGame,
  ClassGames,
  GameSearchFacts,
  GameTitles,
  SharedLog,
  ListedGame,
  ShareRequests,
} from '#shared/wire/shares.ts';
import { hashToken } from '../system/random-ids.ts';
import { gameAccessFor, finishedGameView, type ShareDeps } from './replay-links.ts';
import { isMeetingPseudonym } from '#shared/class/base/people.ts';

/**
 * The most games that are read for a list, since a large class has thousands. Older ones are listed unread until a search
 * needs them, and the page drops any that it can't show.
 */
const MAX_READ = 200;

const textOf = (view: SharedLog): string => ('text' in view ? view.text : JSON.stringify(view.log.events));

export async function listGames(
  { code, token, describe }: ShareRequests['shares/games'],
  sharing: ShareDeps,
): Promise<ClassGames | Refused> {
  const classroom = await sharing.classes.find(code);
  const who = classroom?.whoHas(hashToken(token)) ?? null;
  if (classroom === null || who === null) return refused('bad-token');
  const { state, personalData, access } = classroom;
  const teacher = teacherByToken(state, hashToken(token));
  const own = personalData.signedInWith(hashToken(token))?.record.pseudonyms.filter(isMeetingPseudonym) ?? [];
  const isTheirs = ({ room }: PlayedGame): boolean =>
    teacher
      ? access.seesGamesIn(teacher, room)
      : [...(state.members.get(room)?.values() ?? [])].some((one) => own.includes(one));

  /** Null if it can't be opened, or nobody moved in it. */
  async function read({ session }: PlayedGame): Promise<SharedLog | null> {
    await new Promise<void>((resolve) => sharing.clock.soon(resolve));
    if (teacher === null) {
      const game = await openGame({ code, token, session }, sharing);
      return !('ok' in game) && hasMove(textOf(game)) ? game : null;
    }
    const text = await storedRecord(sharing.protocols, sharing.store, session);
    return text.includes('"type":"ended"') && hasMove(text) ? { text } : null;
  }

  function playersOf({ room }: PlayedGame, text: string): GameSearchFacts['players'] {
    const seated = (text.match(/^.*"type":"seated".*$/gm) ?? []).flatMap(
      (line) => personSeated(JSON.parse(line) as Seated) ?? [],
    );
    const students = seated.map((member) => state.attempts.get(room)?.person ?? state.members.get(room)?.get(member));
    return [...new Set(students)].flatMap((student) => {
      const typed = teacher && student !== undefined && access.sees(teacher, student) ? personalData.of(student) : null;
      if (typed === null) return [];
      const record = personalData.recordOf(student ?? '');
      return [{ name: (record && nameIn(record, personalData.of)) ?? typed, typed }];
    });
  }

  async function listed(game: PlayedGame): Promise<ListedGame | null> {
    const view = await read(game);
    if (view === null || describe === undefined) return view && game;
    const text = textOf(view);
    const header = 'log' in view ? view.log.header : (JSON.parse(text.slice(0, text.indexOf('\n'))) as GameHeader);
    const judged = 'text' in view ? await sharing.verdicts.on(game.session) : null;
    const about = { ...gameLabelIn(header), times: timesIn(text), quadrant: judged?.verdict.quadrant ?? null };
    return { ...game, about: { ...about, players: 'text' in view ? playersOf(game, text) : [] } };
  }

  const all = playedGames(state, personalData).filter((game) => !game.gone && isTheirs(game));
  const games: ListedGame[] = describe === 'all' ? [] : all.slice(0, -MAX_READ);
  for (const game of all.slice(games.length)) {
    // A damaged game doesn't hide the others.
    const one = await listed(game).catch(() => null);
    if (one !== null) games.push(one);
  }
  return { name: state.name ?? null, rehearsal: state.rehearsal !== null, games };
}

/** The whole record if this member may share it, and otherwise their own seat's log. */
export async function openGame(
  request: ShareRequests['shares/game'],
  sharing: ShareDeps,
): Promise<ClassGame | Refused> {
  const classroom = await sharing.classes.find(request.code);
  if (classroom === null) return refused('bad-token');
  const access = await gameAccessFor(request, sharing, classroom.hidesReplays);
  if ('ok' in access) return access;
  const played = findClassGame(classroom.state, request.session);
  if (played === null) return refused('session-gone');
  const { everything, sight } = access;
  const seat = sight === 'red' ? null : sight;
  if (!everything && seat === null) return refused('record-closed');
  const view = await finishedGameView(request.session, everything ? null : seat, sharing);
  const { room, lesson } = played;
  return 'ok' in view ? view : { ...view, room, lesson, place: sight, title: titleFieldsOf(played) };
}

/** It reads no game, so a whole class can ask at once. */
export async function gameTitles(
  { code, token, sessions }: ShareRequests['shares/titles'],
  sharing: ShareDeps,
): Promise<GameTitles | Refused> {
  const classroom = await sharing.classes.find(code);
  if (classroom === null || classroom.whoHas(hashToken(token)) === null) return refused('bad-token');
  const stored = new Map(classroom.state.games.filter(({ gone }) => !gone).map((game) => [game.session, game]));
  const games = sessions.map((session) => stored.get(session));
  return { titles: games.map((game) => (game === undefined ? null : titleFieldsOf(game))) };
}
