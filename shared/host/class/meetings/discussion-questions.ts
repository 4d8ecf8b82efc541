/** Draws up the shortlist of a discussion, from the current meeting's games or a debrief's moments. */
import { isPlayed, type PlayedProtocol } from '#shared/class/base/protocol.ts';
import { meetingProtocol } from '#shared/class/meetings/sittings.ts';
import {
  discussionsOfMeeting,
  discussionsOfStep,
  highlightedMoment,
  momentId,
} from '#shared/class/meetings/discussion/open-discussion.ts';
import type { QuestionToOpen, DiscussedQuestion } from '#shared/class/meetings/discussion/discussion.ts';
import type { GameMoment } from '#shared/class/meetings/agenda/agenda.ts';
import { debriefMoments, momentsToCome, sittingOfGame } from '#shared/class/meetings/discussion/debrief.ts';
import { candidateMomentsIn, type CandidateMoment } from '#shared/class/meetings/discussion/candidate-moments.ts';
import {
  filmAround,
  FEWEST_MOMENTS,
  pickBestMoments,
  momentQuestions,
  questionOfMove,
  type MomentQuestion,
  type RankedQuestion,
} from '#shared/class/meetings/discussion/instructive-moments.ts';
import { conceptsToCome, questionAgainst, refutedBefore } from '#shared/class/meetings/discussion/follow-up.ts';
import { sessionsIn } from '#shared/class/meetings/rooms/games.ts';
import { memo } from '#shared/class/base/collections.ts';
import { highlightedIn, type ShortlistEntry } from '#shared/class/meetings/discussion/discussion-views.ts';
import type { MeetingsState } from '#shared/class/meetings/types.ts';
import { protocolIdOf } from '#shared/engine/game/protocol-id.ts';
import type { Failure } from '#shared/engine/replay/diagnosis.ts';
import { sightsIn } from '#shared/engine/room/parts/members.ts';
import { NEWEST_GENERATOR, versionedSeed } from '#shared/learning/questions/question.ts';
import { roomAsOfGame } from '../../room/room-as-of-game.ts';
import {
  logUnreadable,
  readGame,
  readParts,
  stoppedMovesIn,
  type ReadGame,
  type ReadingGames,
} from './finished-games.ts';
import { splitInstanceId } from '#shared/engine/judge/instances.ts';
import type { MeetingsLog, MeetingsHooks } from './types.ts';

type Deps = ReadingGames & Pick<MeetingsLog, 'archive'> & Pick<MeetingsHooks, 'leadingConcepts'>;

type Ranking = ReturnType<typeof pickBestMoments>;

/** The search holds games in memory, so it reads about this many events of failed games, and as many of the latest others. */
const MAX_EVENTS = 100_000;

/** The best moment that the meeting hasn't discussed, for a client that has no shortlist. In a debrief, that is the next. */
export async function bestQuestion(deps: Deps, state: MeetingsState): Promise<QuestionToOpen> {
  const [next] = await questionsAt(deps, state, momentsToCome(state));
  if (next !== undefined) return withFootage(deps, state, next);
  const seed = seedOf(deps, state, state.discussions.length);
  const found = await search(deps, state, discussionsOfMeeting(state), () => seed);
  // If the protocol has games, API clients rely on `discuss` to ask about them, whichever step came before.
  const followsUp = discussionsOfStep(state).length === 0 && !isPlayed(meetingProtocol(deps.protocols, state));
  const [{ question, origin }] = followsUp ? withFollowUp(deps, state, found, () => seed) : found;
  return withPartners(deps, state, { question, origin });
}

export async function shortlistOf(deps: Deps, state: MeetingsState): Promise<readonly ShortlistEntry[]> {
  return withGames(deps, state, await entriesOf(deps, state));
}

/** The entry that a debrief would have for this moment. Empty if the game is gone, or has no question about such a move. */
export async function previewOf(
  deps: Deps,
  state: MeetingsState,
  moment: GameMoment,
): Promise<readonly ShortlistEntry[]> {
  const questions = await questionsAt(deps, state, [moment]);
  const entries = questions.map((discussed) => ({ ...discussed, id: momentId(discussed), game: null, asked: null }));
  return withGames(deps, state, entries);
}

function withGames(deps: Deps, state: MeetingsState, entries: readonly ShortlistEntry[]): Promise<ShortlistEntry[]> {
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
export async function highlightedQuestion(deps: Deps, state: MeetingsState): Promise<QuestionToOpen> {
  const entry = highlightedIn(await entriesOf(deps, state), highlightedMoment(state));
  if (entry === undefined) return bestQuestion(deps, state);
  return entry.asked === null ? withFootage(deps, state, entry) : { resume: entry.asked.number };
}

async function withFootage(deps: Deps, state: MeetingsState, discussed: DiscussedQuestion): Promise<QuestionToOpen> {
  const { question, origin } = await withPartners(deps, state, discussed);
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
async function questionsAt(
  deps: Deps,
  state: MeetingsState,
  moments: readonly GameMoment[],
): Promise<RankedQuestion[]> {
  const questions: RankedQuestion[] = [];
  for (const { session, seq, seat } of moments) {
    const sitting = sittingOfGame(state, session);
    const stopped = sitting === null ? [] : stoppedMovesIn(await deps.archive.recall({ meeting: sitting }), sitting);
    const game = sitting === null ? null : await readGame(deps, state, session, stopped);
    if (game === null) continue;
    const { protocol } = game;
    // A move that was stopped comes last, and is more telling than the correction that followed it.
    const move = candidateMomentsIn(protocol, game).findLast((one) => one.seq === seq && one.seat === seat);
    const seedFor = (name: string): string =>
      versionedSeed(protocol, `${state.ownerTokenHash} ${session} ${name}`, NEWEST_GENERATOR);
    const discussed = move && questionOfMove(protocol, move, seedFor);
    if (discussed) questions.push(discussed);
  }
  return questions;
}

/** Caches the ranking, which every dashboard requests and the Next button needs again. It changes only when a game does. */
const RANKED = memo<Promise<readonly RankedQuestion[]>>();

/** The entries, without their games. This step's own questions don't affect the ranking, so the list is stable. */
async function entriesOf(deps: Deps, state: MeetingsState): Promise<readonly ShortlistEntry[]> {
  const own = discussionsOfStep(state);
  const earlier = discussionsOfMeeting(state).filter((one) => !own.includes(one));
  const seed = seedOf(deps, state, own[0] === undefined ? state.discussions.length : own[0].number - 1);
  const fewest = Math.max(FEWEST_MOMENTS, own.length + 1);
  const { games, gradebook, sitting, settings } = state;
  const belief = refutedBefore(meetingProtocol(deps.protocols, state).outline, state);
  const seedFor = (name: string): string => `${seed} ${name}`;
  const inputs = [state.members, games, gradebook.games, sitting, settings, seed, fewest, belief] as const;
  const rank = (): Promise<readonly RankedQuestion[]> =>
    RANKED([...inputs, earlier.map(momentId).join(), deps.leadingConcepts().join()], async () =>
      withFollowUp(deps, state, await search(deps, state, earlier, seedFor, fewest), seedFor),
    );
  const included = await questionsAt(deps, state, debriefMoments(state));
  const ranked = included.length > 0 ? included : await rank();
  const unranked = own.map(({ question, origin }) => ({ question, origin, upset: null, erring: 0 }));
  const ids = [...ranked, ...unranked].map(momentId);
  return [...ranked, ...unranked]
    .filter((one, i) => ids.indexOf(momentId(one)) === i)
    .map((discussed) => {
      const id = momentId(discussed);
      const asked = own.findLast((one) => momentId(one) === id);
      const voters = new Set(asked && [...asked.first.keys(), ...asked.second.keys()]).size;
      return {
        ...discussed,
        id,
        question: (asked ?? discussed).question,
        game: null,
        asked: asked === undefined ? null : { number: asked.number, stage: asked.stage, voters },
      };
    });
}

/** After a puzzle, puts first a question about the misconception that the puzzle refuted. */
function withFollowUp(deps: Deps, state: MeetingsState, ranked: Ranking, seedFor: (name: string) => string): Ranking {
  const protocol = meetingProtocol(deps.protocols, state);
  const belief = refutedBefore(protocol.outline, state);
  const question = belief === undefined ? undefined : questionAgainst(protocol, belief, seedFor);
  if (question === undefined) return ranked;
  const first = { question, origin: null, upset: null, erring: 0 };
  return [first, ...ranked.filter((one) => momentId(one) !== momentId(first))];
}

/** Students never see the hash of the instructor's link, so they can't regenerate the question to find its answer. */
function seedOf({ protocols }: Deps, state: MeetingsState, discussions: number): string {
  return versionedSeed(
    meetingProtocol(protocols, state),
    `${state.ownerTokenHash} ${discussions}`,
    state.agenda.generator ?? 1,
  );
}

async function search(
  deps: Deps,
  state: MeetingsState,
  earlier: readonly DiscussedQuestion[],
  seedFor: (name: string) => string,
  fewest?: number,
): Promise<Ranking> {
  const protocol = meetingProtocol(deps.protocols, state);
  const reserved = conceptsToCome(protocol, state);
  if (!isPlayed(protocol)) return pickBestMoments(protocol, [], earlier, seedFor, fewest, reserved);
  const tried = await tryMoments(deps, protocol, await candidatesOfMeeting(deps, state, protocol), earlier, seedFor);
  return pickBestMoments(protocol, tried, earlier, seedFor, fewest, reserved, deps.leadingConcepts());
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
  state: MeetingsState,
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

async function candidatesOfMeeting(
  deps: Deps,
  state: MeetingsState,
  protocol: PlayedProtocol,
): Promise<readonly CandidateMoment[]> {
  const { sitting } = state;
  const sessions = sessionsIn(state, { meeting: sitting })
    .filter((one) => state.gradebook.games.has(one))
    .toReversed();
  const upsets = new Map<string, Failure['kind'] | null>();
  for (const session of sessions) {
    const summary = await deps.verdicts.summary(session).catch(logUnreadable(deps, state, session));
    if (summary !== null) upsets.set(session, summary.upset);
  }
  const stopped = stoppedMovesIn(state, sitting);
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
async function withPartners<S extends DiscussedQuestion>(
  deps: Deps,
  { games, members }: MeetingsState,
  discussed: S,
): Promise<S> {
  const { origin } = discussed;
  const { game } = splitInstanceId(origin?.session ?? '');
  const room = games.find(({ session }) => session === game)?.room;
  if (origin === null || room === undefined || origin.students.length === 0) return discussed;
  const during = await roomAsOfGame(deps, room, game).catch(() => null);
  const partners = [...(during === null ? [] : sightsIn(during))].flatMap(([member, sight]) =>
    sight === origin.seat ? (members.get(room)?.get(member) ?? []) : [],
  );
  return { ...discussed, origin: { ...origin, students: [...new Set([...origin.students, ...partners])] } };
}
