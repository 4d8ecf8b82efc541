/**
 * The breakdown in the spreadsheet of a meeting or homework. Its columns are the parts of the single grade that the first releases
 * gave. Under today's marking scheme, each is true of the student's marks, or blank.
 */
import { assignmentGrade, classGrade, type GradedGame } from '#shared/class/marks/single-grade.ts';
import type { WorkColumn } from '#shared/class/marks/gradebook.ts';
import type { Grade, GradePart, Marks } from '#shared/class/evidence/mark-pair.ts';
import { SESSIONS_AT_ONCE } from '#shared/class/marks/games/activity-by-person.ts';
import { contentsOf } from '#shared/class/homework/homework.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import type { MarksView } from '#shared/wire/marks-view.ts';
import type { Connection } from '#client/platform/net/connection.svelte.ts';
import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
import { bestAttempts } from '../best-attempts.ts';
import type { DetailColumns } from './grade-files.ts';

type Request = Connection['request'];
type Dashboard = Pick<DashboardView, 'meeting' | 'students' | 'played' | 'assignments' | 'asks'>;

/** The parts of a grade, and each student's points for them. */
interface Breakdown {
  readonly ok: true;
  readonly parts: readonly GradePart['what'][];
  /** `own`: the student's pseudonyms, beginning with the one whose work counts. */
  readonly gradeOf: (own: readonly string[]) => Grade;
  /** The cells that differ under today's scheme. */
  readonly todays: (marks: Marks | undefined) => Readonly<Record<string, number | ''>>;
}

/** The names of each part's columns after its points: the count and the total. */
const PARTS: Readonly<Record<GradePart['what'], readonly string[]>> = {
  part: ['rounds_acted', 'rounds'],
  goals: ['goals_reached', 'goals'],
  answers: ['answers_right', 'answers'],
  rules: ['rules_broken'],
};

const namesOf = (what: GradePart['what']): readonly string[] => [`${what}_points`, ...PARTS[what]];
const blank = (...columns: readonly string[]) => Object.fromEntries(columns.map((name) => [name, '' as const]));

/** Only the exit ticket earns points in a meeting. */
function ticketCells(marks: Marks | undefined): ReturnType<Breakdown['todays']> {
  const { size = 0, right = 0 } = marks?.graded ?? {};
  return {
    ...blank(...namesOf('part'), ...namesOf('answers'), ...namesOf('rules')),
    ...(marks && size > 0 && { answers_points: marks.understanding, answers_right: right, answers: size }),
  };
}

export async function fetchGradeColumns(
  request: Request,
  dashboard: Dashboard,
  column: WorkColumn,
  view: MarksView,
): Promise<(DetailColumns & { readonly ok: true }) | Failure> {
  const breakdown = await (column.kind === 'homework'
    ? homeworkBreakdown(request, dashboard, column.assignment)
    : meetingBreakdown(request, dashboard, column.meeting, view));
  if (!breakdown.ok) return breakdown;
  return {
    ok: true,
    columns: ['state', ...breakdown.parts.flatMap(namesOf), 'seconds'],
    cellsOf: (row) => {
      const own = [view.counted[row.record] ?? [], row.aliases.map(({ who }) => who)].flat();
      const { standing, parts, lasted } = breakdown.gradeOf(own);
      const points = parts.flatMap(({ what, points: earned, count, all }) =>
        namesOf(what).map((name, i) => [name, [earned, count, all][i] ?? ''] as const),
      );
      const cells = { state: standing, seconds: lasted / 1000, ...Object.fromEntries(points) };
      return view.scheme ? { ...cells, ...breakdown.todays(view.marks[own[0] ?? '']) } : cells;
    },
  };
}

/** Covers the games that have ended and can still be read. */
async function meetingBreakdown(
  request: Request,
  dashboard: Dashboard,
  meeting: number,
  { sessions, marks, grades = {} }: MarksView,
): Promise<Breakdown | Failure> {
  const games: GradedGame[] = [];
  for (let i = 0; i < sessions.length; i += SESSIONS_AT_ONCE) {
    const reply = await withRetry(() => request('deeds', { sessions: sessions.slice(i, i + SESSIONS_AT_ONCE) }));
    if (!reply.ok) return reply;
    for (const { session, round } of dashboard.played) games.push({ round, activity: reply.games[session] ?? [] });
  }
  const played = games.filter(({ activity }) => activity.length > 0);
  const { students, asks } = meeting === dashboard.meeting ? dashboard : { students: [], asks: [] };
  const hasCome = (who: string): boolean =>
    who in marks || who in grades || students.some(({ student }) => student === who);
  return {
    ok: true,
    parts: ['part', 'answers', 'rules'],
    gradeOf: (own) => {
      const who = own.find(hasCome) ?? null;
      return grades[who ?? ''] ?? classGrade(who, played, asks);
    },
    todays: ticketCells,
  };
}

async function homeworkBreakdown(request: Request, dashboard: Dashboard, number: number): Promise<Breakdown | Failure> {
  const reply = await withRetry(() => request('results', { assignment: number }));
  if (!reply.ok) return reply;
  const assignment = dashboard.assignments.find((one) => one.assignment === number);
  if (assignment === undefined) return { ok: false, code: 'unknown-assignment', params: {} };
  if ('task' in assignment) {
    const what = contentsOf(assignment.task).items.length > 0 ? 'goals' : 'answers';
    const sheets = new Map(reply.worksheets?.map((sheet) => [sheet.person, sheet]));
    const gradeOf = (own: readonly string[]): Grade => {
      const sheet = own.map((who) => sheets.get(who)).find(Boolean);
      const { grade = 0, right = 0, size = 0 } = sheet ?? {};
      const parts = [{ what, count: right, all: size, points: grade }] as const;
      return { standing: sheet === undefined ? 'absent' : 'idle', grade, parts, lasted: 0 };
    };
    return { ok: true, parts: [what], gradeOf, todays: () => ({}) };
  }
  const { questions } = assignment.lesson;
  const gradeOf = (own: readonly string[]): Grade => {
    const attempts = reply.attempts.filter(({ person }) => own.includes(person));
    const [best] = bestAttempts(attempts.map((attempt) => ({ ...attempt, person: '' })));
    const lasted = attempts.reduce((sum, { result }) => sum + (result?.lasted ?? 0), 0);
    return assignmentGrade(attempts.length, best?.result ?? null, questions, lasted);
  };
  // A lesson is marked on first attempts, so the best attempt earns no points of its own.
  const todays = () => blank('goals_points', 'answers_points');
  return { ok: true, parts: questions > 0 ? ['goals', 'answers'] : ['goals'], gradeOf, todays };
}
