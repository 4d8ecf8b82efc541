/** What a scene does to a game: raids, rain, questions, changes of players and the fog over all of them. */
import { describe, expect, test } from 'vitest';
import { claimOf, highestPromisedRound } from '#shared/protocols/paxos/play/bots/officer-bot.ts';
import type { Viewer } from '#shared/engine/game/redact.ts';
import type { Scene, SceneStep } from '#shared/protocols/paxos/play/scene/scene.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { LESSONS } from '../../../support/built-in-lessons.ts';
import { crossingLesson } from '#shared/protocols/paxos/lessons/ladder/crossing.ts';
import { lostNotebook } from '#shared/protocols/paxos/lessons/ladder/lost-notebook.ts';
import { accept, announce, ask, claim, prepare } from '#shared/protocols/paxos/lessons/ladder/notation.ts';
import { markScene, cuedQuestion } from '#shared/learning/lessons/scene-questions.ts';
import { EMPTY_NOTEBOOK } from '#shared/protocols/paxos/notebook.ts';
import { seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { playLesson } from '../../../support/lesson-play.ts';
import { act, viewOf } from '../../../support/play.ts';
import { prngOf } from '../../../support/prng.ts';
import { redacted } from '../../../support/redacted.ts';
import { lessonHeader, sceneHeader, SceneTable } from '../../../support/scene-table.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';

const ALL = ['A1', 'A2', 'A3'] as const;

/** The game stands still at a question, so that a test can look around. */
const STOP = ask('majorities');
const raid = (on: Seat): SceneStep => ({ do: 'raid', on });
const recover = (on: Seat): SceneStep => ({ do: 'recover', on });

const tableFor = (seat: Seat, ...steps: readonly SceneStep[]) =>
  new SceneTable(sceneHeader({ officers: ['P1', 'P2'], steps }), seat);

const numbersPrepared = ({ play }: SceneTable) => [...viewOf(play, 'P1').proposer.prepared];

describe('a raid (a seat crashes) in a scripted scene', () => {
  test('a seat that is down makes no move, and receives nothing', () => {
    const table = tableFor('A2', prepare('P1'), raid('A2'), accept('P1'), STOP).followToQuestion();
    expect([table.view.down, table.view.received.size]).toEqual([true, 0]);
    expect(table.do({ type: 'write', entry: { promised: 5 } })).toBe('seat-down');
    expect(table.do({ type: 'order', value: null })).toBe('seat-down');
    const letter = viewOf(table.play, 'P1').sent.find(({ kind, to }) => kind === 'accept' && to === 'A2');
    expect(table.play.events).toContainEqual(expect.objectContaining({ type: 'captured', letter: letter?.id }));
  });

  test('a general loses received letters but keeps the notebook, and is still bound by earlier promises and votes', () => {
    const table = tableFor('A2', prepare('P1'), accept('P1'), STOP, raid('A2'), recover('A2'), STOP).followToQuestion();
    const [re = ''] = table.view.received.keys();
    table.answer();
    expect(table.view).toMatchObject({ down: false, notebook: { promised: 1, accepted: { n: 1, value: '06:00' } } });
    expect(table.do({ type: 'answer', re, entry: {}, reply: null })).toBe('letter-unknown');
    table.do({ type: 'write', entry: EMPTY_NOTEBOOK });
    expect(judgeRecord(table.play).violations).toMatchObject([{ by: 'A2', rule: 'G10', root: true }]);
  });

  test('an officer cannot cite letters lost in the raid, and must run a new round to prove the chosen time', () => {
    const steps = [prepare('P1'), accept('P1'), STOP, raid('P1'), recover('P1'), claim('P1')];
    const table = tableFor('P1', ...steps).followToQuestion();
    const withOldLetters = claimOf(table.view, 1, '06:00');
    table.answer();
    expect(table.view.knowledge.known.size).toBe(0);
    expect(table.do(withOldLetters)).toBe('evidence-not-held');
    table.follow();
    expect([numbersPrepared(table), table.view.claims]).toEqual([[1, 3], [{ n: 1, value: '06:00' }]]);
  });

  test.each(['P1', 'A2'] as const)('a raided officer starts again with a higher number (person: %s)', (seat) => {
    const table = tableFor(seat, prepare('P1'), raid('P1'), STOP, recover('P1'), accept('P1'), announce('P1'));
    expect(highestPromisedRound(viewOf(table.followToQuestion().play, 'P1'))).toBeNull();
    table.follow();
    expect(numbersPrepared(table)).toEqual([1, 3]);
    expect(judgeRecord(table.play)).toMatchObject({
      chosen: [{ n: 3, value: '06:00' }],
      violations: [],
      battle: { outcome: 'victory' },
    });
  });

  test('letters that the seat sent before the raid still arrive', () => {
    const table = tableFor('P1', prepare('P1'), STOP, raid('P1'), accept('P1'), STOP).followToQuestion();
    table.do({ type: 'accept', to: ALL, n: 1, value: '06:00' });
    expect(judgeRecord(table.play).chosen).toEqual([]);
    table.answer();
    expect(judgeRecord(table.play)).toMatchObject({ outcome: 'consensus', knows: { P1: null } });
  });

  test('letters on their way to the seat arrive if it has recovered by then', () => {
    const held: SceneStep = { ...prepare('P1'), letters: [{ match: { kind: 'promise' }, do: 'hold' }] };
    const table = tableFor('P1', held, raid('P1'), recover('P1'), { do: 'release' }, STOP).followToQuestion();
    expect(highestPromisedRound(table.view)).toBe(1);
  });

  test('the verdict is the same with and without the crash and recovery events', () => {
    const { header, events } = tableFor('P1', prepare('P1'), raid('P1'), recover('P1'), announce('P1')).follow().play;
    const without = events.filter(({ type }) => type !== 'crashed' && type !== 'recovered');
    expect(events.length - without.length).toBe(2);
    expect(judgeRecord({ header, events })).toEqual(judgeRecord({ header, events: without }));
  });
});

describe('rain that erases a general’s notebook', () => {
  test('the verdict blames the lost notebook and the resulting violation on the scene, not on the player', () => {
    const { violations, blame } = judgeRecord(new SceneTable(lessonHeader(lostNotebook), 'A2').follow().play);
    expect(violations).toMatchObject([
      { by: 'A2', rule: 'G10', root: true, world: true },
      { by: 'A2', rule: 'G4', root: false, world: true },
    ]);
    expect(blame).toEqual(violations.slice(0, 1));
  });

  test('a mistake that the general makes afterwards is still the general’s', () => {
    const table = tableFor('A2', prepare('P1'), { do: 'rain', on: 'A2' }, prepare('P2'), STOP).followToQuestion();
    table.do({ type: 'write', entry: { promised: 0 } });
    expect(judgeRecord(table.play).violations.map(({ rule, world }) => [rule, world])).toEqual([
      ['G10', true],
      ['G10', undefined],
    ]);
  });

  test('at the guided level, an answer from the empty notebook is not blocked', () => {
    const table = new SceneTable(lessonHeader({ ...lostNotebook, level: 'guided' }), 'A2').follow();
    expect(judgeRecord(table.play).outcome).toBe('broken');
  });
});

describe('a question', () => {
  const asked = () => tableFor('P1', prepare('P1'), STOP, accept('P1'), STOP).followToQuestion();

  test('can be answered only by the seat that was asked, only for the current step, and only once', () => {
    const table = asked();
    const right = { type: 'choose', step: 1, option: cuedQuestion(paxos, table.view)?.key ?? '' } as const;
    expect(table.do(right, { role: 'player', seat: 'A1' })).toBe('not-your-act');
    expect(table.do(right, { role: 'host' })).toBe('not-your-act');
    expect(table.do({ ...right, step: 3 })).toBe('not-your-act');
    expect(table.do({ ...right, option: 'no such option' })).toBeNull();
    expect(table.do(right)).toBe('not-your-act');
    expect(markScene(paxos, table.follow().play, 'P1')).toEqual(['wrong', 'right']);
  });

  test('is skipped when a second person sits down', () => {
    const table = asked();
    table.seat('P3', 'm2');
    expect(markScene(paxos, table.follow().play, 'P1')).toEqual([null, null]);
  });
});

describe('a change of players', () => {
  test('a bot that takes over from a person finishes the scene', () => {
    for (let moves = 0; moves < 6; moves += 1) {
      let left = moves;
      const table = new SceneTable(lessonHeader(crossingLesson), 'P1').follow(() => (left -= 1) < 0);
      table.seat('P1', null);
      expect(table.ended, `after ${moves} moves`).toBe(true);
      expect(judgeRecord(table.play)).toMatchObject({ violations: [], battle: { outcome: 'victory', value: '07:00' } });
    }
  });

  test('a latecomer is cued when the seat’s turn comes, and the scene waits', () => {
    const table = new SceneTable(lessonHeader(crossingLesson), 'P1');
    table.seat('P2', 'm2');
    table.do({ type: 'prepare', to: ALL, n: 1 });
    expect(viewOf(table.play, 'P2')).toMatchObject({ cue: { step: 1, task: 'prepare' }, sent: [] });
  });
});

describe('what each viewer sees of a scene', () => {
  const scene: Scene = {
    officers: ['P1', 'P2'],
    steps: [
      { ...prepare('P1'), say: { P1: { en: 'For officer 1.' }, A3: { en: 'For general 3.' } } },
      { do: 'rain', on: 'A2' },
      raid('A1'),
      recover('A1'),
      STOP,
    ],
  };
  const { play } = new SceneTable(sceneHeader(scene), 'P1').follow();
  const TYPES = ['stepped', 'narrated', 'cued', 'chose', 'wrote', 'crashed', 'recovered'];
  const seenBy = (viewer: Viewer) => redacted(play, viewer).filter(({ type }) => TYPES.includes(type));
  const typesFor = (viewer: Viewer) => seenBy(viewer).map(({ type }) => type);

  test('each seat sees only the scene events that are addressed to it', () => {
    expect(Object.fromEntries(seatsOf(3).map((seat) => [seat, typesFor({ role: 'player', seat })]))).toEqual({
      P1: ['narrated', 'cued', 'cued', 'chose'],
      P2: [],
      P3: [],
      A1: ['crashed', 'recovered'],
      A2: ['wrote'],
      A3: ['narrated'],
    });
    expect(seenBy({ role: 'player', seat: 'A3' })).toEqual([
      { at: 0, type: 'narrated', text: { en: 'For general 3.' } },
    ]);
  });

  test('the red army sees raids, a spectator nothing, and the instructor everything', () => {
    expect(seenBy({ role: 'red' })).toMatchObject([
      { type: 'crashed', seat: 'A1' },
      { type: 'recovered', seat: 'A1' },
    ]);
    expect(seenBy({ role: 'spectator' })).toEqual([]);
    expect(redacted(play, { role: 'instructor' })).toEqual(play.events);
  });

  test('the game header sent to a player names the officers, but omits the scene’s script', () => {
    const { header } = viewOf(play, 'A1');
    expect(header.officers).toEqual(['P1', 'P2']);
    expect(header).not.toHaveProperty('scene');
  });
});

test.each(LESSONS)('the lesson $id ends, whatever the red army’s commander does to the messengers', (lesson) => {
  const until = 3_600_000;
  for (const [seed, eagerness] of [0.3, 0.7, 1].entries()) {
    const chance = prngOf(seed);
    const met = new Set<string>();
    const { play } = playLesson(lesson, seed, {
      until,
      first: (game, _, now) => {
        const messenger = [...game.state.messengers.values()].find(({ letter }) => !met.has(letter));
        if (messenger === undefined) return false;
        const { letter, copy } = messenger;
        met.add(letter);
        const type = chance.pick(['capture', 'hold', 'capture', 'hold', 'release', 'copy']);
        if (chance.chance(eagerness)) act(game, { type, letter, copy }, { role: 'red' }, now);
        return true;
      },
    });
    expect(play.state.at, `seed ${seed}`).toBeLessThan(until);
  }
});
