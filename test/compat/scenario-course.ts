/** The part of the scenario for campaigns, an instructor's own material, student records and personal links. */
import { attend, clientsOf, PROMISE, SETTINGS, signInByLink, type Recording } from './recording.ts';
import { COMMIT_SETTINGS, SCENE_LESSON } from './scenario-term.ts';

const MAJORITY = {
  text: 'How many of **five** acceptors are a majority?',
  options: ['2', '3', '5'],
  answer: 1,
  explanation: 'More than half.',
  concept: 'majorities',
};
const SURVIVES = { text: '突袭之后还剩下什么？', options: ['记录本', '什么都没有'], answer: 1 };

/** The agenda of the first meeting, which is also saved as a plan file. */
export const OWN_STEPS = [
  { id: 'door', kind: 'arrive', minutes: 2 },
  { id: 'brief', kind: 'brief', minutes: 3, slideNotes: { problem: 'Begin with the two generals.' } },
  { id: 'own', kind: 'slides', minutes: 5, title: 'Quorums', notes: 'Go slowly.', slides: ['# Quorums', '- 多数派'] },
  { id: 'vote', kind: 'vote', minutes: 2, question: MAJORITY },
  { id: 'game', kind: 'play', minutes: 8, settings: SETTINGS },
  { id: 'talk', kind: 'discuss', minutes: 5 },
  { id: 'scene', kind: 'play', minutes: 5, lesson: SCENE_LESSON.id },
  { id: 'ticket', kind: 'ticket', minutes: 5, questions: [MAJORITY, SURVIVES] },
  { id: 'end', kind: 'end', minutes: null },
];

const PASSPHRASE = 'a course with its own material';
const DEADLINE = Date.UTC(2026, 0, 5, 20);

/** A campaign of two-phase commit. People hold every seat, and the server stops during the second night. */
async function campaign(recording: Recording) {
  const players = Object.values(clientsOf(recording, 'kai', 'lou', 'mo', 'ned'));
  const { kai, lou, mo, ned } = clientsOf(recording, 'kai', 'lou', 'mo', 'ned');
  const settings = { ...COMMIT_SETTINGS, armies: 3, ready: [true, true, true], mission: 1, campaign: true };
  const { code, token } = await kai.send('open', { name: 'Kai', settings });
  await kai.enter(code, token);
  await kai.arrange('sit', { seat: 'P1' });
  for (const [name, player] of Object.entries({ Lou: lou, Mo: mo, Ned: ned })) {
    await player.send('join', { code, name, token: player.token });
    await player.enter(code);
    await player.arrange('sit', { seat: 'needed' });
  }
  await kai.arrange('start');
  const session = (await kai.enter(code, token)).room.game?.session;
  await lou.enter(code);
  await kai.act('end');
  await lou.arrange('react', { with: 'cheer' });
  for (const player of players) await player.arrange('ready', { on: true });
  await kai.enter(code, token);
  await lou.send('record', { session });
  await kai.act('pause');
  return { code, token, session };
}

/** A meeting with the instructor's own slides, vote and ticket. The dashboard is sent patches. */
async function ownMeeting(recording: Recording) {
  const { dean, zoe, abe, stray } = clientsOf(recording, 'dean', 'zoe', 'abe', 'stray');
  const settings = { room: SETTINGS, leftovers: 'bots' };
  const { code } = await dean.send('openClass', { token: dean.token, settings, passphrase: PASSPHRASE });
  const desk = async () => (await dean.send('enterClass', { code, token: dean.token, patches: true })).class;
  await desk();
  await dean.teach('keep-lesson', { lesson: SCENE_LESSON });
  await dean.teach('set-steps', { steps: OWN_STEPS });
  const entries = ['Zoe Park', 'Abe Stone', 'Mia Holt', 'Eli Roth'].map((name, i) => ({
    name,
    id: `20${i}`,
    email: `student${i}@example.org`,
    canvasId: `44${i}`,
    section: i < 2 ? 'Lab A' : 'Lab B',
  }));
  await dean.send('roster', { students: entries.slice(0, 3), only: false, mode: 'replace' });
  await dean.send('roster', { students: entries.slice(3), only: false, mode: 'add' });
  const [link = '', , miasLink = ''] = (await dean.send('links', {})).links.map((one) => one.link);
  await signInByLink(zoe, code, link);
  await attend(abe, code, 'Abe Stone');
  await attend(stray, code, 'E. Roth');
  const enterClass = async ({ send, token }: typeof zoe) => (await send('enterClass', { code, token })).class;
  for (const student of [zoe, abe, stray]) await enterClass(student);

  const go = (from: number, to = from + 1) => dean.teach('go', { from, to });
  await go(0);
  await dean.teach('slide', { slide: 2, beat: 1 });
  await go(1);
  await dean.teach('slide', { slide: 1 });
  await go(2);
  await zoe.study('vote', { discussion: 1, option: 'b' });
  await abe.study('vote', { discussion: 1, option: 'a' });
  for (const stage of ['talk', 'first-vote']) await dean.teach('advance-discussion', { discussion: 1, stage });
  await dean.teach('advance-discussion', { discussion: 1, stage: 'revealed', skip: true });

  await dean.teach('seat', { all: true });
  const [room = ''] = (await desk()).rooms;
  for (const student of ['s1', 's2', 's3']) await dean.teach('move', { student, place: null });
  for (const [student, seat] of Object.entries({ s1: 'P1', s2: 'A1', s3: 'A2' }))
    await dean.teach('move', { student, place: { room, seat, role: 'player' } });
  await go(3);
  await zoe.enter(room);
  const session = (await abe.enter(room)).room.game?.session;
  await zoe.act('prepare', { to: ['A1'], n: 1 });
  await zoe.wait();
  await abe.answer({ ...PROMISE, entry: {} });
  await zoe.wait();
  await go(4);
  await dean.wait(1500);
  await dean.send('shortlist', {});
  await dean.teach('show-shortlist', { after: 0, moment: null });
  await dean.teach('open-moment');
  await dean.teach('show-shot', { discussion: 2, shot: null });

  await go(5, 7);
  for (const [student, answers] of [[zoe, Infinity] as const, [abe, 5] as const, [stray, 1] as const]) {
    const size = Math.min(answers, (await enterClass(student)).quiz?.size ?? 0);
    for (let i = 0; i < size; i += 1) {
      await student.study('pose');
      const current = (await enterClass(student)).quiz?.current;
      await student.study('pick', { question: current?.id, option: current?.question.options[1]?.id });
    }
  }
  await go(7);
  await dean.teach('next-meeting', { from: 1 });
  await dean.teach('correct-key', { meeting: 1, question: 1, key: 'a' });
  await dean.teach('correct-key', { meeting: 1, question: 0, key: 'c', keep: true });
  return { code, session, link, miasLink };
}

/** Homework for everyone, for one student and for practice, and every change that an instructor can make to a record. */
async function records(recording: Recording, { code, miasLink }: Awaited<ReturnType<typeof ownMeeting>>) {
  const { dean, zoe, abe, mia, left } = clientsOf(recording, 'dean', 'zoe', 'abe', 'mia', 'left');
  const task = { kind: 'puzzles', puzzles: ['no-report', 'one-reply'] };
  await dean.teach('assign', { task, title: 'Puzzles', until: DEADLINE });
  await dean.teach('assign', { task, title: 'For Zoe', until: null, records: ['r1'] });
  await dean.teach('assign', { task, title: 'Practice', until: null, leftOut: true });
  const solve = async ({ send, token }: typeof zoe, assignment: number) => {
    await send('beginWorksheet', { code, assignment, token });
    const command = { type: 'solve', puzzle: 'no-report', moves: recording.solution('no-report') };
    await send('worksheet', { code, assignment, token, command });
  };
  await zoe.send('assignment', { code, assignment: 2, as: zoe.token });
  await solve(zoe, 1);
  await solve(zoe, 2);
  await solve(abe, 1);
  await signInByLink(mia, code, miasLink);
  await solve(mia, 3);

  const change = (type: string, fields: object) => dean.send('records', { command: { type, ...fields } });
  const adjust = (record: string, column: string, adjustment: object) =>
    change('adjust', { record, columns: [column], adjustment });
  await change('merge', { from: 'rs3', into: 'r4' });
  await change('unmerge', { record: 'rs3' });
  await change('merge', { from: 'rs3', into: 'r4' });
  await adjust('r2', 'meeting_1', { understanding: 85, note: 'His phone died.' });
  await adjust('r3', 'meeting_1', { excused: true });
  await adjust('r4', 'homework_1', { until: Date.UTC(2026, 1, 1) });
  await change('replace-link', { record: 'r3' });
  await signInByLink(mia, code, miasLink, {}, 'bad-personal-link');

  await attend(left, code, 'Lev');
  await left.send('enterClass', { code, token: left.token });
  await solve(left, 1);
  await left.study('leave');
  await change('keep', { record: 'rs5' });
  await change('delete', { record: 'rs5' });
  await dean.teach('count-column', { column: 'homework_2', on: false });
  await dean.teach('set-joining', { joining: 'nobody' });
  await attend(left, code, 'Lev', {}, 'names-closed');
  for (const student of [abe, zoe]) await student.send('ownTerm', {});
}

/** A rehearsal whose rooms play the campaign, and the ways in which students with homework leave it. */
async function rehearsal(recording: Recording): Promise<void> {
  const { coach, tablet } = clientsOf(recording, 'coach', 'tablet');
  const students = Object.entries(clientsOf(recording, 'Ann', 'Bob', 'Cat', 'Dan'));
  const plan = ['arrive', 'missions', 'end'].map((kind) => ({ kind, minutes: null }));
  const { code } = await coach.send('openClass', { token: coach.token, plan, rehearsal: true, passphrase: PASSPHRASE });
  await coach.send('enterClass', { code, token: coach.token });
  await coach.teach('assign', { task: { kind: 'puzzles', puzzles: ['no-report'] }, title: null, until: null });
  for (const [name, student] of students) {
    await attend(student, code, name);
    await student.send('enterClass', { code, token: student.token });
    await student.send('beginWorksheet', { code, assignment: 1, token: student.token });
  }
  await coach.teach('go', { from: 0, to: 1 });
  await coach.teach('hold-nights', { on: true });
  await coach.teach('go', { from: 1, to: 2 });
  await coach.teach('remove', { student: 's1' });
  await coach.teach('dismiss', { student: 's2' });
  await coach.send('nameStudent', { student: 's3', name: null });
  await students[3]?.[1].study('leave', { keep: true });
  await coach.send('gradebook', {});
  await tablet.send('recover', { code, passphrase: PASSPHRASE, token: tablet.token });
  // The passphrase adds a token and leaves the others alone.
  await coach.send('enterClass', { code, token: coach.token });
  await tablet.send('enterClass', { code, token: tablet.token });
  await tablet.teach('end-rehearsal');
}

async function readMarks(recording: Recording): Promise<void> {
  const { dean } = clientsOf(recording, 'dean');
  for (const scope of [{ meeting: 1 }, { assignment: 1 }]) {
    await dean.send('marks', { scope });
    await dean.send('evidence', { scope, who: 'r1' });
  }
  await dean.send('records', {});
  await dean.send('gradebook', {});
}

export async function courseFirstVisit(recording: Recording) {
  const course = await ownMeeting(recording);
  await records(recording, course);
  await readMarks(recording);
  await rehearsal(recording);
  return { course, room: await campaign(recording) };
}

/** Reads the marks, signs in with a link that was handed out, and plays the campaign's night to its end. */
export async function courseReturnVisit(recording: Recording, stored: Awaited<ReturnType<typeof courseFirstVisit>>) {
  const { code, session, link } = stored.course;
  const { dean, zoe, kai, lou } = clientsOf(recording, 'dean', 'zoe', 'kai', 'lou');
  await dean.send('enterClass', { code, token: dean.token });
  await dean.send('session', { session });
  await readMarks(recording);
  await dean.send('links', {});
  await signInByLink(zoe, code, link);
  await zoe.send('enterClass', { code, token: zoe.token });
  await zoe.send('ownTerm', {});

  const { room } = stored;
  await kai.enter(room.code, room.token);
  await lou.enter(room.code);
  await lou.send('record', { session: room.session });
  await kai.act('end');
}
