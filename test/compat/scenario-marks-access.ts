/** Small classes that are stored beside the marked class, for the other rules about who may join under a new name. */
import { clientsOf, type Recording } from './recording.ts';
import { connectWithRoster, sendGrades, signInByLaunch } from './scenario-lms.ts';
import { ALL, castOf, HALF, QUESTIONS, rosterEntryOf, type Cast, type MarkedClass } from './scenario-marks-devices.ts';
import { hangUp } from './scenario-rooms.ts';

/** The class is locked before the last student comes for the quiz. Then nobody may join under a new name. */
async function closed({ teacher, phone, link, signIn }: Cast, quiz: number): Promise<void> {
  await teacher.send('roster', { students: ['By Link', 'By Name', 'Locked Out'].map(rosterEntryOf), only: false });
  await signIn('By Link');
  const devices = [link('By Link'), phone('By Name')];
  for (const device of devices) await device.attend();
  await teacher.teach('lock', { on: true });
  for (const device of [...devices, phone('Locked Out')]) await device.doHomework(quiz, HALF);
  await teacher.teach('set-joining', { joining: 'nobody' });
  await hangUp({ ...devices });
}

/** Nobody chooses a PIN, so the laptop is a separate student. */
async function withoutPins({ teacher, phone, laptop }: Cast, quiz: number): Promise<void> {
  await teacher.teach('set-joining', { joining: 'no-pin' });
  for (const [device, pattern] of [[phone('No Pin'), HALF] as const, [laptop('No Pin'), ALL] as const]) {
    device.note();
    await device.ask('attend', { name: 'No Pin' });
    await device.doHomework(quiz, pattern);
    await hangUp({ device });
  }
}

/** Two students who aren't on the roster came before it did. Only one has been to a meeting. */
async function rosterOnly({ teacher, phone }: Cast, quiz: number): Promise<void> {
  await phone('Unlisted Guest').attend();
  for (const name of ['Unlisted Guest', 'Unlisted Home']) await phone(name).doHomework(quiz, HALF);
  await teacher.send('roster', { students: ['Listed Phone', 'Listed Absent'].map(rosterEntryOf), only: true });
  await phone('Listed Phone').attend();
  await phone('Listed Phone').doHomework(quiz, ALL);
  await hangUp({ guest: phone('Unlisted Guest'), listed: phone('Listed Phone') });
}

/** The course's students are in `lms.ts`. Two have typed their names before it was connected. The quiz's marks have been sent. */
async function connected({ teacher, marked, phone, link }: Cast, quiz: number): Promise<void> {
  for (const name of ['Both Ways', 'Typed Only']) await phone(name).doHomework(quiz, HALF);
  await connectWithRoster(teacher);
  for (const [name, sub] of Object.entries({ 'Launched Only': 'launched', 'Both Ways': 'both' })) {
    const browser = link(name);
    browser.note();
    await signInByLaunch(browser, marked.code, sub);
    await hangUp({ browser });
  }
  await link('Launched Only').doHomework(quiz, ALL);
  await sendGrades(teacher);
}

/** Returns the classes by the name of their instructor, whose token is `tokenOf(name)`. Each has one quiz. */
export async function restrictedClasses(recording: Recording, deadline: number): Promise<Record<string, MarkedClass>> {
  const plays = { closed, 'no-pin': withoutPins, 'roster-only': rosterOnly, connected };
  const classes: Record<string, MarkedClass> = {};
  for (const [name, play] of Object.entries(plays)) {
    const { [name]: teacher } = clientsOf(recording, name);
    const { code } = await teacher.send('openClass', { token: teacher.token });
    classes[name] = { code, devices: {} };
    const cast = castOf(recording, classes[name], name);
    await cast.desk();
    await play(cast, await cast.assign('Quiz', QUESTIONS, deadline));
    await hangUp({ teacher });
  }
  return classes;
}
