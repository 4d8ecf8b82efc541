/** A class in mid-term and some rooms, saved at several stages, so that nearly every request is accepted at one of them. */
import { newToken } from '#server/system/random-ids.ts';
import { SHORTEST_ACTIVITY_MS } from '#shared/class/meetings/participation/counting.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { LESSONS } from './built-in-lessons.ts';
import type { Saved } from './capped-server.ts';
import { LivePlayer } from './live-player.ts';
import { settingsWith } from './live-table.ts';
import { recordWrites, type Write } from './store-writes.ts';
import { accepted, DAY, entry, STEPS, TermClass } from './term-class.ts';

export interface Sender {
  readonly name: string;
  /** What the sender types or is given: a class's code or a room's. */
  readonly code: string;
  readonly token: string;
  readonly isInClass?: true;
  /** The code of the room that they have entered. */
  readonly room?: string;
}

export interface Stage {
  readonly name: string;
  readonly saved: Saved;
  /** Those who may do least come first. */
  readonly senders: readonly Sender[];
  /** The ids of a letter that the general has received, and of one that is under way. */
  readonly letters: readonly string[];
  /** A game of the first meeting, and a room of the class. */
  readonly classGame: string;
  readonly classRoom: string;
}

export const OWN_LESSON = { ...LESSONS[0], id: 'own-lesson' };
export const PUZZLE = 'accept-everything';
export const [WORKSHOP] = protocolIn(PROTOCOLS, {}).outline.workshops;
const QUESTION = { text: 'Which?', options: ['This', 'That'], answer: 0 };
const AGENDA = [
  { kind: 'arrive' },
  { kind: 'brief' },
  { kind: 'warm-up', puzzle: PUZZLE },
  { kind: 'play' },
  { kind: 'vote', question: QUESTION },
  { kind: 'discuss', concept: 'promising' },
  { kind: 'ticket', questions: [QUESTION] },
  { kind: 'end' },
].map((step) => ({ ...step, minutes: 3 }));

const PAXOS = settingsWith({ script: [{ match: { to: 'A2' }, do: 'hold', until: null }] });
const BATTLE = settingsWith({}, { battle: true, cunning: true, predictions: true });
const COMMIT = settingsWith({}, { protocol: 'two-phase-commit' });
const { outline: march } = protocolIn(PROTOCOLS, { protocol: 'march' });
const MARCH = campaignSettings(march, undefined, march.nights.length);
const PREPARE = { type: 'prepare', to: ['A1', 'A2'], n: 1 };
const ASK = { type: 'send', kind: 'prepare', to: ['A1'] };

export async function classStages(): Promise<readonly Stage[]> {
  const writes: Write[] = [];
  const term = await TermClass.open(recordWrites(memoryStore(Date.now), writes));
  const { code, instructor: owner } = term;

  await term.upload([
    { ...entry('Ada'), section: 'Mon' },
    { ...entry('Bob'), section: 'Mon' },
    { ...entry('Cyd'), section: 'Tue' },
    { ...entry('Dan'), section: 'Tue' },
  ]);
  const students = [await term.attend('Ada'), await term.signIn('r2'), await term.attend('Cyd')];
  const gather = async () => {
    for (const token of students) await term.enter(token);
  };
  await gather();
  await term.teach({ type: 'seat', all: true });
  const [room] = (await term.desk()).rooms;
  await owner.begin(room);
  accepted(await owner.request('act', { id: newToken(), command: { type: 'end' }, room }));
  await owner.until(() => owner.desk.played.length > 0, 'the game');
  const [{ session: classGame }] = owner.desk.played;
  await term.step('ticket');
  for (const token of students) await term.ticket(token, [false, true]);
  await term.teach({ type: 'label-sitting', sitting: 1, section: 'Mon' });
  const course = { kind: 'course', items: [PUZZLE, WORKSHOP], concepts: ['promising'] };
  await term.teach({ type: 'assign', task: course, title: null, until: term.now + DAY });
  await term.teach({ type: 'assign', lesson: LESSONS[0].id, own: false, title: null, until: null });
  await term.teach({
    type: 'assign',
    task: { kind: 'own', questions: [QUESTION], sealed: false },
    title: null,
    until: null,
  });
  const worksheet = await term.homework(1, { name: 'Dan' }, [false]);
  const { token: eve } = accepted(await term.browserOf({ name: 'Eve' }));
  const attempt = accepted(
    await term.phone.request('attempt', { code, assignment: 2, role: LESSONS[0].seats[0], token: eve }),
  );
  await term.nextMeeting();
  await term.teach({ type: 'set-steps', steps: AGENDA });
  await term.teach({ type: 'add-meeting', id: 'later', topic: null, protocol: 'paxos', steps: STEPS });
  await term.teach({ type: 'keep-lesson', lesson: OWN_LESSON });
  await term.teach({ type: 'save-draft', homework: { lesson: OWN_LESSON.id, own: true, title: null, until: null } });
  await term.uploads({ type: 'add', title: 'Lab', marks: [{ record: 'r1', mark: 80 }] });

  const team: Sender[] = [];
  for (const role of ['assistant', 'marker', 'co-instructor'] as const) {
    const token = newToken();
    const sections = role === 'assistant' ? ['Mon'] : null;
    accepted(await owner.request('team', { command: { type: 'invite', token, name: role, role, sections } }));
    team.push({ name: role, code, token, isInClass: true });
  }
  const inClass: readonly Sender[] = [
    { name: 'stranger', code, token: newToken() },
    { name: 'worksheet holder', code, token: worksheet },
    { name: 'attempt holder', code, token: attempt.token, room: attempt.code },
    { name: 'student with a PIN', code, token: students[0], isInClass: true },
    { name: 'verified student', code, token: students[1], isInClass: true },
    ...team,
    { name: 'owner', code, token: owner.token, isInClass: true },
  ];

  const stages: Stage[] = [];
  async function save(name: string, table: Pick<Stage, 'senders' | 'letters'>): Promise<void> {
    const [classRoom = room] = (await term.desk()).rooms;
    await term.restart();
    const saved = { writes: [...writes], now: term.now };
    stages.push({ name, saved, senders: [...inClass, ...table.senders], letters: table.letters, classGame, classRoom });
  }
  async function go(kind: string): Promise<void> {
    await gather();
    term.now += SHORTEST_ACTIVITY_MS;
    await term.teach({
      type: 'go',
      from: (await term.desk()).agenda.at,
      to: AGENDA.findIndex((step) => step.kind === kind),
    });
  }

  async function advance(discussion: number, ...to: readonly string[]): Promise<void> {
    for (const stage of to) await term.teach({ type: 'advance-discussion', discussion, stage });
  }

  await gather();
  await save('before the meeting, with a room in its lobby', await openTable(term.origin, PAXOS, []));
  await go('brief');
  await save('at the briefing, with a game of Paxos', await openTable(term.origin, PAXOS, ['start', PREPARE]));
  await go('warm-up');
  await save('at the puzzle, with a march', await openTable(term.origin, MARCH, ['start', { ...PREPARE, fort: 1 }]));
  await go('play');
  await save('at the games, with two-phase commit', await openTable(term.origin, COMMIT, ['start', ASK]));
  await go('vote');
  await term.teach({ type: 'take-reasons', discussion: 1, on: true });
  await advance(1, 'talk', 'second-vote');
  await term.study(students[0], { type: 'vote', discussion: 1, option: 'a' });
  await save('at a second vote, with a battle', await openTable(term.origin, BATTLE, ['start']));
  await go('discuss');
  await advance(2, 'talk', 'second-vote', 'revealed');
  await save('after a discussion, with a finished battle', await openTable(term.origin, BATTLE, ['start', 'end']));
  await go('ticket');
  await term.ticket(students[0], [true]);
  await save('at the exit ticket, with a game of Paxos', await openTable(term.origin, PAXOS, ['start', PREPARE]));
  await term.close();
  return stages;
}

/** A room of its own, with people as an officer and a general, and bots on the other seats. A step may be the officer's move. */
async function openTable(
  origin: string,
  settings: RoomSettings,
  steps: readonly ('start' | 'end' | object)[],
): Promise<Pick<Stage, 'senders' | 'letters'>> {
  const host = await new LivePlayer(origin, 'room host').open(settings);
  const [spectator, general, officer] = await Array.fromAsync(['spectator', 'general', 'officer'], (name) =>
    new LivePlayer(origin, name).join(host.code),
  );
  await general.sit('A1');
  await officer.sit('P1');
  accepted(await host.arrange({ type: 'fill' }));
  for (const step of steps) {
    if (step === 'start') accepted(await host.arrange({ type: step }));
    else await (step === 'end' ? host.do({ type: step }) : officer.do(step));
  }
  await officer.enter(true);
  const letters = officer.log.flatMap((event) => (event.type === 'sent' ? event.letter.id : []));
  const everyone = [spectator, general, officer, host];
  for (const one of everyone) one.close();
  return { senders: everyone.map(({ name, code, token }) => ({ name, code, token, room: code })), letters };
}
