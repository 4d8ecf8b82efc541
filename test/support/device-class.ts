/** A class with a roster and two homeworks, for tests about its students' devices. */
import { onTestFinished } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { snapshotStream } from '#shared/host/base/stream-names.ts';
import { eventually } from './eventually.ts';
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
  /** One `attend` request from a new browser, with nothing added to what is `said`. */
  const join = (name: string, said = {}) => ask('attend', { name, token: newToken(), ...said });
  /** Does homework in a new browser that signs in under this name, and returns its token. */
  const type = (name: string, assignment: number, answers: readonly boolean[]) =>
    term.homework(assignment, { name }, answers);
  const adjust = (record: string, column: string, adjustment: object) =>
    term.records({ type: 'adjust', record, columns: [column], adjustment });
  /** The list of students who may be somebody else, after the command if there is one. */
  const unclear = async (command?: object) =>
    accepted(await term.instructor.request('unclear', command ? { command } : {}));
  const conflictIn = async (record: string, column: string) =>
    (await term.book()).rows.find((row) => row.record === record)?.conflicts?.[column];
  /** Looks at all the work in a cell, and chooses the try that counts. */
  async function settle(record: string, column: string, counts: string) {
    const seen = (await conflictIn(record, column)).entries.map(({ who }) => who);
    await term.records({ type: 'settle', record, column, seen, counts });
  }
  const historyOf = async (record: string, column: string) =>
    accepted(await term.instructor.request('markHistory', { record, column })).changes;
  /** Restarts the server once the class has a snapshot. One is taken when homework is assigned after a long stretch of log. */
  async function reopenFromSnapshot() {
    const stored = async () => JSON.stringify([...(await term.store.names(snapshotStream(term.code)))]);
    const before = await stored();
    await Promise.all(Array.from({ length: 170 }, (_, i) => term.teach({ type: 'lock', on: i % 2 === 0 })));
    await term.assign();
    await eventually(async () => (await stored()) !== before, 'the snapshot');
    await term.teach({ type: 'drop-assignment', assignment: (await term.desk()).assignments.at(-1).assignment });
    await term.restart();
  }
  /** The understanding marks that a browser is shown, by column. */
  const shownTo = async (token: string) => {
    const { rows } = await term.ownTerm(token);
    return rows[0].marks.map((marks) => marks?.understanding ?? null);
  };
  /** A student's cells in the instructor's gradebook. */
  const cellsOf = async (name: string) => (await term.table()).find((row) => row[0] === name)?.slice(1);
  return {
    term,
    ask,
    join,
    type,
    adjust,
    unclear,
    conflictIn,
    settle,
    historyOf,
    reopenFromSnapshot,
    shownTo,
    cellsOf,
  };
}
