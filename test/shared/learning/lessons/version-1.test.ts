/** Lessons in the first format still play by their scripts, even if a person departs from them. */
import { describe, expect, test } from 'vitest';
import { newProgressBySeat, advanceScripts } from '#shared/protocols/paxos/lessons/scripts/script-progress.ts';
import { officerBot } from '#shared/protocols/paxos/play/bots/officer-bot.ts';
import { isAsExpected } from '#shared/learning/lessons/expectation.ts';
import { hasSeenEvent, witnessOf } from '#shared/protocols/paxos/lessons/scripts/questions.ts';
import { lessonResultOf } from '#shared/learning/lessons/result.ts';
import { examOf, type Lesson } from '#shared/learning/lessons/lesson.ts';
import { acceptorsOf, seatsOf, type Proposer } from '#shared/engine/game/seats.ts';
import { letterOf } from '#shared/engine/game/message-log.ts';
import { act, viewOf } from '../../../support/play.ts';
import { playLesson, type PlayedLesson } from '../../../support/lesson-play.ts';
import { scriptLesson } from '../../../support/script-lesson.ts';
import { withoutScript } from '#shared/protocols/paxos/lessons/scripts/format.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { checkLesson } from '#shared/protocols/paxos/lessons/files/check.ts';

const SEEDS = Array.from({ length: 10 }, (_, i) => i + 1);

/** Officer `person` prepares `n` at once; then goes on like anybody honest, or does nothing any more. */
function begunWith(lesson: Lesson, seed: number, person: Proposer, n: number, goesOn: boolean): PlayedLesson {
  let begun = false;
  return playLesson(lesson, seed, {
    seats: seatsOf(lesson.armies).filter((seat) => seat !== person),
    until: 200_000,
    first: (play, _, now) => {
      const own = { wish: '07:00', patience: 30_000 };
      const command = begun
        ? goesOn
          ? officerBot(viewOf(play, person), own, now)
          : null
        : ({ type: 'prepare', to: acceptorsOf(lesson.armies), n } as const);
      begun = true;
      return command !== null && act(play, command, { role: 'player', seat: person }, now) === null;
    },
  });
}

const oneAfterAnother = scriptLesson('one-after-another');

test.each([
  ['goes on honestly', true],
  ['does nothing any more', false],
] as const)(
  'in a version-1 lesson where P2 prepares 2 at once and %s, a time is chosen and no bot breaks a rule',
  (_, goesOn) => {
    for (const seed of SEEDS) {
      const { play, verdict } = begunWith(oneAfterAnother, seed, 'P2', 2, goesOn);
      const where = `seed ${seed}`;
      expect(verdict.chosen.length, where).toBeGreaterThan(0);
      expect(
        verdict.violations.filter(({ by }) => by !== 'P2'),
        where,
      ).toEqual([]);
      // The bot at P1 has seen the game through.
      const ordered = new Set(play.events.flatMap((event) => (event.type === 'ordered' ? [event.army] : [])));
      expect(ordered.size, where).toBeGreaterThanOrEqual(2);
      expect([...ordered], where).toContain(1);
    }
  },
);

describe.each([oneAfterAnother, scriptLesson('lost-notebook')])('$id', (lesson) => {
  test('bots keep to the script, every question comes up, and the game ends as the lesson says', () => {
    for (const seed of SEEDS) {
      const { play, verdict } = playLesson(lesson, seed);
      const parts = newProgressBySeat(lesson.stage);
      for (const event of play.events) advanceScripts(parts, event, (id) => letterOf(play.state.referee.messages, id));
      expect([...parts.values()].filter(({ astray }) => astray !== null)).toEqual([]);
      expect(lesson.questions.filter(({ at }) => !hasSeenEvent(viewOf(play, witnessOf(at) ?? 'P1'), at))).toEqual([]);
      expect(isAsExpected(paxos, lesson.expect, verdict), `seed ${seed}`).toBe(true);
    }
  });

  test.each(lesson.seats.filter((seat) => seat !== 'red'))('following the script at %s reaches every goal', (seat) => {
    const { play, verdict } = playLesson(lesson, 1, { person: seat });
    expect(lessonResultOf(paxos, lesson, seat, verdict, play, []).goals).not.toContain(false);
  });
});

describe('a version-1 lesson turned into an exam', () => {
  test('the player’s script is removed, and everyone else keeps theirs', () => {
    const { stage } = oneAfterAnother;
    const exam = examOf(withoutScript(oneAfterAnother, 'P2'));
    expect(stage['P2']?.cues).not.toHaveLength(0);
    expect(exam).toEqual({
      ...oneAfterAnother,
      level: 'exam',
      stage: { ...stage, P2: { ...stage['P2'], cues: [], then: 'play' } },
    });
    expect(checkLesson(exam)).toMatchObject({ ok: true });
  });

  test('the script stays if the lesson is an examination already', () => {
    const lesson = examOf(oneAfterAnother);
    expect(withoutScript(lesson, 'P2')).toBe(lesson);
  });

  test('a seat keeps the numbers that it has used and the rule that it has to break', () => {
    const stage = { P2: { ...oneAfterAnother.stage['P2'], used: 4, breaks: 'O4' } } as const;
    expect(withoutScript({ ...oneAfterAnother, stage }, 'P2')).toMatchObject({
      stage: { P2: { used: 4, breaks: 'O4', cues: [], then: 'play' } },
    });
  });
});
