/** Gradebooks as the server answers them. */
import type { Gradebook, GradebookColumn, GradebookRow } from '#shared/class/marks/gradebook.ts';
import { PAXOS_QUESTIONS } from '../../support/class-state.ts';

export const meeting = (number: number, rest = {}): GradebookColumn => ({
  kind: 'meeting',
  id: `meeting_${number}`,
  meeting: number,
  began: null,
  ...rest,
});

export const homework = (number: number, rest = {}): GradebookColumn => ({
  kind: 'homework',
  id: `homework_${number}`,
  assignment: number,
  title: null,
  what: { task: PAXOS_QUESTIONS },
  until: null,
  ...rest,
});

export const pair = (understanding: number, participation = 100) => ({ understanding, participation });

/** A student on the roster. */
export const row = (name: string, rest: Partial<GradebookRow> = {}): GradebookRow => ({
  record: `r-${name}`,
  name,
  key: `key-${name}`,
  id: null,
  email: null,
  username: null,
  aliases: [],
  merged: [],
  marks: [pair(50)],
  ...rest,
});

export const bookOf = (rows: readonly GradebookRow[], columns = [meeting(1)]): Gradebook => ({
  columns,
  rows,
  gradeBy: 'understanding',
  staleIn: null,
});

/** Every state of a cell. Bob and Cy are not on the roster, and both missed meeting 2. */
export const TERM = bookOf(
  [
    row('Zoe', { id: '0014', marks: [null, null, null, null], pending: ['homework_1'] }),
    row('Ann', {
      id: '0012',
      aliases: [{ who: 's1', name: 'Annie' }],
      marks: [pair(90), null, pair(70), pair(80)],
      adjusted: {
        meeting_1: { adjustment: { understanding: 90, note: '=Regraded' }, computed: pair(33) },
        meeting_2: { adjustment: { excused: true }, computed: null },
      },
    }),
    ...['Bob', 'Cy'].map((name, i) =>
      row(name, {
        key: undefined,
        unlisted: `s${i + 2}`,
        pending: ['homework_1'],
        marks: [{ ...pair(100, 50), incomplete: true }, null, pair(60), pair(10, 50)],
      }),
    ),
  ],
  [meeting(1), meeting(2), meeting(3, { ungraded: true }), homework(1, { open: true, until: Date.UTC(2098, 0) })],
);
