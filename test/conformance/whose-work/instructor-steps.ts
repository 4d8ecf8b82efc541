/** The steps that the instructor takes. */
import { expect } from 'vitest';
import { eventually } from '../../support/eventually.ts';
import { DAY, entry } from '../../support/term-class.ts';
import { openCourse, TEACHER } from './course.ts';
import { AGENDA, BYSTANDER, COURSE, emailOf, HOMEWORK, ROSTER } from './material.ts';
import { type Column, type Student } from './model.ts';
import { anyStudent, join } from './sign-in-steps.ts';
import { A_WHILE, numberOf, skip, type Term } from './term.ts';
import { come, doHomework } from './work-steps.ts';

/** Begins a meeting, goes to its next step, or ends it. */
export async function advance(term: Term): Promise<void> {
  const { server, model, position } = term;
  const [bystander] = model.called(BYSTANDER)[0].browsers;
  if (position === 0) {
    const number = model.columns.filter(({ kind }) => kind === 'meeting').length + 1;
    model.columns.push({ id: `meeting_${number}`, kind: 'meeting', size: 5, ends: Infinity });
    await server.teach({ type: 'set-steps', steps: AGENDA });
  }
  await come(term, bystander);
  if (term.activity !== 'battles') await server.wait(A_WHILE);
  for (const work of term.votes.splice(0)) work.activities.add('vote');
  term.position = (position + 1) % AGENDA.length;
  term.tell('the meeting goes on', term.activity);
  if (term.position > 0) return server.teach({ type: 'go', from: position, to: term.position });
  await server.teach({ type: 'next-meeting', from: numberOf(term.meeting) });
  term.meeting.ends = server.now;
}

/** Half a day more keeps deadlines away from the moments at which steps are taken. */
const deadlineIn = ({ server }: Term, days: number): number => server.now + (days + 0.5) * DAY;

export async function assign(term: Term): Promise<void> {
  const [kind, { size, ...fields }] = term.any(Object.entries(HOMEWORK));
  const ends = deadlineIn(term, term.random.pick([1, 2, 6, 9]));
  term.model.columns.push({ id: `homework_${term.homework.length + 1}`, kind, size, ends });
  term.tell('assigned', term.homework.at(-1), kind);
  await term.server.teach({ type: 'assign', ...fields, title: null, until: ends });
}

export async function adjust(term: Term): Promise<void> {
  const student = anyStudent(term);
  const kind = term.random.pick(['override', 'note', 'extension']);
  const column = term.any(
    kind === 'extension' ? term.homework : term.model.columns.filter((one) => one.kind !== 'upload'),
  );
  const mark = term.random.between(1, 99);
  const fields = {
    override: { mark },
    note: { note: `Note ${mark}.` },
    extension: { until: deadlineIn(term, mark % 9) },
  }[kind];
  const adjustment = kind === 'override' ? { understanding: mark, participation: mark } : fields;
  term.tell(kind, student, column, fields);
  const command = { type: 'adjust', record: term.records.get(student), columns: [column.id], adjustment };
  await term.server.request('records', { command });
  student.enter(column, fields);
  if (kind === 'extension') await doHomework(term, column, term.any(student.browsers));
}

export async function uploadMarks(term: Term): Promise<void> {
  const { model, random } = term;
  const given = model.students.filter(() => random.chance(0.6)).map((one) => [one, random.between(1, 99)] as const);
  const marks = given.map(([student, mark]) => ({ record: term.records.get(student), mark }));
  term.tell('uploaded marks', marks);
  const title = `Lab ${model.columns.length}`;
  const { column: id } = await term.server.request('uploads', { command: { type: 'add', title, marks } });
  model.columns.push({ id, kind: 'upload', size: 1, ends: 0 });
  for (const [student, mark] of given) student.enter(model.columns.at(-1), { mark });
}

export async function setJoining(term: Term): Promise<void> {
  const joining = term.random.pick(['anybody', 'anybody', 'roster', 'nobody', 'no-pin']);
  term.tell('who may join', joining);
  await term.server.teach({ type: 'set-joining', joining });
  term.model.joining = joining;
  await join(term);
}

export async function uploadRoster(term: Term): Promise<void> {
  const only = term.random.chance(0.3);
  term.tell('roster', { only });
  const students = ROSTER.map((name) => entry(name, null, emailOf(name)));
  await term.server.request('roster', { students, only, mode: 'add' });
  term.model.upload(ROSTER, only);
}

export async function connect(term: Term): Promise<void> {
  const { server, model } = term;
  term.tell('course');
  term.course = await openCourse(server);
  await server.request('course', { command: { type: 'connect', proof: await term.course.launch(TEACHER) } });
  model.joining = 'nobody';
  await server.request('roster', {
    students: (await server.request('courseRoster')).students,
    only: false,
    mode: 'add',
  });
  model.upload(COURSE, false);
}

export async function sendGrades(term: Term): Promise<void> {
  const { server, model, course = skip() } = term;
  const listed = model.students.filter(({ isListed }) => isListed);
  const gradesIn = (column: Column) =>
    listed.flatMap((one) => {
      const { counts, understanding } = model.marksOf(one, column);
      return counts ? [[one.name, understanding]] : [];
    });
  const due = model.columns.filter((column) => !model.isSealed(column) && gradesIn(column).length > 0);
  const desk = await server.desk();
  const { preview } = await desk.ask('previewGrades', { again: true });
  const sent = await desk.ask('sendGrades', { again: true, seen: preview?.digest ?? '' });
  term.tell(sent.ok ? 'grades sent' : 'grades held');
  expect(sent.code, 'the refusal').toBe(
    model.columns.some((column) => model.isHeld(column) && !model.isSealed(column)) ? 'unclear-students' : undefined,
  );
  if (!sent.ok) return;
  const hasEnded = async () => (await server.store.lengths([`sending/${server.code}`])).size === 0;
  await eventually(hasEnded, 'the sending to end');
  const arrived = Object.values(course.lms.gradebook()).filter((grades) => Object.keys(grades).length > 0);
  const expected = due.map((column) => Object.fromEntries(gradesIn(column)));
  expect(new Set(arrived), 'the grades in the course').toEqual(new Set(expected));
}

/** Any student off the roster is merged into any other, rightly or not, and one of each two tries is chosen. */
export async function merge(term: Term): Promise<void> {
  const { server, model, random } = term;
  const from = anyStudent(term, ({ isListed, isNumbered }) => !isListed && (model.hasRoster || isNumbered));
  const isAlike = ({ name }: Student): boolean => name[0] === from.name[0];
  const isMistake = model.hasRoster && random.chance(0.3);
  const into = anyStudent(term, (one) => one !== from && (isMistake || isAlike(one) || one.name === '王小明'));
  const pair = { from: term.records.get(from), into: term.records.get(into) };
  const columns = model.columns.filter((column) => from.tryIn(column) && into.tryIn(column));
  term.tell('merge', from, into);
  const { tries } = await server.request('mergeTries', pair);
  expect(Object.keys(tries).toSorted(), 'the columns with two tries').toEqual(columns.map(({ id }) => id).toSorted());
  if (columns.length > 0) {
    const unchosen = await (await server.desk()).ask('records', { command: { type: 'merge', ...pair } });
    expect(unchosen.code, 'a merge that chooses no try').toBe('two-tries');
  }
  const { rows } = await server.book();
  const chosen = columns.map((column) => [column, random.pick([from, into])] as const);
  const counts = chosen.map(([{ id }, owner]) => {
    const { aliases, conflicts } = rows.find(({ record }) => record === term.records.get(owner));
    const own = (conflicts?.[id]?.entries.filter((one) => one.counts) ?? aliases).map(({ who }) => who);
    term.tell('chosen try', id, owner);
    return { column: id, who: tries[id].entries.find(({ who }) => own.includes(who)).who };
  });
  await server.request(model.list.includes(from) ? 'unclear' : 'records', {
    command: { type: 'merge', ...pair, counts },
  });
  model.merge(from, into, new Map(chosen.map(([column, owner]) => [column, owner.tryIn(column)])));
}

export async function unmerge(term: Term): Promise<void> {
  const into = anyStudent(term, ({ merged, parts }) => merged.length > 0 && !parts.some(({ isMixed }) => isMixed));
  const from = term.any(into.merged.filter((one) => term.records.has(one) && one.hasJoined));
  term.tell('undone merge', from, into);
  await term.server.request('records', { command: { type: 'unmerge', record: term.records.get(from) } });
  term.model.unmerge(from, into);
}

export async function keepApart(term: Term): Promise<void> {
  const student = term.any(term.model.list);
  term.tell('keep apart', student);
  await term.server.request('unclear', { command: { type: 'keep-apart', record: term.records.get(student) } });
  student.isKeptApart = true;
}

/** Presses Merge all or Keep all apart. The server says whose names are alike. */
export async function clearList(term: Term): Promise<void> {
  const { server, model } = term;
  const type = term.random.pick(['merge-all', 'keep-all-apart']);
  const { students } = await server.request('unclear');
  term.tell('pressed', type);
  await server.request('unclear', { command: { type, records: students.map(({ record }) => record) } });
  for (const [student, fits] of students.map((one) => [term.studentWith(one), one.fits.map(term.studentWith)])) {
    if (model.takenBy(student, fits) !== type) continue;
    term.tell(type, student);
    if (type === 'merge-all') model.merge(student, fits[0]);
    else student.isKeptApart = true;
  }
}
