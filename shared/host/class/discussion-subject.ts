/** Reads the games of the current meeting, and draws up the shortlist of a discussion. */
import {
  discussionsOfMeeting,
  discussionsOfStep,
  highlightedMoment,
  type Opening,
  type Subject,
} from '../../class/discussion.ts';
import { workIn } from '../../class/evidence.ts';
import { filmAround } from '../../class/film.ts';
import {
  candidatesIn,
  FEWEST_MOMENTS,
  mostInstructive,
  type Candidate,
  type FinishedGame,
} from '../../class/instructive-moments.ts';
import { highlightedIn, momentId, type ShortlistEntry } from '../../class/shortlist.ts';
import type { ClassState, Played } from '../../class/state.ts';
import type { GameEvent } from '../../game/events.ts';
import type { GameHeader } from '../../game/header.ts';
import { partOf, protocolIdOf } from '../../protocols.ts';
import { sightsIn } from '../../room/state.ts';
import { sessionStream } from '../base/stream-names.ts';
import { inSteps } from '../base/time-slicing.ts';
import { roomAsOfGame } from '../room/room-as-of-game.ts';
import type { ClassDeps } from './deps.ts';

type Deps = Pick<ClassDeps, 'store' | 'clock' | 'log' | 'verdicts'>;

/** The games are held in memory during the search, so it takes the latest ones up to this many events, and then only upsets. */
const MAX_EVENTS = 100_000;

/** The best moment that the meeting hasn't discussed, for a client that has no shortlist. */
export async function bestSubject(deps: Deps, state: ClassState): Promise<Subject> {
  const seed = seedOf(state, state.discussions.length);
  const candidates = await candidatesOfMeeting(deps, state);
  const [{ question, origin }] = mostInstructive(
    candidates,
    discussionsOfMeeting(state),
    () => seed,
    state.settings.room,
  );
  return withPartners(deps, state, { question, origin });
}

export async function shortlistOf(deps: Deps, state: ClassState): Promise<readonly ShortlistEntry[]> {
  const entries = entriesOf(state, await candidatesOfMeeting(deps, state));
  return Promise.all(entries.map((entry) => withPartners(deps, state, entry)));
}

/** The shortlist's highlighted entry, with the film of its night. */
export async function chosenSubject(deps: Deps, state: ClassState): Promise<Opening> {
  const candidates = await candidatesOfMeeting(deps, state);
  const entry = highlightedIn(entriesOf(state, candidates), highlightedMoment(state));
  if (entry === undefined) return bestSubject(deps, state);
  if (entry.asked !== null) return { resume: entry.asked.number };
  const { question, origin } = await withPartners(deps, state, entry);
  const game = gameOf(candidates, entry);
  if (origin === null || game === undefined) return { question, origin };
  const points = partOf(game.header, 'teaching').discussing.pointsIn(
    { header: game.header, events: game.events },
    game.verdict,
  );
  return { question, origin, film: filmAround(origin, points) };
}

/** This step's own questions don't change the ranking, so the list looks the same whenever the instructor returns to it. */
function entriesOf(state: ClassState, candidates: readonly Candidate[]): readonly ShortlistEntry[] {
  const own = discussionsOfStep(state);
  const earlier = discussionsOfMeeting(state).filter((one) => !own.includes(one));
  const seed = seedOf(state, own[0] === undefined ? state.discussions.length : own[0].number - 1);
  const fewest = Math.max(FEWEST_MOMENTS, own.length + 1);
  const ranked = mostInstructive(candidates, earlier, (name) => `${seed} ${name}`, state.settings.room, fewest);
  const unranked = own.map(({ question, origin }) => ({ question, origin, upset: null, erring: 0 }));
  const ids = [...ranked, ...unranked].map(momentId);
  return [...ranked, ...unranked]
    .filter((one, i) => ids.indexOf(momentId(one)) === i)
    .map((subject) => {
      const id = momentId(subject);
      const asked = own.findLast((one) => momentId(one) === id);
      const game = gameOf(candidates, subject);
      return {
        ...subject,
        id,
        question: (asked ?? subject).question,
        game:
          game === undefined ? null : { room: game.room, night: game.header.mission ?? null, verdict: game.verdict },
        asked:
          asked === undefined
            ? null
            : {
                number: asked.number,
                stage: asked.stage,
                voters: new Set([...asked.first.keys(), ...asked.second.keys()]).size,
              },
      };
    });
}

/** Students never see the hash of the instructor's link, so they cannot generate the question to find its key. */
function seedOf({ link }: ClassState, discussions: number): string {
  return `${link} ${discussions}`;
}

function gameOf(candidates: readonly Candidate[], { origin }: Subject): FinishedGame | undefined {
  return candidates.find(({ game }) => game.session === origin?.session)?.game;
}

async function candidatesOfMeeting(deps: Deps, state: ClassState): Promise<readonly Candidate[]> {
  const games = state.played.filter(({ session, gone }) => {
    const scope = state.marking.games.get(session)?.scope;
    return !gone && scope !== undefined && 'meeting' in scope && scope.meeting === state.meeting;
  });
  const candidates: (readonly Candidate[])[] = [];
  let size = 0;
  for (const played of games.toReversed()) {
    const found = await candidatesOf(deps, state, played).catch((error: unknown) => {
      deps.log.error({ error, class: state.code, session: played.session }, 'failed to read a game for a discussion');
      return [];
    });
    if (size > MAX_EVENTS && found.every(({ upset }) => upset === undefined)) continue;
    candidates.push(found);
    size += found[0]?.game.events.length ?? 0;
    if (size > 2 * MAX_EVENTS) break;
  }
  return candidates.flat().filter(({ game }) => protocolIdOf(game.header) === protocolIdOf(state.settings.room));
}

/** Empty for a game that is still running, because its letters are still secret. */
async function candidatesOf(
  { store, clock, verdicts }: Deps,
  state: ClassState,
  { session, room }: Played,
): Promise<readonly Candidate[]> {
  const [top, ...lines] = (await store.read(sessionStream(session))).flatMap((stretch) => stretch.lines);
  const events: GameEvent[] = [];
  await inSteps(lines, clock, (line) => events.push(JSON.parse(line) as GameEvent));
  if (top === undefined || events.at(-1)?.type !== 'ended') return [];
  const verdict = (await verdicts.on(session))?.verdict;
  if (verdict === undefined) return [];
  const stopped = [...workIn(state.portfolio, { meeting: state.meeting })].flatMap(([student, { evidence }]) =>
    evidence.flatMap(({ source }) =>
      source.kind === 'move' && source.stopped && source.session === session ? [{ student, source }] : [],
    ),
  );
  const students = state.members.get(room) ?? new Map<string, string>();
  return candidatesIn({ session, room, header: JSON.parse(top) as GameHeader, events, verdict, students, stopped });
}

/** A record names one player for each seat, but a partner on that seat made the move too. */
async function withPartners<S extends Subject>(deps: Deps, { played, members }: ClassState, subject: S): Promise<S> {
  const { origin } = subject;
  const room = played.find(({ session }) => session === origin?.session)?.room;
  if (origin === null || room === undefined || origin.students.length === 0) return subject;
  const during = await roomAsOfGame(deps, room, origin.session).catch(() => null);
  const partners = [...(during === null ? [] : sightsIn(during))].flatMap(([member, sight]) =>
    sight === origin.seat ? (members.get(room)?.get(member) ?? []) : [],
  );
  return { ...subject, origin: { ...origin, students: [...new Set([...origin.students, ...partners])] } };
}
