/** People play correctly by their own screens while every line misbehaves. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { STAGES } from '#shared/class/meetings/discussion/discussion.ts';
import { votingRoundOf } from '#shared/class/meetings/discussion/open-discussion.ts';
import { isMistake } from '#shared/engine/game/verdict.ts';
import { battleSettings, storySettings } from '#shared/engine/room/battle.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { judge, readRecord } from '#shared/engine/judge/judge.ts';
import { RunningGame } from '#shared/host/room/game.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { FAKED, LectureHall, moveOnScreen, TICK_MS } from '../../support/lecture-hall.ts';
import { march, paxos, twoPhaseCommit } from '../../support/render.ts';

let hall;
/** The game's `act`, which applies every move. */
let applied;
/** How many moves their players were told had been made. */
let confirmed;

beforeEach(() => {
  vi.useFakeTimers(FAKED);
  applied = vi.spyOn(RunningGame.prototype, 'act');
  confirmed = 0;
});
afterEach(async () => {
  await hall.close();
  vi.useRealTimers();
  localStorage.clear();
});

const aboutEvery = (seconds) => hall.dice.below((seconds * 1000) / TICK_MS) === 0;
const roomsOf = ({ kind, model }) => (kind === 'room' ? [model] : [...model.rooms.values()]);

function misbehave({ line }) {
  const { dice } = hall;
  if (!aboutEvery(line.connected ? 12 : 200)) return;
  line.lag = dice.pick([0, 500, 1000, 2000]);
  const long = dice.pick([500, 4000, 8000, 12_000, 60_000]);
  dice.pick([() => line.stall(long), () => line.stall(long, ['down']), () => line.cut(long)])();
}

function play(room) {
  if (room.view === null || room.pending.length > 0 || !aboutEvery(3)) return;
  const { phase, you, campaign } = room.view;
  const move = moveOnScreen(room);
  if (move !== null) void room.act(move).then((refusal) => (confirmed += Number(refusal === null)));
  else if (phase !== 'over' || !aboutEvery(1)) return;
  else if (campaign !== null && you.role === 'player') void room.arrange({ type: 'ready', on: true });
  else if (campaign === null && you.host && room.view.class === null) void room.arrange({ type: 'start' });
}

/** These say when a view was sent, or count the fresh page itself. */
const PASSING = new Set(['now', 'nextIn', 'countsIn', 'sinceDawn', 'elapsed', 'awayFor', 'tabs']);
const listed = (value) => (value instanceof Map || value instanceof Set ? [...value] : value);
const timeless = (view) =>
  JSON.parse(JSON.stringify(view, (key, value) => (PASSING.has(key) ? undefined : listed(value))));

function shownBy(page) {
  const rooms = roomsOf(page).map(({ view, play: own, watch, verdict, trouble }) => ({
    view: timeless(view),
    verdict,
    trouble,
    // After a game, a page keeps the seat that it played, which a fresh one may no longer have.
    game: view?.phase === 'playing' && timeless({ own: own?.view, watched: watch?.game }),
  }));
  return { view: timeless(page.model.view), trouble: page.model.trouble, rooms };
}

async function expectCaughtUp() {
  const pages = [...hall.pages];
  for (const { line } of pages) line.mend();
  await hall.pass(3000 - TICK_MS);
  await hall.flush();
  for (const model of pages.flatMap((page) => [page.model, ...roomsOf(page)])) expect(model.pending).toEqual([]);
  // Read them first, because the arrival of a fresh page makes the server send every view again.
  const shown = pages.map(shownBy);
  const fresh = pages.map((page) => hall.open(page.kind, page));
  for (let packets = 0; packets < 30; packets += 1) await hall.carry();
  for (const [i, page] of fresh.entries()) expect(shown[i], `page ${i}`).toEqual(shownBy(page));
  for (const { model } of hall.pages.splice(pages.length)) model.close();
}

async function run(spells, also = () => undefined) {
  for (let spell = 0; spell < spells; spell += 1) {
    for (let passed = 0; passed < 90_000; passed += TICK_MS) {
      for (const page of hall.pages) {
        misbehave(page);
        roomsOf(page).forEach(play);
        also(page);
      }
      await hall.pass(TICK_MS);
    }
    await expectNobodyBlamed();
    await expectCaughtUp();
  }
  await expectNobodyBlamed();
  const { calls, results } = applied.mock;
  const ids = calls.flatMap(([, { role }, id], i) => (role === 'player' && id && results[i].value === null ? id : []));
  expect(ids.length).toBeGreaterThan(0);
  expect(ids).toEqual([...new Set(ids)]);
  expect(ids).toHaveLength(confirmed);
}

async function expectNobodyBlamed() {
  for (const { session } of new Set(applied.mock.contexts)) {
    const { verdict } = judge(PROTOCOLS, readRecord(PROTOCOLS, await hall.server.host.verdicts.record(session)));
    expect(verdict.violations.filter(isMistake), 'blamed').toEqual([]);
  }
}

const GAMES = {
  'battles of Paxos': battleSettings(paxos.outline),
  'battles of two-phase commit': battleSettings(twoPhaseCommit.outline),
  'the story': storySettings(paxos.outline, 'crossing'),
  'the march': campaignSettings(march.outline),
};

test.each(Object.keys(GAMES).flatMap((game) => seedsFrom(1, 40).map((seed) => [game, seed])))(
  'on bad connections, %s with seed %i: pages catch up, moves apply once, and no rule is reported broken',
  async (game, seed) => {
    hall = new LectureHall(seed);
    await hall.room(GAMES[game], ['P1', 'A1', 'A2', 'A3']);
    await run(3);
  },
);

const question = { text: 'Which round is this?', options: ['The first', 'The second'], answer: 0 };
const PLAN = [
  { kind: 'arrive' },
  { kind: 'slides', slides: ['Welcome'] },
  { kind: 'vote', question },
  { kind: 'missions' },
  { kind: 'vote', question },
  { kind: 'missions' },
].map((step) => ({ ...step, minutes: null }));

function lead({ view: { agenda, discussion }, teach }) {
  const { at } = agenda;
  if (!aboutEvery(PLAN[at].kind === 'missions' ? 120 : 6) || at === PLAN.length - 1) return;
  const stage = discussion && STAGES[STAGES.indexOf(discussion.stage) + 1];
  void teach(
    stage ? { type: 'advance-discussion', discussion: discussion.number, stage } : { type: 'go', from: at, to: at + 1 },
  );
}

/** Everyone votes for the round on their screen, so a vote that counts in the other round shows. */
function vote({ view: { discussion }, study }) {
  if (discussion === null) return;
  const [first, second] = discussion.question.options.map(({ id }) => id);
  expect([discussion.first ?? first, discussion.second ?? second], 'votes').toEqual([first, second]);
  const round = votingRoundOf(discussion.stage);
  if (round !== null && aboutEvery(3))
    void study({ type: 'vote', discussion: discussion.number, option: { first, second }[round] });
}

test.each(seedsFrom(1, 40))(
  'on bad connections, a class with seed %i: pages catch up, no rule is broken, and votes count in their round',
  async (seed) => {
    hall = new LectureHall(seed);
    await hall.class(PLAN, 5);
    await run(4, ({ kind, model }) => model.pending.length === 0 && (kind === 'desk' ? lead : vote)(model));
  },
);
