import { expect, test } from 'vitest';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import { evolve, newGame } from '#shared/protocols/paxos/play/game.ts';
import type { SceneStep } from '#shared/protocols/paxos/play/scene/scene.ts';
import { checkLesson } from '#shared/protocols/paxos/lessons/files/check.ts';
import { LESSONS } from '../../../support/built-in-lessons.ts';
import { accept, announce, claim, prepare } from '#shared/protocols/paxos/lessons/ladder/notation.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import type { SceneLesson } from '#shared/protocols/paxos/lessons/lesson.ts';
import { dryRun } from '#shared/protocols/paxos/lessons/files/dry-run.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';
import { gameHeader } from '#shared/engine/room/settings.ts';
import { playLesson } from '../../../support/lesson-play.ts';
import { playPrologue } from '../../../support/play.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';

/** A lesson that passes the static checks. */
function lessonOf(steps: readonly SceneStep[], change: Partial<SceneLesson> = {}): SceneLesson {
  const base = { ...oneOfficer, seats: ['P1'], decisions: [], goals: [{ kind: 'consensus' }] };
  const checked = checkLesson({ ...base, scene: { officers: ['P1'], steps }, ...change });
  if (!checked.ok || !('scene' in checked.lesson)) throw new Error(JSON.stringify(checked));
  return checked.lesson;
}

const placed = (lesson: SceneLesson) => dryRun(lesson).map(({ path, code }) => `${path}: ${code}`);
const NINE = { armies: 9, wishes: ROOM_DEFAULTS.wishes };
const hopeless: SceneStep = { ...claim('P1'), letters: [{ match: { kind: 'accepted' }, do: 'capture' }] };

test.each(LESSONS.filter((lesson) => 'scene' in lesson))(
  'a trial run of the lesson $id with bots gives no warnings',
  (lesson) => {
    expect(dryRun(lesson)).toEqual([]);
  },
);

test('the first step that the bots cannot complete is the only warning', () => {
  const unheard: SceneStep = { ...prepare('P1'), letters: [{ match: { kind: 'prepare' }, do: 'capture' }] };
  expect(placed(lessonOf([prepare('P1'), unheard, unheard]))).toEqual(['scene.steps.1: step-fails']);
  expect(placed(lessonOf([], { scene: { officers: ['P1'], prologue: [unheard], steps: [announce('P1')] } }))).toEqual([
    'scene.prologue.0: step-fails',
  ]);
});

test('if the game contradicts the lesson’s expected result, the warning says what happened instead', () => {
  const lesson = lessonOf([prepare('P1'), accept('P1'), { do: 'rain', on: 'A1' }], {
    goals: [{ kind: 'clean' }],
    expect: { outcome: ['consensus'], chosen: ['08:00'] },
  });
  expect(dryRun(lesson)).toEqual([
    { path: 'expect.chosen', code: 'unexpected', params: { got: '["06:00"]' } },
    { path: 'expect.breaks', code: 'unexpected', params: { got: '["G10"]' } },
  ]);
});

test('warns about goals that the steps never reach', () => {
  const lesson = lessonOf([prepare('P1')], {
    decisions: [{ by: 'P1', act: 'claim' }],
    goals: [{ kind: 'clean' }, { kind: 'consensus' }, { kind: 'decide' }],
  });
  expect(placed(lesson)).toEqual(['expect.outcome: unexpected', 'goals.1: goal-missed', 'goals.2: goal-missed']);
});

test('a high chance of random message loss causes no warning', () => {
  expect(placed(lessonOf([announce('P1')], { valley: { ...oneOfficer.valley, capture: 0.9 } }))).toEqual([]);
});

test('warns about a scene that uses up its messengers', () => {
  const steps = Array.from({ length: 24 }, () => prepare('P1'));
  expect(placed(lessonOf(steps, NINE))).toEqual(['scene.steps.23: scene-too-long']);
});

test('a free-play step that loses every letter gives no warning, and ends long before its time limit', () => {
  const lesson = lessonOf([{ do: 'play', letters: [{ match: {}, do: 'capture' }] }], {
    ...NINE,
    valley: { ...oneOfficer.valley, walk: [1, 1], ownCampAtOnce: false },
    night: 3_600_000,
  });
  expect(dryRun(lesson)).toEqual([]);
  expect(playLesson(lesson, 1).play.state.at).toBeLessThan(1000);
});

test('a prologue of the maximum length ends within 2,500 events, even if every letter is copied sixty times', () => {
  const script = Array.from({ length: 60 }, () => ({ match: {}, do: 'copy', after: 0 }) as const);
  const scene = { officers: ['P1'], prologue: Array.from({ length: 24 }, () => hopeless), steps: [hopeless] } as const;
  for (const valley of [oneOfficer.valley, { ...oneOfficer.valley, script }]) {
    const state = newGame(
      gameHeader(
        paxos.outline,
        lessonRoomSettings(paxos, lessonOf([], { ...NINE, valley, scene }), false),
        'long',
        'long',
      ),
    );
    playPrologue(state, (event: GameEvent) => void evolve(state, event));
    expect(state.scene?.index).toBe(23);
    expect(state.seq).toBeLessThan(2500);
  }
});
