/** Six people who read, think and write for long, and do what the page advises, in the games of a class. */
import { describe, expect, test } from 'vitest';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { findBuiltInLesson } from '#shared/learning/lessons/built-in.ts';
import { allAtOnce } from '#shared/protocols/paxos/lessons/rooms/all-at-once.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import { seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';
import { gameHeader, type RoomSettings } from '#shared/engine/room/settings.ts';
import { act, newPlay, viewOf, type Play } from '../../../support/play.ts';
import { prngOf } from '../../../support/prng.ts';
import { lessonHeader, modelMove, SceneTable } from '../../../support/scene-table.ts';
import { playStage } from '../../../support/stage.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

type Pace = readonly [shortest: number, longest: number];

const SEEDS = Array.from({ length: 40 }, (_, i) => i + 1);
const SLOW: Pace = [15_000, 45_000];
const FREE: RoomSettings = { ...ROOM_DEFAULTS, level: 'guided' };

const GAMES = [
  { minutes: 8, lesson: null },
  { minutes: 9, lesson: 'all-at-once' },
  { minutes: 10, lesson: 'saboteur' },
];
const SHORTEST = Math.min(...GAMES.map(({ minutes }) => minutes));

function played(settings: RoomSettings, seed: number, [shortest, longest]: Pace, minutes: number): Play {
  const chance = prngOf(seed);
  const play = newPlay(gameHeader(paxos.outline, settings, `slow-${seed}`, `slow people ${seed}`));
  const pace = (): number => chance.between(shortest, longest);
  const until = minutes * 60_000;
  if (settings.scene === undefined) {
    playStage(play, { people: true, pace, until });
    return play;
  }
  const due = new Map<Seat, number>();
  const moves = (seat: Seat, now: number): boolean => {
    const move = modelMove(viewOf(play, seat), settings.stage);
    if (move === null) return false;
    const at = due.get(seat) ?? now + pace();
    due.set(seat, at);
    return at <= now && due.delete(seat) && act(play, move, { role: 'player', seat }, now) === null;
  };
  playStage(play, {
    seats: [],
    until,
    wakes: () => [...due.values()],
    first: (_play, _parts, now) => seatsOf(settings.armies).some((seat) => moves(seat, now)),
  });
  return play;
}

/** The seeds whose games did not end so. */
function others(outcome: string, games: (seed: number) => Play): readonly number[] {
  return SEEDS.filter((seed) => {
    const { header, events } = games(seed);
    return judgeRecord({ header, events }).outcome !== outcome;
  });
}

describe('slow people agree on a time before the shortest game of a class is over', () => {
  test.each([
    ['5 to 15 seconds an act', [5000, 15_000], 0],
    ['15 to 45 seconds an act', SLOW, 0],
    ['15 to 45 seconds an act, one messenger of ten captured', SLOW, 0.1],
    ['25 to 60 seconds an act', [25_000, 60_000], 0],
  ] as const)('at a pace of %s', (_, pace, capture) => {
    const settings = { ...FREE, valley: { ...FREE.valley, capture } };
    const stuck = others('consensus', (seed) => played(settings, seed, pace, SHORTEST));
    expect(stuck.length, `of ${SEEDS.length} games these seeds chose nothing: ${stuck.join(' ')}`).toBeLessThan(3);
  });
});

describe('the single games of an agenda', () => {
  test.each(GAMES)(
    '$lesson: all six players move early, and the game has the expected outcome',
    ({ minutes, lesson: id }) => {
      const lesson = id === null ? null : findBuiltInLesson(PROTOCOLS, id);
      const settings = lesson === null ? FREE : lessonRoomSettings(paxos, lesson, false);
      const games = new Map(SEEDS.map((seed) => [seed, played(settings, seed, SLOW, minutes)]));
      for (const [seed, { commands }] of games) {
        const early = commands.flatMap(({ actor, at }) =>
          actor.role === 'player' && at < 100_000 ? [actor.seat] : [],
        );
        expect([...new Set(early)].sort(), `seed ${seed}`).toEqual([...seatsOf(settings.armies)].sort());
      }
      const [outcome = 'consensus'] = lesson?.expect.outcome ?? [];
      const wrong = others(outcome, (seed) => games.get(seed) ?? expect.fail());
      expect(wrong.length, `of ${SEEDS.length} games these seeds: ${wrong.join(' ')}`).toBeLessThan(4);
    },
  );
});

test('an officer who never writes holds up a scene only until a bot takes the seat', () => {
  const table = new SceneTable(lessonHeader(allAtOnce), 'A2');
  table.seat('P3', 'm2');
  table.follow(() => modelMove(table.view) === null);
  expect([table.ended, viewOf(table.play, 'P3').cue?.task]).toEqual([false, 'prepare']);
  table.seat('P3', null);
  expect(judgeRecord(table.follow().play).outcome).toBe('consensus');
});
