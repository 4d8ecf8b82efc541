/** An unfinished lesson resumes in any of a student's browsers, and no other attempt begins until it ends. */
import { expect, onTestFinished, test } from 'vitest';
import { LIMITS } from '#server/limits/limits.ts';
import { newToken } from '#server/system/random-ids.ts';
import { systemClock } from '#server/system/system-clock.ts';
import { NO_DOWNTIMES } from '#shared/host/base/outages.ts';
import { deleteExpired } from '#shared/host/retention/sweep.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { LivePlayer } from '../../../../support/live-player.ts';
import { assignLesson } from '../../../../support/quick-lesson.ts';
import { accepted, DAY, TermClass } from '../../../../support/term-class.ts';

const ANA = { name: 'Ana' };
/** Ordering without having asked breaks a rule. */
const MISTAKE = { type: 'accept', to: ['A1', 'A2', 'A3'], n: 1, value: '06:00' } as const;

async function openClass() {
  const term = await TermClass.open();
  onTestFinished(() => term.close());
  const newBrowser = async () => accepted(await term.browserOf(ANA)).token;
  /** Each request has a connection of its own. */
  function attempt(token: string, more = {}) {
    const page = new LivePlayer(term.origin, 'Ana');
    onTestFinished(() => page.close());
    return page.request('attempt', { code: term.code, assignment: 1, role: 'P1', token, ...more });
  }
  const attempts = async () => accepted(await term.instructor.request('results', { assignment: 1 })).attempts;
  const cardFor = async (as: string) =>
    accepted(await term.phone.request('assignment', { code: term.code, assignment: 1, as })).assignment;
  /** Days pass, and what has expired is deleted while the server is stopped. */
  async function stayAway(days: number, limits = LIMITS) {
    term.now += days * DAY;
    await term.restart(async () => {
      const { store, now } = term;
      const nothingLoaded = { loaded: () => null, inUse: () => new Set(), expire: () => Promise.resolve(false) };
      const deps = { protocols: ALL_PROTOCOLS, clock: systemClock, downtimes: NO_DOWNTIMES };
      await deleteExpired({ ...deps, ...nothingLoaded, store, now, limits });
      return store;
    });
  }
  const mark = async () => (await term.table())[0].at(-1);
  return { term, newBrowser, attempt, attempts, cardFor, stayAway, mark };
}

/** Ana has made a mistake on her phone, and left the lesson. It is due in 50 days. */
async function abandoned() {
  const scene = await openClass();
  const begin = await assignLesson(scene.term, scene.term.now + 50 * DAY);
  const { player: phone } = await begin(ANA);
  await phone.do(MISTAKE);
  const { code: room, session, token } = phone;
  phone.close();
  return { ...scene, begin, room, session, token };
}

test('a lesson goes on in another browser from the last move, and counts as one attempt', async () => {
  const { term, attempts, mark } = await openClass();
  const begin = await assignLesson(term);
  const { player: phone } = await begin(ANA);
  await phone.do({ type: 'prepare', to: ['A1', 'A2', 'A3'], n: 1 });
  const laptop = await begin(ANA);
  expect([laptop.player.code, laptop.player.session]).toEqual([phone.code, phone.session]);
  expect([...laptop.player.view.sent.keys()]).toEqual([...phone.view.sent.keys()]);
  await laptop.playWell();
  await phone.until(() => phone.view.ended, 'the end on the phone');
  expect([(await attempts()).length, await mark()]).toEqual([1, 100]);
});

test('the homework’s card leads any of a student’s browsers to her attempt, whose room nobody else can enter', async () => {
  const { term, room, begin, newBrowser, cardFor } = await abandoned();
  const laptop = await newBrowser();
  const { token: ben } = accepted(await term.browserOf({ name: 'Ben' }));
  expect([(await cardFor(laptop)).attempt, (await cardFor(ben)).attempt]).toEqual([{ room, isOver: false }, undefined]);
  const entered = await term.phone.request('enter', { code: room, token: ben, session: null, have: 0 });
  expect(entered).toMatchObject({ code: 'bad-token' });
  await (await begin(ANA)).playBadly();
  expect((await cardFor(laptop)).attempt).toEqual({ room, isOver: true });
});

test('browsers that begin a lesson at the same moment get one attempt, also for practice', async () => {
  const { term, newBrowser, attempt, attempts } = await openClass();
  const begin = await assignLesson(term);
  const browsers = [await newBrowser(), await newBrowser(), await newBrowser()];
  for (const number of [1, 2]) {
    const answers = await Promise.all(browsers.map((token) => attempt(token)));
    expect(answers).toEqual(browsers.map((token) => ({ ok: true, code: answers[0].code, number, token })));
    await (await begin(ANA)).playBadly();
  }
  expect(await attempts()).toHaveLength(2);
});

test('a lesson on a worksheet resumes in another browser too', async () => {
  const { term, newBrowser, attempt, attempts, stayAway } = await openClass();
  const task = { kind: 'course', items: [oneOfficer.id], concepts: [] } as const;
  await term.teach({ type: 'assign', task, title: null, until: null });
  const lesson = { lesson: oneOfficer.id };
  const phone = await newBrowser();
  expect(await attempt(phone, lesson)).toMatchObject({ code: 'no-worksheet' });
  accepted(await term.begin(1, { as: phone }));
  const { code } = accepted(await attempt(phone, lesson));
  await stayAway(1);
  expect(await attempt(await newBrowser(), lesson)).toMatchObject({ code, number: 1 });
  expect(await attempts()).toHaveLength(1);
});

test.each([
  ['a restart', 0, null],
  ['40 days', 40, null],
  ['40 days in a class that keeps its games for 7', 40, 7],
  ['the deadline', 60, null],
])('a lesson that was left after a mistake is still the student’s try after %s', async (_, days, keepDays) => {
  const { term, session, begin, attempts, stayAway, mark } = await abandoned();
  if (keepDays !== null) await term.teach({ type: 'keep', days: keepDays });
  await stayAway(days);
  const { player, giveUp } = await begin(ANA);
  expect(player.session).toBe(session);
  await giveUp();
  expect(await attempts()).toMatchObject([
    { result: { broken: expect.arrayContaining([{ rule: 'O1', root: true }]) } },
  ]);
  term.now += 60 * DAY;
  expect(await mark()).toBe(0);
});

test('once a lesson has ended, the next attempt is only practice, and none begins after the deadline', async () => {
  const { term, token, begin, attempt, attempts, mark } = await abandoned();
  await (await begin(ANA)).giveUp();
  await (await begin(ANA)).playWell();
  expect([(await attempts()).length, await mark()]).toEqual([2, 0]);
  term.now += 60 * DAY;
  expect(await attempt(token)).toMatchObject({ code: 'assignment-closed' });
});

test('neither giving up the name nor leaving the class gets rid of an unfinished lesson', async () => {
  const { term, token, room, newBrowser, attempt } = await abandoned();
  expect(await term.phone.request('dropName', { code: term.code, token })).toEqual({ ok: true });
  await term.enter(token);
  accepted(await term.phone.request('study', { id: newToken(), command: { type: 'leave', keep: true } }));
  term.reconnectPhone();
  expect(await attempt(await newBrowser())).toMatchObject({ code: room, number: 1 });
});

test('an unfinished lesson’s game is deleted like any other once it has ended, or its homework is deleted', async () => {
  const { term, session, begin, stayAway } = await abandoned();
  const { player: ben } = await begin({ name: 'Ben' });
  const sessions = [session, ben.session];
  const areStored = () =>
    Promise.all(sessions.map(async (one) => (await term.store.read(`session/${one}`)).length > 0));
  await term.teach({ type: 'keep', days: 7 });
  await stayAway(8);
  await (await begin(ANA)).giveUp();
  await stayAway(8);
  expect(await areStored()).toEqual([false, true]);
  await term.teach({ type: 'drop-assignment', assignment: 1 });
  await stayAway(8);
  expect(await areStored()).toEqual([false, false]);
});

test('a student begins again if the server’s own limit has deleted her unfinished game', async () => {
  const { token, begin, cardFor, stayAway, mark } = await abandoned();
  await stayAway(11, { ...LIMITS, longestDays: 10 });
  expect(await cardFor(token)).not.toHaveProperty('attempt');
  await (await begin(ANA)).playWell();
  expect(await mark()).toBe(100);
});
