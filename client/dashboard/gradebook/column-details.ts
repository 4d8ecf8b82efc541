/** Fetches what the spreadsheet of one meeting or homework has besides the gradebook's cells. */
import type { Scope } from '../../../shared/class/model/evidence.ts';
import { assignmentGrade, classGrade, type GradedGame } from '../../../shared/compat/grades/grade.ts';
import type { Grade, Part } from '../../../shared/class/model/legacy.ts';
import type { GradebookColumn, GradebookRow } from '../../../shared/class/marks/gradebook.ts';
import type { Marks } from '../../../shared/class/model/marks.ts';
import { SESSIONS_AT_ONCE } from '../../../shared/class/marks/activity-by-person.ts';
import type { Outlined } from '../../../shared/game/outline.ts';
import { protocolIn } from '../../../shared/game/protocol-id.ts';
import { conceptsOf, type Concept } from '../../../shared/questions/concepts.ts';
import type { DeskView } from '../../../shared/wire/class-view.ts';
import type { MarksView } from '../../../shared/wire/marks-view.ts';
import type { Connection } from '../../net/connection.svelte.ts';
import { withRetry, type Refusal } from '../../net/retry-when-busy.ts';
import { bestAttempts } from './best-attempts.ts';
import type { Details } from './grade-files.ts';

type Request = Connection['request'];
type Desk = Pick<DeskView, 'meeting' | 'students' | 'played' | 'asks' | 'assignments' | 'roster'>;

/** The parts of the earlier grading rule, whose columns stay. */
interface Breakdown {
  readonly ok: true;
  readonly parts: readonly Part['what'][];
  /** `own`: the student's pseudonyms, beginning with the one whose work counts. */
  readonly gradeOf: (own: readonly string[]) => Grade;
}

/** The names of each part's columns after its points: the count and the total. */
const PARTS: Readonly<Record<Part['what'], readonly string[]>> = {
  part: ['rounds_acted', 'rounds'],
  goals: ['goals_reached', 'goals'],
  answers: ['answers_right', 'answers'],
  rules: ['rules_broken'],
};

export function scopeOf(column: GradebookColumn): Scope {
  return 'assignment' in column ? { assignment: column.assignment } : { meeting: column.meeting };
}

/** The marks by concept of the work that counts for this student. */
export function marksFor({ marks, counted }: MarksView, { record }: GradebookRow): Marks | undefined {
  return marks[counted[record] ?? ''];
}

export async function fetchDetails(
  protocols: Outlined,
  request: Request,
  desk: Desk,
  column: GradebookColumn,
): Promise<(Details & { readonly ok: true }) | Refusal> {
  const view = await withRetry(() => request('marks', { scope: scopeOf(column) }));
  if (!view.ok) return view;
  const breakdown = await ('assignment' in column
    ? homeworkBreakdown(request, desk, column.assignment)
    : meetingBreakdown(request, desk, column.meeting, view));
  if (!breakdown.ok) return breakdown;
  const concepts = conceptsIn(protocols, view);
  const namesOf = (what: Part['what']) => [`${what}_points`, ...PARTS[what]];
  const usernames = desk.roster.some(({ username }) => username !== null) ? ['username'] : [];
  return {
    ok: true,
    columns: [
      ...['state', ...breakdown.parts.flatMap(namesOf), 'seconds', ...usernames],
      ...['participation', 'understanding', 'weakest', ...concepts],
    ],
    cellsOf: (row) => {
      const marks = marksFor(view, row);
      const own = [view.counted[row.record] ?? [], row.aliases.map(({ who }) => who)].flat();
      const { standing, parts, lasted } = breakdown.gradeOf(own);
      const points = parts.flatMap(({ what, points: earned, count, all }) =>
        namesOf(what).map((name, i) => [name, [earned, count, all][i] ?? ''] as const),
      );
      const shares = concepts.map((concept) => {
        const count = marks?.byConcept[concept];
        return [concept, count === undefined ? '' : Math.round((100 * count.right) / count.asked)] as const;
      });
      return {
        state: marks === undefined ? standing : marks.activities.done > 0 ? 'active' : 'idle',
        seconds: lasted / 1000,
        weakest: marks?.weakest.join(' ') ?? '',
        ...Object.fromEntries([...points, ...shares]),
      };
    },
  };
}

/** All the concepts of each protocol that anybody was asked about. */
function conceptsIn(protocols: Outlined, { marks }: MarksView): readonly Concept[] {
  const isAsked = (concept: Concept): boolean => Object.values(marks).some(({ byConcept }) => concept in byConcept);
  const asked = protocols
    .map(({ outline }) => conceptsOf(outline))
    .flatMap((concepts) => (concepts.some(isAsked) ? concepts : []));
  return asked.length > 0 ? asked : conceptsOf(protocolIn(protocols, {}).outline);
}

/** Covers the games that have ended and can still be read. */
async function meetingBreakdown(
  request: Request,
  desk: Desk,
  meeting: number,
  { sessions, marks, grades = {} }: MarksView,
): Promise<Breakdown | Refusal> {
  const games: GradedGame[] = [];
  for (let i = 0; i < sessions.length; i += SESSIONS_AT_ONCE) {
    const reply = await withRetry(() => request('deeds', { sessions: sessions.slice(i, i + SESSIONS_AT_ONCE) }));
    if (!reply.ok) return reply;
    for (const { session, round } of desk.played) games.push({ round, activity: reply.games[session] ?? [] });
  }
  const played = games.filter(({ activity }) => activity.length > 0);
  const { students, asks } = meeting === desk.meeting ? desk : { students: [], asks: [] };
  const hasCome = (who: string): boolean =>
    who in marks || who in grades || students.some(({ student }) => student === who);
  return {
    ok: true,
    parts: ['part', 'answers', 'rules'],
    gradeOf: (own) => {
      const who = own.find(hasCome) ?? null;
      return grades[who ?? ''] ?? classGrade(who, played, asks);
    },
  };
}

async function homeworkBreakdown(request: Request, desk: Desk, number: number): Promise<Breakdown | Refusal> {
  const reply = await withRetry(() => request('results', { assignment: number }));
  if (!reply.ok) return reply;
  const assignment = desk.assignments.find((one) => one.assignment === number);
  if (assignment === undefined) return { ok: false, code: 'unknown-assignment', params: {} };
  if ('task' in assignment) {
    const what = assignment.task.kind === 'puzzles' ? 'goals' : 'answers';
    const sheets = new Map(reply.worksheets?.map((sheet) => [sheet.person, sheet]));
    const gradeOf = (own: readonly string[]): Grade => {
      const sheet = own.map((who) => sheets.get(who)).find(Boolean);
      const { grade = 0, right = 0, size = 0 } = sheet ?? {};
      const parts = [{ what, count: right, all: size, points: grade }] as const;
      return { standing: sheet === undefined ? 'absent' : 'idle', grade, parts, lasted: 0 };
    };
    return { ok: true, parts: [what], gradeOf };
  }
  const { questions } = assignment.lesson;
  const gradeOf = (own: readonly string[]): Grade => {
    const attempts = reply.attempts.filter(({ person }) => own.includes(person));
    const [best] = bestAttempts(attempts.map((attempt) => ({ ...attempt, person: '' })));
    const lasted = attempts.reduce((sum, { result }) => sum + (result?.lasted ?? 0), 0);
    return assignmentGrade(attempts.length, best?.result ?? null, questions, lasted);
  };
  return { ok: true, parts: questions > 0 ? ['goals', 'answers'] : ['goals'], gradeOf };
}
