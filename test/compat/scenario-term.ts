/** The part of the scenario for scenes, two-phase commit, meetings and homework. */
import { ACCEPTED, attend, clientsOf, PROMISE, SETTINGS, tokenOf, VALLEY, type Recording } from './recording.ts';

export const COMMIT_SETTINGS = {
  protocol: 'two-phase-commit',
  armies: 2,
  ready: [true, true],
  level: 'coached',
  valley: VALLEY,
  pace: [60_000, 60_000],
  dawn: 1000,
};

export const SCENE_LESSON = {
  ...SETTINGS,
  format: 'three-armies.lesson/2',
  id: 'first-scene',
  title: { en: 'A first scene', zh: '第一幕' },
  idea: { en: 'The notebook survives a raid.', zh: '遭到突袭后，记录本还在。' },
  minutes: 3,
  before: [{ en: 'Officer 1 is about to write.', zh: '参谋1就要来信了。' }],
  after: [{ en: 'Both generals accepted 06:00.', zh: '两位将军都接受了 06:00。' }],
  seats: ['A1'],
  routine: 'by-hand',
  night: null,
  scene: {
    officers: ['P1'],
    steps: [
      { do: 'prepare', by: 'P1', say: { A1: { en: 'A letter is coming.', zh: '有信来了。' } } },
      // Questions about other positions depend on the game's random id, so both of these are about the game itself.
      { do: 'ask', topic: 'is-open' },
      { do: 'raid', on: 'A2' },
      { do: 'recover', on: 'A2' },
      { do: 'accept', by: 'P1' },
      { do: 'ask', topic: 'is-chosen' },
    ],
  },
  decisions: [{ by: 'A1', act: 'answer-prepare' }],
  goals: [{ kind: 'consensus' }, { kind: 'decide' }, { kind: 'answer' }],
  cards: [{ cites: 'quorum', text: { en: 'Two majorities overlap.', zh: '两个多数派必有交集。' } }],
  expect: { outcome: ['consensus'], chosen: ['06:00'] },
};

const YES = { entry: { state: 'prepared' }, reply: { kind: 'yes' } };

/** A game of two-phase commit with a raid. It is paused after the officer has decided, and before anyone has heard. */
async function commitRoom(recording: Recording) {
  const { nia, oz, pia, raider } = clientsOf(recording, 'nia', 'oz', 'pia', 'raider');
  const { code, token } = await nia.send('open', { name: 'Nia', settings: COMMIT_SETTINGS });
  await nia.enter(code, token);
  await nia.arrange('sit', { seat: 'P1' });
  for (const [player, name] of [[oz, 'Oz'] as const, [pia, 'Nia'] as const, [raider, 'Ray'] as const]) {
    await player.send('join', { code, name, token: player.token, namesake: true });
    await player.enter(code);
  }
  await oz.arrange('sit', { seat: 'A1' });
  await pia.arrange('sit', { seat: 'A2', program: true });
  await raider.arrange('command');
  await nia.arrange('start');
  await nia.enter(code, token);
  for (const player of [oz, pia, raider]) await player.enter(code);
  await nia.act('send', { kind: 'prepare', to: ['A1', 'A2'] });
  await nia.wait();
  for (const general of [oz, pia]) await general.answer(YES);
  await raider.act('raid', { seat: 'A1' });
  await oz.act('write', { entry: { state: 'aborted' } }, 'seat-down');
  await raider.act('recover', { seat: 'A1' });
  await nia.wait();
  await nia.act('write', { entry: { state: 'committed' } });
  await nia.act('send', { kind: 'commit', to: ['A1', 'A2'] });
  await nia.act('pause');
  return { code, token };
}

/** A built-in lesson that stops after its first letter has been answered. */
async function lessonRoom(recording: Recording) {
  const { sam } = clientsOf(recording, 'sam');
  const lesson = await sam.send('open', { name: 'Sam', settings: recording.lessonSettings('one-general') });
  await sam.enter(lesson.code, lesson.token);
  await sam.arrange('sit', { seat: 'A2' });
  await sam.arrange('fill');
  await sam.arrange('start');
  await sam.enter(lesson.code, lesson.token);
  await sam.wait(3000);
  await sam.answer(PROMISE);
  await sam.act('pause');
  return lesson;
}

/** Two meetings: one on Paxos with every kind of step, and one on two-phase commit. */
async function meetings(recording: Recording) {
  const { professor, uma, vic } = clientsOf(recording, 'professor', 'uma', 'vic');
  const { token } = professor;
  const kinds = ['arrive', 'brief', 'warm-up', 'play', 'discuss', 'ticket', 'end'];
  const plan = kinds.map((kind) => ({ kind, minutes: 3 }));
  const settings = { room: SETTINGS, leftovers: 'bots' };
  const { code } = await professor.send('openClass', { token, plan, settings });
  const desk = async () => (await professor.send('enterClass', { code, token })).class;
  const stepTo = (to: number) => professor.teach('go', { from: to - 1, to });
  /** Seats the first student as officer 1 and the second as general 1, starts the game, and returns its session. */
  const play = async (step: number) => {
    await professor.teach('seat', { all: true });
    const [room = ''] = (await desk()).rooms;
    await professor.teach('move', { student: 's1', place: null });
    await professor.teach('move', { student: 's2', place: { room, seat: 'A1', role: 'player' } });
    await professor.teach('move', { student: 's1', place: { room, seat: 'P1', role: 'player' } });
    await stepTo(step);
    await uma.enter(room);
    return (await vic.enter(room)).room.game?.session;
  };
  await desk();
  await professor.send('passphrase', { passphrase: 'two meetings and homework' });
  const students = ['u1', 'u2'].map((username) => ({
    name: 'Uma',
    id: null,
    email: `${username}@example.org`,
    username,
  }));
  await professor.send('roster', { students, only: false });
  await attend(uma, code, 'Uma', {}, 'which-student');
  await attend(uma, code, 'Uma', { identifier: 'u1' });
  await attend(vic, code, 'Vic');
  await professor.send('nameStudent', { student: 's2', name: 'Uma', key: 'email:u2@example.org' });
  const enterClass = async (student: typeof uma) =>
    (await student.send('enterClass', { code, token: student.token })).class;
  for (const student of [uma, vic]) await enterClass(student);

  await stepTo(1);
  await professor.teach('slide', { slide: 2 });
  await stepTo(2);
  await uma.study('solve', { puzzle: 'accept-everything', moves: recording.solution('accept-everything') });
  await professor.teach('show-solution', { on: true });

  await play(3);
  await uma.arrange('stopped', { command: { type: 'accept', to: ['A1'], n: 1, value: '06:00' } });
  await uma.arrange('helped', { re: null });
  await uma.act('prepare', { to: ['A1'], n: 1 });
  await uma.wait();
  await vic.answer({ ...PROMISE, entry: {} });
  await uma.wait();

  await stepTo(4);
  await professor.wait(1500);
  await professor.teach('discuss', { after: 0 });
  const options = (await desk()).discussion?.question.options ?? [];
  for (const [i, student] of [uma, vic].entries())
    await student.study('vote', { discussion: 1, option: options[i]?.id });
  for (const stage of ['talk', 'second-vote']) await professor.teach('advance-discussion', { discussion: 1, stage });
  await vic.study('vote', { discussion: 1, option: options[0]?.id });
  await professor.send('discussion', {});
  await professor.teach('advance-discussion', { discussion: 1, stage: 'revealed' });
  await professor.teach('discuss', { after: 1 });

  await stepTo(5);
  for (const student of [uma, uma, uma, vic, vic]) {
    await student.study('pose');
    const current = (await enterClass(student)).quiz?.current;
    await student.study('pick', { question: current?.id, option: current?.question.options[1]?.id });
  }
  await stepTo(6);
  await professor.teach('next-meeting', { from: 1 });

  const steps = ['arrive', 'play', 'end'].map((kind) => ({ kind, minutes: null }));
  await professor.teach('set-steps', { steps, protocol: 'two-phase-commit' });
  await professor.teach('settle', { settings: { ...settings, room: COMMIT_SETTINGS } });
  for (const student of [uma, vic]) await enterClass(student);
  const session = await play(1);
  await uma.act('send', { kind: 'prepare', to: ['A1'] });
  await uma.wait();
  await vic.answer({ ...YES, entry: {} });
  await stepTo(2);
  await professor.wait(1500);
  await professor.teach('grade-by', { mark: 'participation' });
  return { code, session };
}

/** Worksheets of questions and of puzzles, a finished and an unfinished attempt at a scene, and one at a built-in lesson. */
async function homework(recording: Recording, code: string) {
  const { professor, sheet, done, half, begun } = clientsOf(recording, 'professor', 'sheet', 'done', 'half', 'begun');
  const open = { title: null, until: null };
  await professor.teach('assign', { ...open, task: { kind: 'questions', concepts: ['choosing'], count: 2 } });
  await professor.teach('assign', { ...open, task: { kind: 'puzzles', puzzles: ['no-report', 'one-reply'] } });
  await professor.teach('keep-lesson', { lesson: SCENE_LESSON });
  await professor.teach('assign', { ...open, lesson: SCENE_LESSON.id, own: true });
  await professor.teach('assign', { ...open, lesson: 'one-general', own: false });

  const uma = { code, token: tokenOf('uma') };
  const work = (assignment: number, command: object) => sheet.send('worksheet', { ...uma, assignment, command });
  for (const assignment of [1, 2]) await sheet.send('beginWorksheet', { ...uma, assignment });
  const current = (await work(1, { type: 'pose' })).worksheet.quiz?.current;
  await work(1, { type: 'pick', question: current?.id, option: current?.question.options[1]?.id });
  await work(1, { type: 'pose' });
  await work(2, { type: 'solve', puzzle: 'no-report', moves: recording.solution('no-report') });

  const rooms = [];
  for (const [player, student] of [[done, 'uma'] as const, [half, 'vic'] as const]) {
    const attempt = { code, token: tokenOf(student), assignment: 3, role: 'A1' };
    rooms.push((await player.send('attempt', attempt)).code);
    await player.enter(rooms.at(-1) ?? '', attempt.token);
    await player.wait(1000);
    await player.answer(PROMISE);
    await player.wait(1000);
    if (player === done) await finishScene(player);
  }
  await done.send('attemptEvidence', { ...uma, room: rooms[0] });

  // Nobody enters this room before the restart, so the first visit doesn't depend on the lesson's steps.
  const builtIn = await begun.send('attempt', { ...uma, assignment: 4, role: 'A2' });
  await begun.wait(3000);
  return { halfway: rooms[1] ?? '', builtIn: builtIn.code };
}

/** Plays `SCENE_LESSON` from its first question to its end. */
export async function finishScene(player: ReturnType<typeof clientsOf>[string]): Promise<void> {
  await player.act('choose', { step: 1, option: 'yes' });
  await player.wait(1000);
  await player.answer(ACCEPTED);
  await player.wait(1000);
  await player.act('choose', { step: 5, option: 'cannot-tell' });
  await player.wait(1500);
}

async function readMarks(recording: Recording): Promise<void> {
  const { professor } = clientsOf(recording, 'professor');
  for (const assignment of [1, 2, 3]) {
    await professor.send('results', { assignment });
    await professor.send('marks', { scope: { assignment } });
  }
  for (const meeting of [1, 2]) {
    await professor.send('marks', { scope: { meeting } });
    await professor.send('evidence', { scope: { meeting }, who: 's1' });
  }
  await professor.send('gradebook', {});
}

export async function termFirstVisit(recording: Recording) {
  const commit = await commitRoom(recording);
  const lesson = await lessonRoom(recording);
  const course = await meetings(recording);
  const attempts = await homework(recording, course.code);
  await readMarks(recording);
  return { commit, lesson, course, ...attempts };
}

/** Reads the marks, and then plays on in everything that was left unfinished. */
export async function termReturnVisit(recording: Recording, stored: Awaited<ReturnType<typeof termFirstVisit>>) {
  const { commit, lesson, course, halfway, builtIn } = stored;
  const { code, session } = course;
  const { professor, uma, sheet, half, begun } = clientsOf(recording, 'professor', 'uma', 'sheet', 'half', 'begun');
  await professor.send('enterClass', { code, token: professor.token });
  await professor.send('session', { session });
  await readMarks(recording);
  await uma.send('enterClass', { code, token: uma.token });
  for (const assignment of [1, 2]) await sheet.send('worksheet', { code, assignment, token: uma.token });
  await half.enter(halfway, tokenOf('vic'));
  await finishScene(half);
  await professor.send('marks', { scope: { assignment: 3 } });
  await begun.enter(builtIn, uma.token);
  await begun.answer(PROMISE);

  const { nia, oz, pia, sam } = clientsOf(recording, 'nia', 'oz', 'pia', 'sam');
  await nia.enter(commit.code, commit.token);
  for (const general of [oz, pia]) await general.enter(commit.code);
  await nia.act('resume');
  await nia.wait();
  for (const general of [oz, pia]) await general.answer({ entry: { state: 'committed' }, reply: null });
  await nia.act('end');
  await nia.send('record', {});

  await sam.enter(lesson.code, lesson.token);
  await sam.act('resume');
  await sam.wait(3000);
  await sam.answer({ ...PROMISE, entry: { promised: 2 } });
  await sam.wait(3000);
  await sam.act('end');
  await sam.send('record', {});
}
