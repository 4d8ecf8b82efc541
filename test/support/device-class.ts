/** A class with a roster and two homeworks, for tests about its students' devices. */
import { onTestFinished } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { accepted, entry, TermClass } from './term-class.ts';

export const RIGHT = [true, true, true];
export const WRONG = [false, false, false];
export const NOTE = 'In hospital';

/** Ana García is `r1`, and Ben Okafor is `r2`. Nobody has joined. */
export async function deviceClass(limits?: object) {
  const term = await TermClass.open();
  onTestFinished(() => term.close());
  if (limits !== undefined) {
    term.options = { limits: { requestsAtOnce: 1e6, roomsPerConnection: 1e6, ...limits } };
    await term.restart();
  }
  await term.upload([entry('Ana García', '001'), entry('Ben Okafor', '002')]);
  await term.assign();
  await term.assign();

  const ask = (name, fields) => term.phone.request(name, { code: term.code, ...fields });
  const join = (name: string, said = {}) => ask('attend', { name, token: newToken(), ...said });
  /** Does homework under a typed name on a new device, and returns that device's token. */
  const type = (name: string, assignment: number, answers: readonly boolean[]) =>
    term.homework(assignment, { name, returning: true }, answers);
  const adjust = (record: string, column: string, adjustment: object) =>
    term.records({ type: 'adjust', record, columns: [column], adjustment });
  const claims = async () => (await term.desk()).claims;
  /** Answers the first claim. */
  const answer = async (admit: boolean, instead?: 'work' | 'device') =>
    term.instructor.request('answerClaim', { claim: (await claims())[0].claim, admit, ...(instead && { instead }) });
  const admitAll = async () => {
    const listed = (await claims()).map(({ claim, student }) => ({ claim, student }));
    return accepted(await term.instructor.request('admitClaims', { claims: listed })).admitted;
  };
  /** The understanding marks that a device is shown, by column. */
  const shownTo = async (token: string) => {
    const { rows } = await term.ownTerm(token);
    return rows[0].marks.map((marks) => marks?.understanding ?? null);
  };
  /** A student's cells in the instructor's gradebook. */
  const cellsOf = async (name: string) => (await term.table()).find((row) => row[0] === name)?.slice(1);
  return { term, ask, join, type, adjust, claims, answer, admitAll, shownTo, cellsOf };
}
