/** Draws up the shortlist of a discussion, from the current meeting's games or a debrief's moments. */
import { isPlayed, type PlayedProtocol } from '../../class/base/protocol.ts';
import { meetingProtocol } from '../../class/meetings/sittings.ts';
import {
  discussionsOfMeeting,
  discussionsOfStep,
  highlightedMoment,
  momentId,
} from '../../class/meetings/discussion/open-discussion.ts';
import type { SubjectToOpen, Subject } from '../../class/meetings/discussion/discussion.ts';
import { battlesResult } from '../../class/marks/battles-result.ts';
import type { GameMoment } from '../../class/meetings/agenda/agenda.ts';
import { debriefMoments, momentsToCome, sittingOfGame } from '../../class/meetings/discussion/debrief.ts';
import { candidateMomentsIn, type CandidateMoment } from '../../class/meetings/discussion/candidate-moments.ts';
import {
  filmAround,
  FEWEST_MOMENTS,
  pickBestMoments,
  momentQuestions,
  subjectOfMove,
  type MomentQuestion,
  type RankedSubject,
} from '../../class/meetings/discussion/instructive-moments.ts';
import { conceptsToCome, questionAgainst, refutedBefore } from '../../class/meetings/discussion/follow-up.ts';
import { sessionsIn } from '../../class/meetings/rooms/games.ts';
import { memo } from '../../class/base/collections.ts';
import { highlightedIn, type ShortlistEntry } from '../../class/meetings/discussion/discussion-views.ts';
import type { ClassState } from '../../class/whole/types.ts';
import { protocolIdOf } from '../../engine/game/protocol-id.ts';
import type { Failure } from '../../engine/replay/diagnosis.ts';
import { sightsIn } from '../../engine/room/parts/members.ts';
import { NEWEST_GENERATOR, versionedSeed } from '../../learning/questions/question.ts';
import { roomAsOfGame } from '../room/room-as-of-game.ts';
import type { ClassArchive } from './class-archive.ts';
import {
  logUnreadable,
  readGame,
  readParts,
  stoppedMovesIn,
  type ReadGame,
  type ReadingGames,
} from './finished-games.ts';
import { splitInstanceId } from '../../engine/judge/instances.ts';
import type { Register } from '../../class/people/records/records.ts';

type Deps = ReadingGames & { readonly archive: Pick<ClassArchive, 'recall'>; readonly register: Register };

type Ranking = ReturnType<typeof pickBestMoments>;

/** The search holds games in memory, so it reads about this many events of failed games, and as many of the latest others. */
const MAX_EVENTS = 100_000;

/** The best moment that the meeting hasn't discussed, for a client that has no shortlist. In a debrief, that is the next. */
export async function bestSubject(deps: Deps, state: ClassState): Promise<SubjectToOpen> {
  const [next] = await subjectsAt(deps, state, momentsToCome(state));
  if (next !== undefined) return withFootage(deps, state, next);
  const seed = seedOf(deps, state, state.discussions.length);
  const found = await search(deps, state, discussionsOfMeeting(state), () => seed);
  // If the protocol has games, API clients rely on `discuss` to ask about them, whichever step came before.
  const followsUp = discussionsOfStep(state).length === 0 && !isPlayed(meetingProtocol(deps.protocols, state));
  const [{ question, origin }] = followsUp ? withFollowUp(deps, state, found, () => seed) : found;
  return withPartners(deps, state, { question, origin });
}

export async function shortlistOf(deps: Deps, state: ClassState): Promise<readonly ShortlistEntry[]> {
  return withGames(deps, state, await entriesOf(deps, state));
}

/** The entry that a debrief would have for this moment. Empty if the game is gone, or has no question about such a move. */
export async function previewOf(deps: Deps, state: ClassState, moment: GameMoment): Promise<readonly ShortlistEntry[]> {
  const subjects = await subjectsAt(deps, state, [moment]);
  const entries = subjects.map((subject) => ({ ...subject, id: momentId(subject), game: null, asked: null }));
  return withGames(deps, state, entries);
}

function withGames(deps: Deps, state: ClassState, entries: readonly ShortlistEntry[]): Promise<ShortlistEntry[]> {
  return Promise.all(
    entries.map(async (entry) => {
      const game = await readGame(deps, state, entry.origin?.session);
      return {
        ...(await withPartners(deps, state, entry)),
        game: game && { room: game.room, night: game.night, verdict: game.verdict },
      };
    }),
  );
}

/** The shortlist's highlighted entry, with the frames of its game's film and its table of rounds. */
export async function highlightedSubject(deps: Deps, state: ClassState): Promise<SubjectToOpen> {
  const entry = highlightedIn(await entriesOf(deps, state), highlightedMoment(state));
  if (entry === undefined) return bestSubject(deps, state);
  return entry.asked === null ? withFootage(deps, state, entry) : { resume: entry.asked.number };
}

async function withFootage(deps: Deps, state: ClassState, subject: Subject): Promise<SubjectToOpen> {
  const { question, origin } = await withPartners(deps, state, subject);
  const game = await readGame(deps, state, origin?.session);
  if (origin === null || game === null) return { question, origin };
  const { header, events, verdict } = game;
  const { pointsIn, tableIn } = game.protocol.teaching.discussing;
  const table = origin.similar ? undefined : tableIn?.({ header, events }, verdict);
  const { before, after } = filmAround(origin, pointsIn({ header, events }, verdict));
  const isDebrief = debriefMoments(state).length > 0;
  return { question, origin, film: { before, after: isDebrief ? ['put-right'] : after }, ...(table && { table }) };
}

/** A moment's question is the same in its preview and in every sitting. A moment that is gone, or makes no question, is left out. */
async function subjectsAt(deps: Deps, state: ClassState, moments: readonly GameMoment[]): Promise<RankedSubject[]> {
  const subjects: RankedSubject[] = [];
  for (const { session, seq, seat } of moments) {
    const sitting = sittingOfGame(state, session);
    const stopped = sitting === null ? [] : stoppedMovesIn(await deps.archive.recall({ meeting: sitting }), sitting);
    const game = sitting === null ? null : await readGame(deps, state, session, stopped);
    if (game === null) continue;
    const { protocol } = game;
    // A move that was stopped comes last, and is more telling than the correction that followed it.
    const move = candidateMomentsIn(protocol, game).findLast((one) => one.seq === seq && one.seat === seat);
    const seedFor = (name: string): string =>
      versionedSeed(protocol, `${state.link} ${session} ${name}`, NEWEST_GENERATOR);
    const subject = move && subjectOfMove(protocol, move, seedFor);
    if (subject) subjects.push(subject);
  }
  return subjects;
}

/** Caches the ranking, which every dashboard requests and the Next button needs again. It changes only when a game does. */
const RANKED = memo<Promise<readonly RankedSubject[]>>();

/** The entries, without their games. This step's own questions don't affect the ranking, so the list is stable. */
async function entriesOf(deps: Deps, state: ClassState): Promise<readonly ShortlistEntry[]> {
  const own = discussionsOfStep(state);
  const earlier = discussionsOfMeeting(state).filter((one) => !own.includes(one));
  const seed = seedOf(deps, state, own[0] === undefined ? state.discussions.length : own[0].number - 1);
  const fewest = Math.max(FEWEST_MOMENTS, own.length + 1);
  const { played, marking, meeting, settings } = state;
  const belief = refutedBefore(meetingProtocol(deps.protocols, state).outline, state);
  const seedFor = (name: string): string => `${seed} ${name}`;
  const inputs = [state.members, played, marking.games, meeting, settings, seed, fewest, belief] as const;
  const rank = (): Promise<readonly RankedSubject[]> =>
    RANKED([...inputs, earlier.map(momentId).join(), leadingConcepts(deps, state).join()], async () =>
      withFollowUp(deps, state, await search(deps, state, earlier, seedFor, fewest), seedFor),
    );
  const included = await subjectsAt(deps, state, debriefMoments(state));
  const ranked = included.length > 0 ? included : await rank();
  const unranked = own.map(({ question, origin }) => ({ question, origin, upset: null, erring: 0 }));
  const ids = [...ranked, ...unranked].map(momentId);
  return [...ranked, ...unranked]
    .filter((one, i) => ids.indexOf(momentId(one)) === i)
    .map((subject) => {
      const id = momentId(subject);
      const asked = own.findLast((one) => momentId(one) === id);
      const voters = new Set(asked && [...asked.first.keys(), ...asked.second.keys()]).size;
      return {
        ...subject,
        id,
        question: (asked ?? subject).question,
        game: null,
        asked: asked === undefined ? null : { number: asked.number, stage: asked.stage, voters },
      };
    });
}

/** After a puzzle, puts first a question about the misconception that the puzzle refuted. */
function withFollowUp(deps: Deps, state: ClassState, ranked: Ranking, seedFor: (name: string) => string): Ranking {
  const protocol = meetingProtocol(deps.protocols, state);
  const belief = refutedBefore(protocol.outline, state);
  const question = belief === undefined ? undefined : questionAgainst(protocol, belief, seedFor);
  if (question === undefined) return ranked;
  const first = { question, origin: null, upset: null, erring: 0 };
  return [first, ...ranked.filter((one) => momentId(one) !== momentId(first))];
}

/** Students never see the hash of the instructor's link, so they can't regenerate the question to find its answer. */
function seedOf({ protocols }: Deps, state: ClassState, discussions: number): string {
  return versionedSeed(meetingProtocol(protocols, state), `${state.link} ${discussions}`, state.plan.generator ?? 1);
}

async function search(
  deps: Deps,
  state: ClassState,
  earlier: readonly Subject[],
  seedFor: (name: string) => string,
  fewest?: number,
): Promise<Ranking> {
  const protocol = meetingProtocol(deps.protocols, state);
  const reserved = conceptsToCome(protocol, state);
  if (!isPlayed(protocol)) return pickBestMoments(protocol, [], earlier, seedFor, fewest, reserved);
  const tried = await tryMoments(deps, protocol, await candidatesOfMeeting(deps, state, protocol), earlier, seedFor);
  return pickBestMoments(protocol, tried, earlier, seedFor, fewest, reserved, leadingConcepts(deps, state));
}

export async function tryMoments(
  { clock }: ReadingGames,
  ...search: Parameters<typeof momentQuestions>
): Promise<readonly MomentQuestion[]> {
  const tried: MomentQuestion[] = [];
  for (const found of momentQuestions(...search)) {
    tried.push(found);
    // Each candidate replays a game, so yield to the event loop in between.
    await new Promise<void>((resolve) => clock.soon(resolve));
  }
  return tried;
}

/** The moves in those of these games that are about this protocol. */
export function candidatesIn(
  deps: ReadingGames,
  state: ClassState,
  { outline }: PlayedProtocol,
  games: readonly ReadGame[],
): readonly CandidateMoment[] {
  return games.flatMap((game) => {
    try {
      return protocolIdOf(game.header) === outline.id ? candidateMomentsIn(game.protocol, game) : [];
    } catch (error) {
      logUnreadable(deps, state, game.session)(error);
      return [];
    }
  });
}

/** The concepts that need the most work, which the projector shows after the battles. */
function leadingConcepts({ protocols, register }: Deps, state: ClassState): readonly string[] {
  const result = state.tracksRules ? battlesResult(protocols, state, register) : null;
  return result?.needWork.map(({ concept }) => concept) ?? [];
}

async function candidatesOfMeeting(
  deps: Deps,
  state: ClassState,
  protocol: PlayedProtocol,
): Promise<readonly CandidateMoment[]> {
  const { meeting } = state;
  const sessions = sessionsIn(state, { meeting })
    .filter((one) => state.marking.games.has(one))
    .toReversed();
  const upsets = new Map<string, Failure['kind'] | null>();
  for (const session of sessions) {
    const summary = await deps.verdicts.summary(session).catch(logUnreadable(deps, state, session));
    if (summary !== null) upsets.set(session, summary.upset);
  }
  const stopped = stoppedMovesIn(state, meeting);
  const candidates = new Map<string, readonly CandidateMoment[]>();
  for (const kinds of [['split', 'astray', 'alone'], [null]]) {
    let size = 0;
    for (const session of kinds.flatMap((kind) => sessions.filter((one) => upsets.get(one) === kind))) {
      if (size > MAX_EVENTS) break;
      const games = await readParts(deps, state, session, stopped);
      candidates.set(session, candidatesIn(deps, state, protocol, games));
      size += games.reduce((sum, { events }) => sum + events.length, 0);
    }
  }
  return sessions.flatMap((session) => candidates.get(session) ?? []);
}

/** A record names one player for each seat, but a partner on that seat made the move too. */
async function withPartners<S extends Subject>(deps: Deps, { played, members }: ClassState, subject: S): Promise<S> {
  const { origin } = subject;
  const { game } = splitInstanceId(origin?.session ?? '');
  const room = played.find(({ session }) => session === game)?.room;
  if (origin === null || room === undefined || origin.students.length === 0) return subject;
  const during = await roomAsOfGame(deps, room, game).catch(() => null);
  const partners = [...(during === null ? [] : sightsIn(during))].flatMap(([member, sight]) =>
    sight === origin.seat ? (members.get(room)?.get(member) ?? []) : [],
  );
  return { ...subject, origin: { ...origin, students: [...new Set([...origin.students, ...partners])] } };
}
