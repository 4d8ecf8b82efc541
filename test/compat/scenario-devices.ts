/** The part of the scenario for a student's devices, raised hands, released keys and a meeting's recap. */
import { clientsOf, tokenOf, type Client, type Recording } from './recording.ts';
import { beginSheet } from './scenario-mastery.ts';
import { hangUp } from './scenario-rooms.ts';
import { RICH_QUESTION } from './scenario-sections.ts';

const PASSPHRASE = 'a phone and a laptop';
const PLAN = [{ kind: 'arrive' }, { kind: 'ticket', questions: [RICH_QUESTION] }, { kind: 'end' }].map((step) => ({
  ...step,
  minutes: null,
}));

const enterClass = async ({ send, token }: Client, code: string) => (await send('enterClass', { code, token })).class;

/** Rhea pairs a laptop, Saul has a namesake and is approved, and Tove uses her link after she has typed her name. */
async function devices(recording: Recording, code: string): Promise<void> {
  const { warden, Rhea, Saul, Tove } = clientsOf(recording, 'warden', 'Rhea', 'Saul', 'Tove');
  const { laptop, namesake } = clientsOf(recording, 'laptop', 'namesake');
  const students = [Rhea, Saul, Tove].map(({ who }, i) => ({ name: who, id: `90${i}`, email: null }));
  await warden.send('roster', { students, only: false });
  for (const student of [Rhea, Saul, Tove]) {
    await student.send('attend', { code, name: student.who, token: student.token });
    await enterClass(student, code);
  }
  const { pin } = await Rhea.send('offerPin', { code, token: Rhea.token });
  await laptop.send('pair', { code, token: laptop.token, pin });
  await Rhea.send('pinStatus', { code, token: Rhea.token, pin });
  await namesake.send('pair', { code, token: namesake.token, pin }, 'bad-pin');
  await namesake.send('attend', { code, name: 'Saul', token: namesake.token });
  await namesake.send('namesake', { code, token: namesake.token });
  await warden.send('records', { command: { type: 'approve', who: 's2' } });
  const link = (await warden.send('links', {})).links[2]?.link;
  await Tove.send('signIn', { code, link, token: Tove.token, preview: true });
  await Tove.send('signIn', { code, link, token: Tove.token, mine: true });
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

/** Three more devices type Rhea's name and repeat her homework, and the instructor deals with each. A fourth gives the name up. */
async function secondTries(recording: Recording, code: string): Promise<void> {
  const { warden, kiosk } = clientsOf(recording, 'warden', 'kiosk');
  const task = { kind: 'questions', concepts: ['choosing'], count: 2 };
  await warden.teach('assign', { task, title: 'Quiz', until: null, scheme: 2 });
  for (const [device, answers] of Object.entries({ Rhea: 'rw', chosen: 'rr', moved: 'wr', discarded: 'ww' })) {
    if (device !== 'Rhea') await kiosk.send('attend', { code, name: 'Rhea', token: tokenOf(device), returning: true });
    const sheet = await beginSheet(recording, code, 1, device);
    await sheet.answer(answers);
  }
  for (const command of [
    { type: 'discard-work', who: 'p4' },
    { type: 'move-work', who: 'p3', to: 'r2' },
    { type: 'settle', column: 'homework_1', seen: ['p1', 'p2'], counts: 'p2' },
  ])
    await warden.send('records', { command: { ...command, record: 'r1' } });
  await kiosk.send('attend', { code, name: 'Rhea', token: kiosk.token, returning: true });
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
  await hangUp({ warden, library, ...students });
}

export async function devicesFirstVisit(recording: Recording): Promise<string> {
  const { warden } = clientsOf(recording, 'warden');
  const { code } = await warden.send('openClass', { token: warden.token, plan: PLAN, passphrase: PASSPHRASE });
  await enterClass(warden, code);
  await devices(recording, code);
  await meeting(recording, code);
  await secondTries(recording, code);
  await signOut(recording, code);
  await devicesReadBack(recording, code);
  return code;
}
