/** Loads what it takes to say where students stand: the week's finished games, marked, and its work from the shelves. */
import {
  countedWeek,
  standingsOfStudent,
  tellingWork,
  type WeekInView,
} from '../../class/marks/standings/meeting-standings.ts';
import { scopesOfWeek, weekOf } from '../../class/marks/standings/weeks.ts';
import type { Scope } from '../../class/base/activities.ts';
import { sessionsIn } from '../../class/meetings/rooms/games.ts';
import { storedScopes } from '../../class/meetings/sittings.ts';
import type { StudentRecord } from '../../class/people/records/records.ts';
import { evidenceViews, type StudentWorkView } from '../../wire/marks-view.ts';
import type { Classroom } from './classroom.ts';

type Loading = Pick<Classroom, 'protocols' | 'state' | 'marker' | 'archive'>;

export async function loadWeek(classroom: Loading, scope: Scope): Promise<WeekInView> {
  const { protocols, marker, archive } = classroom;
  const week = weekOf(classroom.state, scope);
  const scopes = scopesOfWeek(week);
  const stored = scopes.flatMap((one) => storedScopes(classroom.state, one));
  const sessions = new Set(stored.flatMap((one) => sessionsIn(classroom.state, one)));
  await marker.catchUp(({ session }) => sessions.has(session));
  return { protocols, week, state: await archive.recallAll(...scopes, scope) };
}

export async function studentWorkView(
  classroom: Loading,
  scope: Scope,
  record: StudentRecord,
): Promise<StudentWorkView> {
  const { protocols, archive } = classroom;
  const viewed = await loadWeek(classroom, scope);
  const standings = standingsOfStudent(viewed, record);
  const { meeting: last } = viewed.week;
  const since = (concept: string | null): number => standings[concept ?? '']?.since ?? last;
  const work: StudentWorkView['work'][number][] = [];
  for (let meeting = Math.min(last, ...Object.keys(standings).map(since)); meeting <= last; meeting += 1) {
    const week = meeting === last ? countedWeek(viewed, record.pseudonyms) : weekOf(viewed.state, { meeting });
    for (const one of scopesOfWeek(week)) {
      const state = meeting === last ? viewed.state : await archive.recallAll(one);
      const telling = tellingWork({ protocols, state }, one, record);
      const evidence = storedScopes(state, one)
        .flatMap((stored) =>
          telling.flatMap(({ who, skipsTicket }) =>
            evidenceViews(protocols, state, stored, who).filter(({ graded }) => !(skipsTicket && graded)),
          ),
        )
        .filter(({ concept, outcome }) => since(concept) <= meeting && outcome !== 'unanswered');
      if (evidence.length > 0) work.push({ scope: one, evidence });
    }
  }
  return { standings, work };
}
