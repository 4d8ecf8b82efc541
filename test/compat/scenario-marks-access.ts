/** Three small classes that are stored beside the marked class, one for each way to restrict who may work in a class. */
import { clientsOf, type Recording } from './recording.ts';
import { connectWithRoster, enterCourse, sendGrades } from './scenario-lms.ts';
import { ALL, castOf, HALF, QUESTIONS, rosterEntryOf, type Cast, type MarkedClass } from './scenario-marks-devices.ts';
import { hangUp } from './scenario-rooms.ts';

/** Everybody does the quiz before links are required. The class is locked as well, before the last laptop comes. */
async function requireLinks({ teacher, phone, laptop, link, signIn, approve }: Cast, quiz: number): Promise<void> {
  const students = ['Proven Link', 'Proven Approved', 'Unproven Phone', 'Unproven Locked'].map(rosterEntryOf);
  await teacher.send('roster', { students, only: false });
  await signIn('Proven Link');
  const devices = [link('Proven Link'), ...['Proven Approved', 'Unproven Phone', 'Unproven Locked'].map(phone)];
  for (const device of devices) {
    await device.attend();
    await device.doHomework(quiz, HALF);
  }
  await approve('Proven Approved', 'known');
  await teacher.teach('require-links', { on: true });
  await teacher.teach('lock', { on: true });
  await laptop('Unproven Locked').attend();
  await hangUp({ ...devices, laptop: laptop('Unproven Locked') });
}

/** Two students who aren't on the roster came before it did. Only the one who has been to a meeting is still admitted. */
async function rosterOnly({ teacher, phone }: Cast, quiz: number): Promise<void> {
  await phone('Unlisted Guest').attend();
  for (const name of ['Unlisted Guest', 'Unlisted Home']) await phone(name).doHomework(quiz, HALF);
  await teacher.send('roster', { students: ['Listed Phone', 'Listed Absent'].map(rosterEntryOf), only: true });
  await phone('Listed Phone').attend();
  await phone('Listed Phone').doHomework(quiz, ALL);
  await hangUp({ guest: phone('Unlisted Guest'), listed: phone('Listed Phone') });
}

/** The course's students are in `lms.ts`. One has typed her name before her first launch. The quiz's marks have been sent. */
async function connected({ teacher, home, marked, phone, link }: Cast, quiz: number): Promise<void> {
  const { code, devices } = marked;
  await connectWithRoster(teacher);
  for (const name of ['Both Ways', 'Typed Only']) await phone(name).doHomework(quiz, HALF);
  for (const [name, sub] of Object.entries({ 'Launched Only': 'launched', 'Both Ways': 'both' })) {
    const token = await enterCourse(home, code, sub);
    await home.send('signIn', { code, link: token, mine: true });
    (devices[name] ??= {})['link'] = token;
  }
  await link('Launched Only').doHomework(quiz, ALL);
  await sendGrades(teacher);
}

/** Returns the classes by the name of their instructor, whose token is `tokenOf(name)`. Each has one quiz. */
export async function restrictedClasses(recording: Recording, deadline: number): Promise<Record<string, MarkedClass>> {
  const plays = { 'require-links': requireLinks, 'roster-only': rosterOnly, connected };
  const classes: Record<string, MarkedClass> = {};
  for (const [name, play] of Object.entries(plays)) {
    const { [name]: teacher } = clientsOf(recording, name);
    const { code } = await teacher.send('openClass', { token: teacher.token });
    classes[name] = { code, devices: {}, work: {} };
    const cast = castOf(recording, classes[name], name);
    await cast.desk();
    await play(cast, await cast.assign('Quiz', QUESTIONS, deadline));
    await hangUp({ teacher });
  }
  return classes;
}
