/** The part of the scenario for prepared meetings, drafts, dates, scaled marks and copied material. */
import { attend, clientsOf, type Recording } from './recording.ts';
import { hangUp } from './scenario-rooms.ts';
import { PICTURE, RAFT_TASK, RICH_STEPS } from './scenario-sections.ts';
import { SCENE_LESSON } from './scenario-term.ts';

const PUZZLE = 'no-report';
const DEADLINE = Date.UTC(2026, 1, 1);
const STUDENTS = ['Cam Young', 'Dev Adler', 'Ela Moss'].map((name, i) => ({
  name,
  id: `40${i}`,
  email: `40${i}@example.org`,
  family: name.split(' ')[1],
  section: 'Lecture, Lab',
  meetsWith: 'Lab',
}));
const stepOf = (kind: string, fields: object = {}) => ({ kind, minutes: null, ...fields });
const planOf = (...steps: readonly object[]) => [stepOf('arrive'), ...steps, stepOf('end')];

/** A column out of 20 with a bonus, which is then counted out of 25. The third mark doesn't depend on the scale. */
export const scaledMarks = (column: string) => [
  {
    type: 'add',
    title: 'Quiz',
    outOf: 20,
    bonus: 'keep',
    marks: [
      { record: 'r1', mark: 85, points: 17 },
      { record: 'r2', mark: 130, points: 26 },
      { record: 'r3', mark: 50, points: null },
    ],
  },
  {
    type: 'update',
    column,
    outOf: 25,
    bonus: 'keep',
    marks: ['r1', 'r2'].map((record) => ({ record, mark: 'rescaled' })),
  },
];

async function openClass(recording: Recording): Promise<string> {
  const { planner } = clientsOf(recording, 'planner');
  const { token } = planner;
  const { code } = await planner.send('openClass', { token, plan: planOf() });
  await planner.send('enterClass', { code, token });
  await planner.teach('name-class', { name: '分布式系统', seen: null });
  await planner.teach('name-class', { name: 'CS 425', seen: null }, 'changed-meanwhile');
  await planner.send('look', { code });
  const roster = { students: STUDENTS, only: false, mode: 'replace' };
  const { digest } = await planner.send('roster', { ...roster, preview: true });
  await planner.send('roster', { ...roster, seen: digest });
  await planner.send('POST /pictures', { code, token, data: PICTURE.data });
  await planner.teach('keep-lesson', { lesson: SCENE_LESSON });
  return code;
}

/** Leaves a warm-up as the current meeting, with three more waiting. */
async function prepareMeetings(recording: Recording): Promise<void> {
  const { planner } = clientsOf(recording, 'planner');
  const add = (id: string, protocol: string, ...steps: object[]) =>
    planner.teach('add-meeting', { id, topic: id, protocol, steps: planOf(...steps) });
  await add('puzzle', 'paxos', stepOf('warm-up', { puzzle: PUZZLE }));
  await add('raft', 'raft', stepOf('ticket'));
  await add('march', 'paxos', stepOf('missions', { firstNight: 4 }));
  await add('spare', 'two-phase-commit');
  await planner.teach('remove-meeting', { meeting: 'spare' });
  await planner.send('meeting', { meeting: 'spare' }, 'unknown-meeting');
  await planner.teach('move-meeting', { meeting: 'march', before: 'raft' });
  await planner.teach('move-meeting', { meeting: 'puzzle', before: null });
  await planner.teach('swap-meeting', { meeting: 'puzzle', current: 1 });
  await planner.teach('set-topic', { meeting: 1, topic: 'Quorums', seen: 'puzzle' });
  await planner.teach('set-steps', {
    meeting: 'puzzle',
    steps: planOf(...RICH_STEPS, stepOf('play', { lesson: SCENE_LESSON.id })),
  });
}

/** Cam tries the warm-up, and Dev doesn't. The next meeting gets as far as the picture of its first night. */
async function holdMeetings(recording: Recording, code: string): Promise<void> {
  const { planner } = clientsOf(recording, 'planner');
  const students = clientsOf(recording, 'Cam', 'Dev');
  const { Cam, Dev } = students;
  for (const [name, student] of Object.entries({ 'Cam Young': Cam, 'Dev Adler': Dev })) {
    await attend(student, code, name);
    await student.send('enterClass', { code, token: student.token });
  }
  await planner.teach('go', { from: 0, to: 1 });
  const solution = recording.solution(PUZZLE);
  const attempt = { puzzle: PUZZLE, moves: solution.slice(0, 2) };
  await Cam.send('puzzleProgress', { ...attempt, lost: false, hinted: true });
  await Cam.study('try', attempt);
  await planner.send('puzzleAttempts', {});
  await planner.teach('show-attempt', { puzzle: PUZZLE, attempt: { moves: solution, at: 1, model: true } });
  const { counting } = (await planner.send('enterClass', { code, token: planner.token })).class;
  await planner.teach('count-activity', { activity: counting?.activity, on: true });
  await planner.teach('next-meeting', { from: 1 });

  await Cam.send('enterClass', { code, token: Cam.token });
  await planner.teach('go', { from: 0, to: 1, preview: true });
  await planner.teach('go', { from: 1, to: 2 });
  await hangUp(students);
}

/** Leaves one assignment, and the draft with the id 4. */
async function drafts(recording: Recording): Promise<void> {
  const { planner } = clientsOf(recording, 'planner');
  const raft = { task: RAFT_TASK, title: 'Raft', until: DEADLINE };
  const lesson = { lesson: SCENE_LESSON.id, own: true, title: null, until: null };
  for (const homework of [raft, raft, lesson]) await planner.teach('save-draft', { homework });
  await planner.teach('save-draft', { homework: { ...lesson, title: 'Practice', leftOut: true }, replaces: 3 });
  await planner.teach('drop-draft', { draft: 2 });
  await planner.teach('assign', { ...raft, draft: 1 });
}

/** Every meeting gets a date, and the lab has one of its own. The assignment and two new ones, of which one is a draft, follow meetings. */
async function dates(recording: Recording): Promise<void> {
  const { planner } = clientsOf(recording, 'planner');
  const on = (meeting: number | string, day: number | null, section: string | null = null) => ({
    meeting,
    section,
    at: day === null ? null : Date.UTC(2026, 0, day, 12),
  });
  await planner.teach('set-dates', { dates: [on(1, 5), on(2, 12), on('raft', 19), on('puzzle', 26)] });
  await planner.teach('set-dates', { dates: [on('raft', 21, 'Lab'), on(2, null)] });
  await planner.teach('move-assignment', { assignment: 1, meeting: 1 });
  const homework = { task: { kind: 'puzzles', puzzles: [PUZZLE] }, title: null, until: DEADLINE };
  await planner.teach('save-draft', { homework: { ...homework, meeting: 'puzzle' } });
  await planner.teach('assign', { ...homework, meeting: 'raft' });
}

/** The first sitting is given to the lab afterwards, Dev is taken off the roster, and nobody says who meets next. */
async function corrections(recording: Recording): Promise<void> {
  const { planner } = clientsOf(recording, 'planner');
  await planner.teach('label-sitting', { sitting: 1, section: 'Lab', ended: true });
  await planner.send('roster', { students: STUDENTS.toSpliced(1, 1), only: false, mode: 'replace' });
  await planner.send('records', {});
  await planner.teach('hold-meeting', { from: 2, meeting: 2 });
}

async function readClass(recording: Recording) {
  const { planner } = clientsOf(recording, 'planner');
  for (const meeting of [1, 'march', 'raft']) await planner.send('meeting', { meeting });
  await planner.send('draft', { draft: 4 });
  await planner.send('evidence', { scope: { meeting: 1 }, who: 'r1' });
  await planner.send('gradebook', {});
  return (await planner.send('material', { part: 0 })).material;
}

async function nextTerm(recording: Recording, material: object): Promise<void> {
  const { successor } = clientsOf(recording, 'successor');
  const { token } = successor;
  const { code } = await successor.send('openClass', { token, plan: planOf() });
  await successor.send('enterClass', { code, token });
  await successor.teach('add-material', { material, first: true });
  await successor.send('material', { part: 0 });
  await hangUp({ successor });
}

export async function materialFirstVisit(recording: Recording): Promise<string> {
  const { planner } = clientsOf(recording, 'planner');
  const code = await openClass(recording);
  await prepareMeetings(recording);
  await holdMeetings(recording, code);
  await drafts(recording);
  for (const command of scaledMarks('upload_1')) await planner.send('uploads', { command });
  await dates(recording);
  await corrections(recording);
  await nextTerm(recording, await readClass(recording));
  await hangUp({ planner });
  return code;
}

/** The class reaches its next prepared meeting, and the stored points are counted out of another total. */
export async function materialReturnVisit(recording: Recording, code: string): Promise<void> {
  const { planner } = clientsOf(recording, 'planner');
  await planner.send('enterClass', { code, token: planner.token });
  await readClass(recording);
  await planner.teach('next-meeting', { from: 2 });
  await planner.send('uploads', { command: { ...scaledMarks('upload_1')[1], outOf: 24, bonus: 'cap' } });
  await planner.send('gradebook', {});
}
