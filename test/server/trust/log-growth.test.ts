/** Whatever somebody asks for, as fast as a socket can: what it adds to the logs is bounded. */
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import type { ClassCommand } from '#shared/class/whole/types.ts';
import type { StudentCommand } from '#shared/class/meetings/types.ts';
import { STAGES } from '#shared/class/meetings/discussion/discussion.ts';
import { LIMITS } from '#server/limits/limits.ts';
import { newToken } from '#server/system/random-ids.ts';
import { systemClock } from '#server/system/system-clock.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { chunksSize, type Store } from '#shared/host/base/store.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { outline as march } from '#shared/protocols/paxos/march/outline.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { MOVE_SCHEMAS } from '#shared/protocols/paxos/room/hosting.ts';
import type { RoomCommand } from '#shared/engine/room/commands.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import { ENGINE_COMMANDS, requestSchemas, type RequestName, type WireCommand } from '#shared/wire/schemas.ts';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { PIN } from '../../support/by-name.ts';
import { instructorAt, LiveStudent, QUICK, studentsAt, type LiveInstructor } from '../../support/live-class.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';
import { seatTable, settingsWith, type LiveTable } from '../../support/live-table.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

const REQUESTS = requestSchemas(PROTOCOLS);

/** The i-th time that it is asked for; whatever makes it possible once more comes with it. */
type Again = (i: number) => Promise<unknown>;

/** So small that a few hundred commands are too many. */
const AT_ONCE = 1000;
const INSTRUCTOR = 8 * AT_ONCE;
const TIMES = 800;
/** What follows from a command, in the rooms of a class or by the clock, is not paid for: it is a few times as long. */
const FOLLOWS = 4;
const IDLE = 12;
const HOUR = 3_600_000;

/** Stands still until it is moved; what is to happen after a while still does. */
let now: number;
let server: LiveServer;
let written: number;

beforeEach(async () => {
  now = 0;
  const clock = { ...systemClock, now: () => now };
  written = 0;
  const store = memoryStore(Date.now);
  const counting: Store = {
    ...store,
    commit: (appends) => {
      written += chunksSize(appends);
      return store.commit(appends);
    },
  };
  server = await startServer({ clock, store: counting, limits: { logAtOnce: AT_ONCE, logPerSecond: 10 } });
});
afterEach(async () => {
  await server.close();
});

/** The types of commands that a request takes, as its schema has them. */
function typesOf(schema: unknown): readonly string[] {
  const { options } = schema as {
    readonly options: readonly { readonly entries: { readonly type: { literal?: string; options?: string[] } } }[];
  };
  return options.flatMap(({ entries: { type } }) => type.options ?? [type.literal ?? '']).sort();
}

/** These add nothing in the situations below, so their bound isn't shown. Every other command must add something. */
const UNEXERCISED = [
  // Each has an effect only once or a few times for a question, a puzzle, a game or a class.
  'choose',
  'reply',
  'release',
  'pick',
  'try',
  'release-keys',
  'end-rehearsal',
  // They need a battle, a match, an absent host, and the film of a game.
  'predict',
  'end-match',
  'take-over',
  'show-shot',
];

async function expectBounded(all: Readonly<Record<string, Again>>, schema: unknown, allowed: number): Promise<void> {
  // A command may have several shapes.
  expect(Object.keys(all).sort()).toEqual([...new Set(typesOf(schema))]);
  await expectEachBounded(all, allowed);
}

async function expectEachBounded(all: Readonly<Record<string, Again | null>>, allowed: number): Promise<void> {
  for (const [type, again] of Object.entries(all)) {
    if (again === null) continue;
    // Whoever has waited has everything once more.
    now += HOUR;
    const before = written;
    let largest = 0;
    // The clock stands still: what adds nothing a few times in a row adds nothing any more.
    for (let i = 0, idle = 0; i < TIMES && idle < IDLE; i += 1) {
      const soFar = written;
      await again(i);
      largest = Math.max(largest, written - soFar);
      idle = written === soFar ? idle + 1 : 0;
    }
    if (!UNEXERCISED.includes(type)) expect.soft(written, `${type} had no effect`).toBeGreaterThan(before);
    expect.soft(written - before, type).toBeLessThanOrEqual(FOLLOWS * (allowed + largest));
  }
}

const SCRIPT = Array.from({ length: 60 }, (_, i) => ({ match: { n: i + 1 }, do: 'delay', by: HOUR }) as const);
const LARGE: RoomSettings = settingsWith({ script: SCRIPT });

describe('in a game', () => {
  let table: LiveTable;
  afterEach(() => {
    table.close();
  });

  test('no command makes the log grow without bound', async () => {
    table = await seatTable(server, settingsWith({ walk: [HOUR, HOUR], ownCampAtOnce: true }));
    const { host } = table;
    const officer = table.at('P1');
    const general = table.at('A1');
    await officer.do({ type: 'prepare', to: ['A1', 'A2'], n: 1 });
    const re = await general.letter('prepare', 'P1');
    await general.do({ type: 'answer', re, entry: { promised: 1 }, reply: { kind: 'promise', accepted: null } });
    const promise = await officer.letter('promise', 'A1');
    const evidence = Array.from({ length: 100 }, () => promise);
    const to = ['A1', 'A2', 'A3'] as const;
    const pair = { n: 1, value: '06:00' };
    let letter = '';
    /** The first time, somebody sets out whom it can meet. */
    const red = async (i: number, command: { type: 'capture' | 'hold' | 'release' | 'copy'; copy?: number }) => {
      const sent = () => host.log.filter((event) => event.type === 'departed');
      const before = sent().length;
      if (i === 0) {
        await officer.do({ type: 'prepare', to: ['A3'], n: 7 });
        await host.until(() => sent().length > before, 'a messenger');
        letter = sent().at(-1)?.letter ?? '';
      }
      return host.act({ letter, copy: 1, ...command });
    };
    const commands: Readonly<Record<WireCommand['type'], Again>> = {
      prepare: (i) => officer.act({ type: 'prepare', to, n: i + 1 }),
      accept: (i) => officer.act({ type: 'accept', to, n: i + 1, value: '06:00' }),
      answer: () =>
        general.act({ type: 'answer', re, entry: { accepted: pair }, reply: { kind: 'promise', accepted: pair } }),
      write: (i) => general.act({ type: 'write', entry: { promised: i, accepted: pair } }),
      claim: () => officer.act({ type: 'claim', ...pair, evidence }),
      announce: () => officer.act({ type: 'announce', to: [...to, 'P2', 'P3'], value: '06:00' }),
      order: (i) => officer.act({ type: 'order', value: i % 2 === 0 ? '06:00' : null }),
      // This game asks no question. In a scene, each question takes one answer.
      choose: () => officer.act({ type: 'choose', step: 0, option: 'x'.repeat(40) }),
      hold: (i) => red(i, { type: 'hold' }),
      delay: () => host.act({ type: 'delay', letter, copy: 1, by: HOUR }),
      copy: (i) => red(i, { type: 'copy' }),
      capture: async (i) => {
        await red(i, { type: 'copy' });
        await red(1, { type: 'capture', copy: i + 2 });
      },
      release: (i) => red(i, { type: 'release' }),
      raid: (i) => host.act({ type: i % 2 === 0 ? 'raid' : 'recover', seat: 'A3' }),
      recover: (i) => host.act({ type: i % 2 === 0 ? 'recover' : 'raid', seat: 'A3' }),
      pause: (i) => host.act({ type: i % 2 === 0 ? 'pause' : 'resume' }),
      resume: (i) => host.act({ type: i % 2 === 0 ? 'resume' : 'pause' }),
      dawn: () => host.act({ type: 'dawn', within: HOUR }),
      end: () => host.act({ type: 'end' }),
    };
    await expectBounded(commands, { options: [...MOVE_SCHEMAS, ...ENGINE_COMMANDS.options] }, AT_ONCE);
  });
});

test('no room command makes a log grow without bound', async () => {
  const host = await new LivePlayer(server.origin, 'host').open();
  const guest = await new LivePlayer(server.origin, 'guest').join(host.code);
  const other = await new LivePlayer(server.origin, 'other').join(host.code);
  // Between two nights of a campaign, which waits for its other player.
  const leader = await new LivePlayer(server.origin, 'leader').open(campaignSettings(march));
  const friend = await new LivePlayer(server.origin, 'friend').join(leader.code);
  for (const player of [leader, friend]) await player.arrange({ type: 'sit', seat: 'any' });
  await leader.arrange({ type: 'start' });
  now += HOUR;
  await leader.act({ type: 'end' });
  const commands: Readonly<Record<RoomCommand['type'], Again>> = {
    sit: (i) => guest.arrange(i % 2 === 0 ? { type: 'sit', seat: 'any' } : { type: 'stand' }),
    command: (i) => guest.arrange({ type: i % 2 === 0 ? 'command' : 'stand' }),
    stand: (i) => guest.arrange({ type: i % 2 === 0 ? 'stand' : 'command' }),
    bot: (i) => host.arrange({ type: 'bot', seat: 'P1', on: i % 2 === 0 }),
    fill: (i) => host.arrange(i % 2 === 0 ? { type: 'fill' } : { type: 'bot', seat: 'P1', on: false }),
    settle: () => host.arrange({ type: 'settle', settings: LARGE }),
    speed: (i) => host.arrange({ type: 'speed', speed: i % 2 === 0 ? 8 : 0.5 }),
    ready: (i) => friend.arrange({ type: 'ready', on: i % 2 === 0 }),
    react: (i) => friend.arrange({ type: 'react', with: i % 2 === 0 ? 'cheer' : 'gasp' }),
    reply: () => guest.arrange({ type: 'reply', question: 5, answer: ['P1', 'P2', 'P3'] }),
    start: async (i) => {
      if (i === 0) await host.arrange({ type: 'fill' });
      await host.arrange({ type: 'start' });
      await host.act({ type: 'end' });
    },
    'take-over': (i) => (i % 2 === 0 ? guest : host).arrange({ type: 'take-over' }),
    predict: () => guest.arrange({ type: 'predict', value: '06:00', stands: true }),
    'end-match': () => host.arrange({ type: 'end-match' }),
    stopped: async (i) => {
      if (i === 0) {
        await guest.arrange({ type: 'sit', seat: 'P2' });
        for (const type of ['fill', 'start'] as const) await host.arrange({ type });
      }
      await guest.arrange({
        type: 'stopped',
        command: { type: 'accept', to: ['A1', 'A2', 'A3'], n: 2, value: '06:00' },
      });
    },
    helped: () => guest.arrange({ type: 'helped', re: 'x'.repeat(40) }),
    release: () => host.arrange({ type: 'release' }),
    remove: () => host.arrange({ type: 'remove', member: other.room?.you.member ?? '' }),
    leave: () => guest.arrange({ type: 'leave' }),
  };
  await expectBounded(commands, REQUESTS.arrange.entries.command, AT_ONCE);
});

describe('in a class', () => {
  let instructor: LiveInstructor;
  let students: readonly LiveStudent[];

  beforeEach(async () => {
    instructor = instructorAt(server);
    students = await studentsAt(server, await instructor.openClass(), 7);
    await instructor.rule({ type: 'seat', all: true });
    await instructor.until(() => instructor.desk.rooms.length === 2, 'the rooms');
  });

  test('no instructor’s command makes a log grow without bound', async () => {
    const teach = (command: ClassCommand) => instructor.teach(command);
    const lesson = { ...oneOfficer, id: 'our-own' };
    const steps = Array.from({ length: 40 }, () => ({ kind: 'play', minutes: 180, lesson: 'all-at-once' }) as const);
    // Pushed views lag behind, and a command that names an outdated step has no effect.
    const desk = async () => {
      await instructor.enterClass(instructor.token);
      return instructor.desk;
    };
    const room = async () => (await desk()).rooms[0] ?? '';
    const turns = (i: number, ...commands: readonly ClassCommand[]) => teach(commands[i % commands.length]);
    const assign = { type: 'assign', lesson: 'our-own', own: true, title: 'x'.repeat(60), until: HOUR } as const;
    const task = { kind: 'own', questions: [{ text: 'Why?', options: ['Because', 'No'], answer: 0 }], sealed: false };
    let assignment = 0;
    const commands: Readonly<Record<ClassCommand['type'], Again>> = {
      settle: () => teach({ type: 'settle', settings: { ...QUICK, room: LARGE } }),
      lock: (i) => teach({ type: 'lock', on: i % 2 === 0 }),
      keep: (i) => teach({ type: 'keep', days: i % 2 === 0 ? 90 : null }),
      seat: () => teach({ type: 'seat', all: true }),
      move: async (i) =>
        turns(
          i,
          { type: 'move', student: 's1', place: null },
          { type: 'move', student: 's1', place: { room: await room(), seat: null, role: 'watcher' } },
        ),
      swap: () => teach({ type: 'swap', students: ['s2', 's3'] }),
      close: async () => teach({ type: 'close', room: await room() }),
      'keep-lesson': () => teach({ type: 'keep-lesson', lesson }),
      assign: (i) => turns(i, assign, { type: 'drop-assignment', assignment: i / 2 + 0.5 }),
      'set-assignment': async (i) => {
        if (i === 0) await teach(assign);
        for (const { assignment } of (await desk()).assignments)
          await teach({ type: 'set-assignment', assignment, open: i % 2 === 0, until: null });
      },
      'move-assignment': async (i) => {
        if (i === 0) await teach(assign);
        for (const { assignment } of (await desk()).assignments)
          await teach({ type: 'move-assignment', assignment, meeting: i % 2 === 0 ? 1 : null });
      },
      'drop-assignment': (i) => teach({ type: 'drop-assignment', assignment: i + 1 }),
      'save-draft': (i) =>
        teach({
          type: 'save-draft',
          homework: { lesson: 'crossing', own: false, title: null, until: i },
          ...(i > 0 && { replaces: i }),
        }),
      'drop-draft': async () => teach({ type: 'drop-draft', draft: (await desk()).drafts[0]?.id ?? 1 }),
      'add-material': () =>
        teach({ type: 'add-material', material: { lessons: [lesson], meetings: [], homework: [] } }),
      'drop-lesson': (i) => turns(i, { type: 'drop-lesson', lesson: 'our-own' }, { type: 'keep-lesson', lesson }),
      'show-attempt': async (i) => {
        if (i === 0) await instructor.rule({ type: 'set-steps', steps: [{ kind: 'warm-up', minutes: 5 }] });
        return teach({ type: 'show-attempt', puzzle: 'accept-everything', attempt: { moves: ['s10'], at: i % 2 } });
      },
      'show-solution': (i) => teach({ type: 'show-solution', on: i % 2 === 0 }),
      'grade-by': (i) => teach({ type: 'grade-by', mark: i % 2 === 0 ? 'participation' : 'understanding' }),
      'count-column': (i) => teach({ type: 'count-column', column: 'meeting_1', on: i % 2 === 1 }),
      'end-rehearsal': () => teach({ type: 'end-rehearsal' }),
      'set-joining': (i) => teach({ type: 'set-joining', joining: i % 2 === 0 ? 'no-pin' : 'anybody' }),
      'add-section': (i) => teach({ type: 'add-section', section: `S${i}` }),
      'rename-section': (i) => teach({ type: 'rename-section', section: `S${i + 1}`, to: `S${i + 2}` }),
      'move-to-section': (i) => teach({ type: 'move-to-section', records: ['rs1'], section: i % 2 ? null : 'S0' }),
      'label-sitting': (i) => teach({ type: 'label-sitting', sitting: 1, section: i % 2 ? null : 'S0' }),
      'set-section-deadline': async (i) => {
        if (i === 0) {
          await instructor.rule({ type: 'assign', task, title: null, until: null });
          assignment = (await desk()).assignments.at(-1).assignment;
        }
        await teach({ type: 'set-section-deadline', assignment, section: 'S0', until: i });
      },
      'hold-meeting': (i) => teach({ type: 'hold-meeting', from: i + 1, meeting: 2 - (i % 2), section: null }),
      'next-meeting': (i) => teach({ type: 'next-meeting', from: i + 1 }),
      'name-class': (i) => teach({ type: 'name-class', name: `Class ${i}` }),
      'set-topic': (i) => teach({ type: 'set-topic', meeting: 1, topic: `Topic ${i}` }),
      'set-dates': (i) => teach({ type: 'set-dates', dates: [{ meeting: 1, section: null, at: i }] }),
      'add-meeting': (i) =>
        teach({
          type: 'add-meeting',
          id: `m${i}`,
          topic: null,
          protocol: 'paxos',
          steps: [{ kind: 'end', minutes: 1 }],
        }),
      'move-meeting': (i) => teach({ type: 'move-meeting', meeting: `m${i % 2}`, before: null }),
      'swap-meeting': async () => teach({ type: 'swap-meeting', meeting: 'm0', current: (await desk()).meeting }),
      'remove-meeting': (i) => teach({ type: 'remove-meeting', meeting: `m${i}` }),
      slide: async (i) => {
        if (i === 0) await teach({ type: 'set-steps', steps: steps.map(() => ({ kind: 'brief', minutes: 1 })) });
        await teach({ type: 'slide', slide: i % 2 });
      },
      discuss: async (i) => {
        if (i === 0) await teach({ type: 'set-steps', steps: steps.map(() => ({ kind: 'discuss', minutes: 1 })) });
        await teach({ type: 'discuss', after: (await desk()).discussion?.number ?? 0 });
      },
      'show-shortlist': async (i) =>
        teach({ type: 'show-shortlist', after: (await desk()).discussion?.number ?? 0, moment: `moment ${i}` }),
      'open-moment': async () => {
        await teach({ type: 'show-shortlist', after: (await desk()).discussion?.number ?? 0, moment: null });
        await teach({ type: 'open-moment' });
      },
      'take-reasons': async (i) => {
        if (i === 0) await teach({ type: 'open-moment' });
        await teach({ type: 'take-reasons', discussion: (await desk()).discussion?.number ?? 1, on: i % 2 === 0 });
      },
      'show-shot': async (i) =>
        teach({ type: 'show-shot', discussion: (await desk()).discussion?.number ?? 1, shot: i % 2 }),
      'advance-discussion': async (i) => {
        // The allowance may have run out with the shortlist showing and no question open.
        if (i === 0) await teach({ type: 'open-moment' });
        await teach({
          type: 'advance-discussion',
          discussion: (await desk()).discussion?.number ?? 1,
          stage: STAGES[i % 4] ?? 'talk',
        });
      },
      'hold-wall': (i) => teach({ type: 'hold-wall', scene: i % 2 === 0 ? 'seats' : null }),
      go: async (i) => {
        if (i === 0) {
          for (const one of students) await one.enterClass(instructor.code, one.token);
          await instructor.rule({ type: 'set-steps', steps });
        }
        await teach({ type: 'go', from: (await desk()).agenda.at, to: i % 40 });
      },
      'set-steps': async () => teach({ type: 'set-steps', steps: (await desk()).agenda.steps }),
      'correct-key': (i) => teach({ type: 'correct-key', assignment, question: 0, key: i % 2 === 0 ? 'a' : 'b' }),
      'release-keys': () => teach({ type: 'release-keys', meeting: 1 }),
      'deal-with': () => teach({ type: 'deal-with', student: 's1' }),
      'hold-nights': (i) => teach({ type: 'hold-nights', on: i % 2 === 0 }),
      'count-activity': async (i) => {
        if (i === 0) {
          const { agenda } = await desk();
          const withTicket = agenda.steps.with((agenda.at + 1) % 40, { kind: 'ticket', minutes: 5 });
          await instructor.rule({ type: 'set-steps', steps: withTicket });
          await instructor.rule({ type: 'go', from: agenda.at, to: (agenda.at + 1) % 40 });
          now += HOUR;
        }
        await teach({ type: 'count-activity', activity: 'ticket', on: i % 2 === 0 });
      },
      dismiss: () => teach({ type: 'dismiss', student: 's1' }),
      remove: (i) => teach({ type: 'remove', student: `s${(i % 7) + 1}` }),
    };
    await expectBounded(commands, REQUESTS.teach.entries.command.getter(), INSTRUCTOR);
  });

  test('no request makes a log grow without bound', async () => {
    const { code } = instructor;
    const host = await new LivePlayer(server.origin, 'host').open();
    const guest = await new LivePlayer(server.origin, 'guest').join(host.code);
    const room = host.code;
    await instructor.rule({ type: 'assign', lesson: oneOfficer.id, own: false, title: null, until: null });
    const requests: Readonly<Record<RequestName, Again | null>> = {
      // Their commands have the other tests of this file.
      act: null,
      arrange: null,
      teach: null,
      study: null,
      // Each begins a log of its own. They are opened in turns.
      open: null,
      openClass: null,
      attempt: null,
      // It is opened in turns with attempts, and a worksheet has a fixed number of questions or puzzles.
      beginWorksheet: null,
      worksheet: null,
      // Each logs one short line, and they take turns like attempts.
      signIn: null,
      setPin: null,
      // Its hashing is throttled in the same way, and it pays like `relink`.
      passphrase: null,
      // It adds what `relink` adds, and both pay together.
      recover: null,
      // One line for each token that `recover`, a launch or a sign-in has added.
      revokeToken: null,
      // Each needs an account at the provider, and logs a line only when that account is tied, waits or is answered.
      tieAccount: null,
      waitingAccounts: null,
      // Each needs an account in a registered LMS, and logs a line or two only when that account is tied, waits or is answered.
      enterCourse: null,
      course: null,
      // The row for `claim` sends it too.
      answerClaim: null,
      // One line for each game that somebody has paid for.
      deleteSession: null,
      // They add to no log.
      look: null,
      enter: null,
      enterClass: null,
      record: null,
      ending: null,
      assignment: null,
      results: null,
      session: null,
      breaches: null,
      deeds: null,
      lesson: null,
      nameStudent: null,
      sheets: null,
      marks: null,
      evidence: null,
      attemptEvidence: null,
      gradebook: null,
      ownTerm: null,
      markHistory: null,
      meeting: null,
      draft: null,
      material: null,
      deleteClass: null,
      beginSignIn: null,
      finishSignIn: null,
      accountClasses: null,
      team: (i) =>
        instructor.request('team', {
          command:
            i === 0
              ? { type: 'invite', token: newToken(), name: 'Tam', role: 'marker', sections: null }
              : { type: 'relink', colleague: 't1', token: newToken() },
        }),
      links: () => instructor.request('links', {}),
      unclear: async (i) => {
        await guest.request('attend', { code, name: 'Student 1', namesake: true, token: newToken(), newPin: PIN });
        const records = (await instructor.request('unclear', {})).students.map(({ record }) => record);
        await instructor.request('unclear', { command: { type: i % 2 ? 'merge-all' : 'keep-all-apart', records } });
      },
      mergeTries: null,
      uploads: (i) =>
        instructor.request('uploads', {
          command:
            i === 0 ? { type: 'add', title: 'Lab', marks: [] } : { type: 'update', column: 'upload_1', marks: [] },
        }),
      records: async (i) => {
        const adjust = { type: 'adjust', record: 'rs2', columns: ['meeting_1'], adjustment: { note: String(i) } };
        await instructor.request('records', {
          command: i % 2 === 0 ? adjust : { type: 'replace-link', record: 'rs2' },
        });
      },
      puzzleProgress: null,
      puzzleAttempts: null,
      stuck: null,
      nudge: null,
      hint: () => instructor.request('hint', { student: 's1' }),
      lead: null,
      follow: null,
      debrief: null,
      discussion: null,
      shortlist: null,
      recap: null,
      gameResults: null,
      reason: null,
      showReason: null,
      ticketAnswers: null,
      standings: null,
      trend: null,
      studentWork: null,
      claim: async (i) => {
        await guest.request('claim', { code: room, name: 'guest', token: newToken(), again: false });
        await host.request('answerClaim', { claim: i + 1, admit: true, room });
      },
      beginLaunch: null,
      finishLaunch: null,
      courseRoster: null,
      previewGrades: null,
      sendGrades: null,
      sentGrades: null,
      join: (i) => guest.request('join', { code: room, name: `guest ${i}` }),
      attend: (i) => guest.request('attend', { code, name: `guest ${i}`, token: newToken(), newPin: PIN }),
      dropName: async (i) => {
        const given = newToken();
        await guest.request('attend', { code, name: `mistake ${i}`, token: given, newPin: PIN });
        await guest.request('attend', { code, name: `correction ${i}`, token: newToken(), newPin: PIN });
        await guest.request('dropName', { code, token: given });
      },
      roster: (i) => instructor.request('roster', { students: [], only: i % 2 === 0 }),
      relink: async () => {
        const token = newToken();
        await instructor.request('relink', { token });
        await instructor.request('enterClass', { code, token });
      },
    };
    expect(Object.keys(requests).sort()).toEqual(Object.keys(REQUESTS).sort());
    await expectEachBounded(requests, AT_ONCE);
  });

  test('wrong PINs add to the log only until the name takes no more', async () => {
    const { code } = instructor;
    const guess = (i: number) =>
      students[1].request('attend', { code, name: 'Student 1', token: newToken(), pin: String(700_000 + i) });
    await expectEachBounded({ attend: guess }, 100);
    expect(await guess(0)).toMatchObject({ code: 'too-many-pins' });
  });

  test('no student’s command makes a log grow without bound', async () => {
    for (const room of instructor.desk.rooms) await instructor.begin(room);
    now += HOUR;
    const [student] = students;
    const study = (command: StudentCommand) =>
      student?.request('study', { id: student.newId(), command }) ?? Promise.reject(new Error('nobody'));
    const commands: Readonly<Record<StudentCommand['type'], Again>> = {
      pose: async (i) => {
        if (i === 0) await instructor.rule({ type: 'set-steps', steps: [{ kind: 'ticket', minutes: 5 }] });
        await study({ type: 'pose' });
      },
      skip: () => study({ type: 'skip', question: 'ticket-1-s1-1' }),
      pick: (i) => study({ type: 'pick', question: 'ticket-1-s1-1', option: i % 2 === 0 ? 'yes' : 'no' }),
      solve: async (i) => {
        if (i === 0) await instructor.rule({ type: 'set-steps', steps: [{ kind: 'warm-up', minutes: 5 }] });
        await study({ type: 'solve', puzzle: 'accept-everything', moves: ['s10', 'd11', 'd12', 's20', 'd21', 'd22'] });
      },
      'raise-hand': (i) => study({ type: 'raise-hand', on: i % 2 === 0 }),
      try: () => study({ type: 'try', puzzle: 'accept-everything', moves: ['s10'] }),
      vote: async (i) => {
        if (i === 0) {
          await instructor.rule({ type: 'set-steps', steps: [{ kind: 'discuss', minutes: 1 }] });
          await instructor.rule({ type: 'discuss', after: 0 });
        }
        await study({
          type: 'vote',
          discussion: 1,
          option: instructor.desk.discussion?.question.options[i % 2]?.id ?? '',
        });
      },
      leave: () => study({ type: 'leave' }),
    };
    await expectBounded(commands, REQUESTS.study.entries.command, AT_ONCE);
  });
});

test.each(['attend', 'signIn', 'setPin'])('a connection that repeats %s is slowed to its turns', async (name) => {
  const clock = fakeClock();
  const small = await startServer({ clock, limits: { roomsPerConnection: 3 } });
  onTestFinished(() => small.close());
  const instructor = instructorAt(small);
  const code = await instructor.openClass();
  const student = new LiveStudent(small.origin, 'student');
  const token = newToken();
  await student.request('attend', { code, name: 'Ann', token, newPin: PIN });
  const [{ link: secret }] = (await instructor.request('links', {})).links;
  const fields = {
    attend: () => ({ name: 'Ann', token: newToken(), pin: PIN }),
    signIn: () => ({ token: newToken(), by: { kind: 'link', secret }, mine: true }),
    setPin: () => ({ token, pin: PIN }),
  }[name];
  for (let i = 0; i < 4; i += 1) expect(await student.request(name, { code, ...fields() })).toMatchObject({ ok: true });
  let isAnswered = false;
  const next = student.request(name, { code, ...fields() }).finally(() => (isAnswered = true));
  await student.request('links', {});
  await instructor.request('links', {});
  expect(isAnswered).toBe(false);
  clock.advance(LIMITS.roomMs);
  expect(await next).toMatchObject({ ok: true });
});
