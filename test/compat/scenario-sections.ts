/** The part of the scenario for a class's sections, team, pictures and uploads, and its meetings on Raft and the march. */
import { attend, clientsOf, SETTINGS, signInByLink, tokenOf, type Recording } from './recording.ts';
import { besiege, gather, hangUp, takeFort } from './scenario-rooms.ts';

/** A PNG file of one grey pixel. */
export const PICTURE = {
  id: 'a1abfd410973b0111c215baa879b9edc',
  data: 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNoAAAAggCBd81ytgAAAABJRU5ErkJggg==',
};
const SHOWN = `![A log](picture:${PICTURE.id})`;
export const RICH_QUESTION = {
  text: `${SHOWN} What is a majority of $2f+1$?`,
  options: ['$f$', '$f+1$'],
  answer: 1,
  rich: true,
};
const SLIDES = { kind: 'slides', minutes: 2, slides: [SHOWN], rich: true };
const MISSIONS = { kind: 'missions', minutes: null, clock: 'relaxed' };

/** What a plan file of version 2 can hold besides. */
export const RICH_STEPS = [
  SLIDES,
  { kind: 'vote', minutes: 2, question: RICH_QUESTION },
  { kind: 'warm-up', minutes: 3, puzzle: 'no-report' },
  MISSIONS,
];
export const RAFT_TASK = { kind: 'course', items: ['two-leaders', 'raft-workshop'], concepts: ['voting'] };

/** Section A fills one room. */
const SECTION_A = ['Lea', 'Moe', 'Noa', 'Oli', 'Pam', 'Quy'];
const SECTION_B = ['Ros', 'Sid'];
const DEADLINE = Date.UTC(2026, 0, 5, 20);
const stepOf = (kind: string) => ({ kind, minutes: null });

async function openClass(recording: Recording): Promise<string> {
  const { head } = clientsOf(recording, 'head');
  const { token } = head;
  const room = { ...SETTINGS, armies: 3, wishes: ['06:00', '07:00', '08:00'] };
  const { code } = await head.send('openClass', { token, settings: { room, leftovers: 'bots' } });
  await head.send('enterClass', { code, token });
  const students = [...SECTION_A, ...SECTION_B].map((name, i) => ({
    name,
    id: `30${i}`,
    email: `${name.toLowerCase()}@example.org`,
    section: SECTION_A.includes(name) ? 'A' : 'B',
  }));
  await head.send('roster', { students, only: false });
  await head.teach('add-section', { section: 'C' });
  await head.teach('move-to-section', { records: ['r8'], section: 'C' });
  await head.teach('rename-section', { section: 'C', to: '夜班' });
  await head.send('POST /pictures', { code, token, data: PICTURE.data });
  await head.send('POST /pictures', { code, token, data: btoa('text') }, 'not-a-picture');
  await head.send(`GET /pictures/${PICTURE.id}`);
  return code;
}

/** Leaves a marker for section B, a co-instructor with a second link, and two former assistants. */
async function team(recording: Recording, code: string): Promise<void> {
  const { head } = clientsOf(recording, 'head');
  const change = (type: string, fields: object) => head.send('team', { command: { type, ...fields } });
  const roles = { marker: 'assistant', lost: 'co-instructor', revoked: 'assistant', forgotten: 'assistant' };
  for (const [name, role] of Object.entries(roles))
    await change('invite', { token: tokenOf(name), name, role, sections: null });
  const desk = (await head.send('enterClass', { code, token: head.token })).class;
  const [marker, lost, revoked, forgotten] = desk.team.map(({ id }) => id);
  await change('change', { colleague: marker, name: 'Tam', role: 'marker', sections: ['B'] });
  await change('relink', { colleague: lost, token: tokenOf('deputy') });
  await change('revoke', { colleague: revoked });
  await change('forget', { colleague: forgotten });
  await teamEnters(recording, code);
}

async function teamEnters(recording: Recording, code: string): Promise<void> {
  const { deputy, marker } = clientsOf(recording, 'deputy', 'marker');
  for (const old of ['lost', 'revoked']) await deputy.send('enterClass', { code, token: tokenOf(old) }, 'bad-token');
  for (const colleague of [deputy, marker]) await colleague.send('enterClass', { code, token: colleague.token });
  await deputy.send('deleteClass', { code }, 'not-permitted');
  await marker.send('POST /pictures', { code, token: marker.token, data: PICTURE.data }, 'not-permitted');
  await marker.send('gradebook', {});
  await hangUp({ deputy, marker });
}

/** A meeting on Raft, which section A holds and then section B, with a guest. */
async function raftMeeting(recording: Recording, code: string): Promise<void> {
  const { head, Lea, Ros, Sid } = clientsOf(recording, 'head', 'Lea', 'Ros', 'Sid');
  const warmUp = { ...stepOf('warm-up'), puzzle: 'two-leaders' };
  await head.teach('set-steps', {
    steps: [stepOf('arrive'), SLIDES, warmUp, stepOf('ticket'), stepOf('end')],
    protocol: 'raft',
  });
  await head.teach('label-sitting', { sitting: 1, section: 'A' });
  for (const student of [Lea, Ros]) {
    const { who: name, token } = student;
    const enter = async () => (await student.send('enterClass', { code, token })).class;
    await attend(student, code, name);
    await enter();
    for (const from of [0, 1]) await head.teach('go', { from, to: from + 1 });
    await student.study('solve', { puzzle: warmUp.puzzle, moves: recording.solution(warmUp.puzzle) });
    await head.teach('go', { from: 2, to: 3 });
    await student.study('pose');
    const current = (await enter()).quiz?.current;
    await student.study('pick', { question: current?.id, option: current?.question.options[1]?.id });
    if (student === Lea) await head.teach('hold-meeting', { from: 1, meeting: 1, section: 'B' });
  }
  const link = (await head.send('links', {})).links.at(-1)?.link;
  await signInByLink(Sid, code, link, { preview: true });
  await signInByLink(Sid, code, link);
  await Sid.send('enterClass', { code, token: Sid.token, attended: 0 });
  await Sid.send('enterClass', { code, token: Sid.token, sitIn: true });
  await head.teach('go', { from: 3, to: 4 });
  await hangUp({ Lea, Ros, Sid });
}

/** Raft's part of the course, the instructor's sealed questions, and a lesson on a worksheet. */
async function homework(recording: Recording, code: string): Promise<void> {
  const { head, Lea } = clientsOf(recording, 'head', 'Lea');
  const own = { kind: 'own', questions: [RICH_QUESTION], sealed: true };
  const lesson = { kind: 'course', items: ['one-general'], concepts: [] };
  const { token } = Lea;
  for (const [i, task] of [RAFT_TASK, own, lesson].entries()) {
    await head.teach('assign', { task, title: null, until: null });
    await Lea.send('beginWorksheet', { code, assignment: i + 1, token });
  }
  await head.teach('set-assignment', { assignment: 1, open: true, until: DEADLINE, seen: { open: true, until: null } });
  await head.teach('set-section-deadline', { assignment: 1, section: 'B', until: Date.UTC(2026, 1, 1), seen: null });
  const work = (assignment: number, command: object, refusal?: string) =>
    Lea.send('worksheet', { code, assignment, token, command }, refusal);
  await work(1, { type: 'solve', puzzle: 'two-leaders', moves: recording.solution('two-leaders') });
  await work(1, { type: 'design', item: 'raft-workshop', design: 'commit=any' }, 'not-solved');
  await work(1, { type: 'design', item: 'raft-workshop', design: '' });
  for (const assignment of [1, 2]) {
    const current = (await work(assignment, { type: 'pose' })).worksheet.quiz?.current;
    await work(assignment, { type: 'pick', question: current?.id, option: current?.question.options[0]?.id });
  }
  await head.teach('correct-key', { assignment: 2, question: 0, key: 'a', keep: true, seen: ['b'] });
  // Nobody enters this room, so the transcript doesn't depend on the lesson's steps.
  await Lea.send('attempt', { code, assignment: 3, role: 'A2', token, lesson: 'one-general' });
  await head.send('records', { command: { type: 'restart', record: 'r1', assignment: 3 } });
}

async function uploadsAndEdits(recording: Recording, code: string): Promise<void> {
  const { head, marker } = clientsOf(recording, 'head', 'marker');
  const upload = (type: string, fields: object, refusal?: string) =>
    head.send('uploads', { command: { type, ...fields } }, refusal);
  const marks = Object.entries({ r1: 87.5, r2: 'excused', r7: 40 }).map(([record, mark]) => ({ record, mark }));
  for (const title of ['Lab 1', 'Draft']) await upload('add', { title, marks, outOf: 40 });
  await upload('drop', { column: 'upload_2' });
  const column = 'upload_1';
  await upload('update', { column, marks: [{ record: 'r7', mark: 55, seen: 40 }] });
  await upload('update', { column, marks: [{ record: 'r7', mark: 60, seen: 40 }] }, 'changed-meanwhile');
  await upload('set', { column, changes: { title: '实验 1', weight: 3, missingIsZero: true } });

  const edit = (understanding: number) => ({
    command: { type: 'edit', record: 'r7', cells: [{ column: 'meeting_1', seen: {}, changes: { understanding } }] },
  });
  await marker.send('enterClass', { code, token: marker.token });
  await marker.send('records', edit(72.5));
  await head.send('records', edit(80), 'changed-meanwhile');
  await head.send('records', { command: { type: 'restored', record: 'r7' } });
  await hangUp({ marker });
}

/** Section A comes to the current meeting, and its first night begins. */
async function startMarch(recording: Recording, code: string) {
  const { head } = clientsOf(recording, 'head');
  await head.teach('set-steps', { steps: [stepOf('arrive'), MISSIONS, SLIDES, stepOf('end')], protocol: 'paxos' });
  const tokens = Object.fromEntries(SECTION_A.map((name) => [name, tokenOf(name)]));
  for (const { send, token } of Object.values(clientsOf(recording, ...SECTION_A)))
    await send('enterClass', { code, token });
  await head.teach('go', { from: 0, to: 1 });
  const [room = ''] = (await head.send('enterClass', { code, token: head.token })).class.rooms;
  const company = { code: room, tokens };
  return { company, ...(await gather(recording, company)) };
}

async function marchMeeting(recording: Recording, code: string): Promise<string> {
  const { head } = clientsOf(recording, 'head');
  await head.teach('hold-meeting', { from: 2, meeting: 2, section: 'A' });
  for (const student of Object.values(clientsOf(recording, ...SECTION_A.slice(1))))
    await attend(student, code, student.who);
  const { seats, session } = await startMarch(recording, code);
  await besiege(seats);
  await takeFort(seats);
  await head.teach('go', { from: 1, to: 3 });
  await head.wait(4000);
  await hangUp(seats);
  return session;
}

async function readMarks(recording: Recording, session: string): Promise<void> {
  const { head } = clientsOf(recording, 'head');
  for (const id of [session, `${session}.1`]) await head.send('session', { session: id });
  for (const scope of [{ meeting: 1 }, { meeting: 2 }, { assignment: 1 }]) {
    await head.send('marks', { scope });
    await head.send('evidence', { scope, who: 'r1' });
  }
  await head.send('results', { assignment: 1 });
  await head.send('markHistory', { record: 'r7', column: 'meeting_1' });
  await head.send('records', {});
  await head.send('gradebook', {});
}

/** It has the same picture as the class that stays. */
async function deletedClass(recording: Recording): Promise<void> {
  const { owner } = clientsOf(recording, 'owner');
  const { token } = owner;
  const { code } = await owner.send('openClass', { token, plan: [stepOf('arrive')] });
  await owner.send('enterClass', { code, token });
  await owner.send('POST /pictures', { code, token, data: PICTURE.data });
  await owner.send('deleteClass', { code });
  await owner.send('look', { code }, 'unknown-room');
  await hangUp({ owner });
}

export async function sectionsFirstVisit(recording: Recording) {
  const code = await openClass(recording);
  await team(recording, code);
  await raftMeeting(recording, code);
  await homework(recording, code);
  await uploadsAndEdits(recording, code);
  const session = await marchMeeting(recording, code);
  await readMarks(recording, session);
  await deletedClass(recording);
  // A mail program has encoded this link's # and taken in the full stop.
  await recording.perform({ who: 'web', request: `GET /class/234567%23${'a'.repeat(32)}.` });
  return { code, session };
}

/** The server stops during the next meeting's first night, without a pause. */
export async function unfinishedMeeting(recording: Recording, stored: Awaited<ReturnType<typeof sectionsFirstVisit>>) {
  await clientsOf(recording, 'head').head.teach('hold-meeting', { from: 3, meeting: 3, section: 'A' });
  const { company, seats } = await startMarch(recording, stored.code);
  await besiege(seats);
  return { ...stored, company };
}

/** Finishes the night, and then looks at everything that is stored. */
export async function sectionsReturnVisit(recording: Recording, stored: Awaited<ReturnType<typeof unfinishedMeeting>>) {
  const { code, session, company } = stored;
  const { head, Lea } = clientsOf(recording, 'head', 'Lea');
  await head.send('enterClass', { code, token: head.token });
  await takeFort((await gather(recording, company)).seats);
  await head.teach('go', { from: 1, to: 3 });
  await head.wait(4000);
  await readMarks(recording, session);
  await head.send(`GET /pictures/${PICTURE.id}`);
  await teamEnters(recording, code);
  await Lea.send('enterClass', { code, token: Lea.token });
  await Lea.send('ownTerm', {});
  for (const assignment of [1, 2]) await Lea.send('worksheet', { code, assignment, token: Lea.token });
}
