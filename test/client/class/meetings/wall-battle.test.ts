/** What the projector shows while a class plays battles. */
import { afterEach, expect, test } from 'vitest';
import { battleOnWall } from '#client/class/meetings/projector/wall-battle.ts';
import WallBattles from '#client/class/meetings/steps/WallBattles.svelte';
import { instructorReviewOf } from '#client/class/meetings/rooms/review.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { scene } from '../../../shared/protocols/paxos/table/games.ts';
import { dashboardRoom, fakeClass } from '../../support/board.ts';
import { paxos } from '../../support/class-protocols.ts';
import { student } from '../../support/dashboard.ts';
import { PLAYING } from '../../support/agenda.ts';
import { cleanup, render, screen } from '../../support/render.ts';

afterEach(cleanup);

const CHOSEN = `P1 prepare 1 -> A1 A2\ndeliver prepare 1\nA1 A2 promise\ndeliver promise 1
P1 accept 1 06:00 -> A1 A2\ndeliver accept 1\nA1 A2 accept\ndeliver accepted 1
P1 announce 06:00 -> A1 A2\ndeliver P1 announce\nA1 orders attack 06:00\nA2 orders attack 06:00\n`;

function shown(last, { phase = 'over', session = 'now', result = {}, moves = CHOSEN } = {}) {
  const record = scene(`${moves}A3 orders attack ${last}`);
  record.header.battle = true;
  const set = { trick: 'copy', battles: [{ winner: last === '06:00' ? 'blue' : 'red', ...result }] };
  return battleOnWall({
    model: { view: { phase, set, seats: [], series: { number: 2 }, game: { session: 'now', running: true } } },
    summary: { session },
    review: instructorReviewOf(paxos, record, judgeRecord(record), []),
  });
}

test('the projector shows no result for a battle that is still running', () => {
  expect(shown('07:00', { phase: 'playing' })).toMatchObject({ title: 'The echo', dawn: null });
  expect(shown('07:00', { session: 'before' }).dawn).toBeNull();
});

test('once a battle is over, the projector shows the result without saying who made a mistake', () => {
  expect(shown('06:00').dawn).toMatchObject({ words: 'Victory at 06:00', battle: { won: true } });
  expect(shown('07:00').dawn).toMatchObject({ words: 'The armies split', battle: { won: false } });
});

test('the projector doesn’t say that the attack failed if a majority attacked together on a guess', () => {
  expect(shown('07:00', { moves: 'A1 orders attack 07:00\n' }).dawn.words).toBe('Luck, not agreement');
  expect(shown('07:00', { moves: '' }).dawn.words).toBe('The attack failed');
});

test.each(['06:00', '07:00'])('the projector shows no result for a battle that somebody played alone: %s', (last) => {
  expect(shown(last, { result: { alone: true } })).toMatchObject({ dawn: null, set: { battles: [{ winner: null }] } });
});

async function wall(count, agenda = {}) {
  const series = { number: 5, nextIn: null, ready: [], score: { blue: 3, red: 1 } };
  const room = await dashboardRoom('ROOM0', {
    people: { P1: {} },
    rest: { series, set: { trick: 'delay', battles: [] } },
  });
  const all = Array.from({ length: count }, (_, i) => ({ ...room, code: `ROOM${i}` }));
  const students = all.map(({ code }) => student(code, 'Ann', { room: code, seat: 'P1', role: 'player' }));
  const { model, view } = fakeClass(all, {
    students,
    battles: { score: { blue: 6, red: 2 } },
    agenda: { ...PLAYING, ...agenda },
  });
  const { container } = render(WallBattles, { model, view, protocol: paxos, step: { sets: true }, left: null });
  await Promise.resolve();
  room.model.close();
  return container.textContent;
}

test('the class’s score stands above the rooms, and a pause is shown', async () => {
  expect(await wall(2)).toMatch(/The class 6, the red army 2.*Room 1.*The slow road.*NP1/s);
  expect(screen.queryByText('Paused')).toBeNull();
  await wall(2, { nightsHeld: true });
  expect(screen.getByRole('status').textContent).toBe('Paused');
});

test('with 67 rooms, the projector shows only each room’s wins and losses', async () => {
  expect(await wall(67)).not.toMatch(/NP1|slow road/);
  expect(screen.getAllByRole('listitem').at(-1).textContent).toMatch(/^Room 67.*3–1$/s);
});
