/** The guided level lets odd moves through, and still blocks whatever is worse. */
import { expect, test } from 'vitest';
import type { Seat } from '#shared/engine/game/seats.ts';
import { isBlocked } from '#shared/engine/game/header.ts';
import { crossingLesson } from '#shared/protocols/paxos/lessons/ladder/crossing.ts';
import { unansweredRequests } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { hintsOn } from '#shared/protocols/paxos/play/help.ts';
import { lessonHeader, SceneTable } from '../../../../support/scene-table.ts';

const guided = (seat: Seat) => new SceneTable(lessonHeader({ ...crossingLesson, level: 'guided' }), seat);
const waiting = ({ view }: SceneTable) => unansweredRequests(view)[0]?.id ?? '';

/** The rules that the move breaks, and whether it is blocked. The page and the server must agree on that. */
function attempt(table: SceneTable, move: PlayerCommand): readonly [string, boolean] {
  const hints = hintsOn(table.view, move);
  const blocked = hints.some((hint) => isBlocked('guided', hint));
  expect(table.do(move)).toBe(blocked ? 'blocked' : null);
  return [hints.map(({ rule }) => rule).join(), blocked];
}

test('guided play allows promising a lower number (G1) only if the notebook keeps the higher promise', () => {
  const table = guided('A2');
  const re = waiting(table);
  table.follow(() => table.view.notebook.promised === 2);
  const reply = { kind: 'promise', accepted: null } as const;
  expect(attempt(table, { type: 'answer', re, entry: { promised: 1 }, reply })).toEqual(['G1', true]);
  expect(attempt(table, { type: 'answer', re, entry: {}, reply })).toEqual(['G1', false]);
});

test('guided play allows raising the notebook’s promise unasked (D1), but still blocks a later mistake', () => {
  const table = guided('A2');
  expect(attempt(table, { type: 'write', entry: { promised: 9 } })).toEqual(['D1', false]);
  const answer = { type: 'answer', re: waiting(table) } as const;
  const reply = { kind: 'promise', accepted: null } as const;
  expect(attempt(table, { ...answer, entry: { promised: 0 }, reply })).toEqual(['G2', true]);
  expect(attempt(table, { ...answer, entry: { promised: 1 }, reply })).toEqual(['', false]);
});

test('guided play allows a general to vote without replying (D2)', () => {
  const table = guided('A1');
  table.follow(() => unansweredRequests(table.view)[0]?.kind === 'accept');
  const entry = { accepted: { n: 1, value: '06:00' } };
  expect(attempt(table, { type: 'answer', re: waiting(table), entry, reply: null })).toEqual(['D2', false]);
  expect(table.follow().ended).toBe(true);
});

test('guided play allows an officer to prepare a lower number than before (D3)', () => {
  const table = guided('P1');
  table.do({ type: 'prepare', to: ['A1'], n: 3 });
  expect(attempt(table, { type: 'prepare', to: ['A1'], n: 1 })).toEqual(['D3', false]);
  expect(table.follow().ended).toBe(true);
});

test('guided play blocks a rejection that also lowers the notebook’s promise (G10)', () => {
  const table = guided('A2');
  table.follow(() => unansweredRequests(table.view)[0]?.kind === 'accept');
  const answer = { type: 'answer', re: waiting(table), reply: { kind: 'reject', promised: 2 } } as const;
  expect(attempt(table, { ...answer, entry: { promised: 1 } })).toEqual(['G10', true]);
  expect(attempt(table, { ...answer, entry: {} })).toEqual(['', false]);
});
