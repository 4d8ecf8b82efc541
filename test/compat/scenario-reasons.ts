/** The part of the scenario for a discussion of a concept, students' reasons, standings and practice. */
import { attend, clientsOf, type Client, type Recording } from './recording.ts';
import { beginSheet } from './scenario-mastery.ts';
import { hangUp } from './scenario-rooms.ts';
import { RICH_QUESTION } from './scenario-sections.ts';

const STUDENTS = ['Nel', 'Oto', 'Pru'];
const SCHEME = { scheme: 2 };

export const REASON_STEPS = [
  { kind: 'discuss', minutes: 4, concept: 'choosing' },
  { kind: 'vote', minutes: 4, question: RICH_QUESTION, reasons: true },
];
const PLAN = [{ kind: 'arrive', minutes: null }, ...REASON_STEPS, { kind: 'end', minutes: null }];

const enterClass = async ({ send, token }: Client, code: string) => (await send('enterClass', { code, token })).class;

/** Pru's entry is then corrected beyond recognition, and she keeps her record. */
async function enrol(recording: Recording, code: string): Promise<void> {
  const { reader } = clientsOf(recording, 'reader');
  const students = STUDENTS.map((name, i) => ({ name, id: `80${i}`, email: null }));
  await reader.send('roster', { students, only: false });
  for (const student of Object.values(clientsOf(recording, ...STUDENTS))) {
    await attend(student, code, student.who);
    await enterClass(student, code);
  }
  const corrected = { name: 'Prudence Holt', id: '899' };
  await reader.send('roster', {
    students: students.with(2, { ...corrected, email: null }),
    corrections: [{ key: 'id:802', ...corrected, username: null }],
    only: false,
  });
}

/** Each student picks another option. Reasons are turned on for this question alone. */
async function discussConcept(recording: Recording, code: string): Promise<void> {
  const { reader, Nel } = clientsOf(recording, 'reader', 'Nel');
  await reader.teach('go', { from: 0, to: 1, ...SCHEME });
  const options = (await enterClass(reader, code)).discussion?.question.options ?? [];
  for (const [i, student] of Object.values(clientsOf(recording, ...STUDENTS)).entries())
    await student.study('vote', { discussion: 1, option: options[i % options.length]?.id });
  for (const stage of ['talk', 'second-vote']) await reader.teach('advance-discussion', { discussion: 1, stage });
  await Nel.study('vote', { discussion: 1, option: options[0]?.id });
  const reason = { discussion: 1, text: 'I counted the votes.' };
  await Nel.send('reason', reason, 'reasons-closed');
  await reader.teach('take-reasons', { discussion: 1, on: true });
  await Nel.send('reason', reason);
  await reader.teach('advance-discussion', { discussion: 1, stage: 'revealed' });
}

/** Nel is given both concepts, Oto one and Pru none. */
async function assignPractice(recording: Recording, code: string): Promise<void> {
  const { reader, home } = clientsOf(recording, 'reader', 'home');
  const task = { kind: 'questions', concepts: ['promising', 'choosing'], count: 4 };
  const practice = [
    { concept: 'promising', records: ['r1'] },
    { concept: 'choosing', records: ['r1', 'r2'] },
  ];
  await reader.teach('assign', { task, practice, title: 'Practice', until: null, meeting: 1, ...SCHEME });
  for (const [name, answers] of Object.entries({ Nel: 'rrrr', Oto: 'w' })) {
    const sheet = await beginSheet(recording, code, 1, name);
    await sheet.answer(answers);
  }
  await hangUp({ home });
}

/** The second vote stays open. Nel's reason is on the projector, Oto has changed his since it was put there, and Pru has none. */
async function voteWithReasons(recording: Recording): Promise<void> {
  const { reader, Nel, Oto, Pru } = clientsOf(recording, 'reader', 'Nel', 'Oto', 'Pru');
  const discussion = 2;
  await reader.teach('go', { from: 1, to: 2, ...SCHEME });
  await Nel.study('vote', { discussion, option: 'a' });
  for (const stage of ['talk', 'second-vote']) await reader.teach('advance-discussion', { discussion, stage });
  await Pru.send('reason', { discussion, text: 'No idea.' }, 'not-voted');
  const lines = [
    { client: Nel, student: 's1', line: { option: 'b', text: '任意两个多数派都有交集。' } },
    { client: Oto, student: 's2', line: { option: 'a', text: 'Half is enough.' } },
  ];
  for (const { client, student, line } of lines) {
    await client.study('vote', { discussion, option: line.option });
    await client.send('reason', { discussion, text: line.text });
    await reader.send('showReason', { discussion, student, line });
  }
  await Oto.send('reason', { discussion, text: 'Half might be enough.' });
}

async function readBack(recording: Recording): Promise<void> {
  const { reader } = clientsOf(recording, 'reader');
  await reader.send('discussion', { others: true });
  for (const scope of [{ meeting: 1 }, { assignment: 1 }]) await reader.send('standings', { scope });
  await reader.send('evidence', { scope: { assignment: 1 }, who: 'r2' });
  await reader.send('records', {});
  await reader.send('gradebook', {});
}

export async function reasonsFirstVisit(recording: Recording): Promise<string> {
  const { reader } = clientsOf(recording, 'reader');
  const { code } = await reader.send('openClass', { token: reader.token, plan: PLAN });
  await enterClass(reader, code);
  await enrol(recording, code);
  await discussConcept(recording, code);
  await assignPractice(recording, code);
  await voteWithReasons(recording);
  await readBack(recording);
  await hangUp(clientsOf(recording, 'reader', ...STUDENTS));
  return code;
}

/** The stored reasons are still there, and the vote is revealed. */
export async function reasonsReturnVisit(recording: Recording, code: string): Promise<void> {
  const { reader, Oto } = clientsOf(recording, 'reader', 'Oto');
  for (const client of [reader, Oto]) await enterClass(client, code);
  await readBack(recording);
  await reader.send('showReason', { discussion: 2, student: 's2', line: null });
  await reader.teach('advance-discussion', { discussion: 2, stage: 'revealed' });
  await hangUp({ reader, Oto });
}
