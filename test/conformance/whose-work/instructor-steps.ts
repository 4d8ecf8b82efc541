/** The steps that the instructor takes. */
import { entry } from '../../support/term-class.ts';
import { skip } from './class-server.ts';
import { A_WHILE, type Driver } from './driver.ts';
import { DAY } from './history.ts';
import { ACTIVITIES, AGENDA, CONCEPTS, HOMEWORK } from './material.ts';
import { BYSTANDER, type StepOf } from './random-term.ts';
import { enter } from './work-steps.ts';

/** Ana and Cy are in the first section, and the others in the last. */
export async function list(driver: Driver, { names }: StepOf<'roster'>): Promise<void> {
  if (names.some((name) => driver.term.ownerOf(name) !== name)) skip();
  const sectionOf = (name: string): string | null => driver.sections.at(['Ana', 'Cy'].includes(name) ? 0 : -1);
  const students = names.map((name) => ({ ...entry(name), section: sectionOf(name) ?? undefined }));
  await driver.server.request('roster', { students, only: false, mode: 'add' });
  driver.note({ type: 'listed', sections: Object.fromEntries(names.map((name) => [name, sectionOf(name)])) });
}

/** Begins the sitting, goes to its next step, or ends it. */
export async function advance(driver: Driver): Promise<void> {
  const { server, position } = driver;
  const { meeting, column, section } = driver.sitting;
  await enter(driver, BYSTANDER);
  await server.wait(A_WHILE);
  if (position === 0) {
    if (section !== null) await server.teach({ type: 'hold-meeting', from: driver.sittings + 1, meeting, section });
    await server.teach({ type: 'set-steps', steps: AGENDA });
  }
  if (position < ACTIVITIES.length) {
    await server.teach({ type: 'go', from: position, to: position + 1 });
    driver.position += 1;
    await enter(driver, BYSTANDER);
    return;
  }
  driver.position = 0;
  driver.sittings += 1;
  const next = driver.sitting;
  const hold = { type: 'hold-meeting', from: driver.sittings, meeting: next.meeting, section: next.section };
  await server.teach(section === null ? { type: 'next-meeting', from: meeting } : hold);
  driver.note({ type: 'met', column, section, activities: ACTIVITIES, isLast: next.meeting > meeting });
}

/** Half a day more keeps deadlines away from the moments at which steps are taken. */
const deadlineIn = ({ server }: Driver, days: number): number => server.now + (days + 0.5) * DAY;

export async function assign(driver: Driver, { homework, kind, days, practice = {} }: StepOf<'assign'>): Promise<void> {
  const { items, fields } = HOMEWORK[kind];
  const until = deadlineIn(driver, days);
  const rows = (await driver.server.book()).rows.filter(({ name }) => name in practice);
  const targets = CONCEPTS.map((concept) => ({
    concept,
    records: rows.filter(({ name }) => practice[name].includes(concept)).map(({ record }) => record),
  }));
  const isTargeted = targets.every(({ records }) => records.length > 0);
  await driver.server.teach({
    type: 'assign',
    ...fields,
    title: null,
    until,
    ...(isTargeted && { practice: targets }),
  });
  driver.assignments.set(homework, driver.assignments.size + 1);
  const given = Object.fromEntries(rows.map(({ name }) => [name, practice[name]]));
  const task = { kind, items, ...(isTargeted && { practice: given }) };
  driver.note({ type: 'assigned', column: driver.columnOf(homework), task, until });
}

/** Without `days`, it closes the homework by hand. */
export async function reschedule(driver: Driver, { homework, days }: StepOf<'reschedule'>): Promise<void> {
  const column = driver.columnOf(homework);
  const open = days !== null;
  const until = open ? deadlineIn(driver, days) : driver.term.homework.get(column).until;
  await driver.server.teach({ type: 'set-assignment', assignment: driver.assignments.get(homework), open, until });
  driver.note({ type: 'rescheduled', column, isOpen: open, until });
}

/** Without `days`, it takes the extension away. */
export async function extend(driver: Driver, { homework, names, days }: StepOf<'extend'>): Promise<void> {
  const column = driver.columnOf(homework);
  const until = days === null ? undefined : deadlineIn(driver, days);
  for (const student of names) {
    const record = await driver.recordOf(student);
    await driver.rule({ type: 'adjust', record, columns: [column], adjustment: { until } });
    driver.note({ type: 'extended', column, student, until });
  }
}

function pseudonymOf({ term, pseudonyms }: Driver, device: string): string {
  return term.devices.has(device) && pseudonyms.has(device) ? pseudonyms.get(device) : skip();
}

export async function approve(driver: Driver, { device }: StepOf<'approve'>): Promise<void> {
  await driver.rule({ type: 'approve', who: pseudonymOf(driver, device) });
  driver.note({ type: 'approved', device });
}

/** How `move-work` and `discard-work` name a device that has only typed a name. */
async function typedDevice(driver: Driver, device: string): Promise<{ record: string; who: string }> {
  const who = pseudonymOf(driver, device);
  const { term } = driver;
  const { student, trust, isFirst } = term.devices.get(device);
  // A name follows its first device, and the manual doesn't say what is left of a merge when that device goes.
  const isInMerge = term.students
    .keys()
    .some((other) => other !== student && term.ownerOf(other) === term.ownerOf(student));
  if (trust === 'proof' || (isFirst && isInMerge)) skip();
  return { record: await driver.recordOf(term.ownerOf(student)), who };
}

export async function discard(driver: Driver, { device }: StepOf<'discard'>): Promise<void> {
  await driver.rule({ type: 'discard-work', ...(await typedDevice(driver, device)) });
  driver.note({ type: 'discarded', device });
}

export async function move(driver: Driver, { device, to }: StepOf<'move'>): Promise<void> {
  const from = await typedDevice(driver, device);
  if (to === undefined) driver.needsNewName();
  await driver.rule({ type: 'move-work', ...from, to: to && (await driver.recordOf(to)) });
  driver.note({ type: 'moved', device, student: to ?? (await driver.newName()), isTaken: true });
}

export async function merge(driver: Driver, { from, into }: StepOf<'merge'>): Promise<void> {
  if (from === into) skip();
  await driver.rule({ type: 'merge', from: await driver.recordOf(from), into: await driver.recordOf(into) });
  driver.note({ type: 'merged', from, into });
}

export async function settle(driver: Driver, { cell, counts, isStale }: StepOf<'settle'>): Promise<void> {
  const { rows } = await driver.server.book();
  const cells = rows.flatMap((row) => Object.keys(row.conflicts ?? {}).map((column) => ({ row, column })));
  const { row, column } = cells[cell % cells.length] ?? skip();
  const entries = row.conflicts[column].entries.map(({ who }) => who);
  const choice = { column, seen: entries.slice(isStale ? 1 : 0), counts: entries[counts] };
  await driver.rule({ type: 'settle', record: row.record, ...choice });
  if (isStale) driver.server.faults.push('A cell was settled by somebody who had not seen all its entries');
  driver.note({ type: 'settled', student: row.name, ...choice });
}
