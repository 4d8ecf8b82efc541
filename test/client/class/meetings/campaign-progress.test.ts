import { describe, expect, it } from 'vitest';
import { roomRanksOf, campaignAdvice, campaignProgress } from '#client/class/meetings/rooms/campaign-progress.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';

describe('campaignProgress', () => {
  it('counts the games of this step in rooms that have begun', () => {
    const game = (session: string, round: number) => ({ room: 'B', session, round, at: 0, lesson: null, gone: false });
    const dashboard = { rooms: ['A', 'B'], played: [game('earlier', 1), game('last', 2)] };
    const mission = { number: 5, finished: true, nextIn: 0 };
    const judged = { number: 4, stars: { agreed: true, together: true, clean: false } };
    const campaign = { nights: [judged, { number: 5, stars: null }] };
    const room = { protocol: 'paxos', campaign, phase: 'over', game: null };
    expect(campaignProgress(dashboard, (code) => ({ ...room, mission: code === 'B' ? mission : null }))).toEqual([
      { room: 2, protocol: 'paxos', nightNumber: 5, finished: 1, nights: [judged] },
    ]);
  });
});

describe('campaignAdvice', () => {
  it.each([
    [[2, 1, 0], 1000, { kind: 'wait', behind: [2, 3] }],
    [[5, 4], null, { kind: 'may' }],
    [[6, 5], 1000, { kind: 'done' }],
    [[1], 0, { kind: 'time' }],
  ])('with %j nights finished and %j ms left, the advice is %j', (counts, left, advice) => {
    const progress = counts.map((finished, i) => ({ room: i + 1, nightNumber: finished + 1, finished }));
    expect(campaignAdvice(outline, progress, left)).toEqual(advice);
  });
});

it('rooms rank by forts taken, then stars, then time, and a room with no finished game has no rank', () => {
  const totals = [
    [3, 3, 100],
    [4, 1, 200],
    [4, 2, 300],
    [4, 2, 250],
    [3, 3, 100],
  ];
  const rooms = totals.map(([taken, stars, seconds], i) => ({ room: i + 1, total: { taken, stars, seconds } }));
  expect([...roomRanksOf([...rooms, { room: 6 }]).values()]).toEqual([4, 3, 2, 1, 4]);
});
