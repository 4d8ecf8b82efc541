/** Reads a class's finished games with their verdicts and players, for discussions and recaps. */
import type { ClassState } from '../../class/whole/types.ts';
import { workIn } from '../../class/evidence/evidence.ts';
import { markingProtocolOf, playedIn, type PlayedProtocol } from '../../class/base/protocol.ts';
import type { FinishedGame } from '../../class/meetings/discussion/candidate-moments.ts';
import { findClassGame } from '../../class/meetings/rooms/games.ts';
import type { GameEvent } from '../../engine/game/events.ts';
import type { GameHeader } from '../../engine/game/header.ts';
import { splitInstanceId } from '../../engine/judge/instances.ts';
import { inSteps } from '../base/time-slicing.ts';
import type { ClassDeps } from './deps.ts';

export type ReadingGames = Pick<ClassDeps, 'protocols' | 'store' | 'clock' | 'log' | 'verdicts'>;

export interface ReadGame extends FinishedGame {
  /** The protocol by which its moves are marked and discussed. */
  readonly protocol: PlayedProtocol;
  /** Null outside a campaign. */
  readonly night: number | null;
}

export type StoppedMoves = FinishedGame['stopped'];

/** The moves that the referee stopped, from a sitting's evidence. `state` must include its shelved work. */
export function stoppedMovesIn({ portfolio }: ClassState, sitting: number): StoppedMoves {
  return [...workIn(portfolio, { meeting: sitting })].flatMap(([student, { evidence }]) =>
    evidence.flatMap(({ source }) => (source.kind === 'move' && source.stopped ? [{ student, source }] : [])),
  );
}

/** One damaged game must not hide the others. */
export function logUnreadable({ log }: ReadingGames, { code }: ClassState, session: string): (error: unknown) => null {
  return (error) => {
    log.error({ error, class: code, session }, 'failed to read a game of a class');
    return null;
  };
}

/** Null if the game is gone or damaged, or still running, because its letters are still secret. */
export async function readWholeGame(deps: ReadingGames, state: ClassState, session: string): Promise<ReadGame | null> {
  const { protocols, clock, verdicts } = deps;
  const room = findClassGame(state, session)?.room;
  try {
    if (room === undefined || !(await verdicts.isOver(session))) return null;
    const [top = '', ...lines] = (await verdicts.finishedRecord(session)).trimEnd().split('\n');
    const events: GameEvent[] = [];
    await inSteps(lines, clock, (line) => events.push(JSON.parse(line) as GameEvent));
    const verdict = (await verdicts.on(session))?.verdict;
    if (verdict === undefined) return null;
    const header = JSON.parse(top) as GameHeader;
    const protocol = markingProtocolOf(protocols, header);
    const students = state.members.get(room) ?? new Map<string, string>();
    return {
      session,
      room,
      header,
      events,
      verdict,
      protocol,
      night: header.mission ?? null,
      students,
      stopped: [],
    };
  } catch (error) {
    return logUnreadable(deps, state, session)(error);
  }
}

/** A game's instances, or else the game itself, each with its own stopped moves. */
export function partsOf({ protocols }: ReadingGames, whole: ReadGame, stopped: StoppedMoves): readonly ReadGame[] {
  function withOwn(game: ReadGame): ReadGame {
    return { ...game, stopped: stopped.filter(({ source }) => source.session === game.session) };
  }
  const { splitting } = whole.protocol.teaching;
  if (splitting === undefined) return [withOwn(whole)];
  const verdicts = splitting.verdictsIn(whole.verdict);
  return playedIn(protocols, whole.header)
    .instances(whole)
    .map((record, i) => withOwn({ ...whole, ...record, session: record.header.id, verdict: verdicts[i] } as ReadGame));
}

export async function readParts(
  deps: ReadingGames,
  state: ClassState,
  session: string,
  stopped: StoppedMoves = [],
): Promise<readonly ReadGame[]> {
  const whole = await readWholeGame(deps, state, session);
  return whole === null ? [] : partsOf(deps, whole, stopped);
}

/** `id` names a session, or one of its instances. */
export async function readGame(
  deps: ReadingGames,
  state: ClassState,
  id: string | undefined,
  stopped: StoppedMoves = [],
): Promise<ReadGame | null> {
  const parts = id === undefined ? [] : await readParts(deps, state, splitInstanceId(id).game, stopped);
  return parts.find(({ session }) => session === id) ?? null;
}
