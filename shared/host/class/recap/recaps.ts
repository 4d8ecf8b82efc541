/**
 * Gathers the recap of a sitting. Judging hundreds of games takes seconds, so their digests are stored when the sitting ends,
 * or else when its recap is first opened.
 */
import { classNeeds } from '#shared/class/marks/standings/class-needs.ts';
import { standingsOfWork } from '#shared/class/evidence/standing.ts';
import type { RecapState } from '#shared/class/recap/types.ts';
import { workIn } from '#shared/class/evidence/evidence.ts';
import { isPlayed, playedIn } from '#shared/class/base/protocol.ts';
import { digestOfGame, type GameDigest } from '#shared/class/recap/game-digest.ts';
import type { GameResult } from '#shared/class/meetings/rooms/game-result.ts';
import {
  conceptsToShow,
  gamesToSearch,
  pickWorthShowing,
  type WorthShowing,
} from '#shared/class/recap/worth-showing.ts';
import { sessionsIn } from '#shared/class/meetings/rooms/games.ts';
import { protocolOfSitting } from '#shared/class/meetings/sittings.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { oneAtATime } from '../../base/one-at-a-time.ts';
import type { ClassDeps } from '../base/deps.ts';
import { candidatesIn, tryMoments } from '../meetings/discussion-questions.ts';
import {
  logUnreadable,
  partsOf,
  readParts,
  readWholeGame,
  stoppedMovesIn,
  type StoppedMoves,
} from '../meetings/finished-games.ts';
import type { GameMarker } from '../marks/game-marker.ts';
import { digestsStream } from '../../base/stream-names.ts';
import { readCache, writeCache } from '../base/caches.ts';
import { readPastCache } from '../base/past.ts';
import type { ClassLog } from '../base/log.ts';

/** So that the judge has the next game while the last is digested. */
const READ_AT_ONCE = 4;

/** What a sitting's recap needs of its games. */
interface Digests {
  /** By session. */
  readonly games: ReadonlyMap<string, GameDigest>;
  readonly moments: readonly WorthShowing[];
}

const NO_DIGESTS: Digests = { games: new Map(), moments: [] };

type Results = ReadonlyMap<string, GameResult>;

const resultsIn = ({ games }: Digests): Results => new Map([...games].map(([id, { result }]) => [id, result]));

export class Recaps {
  readonly #log: ClassLog<RecapState>;
  readonly #marker: GameMarker;
  readonly #cacheVersion: string;
  readonly #deps: ClassDeps;
  /** A second reader waits for the first, and then finds the digests stored. */
  readonly #inTurn = oneAtATime();
  /** The current sitting's digests, which aren't stored while games are added to them. */
  #current = NO_DIGESTS;
  /** By session, for each sitting that has ended and been asked about. */
  readonly #results = new Map<number, Results>();

  constructor(log: ClassLog<RecapState>, marker: GameMarker, cacheVersion: string, deps: ClassDeps) {
    this.#log = log;
    this.#marker = marker;
    this.#cacheVersion = cacheVersion;
    this.#deps = deps;
  }

  /** `seesGame`: whether the reader may see this game. `state` has the sitting's shelved work. */
  async gather(
    sitting: number,
    seesGame: (session: string) => boolean,
  ): Promise<Digests & { readonly state: RecapState }> {
    const all = await this.#digestsOf(sitting);
    const games = new Map([...all.games].filter(([session]) => seesGame(session)));
    const moments = games.size === all.games.size ? all.moments : await this.#momentsIn(sitting, games);
    return { state: await this.#log.archive.recall({ meeting: sitting }), games, moments };
  }

  /**
   * How these sittings' games ended. After an upgrade no digests are stored, and judging a whole term would take minutes, so it
   * stops at the second sitting that needs judging. `sessions` are by sitting.
   */
  async results(sessions: ReadonlyMap<number, readonly string[]>): Promise<ReadonlyMap<number, Results>> {
    const found = new Map<number, Results>();
    let hasJudged = false;
    for (const [sitting, own] of sessions) {
      const isOver = sitting < this.#log.state.sitting;
      const known = isOver ? (this.#results.get(sitting) ?? (await this.#storedResults(sitting, own))) : null;
      if (known === null && hasJudged) break;
      const results = known ?? resultsIn(await this.#digestsOf(sitting));
      hasJudged ||= known === null && isOver;
      if (isOver) this.#results.set(sitting, results);
      found.set(sitting, results);
    }
    return found;
  }

  async #storedResults(sitting: number, sessions: readonly string[]): Promise<Results | null> {
    const stored = await this.#read(sitting);
    return stored !== null && sessions.every((session) => stored.games.has(session)) ? resultsIn(stored) : null;
  }

  /** Stores the digests of a sitting that has just ended, while its verdicts are still in memory. */
  prepare(sitting: number): void {
    if (sessionsIn(this.#log.state, { meeting: sitting }).length === 0) return;
    this.#digestsOf(sitting).catch((error: unknown) => {
      this.#deps.log.warn({ error, class: this.#log.code }, 'failed to store the digests of a sitting');
    });
  }

  /** Resolves once nothing is being written. */
  settled(): Promise<void> {
    return this.#inTurn(() => Promise.resolve());
  }

  #digestsOf(sitting: number): Promise<Digests> {
    return this.#inTurn(async () => {
      const { writer } = this.#log;
      const isOver = sitting < this.#log.state.sitting;
      const stored = isOver ? await this.#read(sitting) : null;
      const known = stored ?? this.#current;
      const games = await this.#gamesStatus(sitting, known.games);
      const isSame = games.size === known.games.size && [...games.keys()].every((one) => known.games.has(one));
      if (writer.closed || (isSame && (stored !== null || !isOver))) return { ...known, games };
      const digests = { games, moments: await this.#momentsIn(sitting, games) };
      if (isOver) await this.#write(sitting, digests);
      else this.#current = digests;
      return digests;
    });
  }

  async #read(sitting: number): Promise<Digests | null> {
    const { store } = this.#deps;
    const { past } = this.#log.state;
    const own = await readCache<Digests>(store, digestsStream(this.#log.code, sitting), this.#cacheVersion);
    return own?.value ?? (past ? readPastCache(store, past, `digests-${sitting}`, this.#cacheVersion) : null);
  }

  async #write(sitting: number, digests: Digests): Promise<void> {
    const value = { ...digests, length: digests.games.size };
    await writeCache(this.#deps.store, digestsStream(this.#log.code, sitting), this.#cacheVersion, value);
  }

  /** Digests the sitting's finished games that aren't `known` yet. */
  async #gamesStatus(sitting: number, known: Digests['games']): Promise<Digests['games']> {
    const { archive, writer, state } = this.#log;
    const sessions = sessionsIn(state, { meeting: sitting });
    const games = new Map([...known].filter(([session]) => sessions.includes(session)));
    const due = sessions.filter((session) => !known.has(session));
    if (due.length === 0) return games;
    // The moves that the referee stopped are known from the marks.
    await this.#marker.catchUp(({ session }) => due.includes(session));
    const stopped = stoppedMovesIn(await archive.recall({ meeting: sitting }), sitting);
    while (due.length > 0 && !writer.closed) {
      const read = due.splice(0, READ_AT_ONCE).map(async (session) => {
        const digest = await this.#digestOf(session, stopped).catch(logUnreadable(this.#deps, state, session));
        if (digest !== null) games.set(session, digest);
      });
      await Promise.all(read);
    }
    // In the order of play, so that the same games always give the same moments.
    return new Map([...games].sort(([a], [b]) => sessions.indexOf(a) - sessions.indexOf(b)));
  }

  async #digestOf(session: string, stopped: StoppedMoves): Promise<GameDigest | null> {
    const whole = await readWholeGame(this.#deps, this.#log.state, session);
    if (whole === null) return null;
    const played = playedIn(this.#deps.protocols, whole.header);
    return digestOfGame(played, whole.protocol, whole, partsOf(this.#deps, whole, stopped));
  }

  async #momentsIn(sitting: number, digests: Digests['games']): Promise<readonly WorthShowing[]> {
    const deps = this.#deps;
    const state = await this.#log.archive.recall({ meeting: sitting });
    const protocol = protocolIn(deps.protocols, protocolOfSitting(state, sitting));
    if (!isPlayed(protocol)) return [];
    const everyone = [...workIn(state.portfolio, { meeting: sitting })];
    const standings = everyone.map(
      ([student, { evidence }]) => [student, standingsOfWork(deps.protocols, { meeting: sitting }, evidence)] as const,
    );
    const needed = classNeeds(deps.protocols, Object.fromEntries(standings)).map(({ concept }) => concept);
    const concepts = conceptsToShow(protocol, [...digests.values()], needed);
    const stopped = stoppedMovesIn(state, sitting);
    const candidates = [];
    for (const session of gamesToSearch(protocol, digests, concepts))
      candidates.push(...candidatesIn(deps, state, protocol, await readParts(deps, state, session, stopped)));
    return pickWorthShowing(protocol, await tryMoments(deps, protocol, candidates, [], String), concepts);
  }
}
