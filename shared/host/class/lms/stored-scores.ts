/** A class's scores and its latest sending as rows of the store. Any server may send them, so nothing is kept in memory. */
import type { CourseScores, Sending, StudentScores } from '#shared/class/lms/scores.ts';
import type { Store } from '../../base/store.ts';
import { scoresStream } from '../../base/stream-names.ts';

const SENDING = 'sending';
const STUDENT = 'student ';

export interface StoredScores {
  readonly sending: Sending | null;
  readonly scores: CourseScores;
}

export async function readScores(store: Store, code: string): Promise<StoredScores> {
  const rows = await store.names(scoresStream(code));
  const students = [...rows].filter(([row]) => row.startsWith(STUDENT));
  return {
    sending: JSON.parse(rows.get(SENDING) ?? 'null') as Sending | null,
    scores: new Map(students.map(([row, text]) => [row.slice(STUDENT.length), JSON.parse(text) as StudentScores])),
  };
}

export function storeAllScores(store: Store, code: string, sending: Sending, scores: CourseScores): Promise<void> {
  const students = [...scores].map(([lmsId, one]) => [STUDENT + lmsId, JSON.stringify(one)] as const);
  return store.setNames(scoresStream(code), new Map([[SENDING, JSON.stringify(sending)], ...students]));
}

/** Replaces a row, unless it has been deleted with its student or its course. */
async function update(store: Store, code: string, row: string, value: Sending | StudentScores): Promise<void> {
  const isKept = (await store.names(scoresStream(code))).has(row);
  if (isKept) await store.setName(scoresStream(code), row, JSON.stringify(value));
}

export const updateScores = (store: Store, code: string, lmsId: string, scores: StudentScores): Promise<void> =>
  update(store, code, STUDENT + lmsId, scores);

export const updateSending = (store: Store, code: string, sending: Sending): Promise<void> =>
  update(store, code, SENDING, sending);

export const hasScores = async (store: Store, code: string, lmsId: string): Promise<boolean> =>
  (await store.names(scoresStream(code))).has(STUDENT + lmsId);

export const forgetScores = (store: Store, code: string, lmsId: string): Promise<void> =>
  store.forgetName(scoresStream(code), STUDENT + lmsId);
