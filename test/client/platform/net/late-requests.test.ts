/** Single cases of requests and answers that a poor line delays, with the pages' real models and the real host. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { battleSettings } from '#shared/engine/room/battle.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { FAKED, LectureHall, moveOnScreen } from '../../support/lecture-hall.ts';
import { march, paxos } from '../../support/render.ts';

let hall;

beforeEach(() => {
  vi.useFakeTimers(FAKED);
  hall = new LectureHall(1);
});
afterEach(async () => {
  await hall.close();
  vi.useRealTimers();
  localStorage.clear();
});

const done = async (asked) => expect(await hall.answerTo(asked)).toBeNull();

describe('a general’s promise of #1 is queued while offline, and prepare #2 arrives meanwhile', () => {
  let host, general, move, tapped;
  const promised = () => general.model.play.view.notebook.promised;

  beforeEach(async () => {
    const pages = await hall.room({ ...defaultSettings(paxos.outline), level: 'exam' }, ['A3', 'P1', 'P2', 'P3']);
    [host, general] = pages;
    await done(pages[2].model.act({ type: 'prepare', to: ['A3'], n: 1 }));
    await hall.until(() => moveOnScreen(general.model) !== null);
    general.line.cut(Infinity);
    move = moveOnScreen(general.model);
    tapped = general.model.act(move);
    await done(pages[3].model.act({ type: 'prepare', to: ['A3'], n: 2 }));
    await hall.pass(30_000);
  });

  async function standIn() {
    await done(host.model.arrange({ type: 'bot', seat: 'A3', on: true }));
    await hall.pass(30_000);
    await done(host.model.arrange({ type: 'bot', seat: 'A3', on: false }));
  }

  async function otherDevice() {
    localStorage.clear();
    const { model } = hall.open('room', general);
    await hall.pass(1000);
    while (moveOnScreen(model) !== null) await done(model.act(moveOnScreen(model)));
  }

  async function raid() {
    for (const type of ['raid', 'recover']) await done(host.model.act({ type, seat: 'A3' }));
  }

  test('the queued move is still applied on reconnecting if nothing else has happened', async () => {
    general.line.mend();
    await done(tapped);
    expect([promised(), general.model.play.view.received.size, general.model.wasOvertaken]).toEqual([1, 2, false]);
  });

  test.each([
    ['a stand-in’s move', standIn, 2],
    ['a stand-in’s move and a restart', () => standIn().then(() => hall.server.restart()), 2],
    ['a move on another device', otherDevice, 2],
    ['a raid', raid, 0],
  ])('after %s, the queued move is dropped and the player is told', async (_, meanwhile, expected) => {
    await meanwhile();
    general.line.mend();
    expect(await hall.answerTo(tapped)).toMatchObject({ code: 'overtaken' });
    expect([promised(), general.model.wasOvertaken]).toEqual([expected, true]);
  });

  test('a queued move that a bot’s move made stale is still dropped after a reload', async () => {
    await standIn();
    general.model.close();
    general = hall.open('room', general);
    await hall.pass(2000);
    expect([promised(), general.model.wasOvertaken]).toEqual([2, true]);
  });

  test('a stale move is applied if the client doesn’t say which events it has seen', async () => {
    await standIn();
    const line = hall.server.connect(8);
    await hall.answerTo(line.ask('enter', { code: general.code, token: general.token, session: null, have: 0 }));
    const { log } = await hall.answerTo(line.ask('act', { id: 'late-move', command: move }));
    expect(log.events).toMatchObject([{ type: 'answered', notebook: { promised: 1 } }]);
  });
});

test('a delayed Ready does not count for a later night, and shows no error', async () => {
  const [host, player] = await hall.room(campaignSettings(march.outline), ['P1', 'A1']);
  await done(host.model.act({ type: 'end' }));
  await hall.pass(1000);
  player.line.cut(Infinity);
  const ready = player.model.arrange({ type: 'ready', on: true });
  await done(host.model.arrange({ type: 'start' }));
  await hall.pass(1000);
  await done(host.model.act({ type: 'end' }));
  player.line.mend();
  expect(await hall.answerTo(ready)).toMatchObject({ code: 'too-late' });
  expect([player.model.view.campaign.ready, player.model.refusal]).toEqual([[], null]);
});

test('a refusal’s message is cleared when the screen changes', async () => {
  const [host, { model }] = await hall.room(battleSettings(paxos.outline), ['P1']);
  await hall.answerTo(model.arrange({ type: 'fill' }));
  expect(model.refusal).toMatchObject({ code: 'not-host' });
  await done(host.model.act({ type: 'end' }));
  await hall.pass(1000);
  expect(model.refusal).toBeNull();
});

test('a game record arrives even if the connection drops repeatedly while it is fetched', async () => {
  const [{ model, line }] = await hall.room(battleSettings(paxos.outline), ['P1']);
  await done(model.act({ type: 'end' }));
  await hall.pass(5000);
  const asked = model.record();
  line.cut(60_000);
  await hall.until(() => line.connected);
  line.cut(60_000);
  expect(await hall.answerTo(asked)).toMatchObject({ ok: true });
});

test('the game’s clock is corrected after a stalled connection delays a view', async () => {
  const [host, { model, line }] = await hall.room(campaignSettings(march.outline), ['P1']);
  line.stall(8000);
  hall.open('room', host);
  await hall.pass(11_000);
  expect(Math.abs(model.now() - host.model.now())).toBeLessThan(1000);
});

async function missedBy({ model }, who) {
  const { activities } = await hall.answerTo(model.request('evidence', { scope: { meeting: 1 }, who }));
  return activities.filter(({ done: tookPart }) => !tookPart).map(({ why }) => why.cause);
}

describe('in a class', () => {
  const question = { text: 'Is it chosen?', options: ['Yes', 'No'], answer: 0 };
  const slides = { kind: 'slides', slides: ['One', 'Two'] };
  const plan = [{ kind: 'arrive' }, slides, slides, { kind: 'vote', question }].map((step) => ({
    ...step,
    minutes: null,
  }));

  test('a delayed first-round vote does not count in the second round, and shows no error', async () => {
    const [dashboard, , { model, line }] = await hall.class(plan, 1);
    await done(dashboard.model.teach({ type: 'go', from: 0, to: 3 }));
    await hall.pass(1000);
    line.stall(5000);
    const [{ id: option }] = model.view.discussion.question.options;
    const voted = model.study({ type: 'vote', discussion: 1, option });
    for (const stage of ['talk', 'second-vote'])
      await done(dashboard.model.teach({ type: 'advance-discussion', discussion: 1, stage }));
    expect(await hall.answerTo(voted)).toMatchObject({ code: 'vote-closed' });
    await hall.pass(1000);
    expect([model.view.discussion.second, model.refusal]).toEqual([null, null]);
  });

  test('a reason that is sent without a connection arrives when it is back', async () => {
    const [dashboard, , { model, line }] = await hall.class(plan, 1);
    await done(dashboard.model.teach({ type: 'go', from: 0, to: 3 }));
    await done(dashboard.model.teach({ type: 'take-reasons', discussion: 1, on: true }));
    for (const stage of ['talk', 'second-vote'])
      await done(dashboard.model.teach({ type: 'advance-discussion', discussion: 1, stage }));
    await hall.pass(1000);
    await done(model.study({ type: 'vote', discussion: 1, option: 'a' }));
    line.cut(60_000);
    expect(await hall.answerTo(model.request('reason', { discussion: 1, text: 'Because' }))).toEqual({ ok: true });
    await hall.pass(1000);
    expect(model.view.discussion.reason).toBe('Because');
  });

  test.each([[['talk']], [['talk', 'second-vote', 'revealed']]])(
    'a student whose vote arrives after the stages %j sees a brief notice, and is recorded as late, not idle',
    async (stages) => {
      const [dashboard, , { model, line }] = await hall.class(plan, 2);
      const advance = (stage) => done(dashboard.model.teach({ type: 'advance-discussion', discussion: 1, stage }));
      await done(dashboard.model.teach({ type: 'go', from: 0, to: 3 }));
      await hall.pass(50_000);
      line.stall(5000);
      const voted = model.study({ type: 'vote', discussion: 1, option: model.view.discussion.question.options[0].id });
      for (const stage of stages) await advance(stage);
      await hall.answerTo(voted);
      expect(model.wasLate).toBe(true);
      await hall.pass(5000);
      expect(model.wasLate).toBe(false);
      for (const stage of ['talk', 'second-vote', 'revealed'].slice(stages.length)) await advance(stage);
      expect([await missedBy(dashboard, 's1'), await missedBy(dashboard, 's2')]).toEqual([['late'], ['idle']]);
    },
  );

  test('a puzzle solved offline and delivered after its step has ended is recorded as late', async () => {
    const [dashboard, , { model, line }] = await hall.class([plan[0], { kind: 'warm-up', minutes: null }, plan[1]], 1);
    await done(dashboard.model.teach({ type: 'go', from: 0, to: 1 }));
    await hall.pass(50_000);
    line.cut(5000);
    const solved = model.study({ type: 'solve', puzzle: model.view.warmUp.puzzle, moves: [] });
    await done(dashboard.model.teach({ type: 'go', from: 1, to: 2 }));
    await hall.answerTo(solved);
    expect(await missedBy(dashboard, 's1')).toEqual(['late']);
  });

  test('a latecomer whose page has yet to load is counted as away from when they joined, not from the class’s start', async () => {
    const [{ code, model }] = await hall.class(plan, 0);
    await hall.pass(100_000);
    const lee = { code, name: 'Lee', token: 'l'.repeat(32), newPin: '480516' };
    await hall.answerTo(hall.server.connect().ask('attend', lee));
    await hall.pass(1000);
    expect(model.view.students[0].awayFor).toBeLessThan(2);
  });

  test('an instructor’s delayed “next slide” shows as pending, and is dropped if the class has moved to another step', async () => {
    const [{ model, line }, projector] = await hall.class(plan, 0);
    await done(model.teach({ type: 'go', from: 0, to: 1 }));
    await hall.pass(1000);
    line.stall(5000);
    const pressed = model.teach({ type: 'slide', slide: 1 });
    await done(projector.model.teach({ type: 'go', from: 1, to: 2 }));
    await hall.pass(1500);
    expect(model.isSlow).toBe(true);
    expect(await hall.answerTo(pressed)).toMatchObject({ code: 'too-late' });
    await hall.pass(1000);
    expect([model.view.agenda.slide, model.refusal, model.isSlow]).toEqual([0, null, false]);
  });
});
