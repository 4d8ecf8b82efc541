/** The part of the scenario for a student's devices, the students who may be somebody else, raised hands, released keys and a meeting's recap. */
import { attend, clientsOf, comeBack, signInByLink, tokenOf, type Client, type Recording } from './recording.ts';
import { beginSheet } from './scenario-mastery.ts';
import { hangUp } from './scenario-rooms.ts';
import { RICH_QUESTION } from './scenario-sections.ts';

const PASSPHRASE = 'a phone and a laptop';
const OTHER_PIN = '730194';
const PLAN = [{ kind: 'arrive' }, { kind: 'ticket', questions: [RICH_QUESTION] }, { kind: 'end' }].map((step) => ({
  ...step,
  minutes: null,
}));

const enterClass = async ({ send, token }: Client, code: string) => (await send('enterClass', { code, token })).class;

/** Rhea signs in on a laptop, Saul has a namesake and changes his PIN, and Tove uses her link after she has typed her name. */
async function devices(recording: Recording, code: string): Promise<void> {
  const { warden, Rhea, Saul, Tove } = clientsOf(recording, 'warden', 'Rhea', 'Saul', 'Tove');
  const { laptop, namesake } = clientsOf(recording, 'laptop', 'namesake');
  const students = [Rhea, Saul, Tove].map(({ who }, i) => ({ name: who, id: `90${i}`, email: null }));
  await warden.send('roster', { students, only: false });
  for (const student of [Rhea, Saul, Tove]) {
    await attend(student, code, student.who);
    await enterClass(student, code);
  }
  await attend(laptop, code, 'Rhea', {}, 'enter-pin');
  await comeBack(laptop, code, 'Rhea');
  await namesake.send('attend', { code, token: namesake.token, name: 'Saul', pin: OTHER_PIN }, 'wrong-pin');
  await attend(namesake, code, 'Saul', { namesake: true });
  await Saul.send('setPin', { code, token: Saul.token, pin: OTHER_PIN });
  const link = (await warden.send('links', {})).links[2]?.link;
  await signInByLink(Tove, code, link, { preview: true });
  await signInByLink(Tove, code, link, { mine: true });
  await hangUp({ Tove, namesake });
}

/** Saul's raised hand is dealt with. Rhea takes the ticket on her laptop, and its key is released before the meeting ends. */
async function meeting(recording: Recording, code: string): Promise<void> {
  const { warden, Saul, laptop } = clientsOf(recording, 'warden', 'Saul', 'laptop');
  await warden.teach('go', { from: 0, to: 1 });
  await Saul.study('raise-hand', { on: true });
  await warden.teach('deal-with', { student: 's2' });
  for (let left = (await enterClass(laptop, code)).quiz?.size ?? 0; left > 0; left -= 1) {
    await laptop.study('pose');
    const current = (await enterClass(laptop, code)).quiz?.current;
    await laptop.study('pick', { question: current?.id, option: current?.question.options[1]?.id });
  }
  await warden.teach('release-keys', { meeting: 1 });
  await warden.teach('go', { from: 1, to: 2 });
  await warden.teach('next-meeting', { from: 1 });
}

/** Homework is done under four names that aren't on the roster, and the instructor deals with each. A fifth is given up. */
async function unclearStudents(recording: Recording, code: string): Promise<void> {
  const { warden, kiosk } = clientsOf(recording, 'warden', 'kiosk');
  const task = { kind: 'questions', concepts: ['choosing'], count: 2 };
  await warden.teach('assign', { task, title: 'Quiz', until: null, scheme: 2 });
  for (const [name, answers] of Object.entries({ Rhea: 'rw', Rea: 'rr', Tovee: 'wr', Guest: 'ww', Visitor: 'rw' })) {
    if (name !== 'Rhea') await attend({ ...kiosk, token: tokenOf(name) }, code, name, { fromHome: true });
    const sheet = await beginSheet(recording, code, 1, name);
    await sheet.answer(answers);
  }
  const [second, typo, guest, visitor] = (await warden.send('unclear', {})).students.map(({ record }) => record);
  const merge = { from: second, into: 'r1' };
  const column = 'homework_1';
  await warden.send('mergeTries', merge);
  for (const command of [
    { type: 'merge', ...merge, counts: [{ column, who: 'p1' }] },
    { type: 'merge-all', records: [typo] },
    { type: 'keep-apart', record: guest },
    { type: 'keep-all-apart', records: [visitor] },
  ])
    await warden.send('unclear', { command });
  await warden.send('records', { command: { type: 'settle', record: 'r1', column, seen: ['p1', 'p2'], counts: 'p2' } });
  await attend(kiosk, code, 'Mistyped');
  await kiosk.send('dropName', { code, token: kiosk.token });
  await hangUp({ kiosk });
}

async function signOut(recording: Recording, code: string): Promise<void> {
  const { library } = clientsOf(recording, 'library');
  const { token } = library;
  await library.send('recover', { code, passphrase: PASSPHRASE, token });
  await library.send('revokeToken', { code, token });
  await hangUp({ library });
}

/** Also the return visit. */
export async function devicesReadBack(recording: Recording, code: string): Promise<void> {
  const { warden, library } = clientsOf(recording, 'warden', 'library');
  const students = clientsOf(recording, 'Rhea', 'laptop', 'Saul', 'Tove', 'namesake');
  await library.send('enterClass', { code, token: library.token }, 'bad-token');
  for (const student of Object.values(students)) {
    await student.send('enterClass', { code, token: student.token, attended: 1 });
    await student.send('ownTerm', {});
  }
  await enterClass(warden, code);
  await warden.send('recap', { meeting: 1 });
  await warden.send('studentWork', { record: 'r1', scope: { meeting: 1 } });
  await warden.send('trend', {});
  await warden.send('gameResults', {});
  await warden.send('sheets', {});
  await warden.send('gradebook', {});
  await warden.send('unclear', {});
  await hangUp({ warden, library, ...students });
}

export async function devicesFirstVisit(recording: Recording): Promise<string> {
  const { warden } = clientsOf(recording, 'warden');
  const { code } = await warden.send('openClass', { token: warden.token, plan: PLAN, passphrase: PASSPHRASE });
  await enterClass(warden, code);
  await devices(recording, code);
  await meeting(recording, code);
  await unclearStudents(recording, code);
  await signOut(recording, code);
  await devicesReadBack(recording, code);
  return code;
}
