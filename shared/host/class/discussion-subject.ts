/** Reads the games of the current meeting, and picks the subject of the next discussion. */
import { discussionsOfMeeting, type Subject } from '../../class/discussion.ts';
import { workIn } from '../../class/evidence.ts';
import { candidatesIn, mostInstructive, type Candidate } from '../../class/instructive-moments.ts';
import type { ClassState, Played } from '../../class/state.ts';
import type { GameEvent } from '../../game/events.ts';
import type { GameHeader } from '../../game/header.ts';
import { protocolIdOf } from '../../protocols.ts';
import { sightsIn } from '../../room/state.ts';
import { sessionStream } from '../base/stream-names.ts';
import { inSteps } from '../base/time-slicing.ts';
import { roomAsOfGame } from '../room/room-as-of-game.ts';
import type { ClassDeps } from './deps.ts';

type Deps = Pick<ClassDeps, 'store' | 'clock' | 'log'>;

/** The games are held in memory during the search, so it takes the latest ones up to this many events. */
const MAX_EVENTS = 100_000;

export async function nextSubject(deps: Deps, state: ClassState): Promise<Subject> {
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
    candidates.push(found);
    size += found[0]?.game.events.length ?? 0;
    if (size > MAX_EVENTS) break;
  }
  // Students never see the hash of the instructor's link, so they cannot generate the question to find its key.
  const seed = `${state.link} ${state.discussions.length}`;
  const { room } = state.settings;
  const own = candidates.flat().filter(({ game }) => protocolIdOf(game.header) === protocolIdOf(room));
  return withPartners(deps, state, mostInstructive(own, discussionsOfMeeting(state), seed, room));
}

/** Empty for a game that is still running, because its letters are still secret. */
async function candidatesOf(
  { store, clock }: Deps,
  state: ClassState,
  { session, room }: Played,
): Promise<readonly Candidate[]> {
  const [top, ...lines] = (await store.read(sessionStream(session))).flatMap((stretch) => stretch.lines);
  const events: GameEvent[] = [];
  await inSteps(lines, clock, (line) => events.push(JSON.parse(line) as GameEvent));
  if (top === undefined || events.at(-1)?.type !== 'ended') return [];
  const stopped = [...workIn(state.portfolio, { meeting: state.meeting })].flatMap(([student, { evidence }]) =>
    evidence.flatMap(({ source }) =>
      source.kind === 'move' && source.stopped && source.session === session ? [{ student, source }] : [],
    ),
  );
  const students = state.members.get(room) ?? new Map<string, string>();
  return candidatesIn({ session, header: JSON.parse(top) as GameHeader, events, students, stopped });
}

/** A record names one player for each seat, but a partner on that seat made the move too. */
async function withPartners(deps: Deps, { played, members }: ClassState, subject: Subject): Promise<Subject> {
  const { origin } = subject;
  const room = played.find(({ session }) => session === origin?.session)?.room;
  if (origin === null || room === undefined || origin.students.length === 0) return subject;
  const during = await roomAsOfGame(deps, room, origin.session).catch(() => null);
  const partners = [...(during === null ? [] : sightsIn(during))].flatMap(([member, sight]) =>
    sight === origin.seat ? (members.get(room)?.get(member) ?? []) : [],
  );
  return { ...subject, origin: { ...origin, students: [...new Set([...origin.students, ...partners])] } };
}
