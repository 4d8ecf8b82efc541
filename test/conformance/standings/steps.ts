/** What happens in a random term. Each step returns the earliest week whose standings it may have changed. */
import { newToken } from '#server/system/random-ids.ts';
import { STAGES } from '#shared/class/meetings/discussion/discussion.ts';
import { snapshotStream } from '#shared/host/base/stream-names.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { SimulatedStudent } from '#shared/simulation/student.ts';
import { accepted, DAY } from '../../support/term-class.ts';
import { A_WHILE, TEACHABLE, type Device, type Term } from './term.ts';

export type Step = (term: Term) => Promise<number>;

const FIRST_WEEK = 0;
const NO_WEEK = Infinity;
/** Few concepts, so that each is met often. The last is two-phase commit's. */
const CONCEPTS = ['promising', 'accepting', 'choosing', 'doubt'];
const QUESTIONS = ['accepting', 'accepting', 'majorities'].map((concept, i) => ({
  text: `Question ${i + 1}`,
  options: ['This', 'That'],
  answer: 0,
  concept,
}));
const BATTLE_SECONDS = 90;

const nextSitting = ({ sittings, sections }: Term) => ({
  meeting: 1 + Math.floor(sittings.length / sections.length),
  section: sections[sittings.length % sections.length],
});

/** Ends the current sitting, if it has begun. */
export async function prepareSitting(term: Term): Promise<number> {
  const { sittings, meeting } = await term.dashboard();
  await term.server.wait(A_WHILE);
  await term.server.teach({ type: 'hold-meeting', from: sittings?.length ?? meeting, ...nextSitting(term) });
  return term.sittings.at(-1)?.meeting ?? NO_WEEK;
}

/** Takes the prepared sitting as far as its wrap-up. */
export async function holdSitting(term: Term): Promise<number> {
  const { server } = term;
  const { meeting, section } = nextSitting(term);
  const column = `meeting_${meeting}`;
  if (!term.keys.has(column)) term.keys.set(column, term.chance(50) ? QUESTIONS.map(() => 'a') : []);
  const questions = term.keys.get(column).map((key, i) => ({ ...QUESTIONS[i], answer: 'ab'.indexOf(key) }));
  const steps = [
    { kind: 'arrive' },
    ...(term.chance(30) ? [{ kind: 'battles' }] : []),
    { kind: 'discuss', concept: term.dice.pick(CONCEPTS.slice(0, 3)) },
    { kind: 'ticket', concepts: CONCEPTS.slice(0, 3), ...(questions.length > 0 && { questions }) },
    { kind: 'end' },
  ];
  await server.teach({ type: 'set-steps', steps: steps.map((step) => ({ ...step, id: step.kind, minutes: 3 })) });
  const isExpected = (name: string): boolean => term.sectionOf(name) === section;
  const guests = term.chance(40) ? await term.someDevices(() => term.chance(30)) : [];
  const devices = [...new Set([...(await term.someDevices(isExpected)), ...guests])];
  for (const device of devices) await term.enter(device, true);
  const sitting = { meeting, began: server.now, voteKey: undefined };
  term.sittings.push(sitting);
  for (const [from, { kind }] of steps.slice(1).entries()) {
    await server.teach({ type: 'go', from, to: from + 1, tracksRules: true });
    if (kind === 'battles') await playBattles(term, devices);
    if (kind === 'discuss') sitting.voteKey = await vote(term, devices);
    for (const device of kind === 'ticket' ? devices : []) await takeTicket(term, device);
    await server.wait(A_WHILE);
  }
  return meeting;
}

async function playBattles(term: Term, devices: readonly Device[]): Promise<void> {
  const { server } = term;
  const players = devices.map(({ name, token }) => {
    const line = server.connect();
    // While waiting for a letter, a simulated student would do homework, of which the term would have no note.
    const emit = (request: string, payload, take) =>
      /worksheet/i.test(request) ? take({ ok: false }) : line.emit(request, payload, take);
    const options = { code: server.code, name, token, habit: term.habitOf(name), seed: name, pace: () => [0, 2000] };
    return new SimulatedStudent(TEACHABLE, { on: line.on.bind(line), emit }, options);
  });
  for (let seconds = 0; seconds < BATTLE_SECONDS; seconds += 2) {
    for (const player of players) void player.tick(server.now);
    await server.wait(2000);
  }
}

/** Returns the right option. */
async function vote(term: Term, devices: readonly Device[]): Promise<string> {
  const { number: discussion, question } = (await term.dashboard()).discussion;
  for (const device of devices) {
    const { line } = await term.enter(device, true);
    const option = term.optionOf(term.habitOf(device.name), question);
    await line.ask('study', { id: newToken(), command: { type: 'vote', discussion, option } });
  }
  await term.server.wait(A_WHILE);
  for (const stage of STAGES) await term.server.teach({ type: 'advance-discussion', discussion, stage });
  return paxos.questions.solve(question);
}

/** Answers a quiz's questions, but perhaps not all. `send` sends a command, and returns the quiz. */
async function answer(term: Term, device: Device, send: (command: object) => Promise<object | undefined>) {
  const habit = term.habitOf(device.name);
  for (let left = term.dice.pick([2, 5, 14, 14, 14]); left > 0; left -= 1) {
    const quiz = await send({ type: 'pose' });
    if (quiz?.current?.answer !== null) return;
    const { id, question } = quiz.current;
    await send({ type: 'pick', question: id, option: term.optionOf(habit, question) });
    if (quiz.mastery) await term.server.wait(A_WHILE);
  }
}

async function takeTicket(term: Term, device: Device): Promise<void> {
  const { line } = await term.enter(device, true);
  await answer(term, device, async (command) => {
    await line.ask('study', { id: newToken(), command });
    return accepted(await line.ask('enterClass', { code: term.server.code, token: device.token })).class.quiz;
  });
}

/** Homework may be filed under any meeting so far, including the one that is being prepared. */
export async function assign(term: Term): Promise<number> {
  const { server, dice } = term;
  const concepts = term.chance(15) ? ['doubt'] : dice.shuffled(CONCEPTS.slice(0, 3)).slice(0, 2);
  const task = dice.pick([
    { kind: 'questions', concepts, count: 2 * concepts.length, inARow: 2 },
    { kind: 'questions', concepts, count: 8 },
    { kind: 'own', questions: QUESTIONS, sealed: term.chance(70) },
  ]);
  const { meetings } = await term.dashboard();
  const week = term.chance(40) ? Math.max(1, meetings.length - dice.below(2)) : undefined;
  const until = server.now + (dice.pick([1, 5, 20]) + 0.5) * DAY;
  await server.teach({ type: 'assign', task, title: null, until, meeting: meetings[week - 1]?.key });
  term.homework.push({ week, inARow: task.inARow, began: new Map() });
  if (task.kind === 'own') term.keys.set(`homework_${term.homework.length}`, ['a', 'a', 'a']);
  return NO_WEEK;
}

/** Some students work on the latest homework, or on an older one that is still open. */
export async function doHomework(term: Term): Promise<number> {
  const { server, homework: all } = term;
  const assignment = term.chance(70) ? all.length : 1 + term.dice.below(all.length);
  const homework = all[assignment - 1];
  for (const device of await term.someDevices(() => term.chance(70))) {
    const line = server.connect();
    const request = { code: server.code, assignment, token: device.token };
    if (!(await line.ask('beginWorksheet', request)).ok) continue;
    homework.week ??= term.sittings.at(-1)?.meeting ?? 0;
    await answer(term, device, async (command) => {
      const quiz = (await line.ask('worksheet', { ...request, command })).worksheet?.quiz;
      // A question's id has the pseudonym that it was put to, as in `homework-1-p1-1`.
      const [who] = /\bp\d+\b/.exec(quiz?.current?.id ?? '') ?? [];
      if (who !== undefined) homework.began.getOrInsert(who, server.now);
      return quiz;
    });
  }
  return homework.week ?? NO_WEEK;
}

async function correctKey(term: Term): Promise<number> {
  if (term.keys.size === 0) return NO_WEEK;
  const [column, keys] = term.dice.pick([...term.keys]);
  const [kind, text] = column.split('_');
  const number = Number(text);
  const question = term.dice.below(2);
  const key = keys[question] === 'a' ? 'b' : 'a';
  const scope = kind === 'meeting' ? { meeting: number } : { assignment: number };
  const command = { type: 'correct-key', ...scope, question, key };
  const desk = await term.server.desk();
  if (!(await desk.ask('teach', { id: newToken(), command })).ok) return NO_WEEK;
  keys[question] = key;
  return scope.meeting ?? term.homework[number - 1].week ?? NO_WEEK;
}

/** From then on she works as Ana. */
async function merge(term: Term): Promise<number> {
  const { server } = term;
  const { rows } = await server.book();
  const [from, into] = ['Annie', 'Ana'].map((name) => rows.find((row) => row.name === name)?.record);
  if (from === undefined) return NO_WEEK;
  const { tries } = await server.request('mergeTries', { from, into });
  const counts = Object.entries(tries).map(([column, { entries }]) => ({ column, who: term.dice.pick(entries).who }));
  await server.request('records', { command: { type: 'merge', from, into, counts } });
  const hasAnaJoined = term.devices.some(({ name }) => name === 'Ana');
  term.names = term.names.filter((name) => name !== 'Annie');
  term.devices = term.devices.flatMap((one) =>
    one.name !== 'Annie' ? one : hasAnaJoined ? [] : { ...one, name: 'Ana' },
  );
  return FIRST_WEEK;
}

async function passDays(term: Term): Promise<number> {
  await term.server.run(term.dice.pick([1, 3]) * DAY);
  return NO_WEEK;
}

/** The class opens from its snapshot, with its finished work on shelves. */
export async function restart({ server }: Term): Promise<number> {
  await server.restart();
  return NO_WEEK;
}

/** The class opens from its whole log, and shelves its work anew. */
export async function loseSnapshot({ server }: Term): Promise<number> {
  await server.restart();
  await server.store.remove(snapshotStream(server.code));
  return NO_WEEK;
}

const INCIDENTS = [doHomework, doHomework, correctKey, merge, merge, passDays, restart, loseSnapshot];

export function randomSteps(term: Term, weeks: number): Step[] {
  const incidents = (most: number): Step[] =>
    Array.from({ length: term.dice.below(most + 1) }, () => term.dice.pick(INCIDENTS));
  const sitting = (): Step[] => [holdSitting, ...incidents(1), prepareSitting, ...incidents(1)];
  const week = (): Step[] => [...term.sections.flatMap(sitting), assign, doHomework, ...incidents(3), passDays];
  return [prepareSitting, assign, ...incidents(1), ...Array.from({ length: weeks }, week).flat(), restart];
}
