/** What the recorder does on a release's server. The tests replay its transcripts instead of running it. */
import { ACCEPTED, attend, clientsOf, PROMISE, SETTINGS, tokenOf, type Recording } from './recording.ts';
import { battlesFirstVisit, battlesReturnVisit } from './scenario-battles.ts';
import { courseFirstVisit, courseReturnVisit } from './scenario-course.ts';
import { cunningFirstVisit, cunningReturnVisit } from './scenario-cunning.ts';
import { devicesFirstVisit, devicesReadBack } from './scenario-devices.ts';
import { friendsFirstVisit, friendsReturnVisit } from './scenario-friends.ts';
import { lmsFirstVisit, lmsReturnVisit } from './scenario-lms.ts';
import { masteryFirstVisit, masteryReturnVisit, unfinishedTicket } from './scenario-mastery.ts';
import { materialFirstVisit, materialReturnVisit } from './scenario-material.ts';
import { reasonsFirstVisit, reasonsReturnVisit } from './scenario-reasons.ts';
import { roomsFirstVisit, roomsReturnVisit, unfinishedMarch } from './scenario-rooms.ts';
import { sectionsFirstVisit, sectionsReturnVisit, unfinishedMeeting } from './scenario-sections.ts';
import { seriesFirstVisit, seriesReturnVisit, unfinishedSeries } from './scenario-series.ts';
import { setsFirstVisit, setsReturnVisit, unfinishedSet } from './scenario-sets.ts';
import { signInFirstVisit, signInReturnVisit } from './scenario-sign-in.ts';
import { termFirstVisit, termReturnVisit } from './scenario-term.ts';

/** A lesson file of version 1, which has a script where later ones have a scene. */
export const CUSTOM_LESSON = {
  ...SETTINGS,
  format: 'three-armies.lesson/1',
  id: 'first-promise',
  title: { en: 'A first promise', zh: '第一个承诺' },
  idea: { en: 'A general writes down a promise before sending it.', zh: '将军先记下承诺，再回信。' },
  minutes: 3,
  before: [{ en: 'Officer 1 sends number 1.', zh: '参谋1送出编号 1。' }],
  after: [{ en: 'One promise is not a majority.', zh: '一个承诺不构成多数派。' }],
  seats: ['A1'],
  pace: [0, 0],
  night: null,
  stage: {
    P1: { cues: [{ when: null, do: { type: 'prepare', to: ['A1'], n: 1 } }], then: 'rest' },
    P2: { then: 'rest' },
    A2: { then: 'rest' },
  },
  questions: [{ at: { type: 'delivered', kind: 'prepare', to: 'A1', n: 1 }, ask: 'chosen' }],
  goals: [{ kind: 'undecided' }, { kind: 'clean' }],
  cards: [
    {
      cites: 'quorum',
      text: { en: 'With two generals, a majority needs both.', zh: '只有两位将军时，多数派需要两位。' },
    },
  ],
  expect: { outcome: ['undecided'] },
};

const PASSPHRASE = 'three armies at dawn';

/** A complete game with a chosen time, a broken rule and the red army, followed by its debrief, links and a fork. */
async function finishedRoom(recording: Recording) {
  const { host, li, bo, cy, red, web } = clientsOf(recording, 'host', 'li', 'bo', 'cy', 'red', 'web');
  const { code, token } = await host.send('open', { name: 'Ms Wu' });
  await host.enter(code, token);
  await host.arrange('settle', { settings: SETTINGS });
  await li.send('look', { code });
  const players = [[li, '李明'] as const, [bo, 'Bo'] as const, [cy, 'Cy'] as const, [red, 'Mei'] as const];
  for (const [player, name] of players) await player.send('join', { code, name, token: player.token });
  for (const [player] of players) await player.enter(code);
  await li.arrange('sit', { seat: 'P1' });
  await bo.arrange('sit', { seat: 'P1' }, 'seat-taken');
  await bo.arrange('sit', { seat: 'A1' });
  await cy.arrange('sit', { seat: 'A2' });
  await red.arrange('command');
  await host.arrange('bot', { seat: 'P2', on: true });
  await host.arrange('start');
  const session = (await host.enter(code, token)).room.game?.session;
  for (const [player] of players) await player.enter(code);

  await li.act('prepare', { to: ['A1', 'A2'], n: 1 });
  await host.wait();
  const evidence = [];
  for (const general of [bo, cy]) await general.answer(PROMISE);
  await host.wait();
  await li.act('accept', { to: ['A1', 'A2'], n: 1, value: '06:00' });
  await host.wait();
  for (const general of [bo, cy]) {
    await general.answer(ACCEPTED);
    await host.wait();
    evidence.push(li.lastLetter());
  }
  await li.act('claim', { n: 1, value: '06:00', evidence });
  await li.act('announce', { to: ['A2'], value: '06:00' });
  const messenger = { letter: red.lastLetter(), copy: 1 };
  await red.act('delay', { ...messenger, by: 1000 });
  for (const type of ['copy', 'hold', 'release']) await red.act(type, messenger);
  await red.act('capture', { ...messenger, copy: 2 });
  await cy.act('write', { entry: { accepted: null } });
  await li.act('order', { value: '06:00' });
  await host.act('pause');
  await li.act('order', { value: null }, 'paused');
  await host.act('resume');
  await host.act('dawn', { within: 1000 });
  await host.wait(1000);

  await li.send('record', {}, 'record-closed');
  await host.arrange('release');
  const { text } = await li.send('record', {});
  await host.send('lead', { cursor: { session, seq: 3, at: 0, eyes: 'P1' } });
  await li.send('follow', { stance: 'follows' });
  await host.send('lead', { cursor: null });
  await web.send('POST /shares/offer', { code, token: li.token, session });
  const links = [];
  for (const seat of [null, 'A1']) {
    links.push((await web.send('POST /shares', { code, token, session, seat, days: 7 })).link);
  }
  await web.send('POST /shared', { link: links[1] });
  await web.send('POST /shared', { link: 'not.signed' }, 'bad-link');
  const opening = `${text.split('\n').slice(0, 8).join('\n')}\n`;
  const fork = await web.send('POST /forks', { name: 'Ada', seat: 'P1', token: web.token, text: opening });
  return { code, token, links, fork };
}

/** A game that is still running, with one unanswered letter and one on its way, when the server stops. */
async function unfinishedRoom(recording: Recording) {
  const { dee, eli, guest } = clientsOf(recording, 'dee', 'eli', 'guest');
  const settings = { ...SETTINGS, acceptRule: 'seed', level: 'guided' };
  const { code, token } = await dee.send('open', { name: 'Dee', settings });
  await dee.enter(code, token);
  await eli.send('join', { code, name: 'Eli', token: eli.token });
  await guest.enter(code, (await guest.send('join', { code, name: 'Flo' })).token);
  await guest.arrange('sit', { seat: 'any' });
  await guest.arrange('stand');
  await guest.arrange('leave');
  await dee.arrange('sit', { seat: 'P1' });
  await eli.enter(code);
  await eli.arrange('sit', { seat: 'A1' });
  await dee.arrange('fill');
  await dee.arrange('start');
  await dee.enter(code, token);
  await dee.act('prepare', { to: ['A1'], n: 1 });
  await dee.wait();
  await dee.act('accept', { to: ['A1'], n: 1, value: '06:00' }, 'blocked');
  // Pausing keeps this letter on its way while the rest of the scenario runs.
  await dee.act('prepare', { to: ['A2'], n: 1 });
  await dee.act('pause');
  return { code, token };
}

/** A class whose instructor seats the students and starts their game by hand, and then leads them through its debrief. */
async function classGame(recording: Recording) {
  const { teacher, ada, ben, eve } = clientsOf(recording, 'teacher', 'ada', 'ben', 'eve');
  const settings = { room: SETTINGS, leftovers: 'bots' };
  const { code } = await teacher.send('openClass', { token: tokenOf('first-link'), passphrase: PASSPHRASE });
  await teacher.send('recover', { code, passphrase: PASSPHRASE, token: tokenOf('second-link') });
  await teacher.send('enterClass', { code, token: tokenOf('second-link') });
  await teacher.send('relink', { token: teacher.token });
  await teacher.send('enterClass', { code, token: teacher.token });
  await teacher.teach('settle', { settings });
  await teacher.teach('keep', { days: 90 });
  await ada.send('look', { code });
  for (const [student, name] of [[ada, 'Ada'] as const, [ben, 'Ben'] as const, [eve, 'Eve'] as const]) {
    await attend(student, code, name);
    await student.send('enterClass', { code, token: student.token });
  }
  await teacher.send('nameStudent', { student: 's2', name: '王本' });
  await teacher.send('nudge', { student: 's1' });
  await teacher.teach('remove', { student: 's3' });
  await teacher.teach('seat', { all: false });
  const [room = ''] = (await teacher.send('enterClass', { code, token: teacher.token })).class.rooms;
  await teacher.teach('move', { student: 's2', place: null });
  await teacher.teach('move', { student: 's1', place: { room, seat: 'A1', role: 'player' } });
  await teacher.teach('move', { student: 's2', place: { room, seat: 'P1', role: 'player' } });
  await teacher.teach('swap', { students: ['s1', 's2'] });
  const entry = { code: room, token: teacher.token, session: null, have: 0, beside: true };
  await teacher.send('enter', entry);
  await teacher.arrange('fill');
  await teacher.arrange('start');
  const session = (await teacher.send('enter', entry)).room.game?.session;
  for (const student of [ada, ben]) await student.enter(room);
  await ada.act('prepare', { to: ['A1'], n: 1 });
  await ada.wait();
  await ben.answer({ ...PROMISE, entry: {} });
  await ada.act('prepare', { to: ['A1'], n: 3 });
  await ada.wait();
  await ben.answer({ ...PROMISE, entry: { promised: 3 } });
  await ben.send('stuck', { on: { session, rule: 'G1', since: 0 } });
  await teacher.act('end');
  await teacher.send('session', { session });
  await teacher.send('breaches', { sessions: [session] });
  await teacher.send('deeds', { sessions: [session] });
  await teacher.send('lead', { cursor: { session, seq: 2, at: 0, eyes: 'all' } });
  await ada.send('debrief', {});
  await teacher.send('lead', { cursor: null });
  return { code, room, session };
}

/** An assignment of a custom lesson with three attempts: a good one, one without any move, and a deleted one. */
async function assignment(recording: Recording, code: string) {
  const { teacher, good, idle, deleted } = clientsOf(recording, 'teacher', 'good', 'idle', 'deleted');
  await teacher.teach('keep-lesson', { lesson: CUSTOM_LESSON });
  await teacher.send('lesson', { lesson: CUSTOM_LESSON.id });
  await teacher.teach('assign', { lesson: CUSTOM_LESSON.id, own: true, title: 'Week 3', until: null });
  await teacher.teach('set-assignment', { assignment: 1, open: true, until: Date.UTC(2026, 1, 1) });
  await good.send('assignment', { code, assignment: 1 });
  const rooms = [];
  for (const [player, student] of [[good, 'ada'] as const, [idle, 'ben'] as const, [deleted, 'ben'] as const]) {
    const token = tokenOf(student);
    const attempt = await player.send('attempt', { code, assignment: 1, role: 'A1', token });
    const { room } = await player.enter(attempt.code, token);
    await player.wait(2000);
    if (player === good) {
      await player.arrange('reply', { question: 0, answer: false });
      await player.answer(PROMISE);
    }
    await player.act('dawn', { within: 500 });
    await player.wait();
    rooms.push(room);
  }
  await teacher.send('deleteSession', { session: rooms[2]?.game?.session });
  await teacher.send('results', { assignment: 1 });
  return rooms[0]?.code ?? '';
}

/** The remaining commands, in a second class and a third room so that the first ones keep their data. */
async function administration(recording: Recording) {
  const { tutor, gus, phone, ivy, web } = clientsOf(recording, 'tutor', 'gus', 'phone', 'ivy', 'web');
  const { code } = await tutor.send('openClass', {
    token: tutor.token,
    settings: { room: SETTINGS, leftovers: 'bots' },
  });
  const enterClass = () => tutor.send('enterClass', { code, token: tutor.token });
  await enterClass();
  await attend(gus, code, 'Gus');
  await gus.send('enterClass', { code, token: gus.token });
  await tutor.teach('seat', { all: true });
  await tutor.teach('close', { room: (await enterClass()).class.rooms[0] });
  await tutor.teach('keep-lesson', { lesson: CUSTOM_LESSON });
  await tutor.teach('drop-lesson', { lesson: CUSTOM_LESSON.id });
  await tutor.teach('assign', { lesson: 'one-officer', own: false, title: null, until: null });
  await tutor.teach('drop-assignment', { assignment: 1 });
  await tutor.teach('lock', { on: true });
  await attend(phone, code, 'Hal', {}, 'class-locked');
  await tutor.teach('set-steps', { steps: ['arrive', 'end'].map((kind) => ({ kind, minutes: 5 })) });
  await tutor.teach('go', { from: 0, to: 1 });
  await tutor.teach('hold-wall', { scene: 'code' });
  await attend(phone, code, 'Hal', { fromHome: true });
  await tutor.send('records', { command: { type: 'let-in', students: ['s2'] } });
  await phone.send('enterClass', { code, token: phone.token });
  await phone.study('leave');

  const room = await ivy.send('open', { name: 'Ivy', settings: { ...SETTINGS, tent: 'shared' } });
  await gus.send('join', { code: room.code, name: 'Gus', token: gus.token });
  await gus.enter(room.code);
  await ivy.enter(room.code, room.token);
  await gus.send('hang up');
  const claim = { code: room.code, name: 'Gus', token: tokenOf('tablet') };
  await phone.send('claim', { ...claim, again: false });
  const { claims } = (await ivy.enter(room.code, room.token)).room;
  await ivy.send('answerClaim', { claim: claims[0]?.claim, admit: true, room: room.code });
  await phone.send('claim', { ...claim, again: true });
  await ivy.arrange('speed', { speed: 2 });
  await ivy.arrange('remove', { member: 'm2' });
  await ivy.send('look', { code: 42 }, 'bad-request');
  await recording.perform({ who: 'ivy', request: 'look', payload: { code }, noCallback: true });
  for (const route of ['healthz', 'readyz', 'livez', 'metrics']) await web.send(`GET /${route}`);
}

/** A class that is opened without a `plan` starts a game at its second step. */
async function defaultAgenda(recording: Recording): Promise<void> {
  const { lecturer, max } = clientsOf(recording, 'lecturer', 'max');
  const { token } = lecturer;
  const { code } = await lecturer.send('openClass', { token, settings: { room: SETTINGS, leftovers: 'bots' } });
  await lecturer.send('enterClass', { code, token });
  await lecturer.send('roster', { names: ['Max'], only: false });
  await attend(max, code, 'Max');
  await max.send('enterClass', { code, token: max.token });
  await lecturer.teach('go', { from: 0, to: 1 });
  const [room = ''] = (await lecturer.send('enterClass', { code, token })).class.rooms;
  await max.enter(room);
  await lecturer.teach('go', { from: 1, to: 5 });
  await lecturer.wait(1500);
  await lecturer.teach('next-meeting', { from: 1 });
}

/** The first class gets its roster last, after its students have worked. Zoe never comes. */
async function lateRoster(recording: Recording): Promise<void> {
  const { teacher } = clientsOf(recording, 'teacher');
  const students = ['Ada', '王本', 'Zoe'].map((name, i) => ({ name, id: `100${i}`, email: `s${i}@example.org` }));
  await teacher.send('roster', { students, only: true });
}

export async function firstVisit(recording: Recording) {
  // These take minutes of the server's time, so they come before any game is left running.
  const rooms = await roomsFirstVisit(recording);
  const taught = await sectionsFirstVisit(recording);
  const prepared = await materialFirstVisit(recording);
  const battles = await battlesFirstVisit(recording);
  const campus = await signInFirstVisit(recording);
  const cunning = await cunningFirstVisit(recording);
  const coached = await seriesFirstVisit(recording);
  const scored = await setsFirstVisit(recording);
  const friends = await friendsFirstVisit(recording);
  const practised = await masteryFirstVisit(recording);
  const reasons = await reasonsFirstVisit(recording);
  const devices = await devicesFirstVisit(recording);
  const connected = await lmsFirstVisit(recording);

  const finished = await finishedRoom(recording);
  const unfinished = await unfinishedRoom(recording);
  const course = await classGame(recording);
  const attempt = await assignment(recording, course.code);
  await administration(recording);
  await lateRoster(recording);
  await defaultAgenda(recording);
  const term = await termFirstVisit(recording);
  const own = await courseFirstVisit(recording);
  await unfinishedMarch(recording, rooms);
  const sections = await unfinishedMeeting(recording, taught);
  const series = await unfinishedSeries(recording, coached);
  const sets = await unfinishedSet(recording, scored);
  const mastery = await unfinishedTicket(recording, practised);
  return {
    finished,
    unfinished,
    course,
    attempt,
    term,
    own,
    rooms,
    sections,
    prepared,
    battles,
    campus,
    cunning,
    series,
    sets,
    friends,
    mastery,
    reasons,
    devices,
    connected,
  };
}

/** Everyone comes back with their old token and looks at what is stored. Then the unfinished game is played on. */
export async function returnVisit(recording: Recording, stored: Awaited<ReturnType<typeof firstVisit>>) {
  const { finished, unfinished, course, attempt } = stored;
  const { host, li, red, web, dee, eli } = clientsOf(recording, 'host', 'li', 'red', 'web', 'dee', 'eli');
  await host.enter(finished.code, finished.token);
  await li.enter(finished.code);
  await red.enter(finished.code);
  await li.send('record', {});
  for (const link of finished.links) await web.send('POST /shared', { link });
  await web.enter(finished.fork.code);

  const { teacher, ada, good } = clientsOf(recording, 'teacher', 'ada', 'good');
  const { code, room, session } = course;
  await teacher.send('enterClass', { code, token: tokenOf('second-link') }, 'bad-token');
  await teacher.send('enterClass', { code, token: teacher.token });
  await teacher.send('session', { session });
  await teacher.send('breaches', { sessions: [session] });
  await teacher.send('deeds', { sessions: [session] });
  await teacher.send('marks', { scope: { meeting: 1 } });
  await teacher.send('lesson', { lesson: CUSTOM_LESSON.id });
  await teacher.send('results', { assignment: 1 });
  await teacher.send('sheets', {});
  await ada.send('enterClass', { code, token: ada.token });
  await ada.enter(room);
  await teacher.send('lead', { cursor: { session, seq: 2, at: 0, eyes: 'all' } });
  await ada.send('debrief', {});
  await good.send('assignment', { code, assignment: 1 });
  await good.enter(attempt, ada.token);
  await teacher.send('recover', { code, passphrase: PASSPHRASE, token: tokenOf('third-link') });

  await dee.enter(unfinished.code, unfinished.token);
  await eli.enter(unfinished.code);
  await dee.act('resume');
  await eli.answer(PROMISE);
  await dee.wait();
  await dee.act('end');
  await dee.send('record', {});

  await termReturnVisit(recording, stored.term);
  await courseReturnVisit(recording, stored.own);
  await roomsReturnVisit(recording, stored.rooms);
  await sectionsReturnVisit(recording, stored.sections);
  await battlesReturnVisit(recording, stored.battles);
  await materialReturnVisit(recording, stored.prepared);
  await seriesReturnVisit(recording, stored.series);
  await setsReturnVisit(recording, stored.sets);
  await friendsReturnVisit(recording, stored.friends);
  await masteryReturnVisit(recording, stored.mastery);
  await reasonsReturnVisit(recording, stored.reasons);
  await devicesReadBack(recording, stored.devices);
  await lmsReturnVisit(recording, stored.connected);
  await cunningReturnVisit(recording, stored.cunning);
  await signInReturnVisit(recording, stored.campus);
}
