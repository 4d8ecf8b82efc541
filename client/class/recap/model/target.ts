/** Where a recap's playhead is, and where it goes. */
import type { GameMoment } from '#shared/class/meetings/agenda/agenda.ts';
import type { Origin } from '#shared/class/meetings/discussion/discussion.ts';
import type { RuleMark } from '#shared/class/recap/game-digest.ts';
import { instanceId, splitInstanceId } from '#shared/engine/judge/instances.ts';
import type { PlayedGame } from '#shared/wire/class-view.ts';
import type { RecapGame, RecapView } from '#shared/wire/recap-view.ts';

export interface RecapTarget {
  /** The game, or one of its instances. */
  readonly session: string;
  /** The event to show, or else the game time. With neither, the game is shown at its end. */
  readonly seq?: number;
  readonly at?: number;
  /** The move that the referee stopped here. */
  readonly stopped?: Pick<RuleMark, 'seat' | 'rule' | 'student'>;
  readonly plays?: true;
  /** The reader came here while outcomes were hidden, so the position gives none away. */
  readonly isVeiled?: true;
}

export function gameAt({ games }: Pick<RecapView, 'games'>, id: string): RecapGame | undefined {
  const { game } = splitInstanceId(id);
  return games.find(({ session }) => session === game);
}

/** Whether the recap has the game and, if that has instances, the one that the id names. */
export function hasGame(recap: Pick<RecapView, 'games'>, id: string): boolean {
  const game = gameAt(recap, id);
  const { instance } = splitInstanceId(id);
  return game !== undefined && (game.instances?.some(([number]) => number === instance) ?? instance === null);
}

export function targetOfMark(
  { session }: RecapGame,
  { instance, seq, seat, rule, kind, student }: RuleMark,
): RecapTarget {
  return {
    session: instanceId(session, instance ?? null),
    seq,
    ...(kind === 'stopped' && { stopped: { seat, rule, student } }),
  };
}

/** Just after the move, which a moment names by the event before it. */
export function targetOfMoment({
  session,
  seq,
  seat,
  what,
  rule,
  students,
}: GameMoment & Partial<Origin>): RecapTarget {
  const student = students?.[0] ?? null;
  return what === 'stopped' && rule ? { session, seq, stopped: { seat, rule, student } } : { session, seq: seq + 1 };
}

/** In a game of many instances, this is in the one that began last. */
export function targetAtTime({ session, instances }: RecapGame, at: number): RecapTarget {
  if (instances === undefined) return { session, at };
  const begun = instances.filter(([, from]) => from <= at).toSorted((a, b) => a[1] - b[1]);
  const [instance = 1] = begun.at(-1) ?? instances[0] ?? [];
  return { session: instanceId(session, instance), at };
}

/** A game opens at its gravest mark, or else at its end. */
export function targetOfGame(game: RecapGame, marks: readonly RuleMark[]): RecapTarget {
  const mark = marks.find(({ kind }) => kind === 'decisive') ?? marks[0];
  return mark === undefined ? targetAtTime(game, game.lasted) : targetOfMark(game, mark);
}

/** Playing runs on into the next instance, and then into the room's next game. Null after the last. */
export function targetAfter(recap: Pick<RecapView, 'games'>, id: string): RecapTarget | null {
  const game = gameAt(recap, id);
  if (game === undefined) return null;
  const { instance } = splitInstanceId(id);
  const [later] = game.instances?.find(([number]) => number > (instance ?? 0)) ?? [];
  if (later !== undefined) return { session: instanceId(game.session, later), seq: 0, plays: true };
  const next = recap.games.slice(recap.games.indexOf(game) + 1).find(({ room }) => room === game.room);
  return next === undefined ? null : { session: targetAtTime(next, -1).session, seq: 0, plays: true };
}

export function withoutDeletedGames(recap: RecapView, played: readonly PlayedGame[]): RecapView {
  const kept = new Set(played.filter(({ gone }) => !gone).map(({ session }) => session));
  const games = recap.games.filter(({ session }) => kept.has(session));
  if (games.length === recap.games.length) return recap;
  return { ...recap, games, moments: recap.moments.filter(({ origin }) => gameAt({ games }, origin.session)) };
}

/** The moment that is most worth showing. Null if the sitting has no games. */
export function firstTarget({ moments, games }: Pick<RecapView, 'moments' | 'games'>): RecapTarget | null {
  if (moments[0] !== undefined) return targetOfMoment(moments[0].origin);
  return games[0] === undefined ? null : targetOfGame(games[0], games[0].marks);
}
