/**
 * Requests of wire versions 1 to 3 whose effect depends on what came before: a student who also has homework, or a
 * command that arrives late. Each one gets a class of its own, and is followed by a look at all the marks.
 */
import { ANY_ANSWER, clientsOf, PROMISE, SETTINGS, type Recording } from './recording.ts';
import { CUSTOM_LESSON } from './scenario.ts';

const ROSTER = ['Zoe', 'Ada', 'Ben'].map((name, i) => ({ name, id: `10${i}`, email: null }));

let classes = 0;

async function newClass(recording: Recording, { plan, students }: { plan?: object; students?: object }) {
  classes += 1;
  const names = ['teacher', 'ada', 'ben', 'home'].map((name) => `${name}${classes}`);
  const [teacher, ada, ben, home] = Object.values(clientsOf(recording, ...names));
  const { token } = teacher;
  const { code } = await teacher.send('openClass', { token, settings: { room: SETTINGS, leftovers: 'bots' }, plan });
  const desk = async () => (await teacher.send('enterClass', { code, token })).class;
  await desk();
  if (students) await teacher.send('roster', { students, only: false });
  await ada.send('attend', { code, name: 'Ada', token: ada.token });
  await ben.send('attend', { code, name: 'Ben', token: ben.token });
  const close = async () => {
    for (const client of [teacher, ada, ben, home]) await client.send('hang up');
  };
  return { code, teacher, ada, ben, home, desk, close };
}

type Class = Awaited<ReturnType<typeof newClass>>;

const nameStudent = (student: string, name: string | null, key?: string) => (one: Class) =>
  one.teacher.send('nameStudent', { student, name, key }, ANY_ANSWER);

/** Ada is `s1` in the meeting and `p1` in the homework. Ben is `s2`, and has done no homework. */
const CHANGES: readonly (readonly [since: number, ...steps: ((one: Class) => Promise<unknown>)[]])[] = [
  [
    1,
    ({ teacher }) => teacher.teach('remove', { student: 's1' }),
    ({ code, ada }) => ada.send('attend', { code, name: 'Ada', token: ada.token }),
  ],
  [1, nameStudent('s1', null)],
  [1, nameStudent('p1', null)],
  [1, nameStudent('s1', 'Ben'), nameStudent('s1', 'Ada Lee'), nameStudent('s2', 'Ada')],
  [1, nameStudent('s1', 'Zoe')],
  [
    3,
    ({ teacher }) => teacher.send('roster', { students: ROSTER, only: false }),
    nameStudent('s1', 'Ben', 'id:102'),
    nameStudent('p1', 'Zoe', 'id:100'),
    nameStudent('s2', 'Ben', 'none'),
  ],
  [
    1,
    ({ teacher }) => teacher.send('roster', { students: ROSTER.toSpliced(1, 1), only: false }),
    ({ teacher }) => teacher.send('roster', { students: ROSTER.toReversed(), only: false }),
    ({ teacher }) => teacher.teach('drop-assignment', { assignment: 1 }),
  ],
];

async function changesToStudents(recording: Recording): Promise<void> {
  for (const hasRoster of [false, true]) {
    for (const [since, ...steps] of CHANGES) {
      if (recording.wireVersion < since) continue;
      const one = await newClass(recording, hasRoster ? { students: ROSTER } : {});
      const { code, teacher, ada, home, desk } = one;
      await teacher.teach('seat', { all: true });
      const [room = ''] = (await desk()).rooms;
      await teacher.teach('move', { student: 's2', place: null });
      await teacher.teach('move', { student: 's1', place: { room, seat: 'P1', role: 'player' } });
      await teacher.enter(room);
      await teacher.arrange('fill');
      await teacher.arrange('start');
      await ada.enter(room);
      await ada.act('prepare', { to: ['A1'], n: 1 });
      await teacher.act('end');

      await teacher.teach('keep-lesson', { lesson: CUSTOM_LESSON });
      await teacher.teach('assign', { lesson: CUSTOM_LESSON.id, own: true, title: null, until: null });
      const attempt = await home.send('attempt', { code, assignment: 1, name: 'Ada', role: 'A1', token: home.token });
      await home.enter(attempt.code);
      await home.wait(1000);
      await home.arrange('reply', { question: 0, answer: false });
      await home.answer(PROMISE);
      await home.act('dawn', { within: 500 });
      await home.wait();

      for (const step of steps) {
        await step(one);
        await teacher.send('results', { assignment: 1 }, ANY_ANSWER);
        if (recording.offers('gradebook')) await teacher.send('gradebook', {});
      }
      await one.close();
    }
  }
}

/** After each command, a second device that lags behind repeats all those before it. */
async function lateCommands(recording: Recording): Promise<void> {
  const plan = ['arrive', 'brief', 'sit', 'discuss', 'end'].map((kind) => ({ kind, minutes: 5 }));
  const { code, teacher, ada, close } = await newClass(recording, { plan });
  await ada.send('enterClass', { code, token: ada.token });
  const commands = [
    { type: 'step', from: 0, to: 1 },
    { type: 'slide', slide: 1 },
    { type: 'step', from: 1, to: 2 },
    { type: 'step', from: 2, to: 3 },
    ...['first-vote', 'talk', 'second-vote', 'revealed'].map((stage) => ({
      type: 'advance-discussion',
      discussion: 1,
      stage,
    })),
    { type: 'step', from: 3, to: 4 },
  ];
  for (const i of commands.keys()) {
    for (const { type, ...fields } of commands.slice(0, i + 1).toReversed())
      await teacher.teach(type, fields, ANY_ANSWER);
  }
  await close();
}

/** The agenda that the next meeting gets depends on the last one's kinds and length. */
async function nextPlans(recording: Recording): Promise<void> {
  const plans = [{ play: 10 }, { play: 50 }, { play: 80 }, { play: null }, { brief: 5, missions: 10 }];
  for (const steps of plans) {
    const plan = Object.entries(steps).map(([kind, minutes]) => ({ kind, minutes }));
    const { teacher, close } = await newClass(recording, { plan });
    for (const from of [1, 1]) await teacher.teach('next-meeting', { from });
    await close();
  }
}

export async function effects(recording: Recording): Promise<void> {
  await changesToStudents(recording);
  if (recording.wireVersion < 3) return;
  await lateCommands(recording);
  await nextPlans(recording);
}
