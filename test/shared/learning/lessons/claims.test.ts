/** What the lessons say of "never" and "always". */
import { describe, expect, test } from 'vitest';
import { messengerKey } from '#shared/engine/game/state.ts';
import type { RedCommand } from '#shared/engine/game/commands.ts';
import type { SceneStep } from '#shared/protocols/paxos/play/scene/scene.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { twoArmies } from '#shared/protocols/paxos/lessons/ladder/two-armies.ts';
import { noGeneralKnows } from '#shared/protocols/paxos/lessons/ladder/no-general-knows.ts';
import { retryLesson } from '#shared/protocols/paxos/lessons/ladder/retry.ts';
import { vanishedLesson } from '#shared/protocols/paxos/lessons/ladder/vanished.ts';
import { overtakenLesson } from '#shared/protocols/paxos/lessons/ladder/overtaken.ts';
import { ghostLetter } from '#shared/protocols/paxos/lessons/ladder/ghost-letter.ts';
import { sleepingOfficer } from '#shared/protocols/paxos/lessons/ladder/sleeping-officer.ts';
import { duelLesson } from '#shared/protocols/paxos/lessons/ladder/duel.ts';
import { confirm } from '#shared/protocols/paxos/lessons/ladder/notation.ts';
import { stubbornOfficer } from '#shared/protocols/paxos/lessons/ladder/stubborn-officer.ts';
import { fiveArmies } from '#shared/protocols/paxos/lessons/ladder/five-armies.ts';
import { redArmyLesson } from '#shared/protocols/paxos/lessons/ladder/red-army.ts';
import type { Lesson } from '#shared/learning/lessons/lesson.ts';
import { lessonResultOf } from '#shared/learning/lessons/result.ts';
import type { Letter, Pair } from '#shared/protocols/paxos/letters.ts';
import { acceptorsOf, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import { letterOf } from '#shared/engine/game/message-log.ts';
import { act, viewOf, type Play } from '../../../support/play.ts';
import { playLesson, type PlayedLesson } from '../../../support/lesson-play.ts';
import { prngOf } from '../../../support/prng.ts';
import { lessonHeader, SceneTable } from '../../../support/scene-table.ts';
import { shareOf } from '../../../support/seeds.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';

const SEEDS = Array.from({ length: 10 }, (_, i) => i + 1);

describe('the two-armies lesson', () => {
  /** The officers write `count` letters in turn. */
  const exchange = (count: number, last: 'arrives' | 'is captured'): Lesson => {
    const steps = Array.from({ length: count }, (_, i): SceneStep => {
      const lost = i === count - 1 && last === 'is captured';
      return { ...confirm(writerOf(i + 1)), letters: lost ? [{ match: {}, do: 'capture' }] : [] };
    });
    return { ...twoArmies, scene: { ...twoArmies.scene, steps } };
  };
  const writerOf = (k: number): Proposer => (k % 2 === 1 ? 'P1' : 'P2');
  const logOf = ({ play }: PlayedLesson, seat: Seat): string => JSON.stringify(play.logs.get(seat));

  test.each([1, 2, 3, 4, 5, 6])('the writer of letter %i sees the same, whether it arrives or is captured', (k) => {
    const arrived = playLesson(exchange(k, 'arrives'), 1);
    const captured = playLesson(exchange(k, 'is captured'), 1);
    expect(logOf(arrived, writerOf(k + 1))).not.toBe(logOf(captured, writerOf(k + 1)));
    expect(logOf(arrived, writerOf(k))).toBe(logOf(captured, writerOf(k)));
  });

  test('ends in a victory that the referee marks as not earned', () => {
    const { verdict } = playLesson(twoArmies, 1);
    expect([verdict.battle.outcome, verdict.battle.earned]).toEqual(['victory', false]);
  });
});

test('the no-general-knows lesson: at its question, a time is chosen, but no general has proof or was told', () => {
  const { play } = new SceneTable(lessonHeader(noGeneralKnows), 'A1').followToQuestion();
  const { outcome, chosen, knows, told } = judgeRecord(play);
  expect(outcome).toBe('consensus');
  for (const general of acceptorsOf(3)) expect([knows[general], told[general]]).toEqual([null, null]);
  // General 1 has written the other time down.
  expect([viewOf(play, 'A1').notebook.accepted?.value, chosen[0]?.value]).toEqual(['06:00', '07:00']);
});

describe('the ghost-letter lesson, in which a promise from an old round arrives late', () => {
  const promisesIn = ({ view }: SceneTable) =>
    [...view.received.values()].flatMap(({ letter }) => (letter.kind === 'promise' ? [[letter.from, letter.n]] : []));
  const haunted = (): SceneTable => {
    const table = new SceneTable(lessonHeader(ghostLetter), 'P1');
    return table.follow(() => promisesIn(table).some(([from]) => from === 'A2'));
  };

  test('when the old promise arrives, two generals have promised, but only one of them for number 3', () => {
    expect(promisesIn(haunted())).toEqual([
      ['A1', 1],
      ['A1', 3],
      ['A2', 1],
    ]);
  });

  test('an officer who counts the stale promise towards a majority is reported for that alone (O2)', () => {
    const table = haunted();
    table.do({ type: 'accept', to: ['A1', 'A2'], n: 3, value: '06:00' });
    const { violations } = judgeRecord(table.follow().play);
    expect(violations.map(({ by, rule }) => [by, rule])).toEqual([['P1', 'O2']]);
  });
});

describe('what each lesson’s debriefing says really happens in its game', () => {
  const each = (lesson: Lesson, check: (played: PlayedLesson) => void): void => {
    for (const seed of SEEDS) check(playLesson(lesson, seed));
  };
  const promisesTo = ({ play }: PlayedLesson, officer: Proposer, n: number): readonly (Pair | null)[] => [
    ...(viewOf(play, officer).proposer.promises.get(n)?.values() ?? []),
  ];

  test('the retry: the first acceptance came back with the promises', () => {
    each(retryLesson, (played) => {
      expect(promisesTo(played, 'P1', 2)).toContainEqual({ n: 1, value: '06:00' });
    });
  });

  test('an officer vanishes: one promise reports their vote, and they never learn the outcome', () => {
    each(vanishedLesson, (played) => {
      const reports = promisesTo(played, 'P2', 2);
      expect([reports.length, reports.filter((report) => report === null).length]).toEqual([2, 1]);
      expect(reports).toContainEqual({ n: 1, value: '06:00' });
      expect(played.verdict.knows['P1']).toBeNull();
    });
  });

  test("a minority is overtaken: general 1's notebook keeps the other time to the end", () => {
    each(overtakenLesson, ({ play }) => {
      expect(viewOf(play, 'A1').notebook).toEqual({ promised: 1, accepted: { n: 1, value: '06:00' } });
    });
  });

  test('the sleeping officer: general 1 accepts its old proposal, and general 2 rejects it', () => {
    each(sleepingOfficer, ({ play }) => {
      const answers = play.events.flatMap((event) =>
        event.type === 'answered' && (event.reply?.kind === 'accepted' || event.reply?.kind === 'reject')
          ? [event.reply]
          : [],
      );
      const toOldOne = answers.filter(({ to, n }) => to === 'P1' && n === 1);
      expect(toOldOne.map(({ from, kind }) => `${from} ${kind}`).sort()).toEqual(['A1 accepted', 'A2 reject']);
    });
  });

  test('the duel: every accept is rejected, because the general has promised a higher number', () => {
    each(duelLesson, ({ play }) => {
      const answers = play.events.flatMap((event) => (event.type === 'answered' && event.reply ? [event.reply] : []));
      const toAccepts = answers.filter(({ kind }) => kind !== 'promise').map(({ kind }) => kind);
      expect(toAccepts).toEqual(Array(12).fill('reject'));
    });
  });

  test('the stubborn officer: two officers hold proofs of two different times', () => {
    each(stubbornOfficer, ({ verdict }) => {
      expect([verdict.knows['P1']?.value, verdict.knows['P2']?.value]).toEqual(['06:00', '07:00']);
    });
  });

  test('five armies: officer 2 gets two reports of a lower-numbered vote and one of the highest', () => {
    each(fiveArmies, (played) => {
      const reports = promisesTo(played, 'P2', 3);
      expect(reports.map((report) => report?.value).sort()).toEqual(['06:00', '06:00', '10:00']);
      expect(reports.find((report) => report?.value === '10:00')?.n).toBe(2);
    });
  });
});

describe('who is to blame', () => {
  test('the stubborn officer is blamed for exactly one move: not proposing the highest-numbered report (O4)', () => {
    for (const seed of SEEDS) {
      const { blame, violations } = playLesson(stubbornOfficer, seed).verdict;
      expect(blame.map(({ by, rule }) => [by, rule])).toEqual([['P1', 'O4']]);
      expect(violations.length).toBe(1);
    }
  });

  test('without the lesson’s saboteur setting, the stubborn officer breaks no rule and consensus is reached', () => {
    const { saboteur, ...honest } = stubbornOfficer;
    expect(saboteur).toEqual({ seat: 'P1', rule: 'O4' });
    for (const seed of SEEDS) {
      const { outcome, violations } = playLesson(honest, seed).verdict;
      expect([outcome, violations]).toEqual(['consensus', []]);
    }
  });
});

describe('the lesson in which the student plays the red army', () => {
  /** Any action, on any messenger, at any time. */
  function atRandom(seed: number) {
    const chance = prngOf(seed);
    const eager = chance.pick([0.05, 0.4, 0.98]);
    const seen = new Set<string>();
    return (play: Play, _: unknown, now: number): boolean => {
      for (const messenger of play.state.messengers.values()) {
        const key = `${messengerKey(messenger)} ${messenger.due}`;
        if (seen.has(key)) continue;
        seen.add(key);
        if (!chance.chance(eager)) continue;
        const { letter, copy } = messenger;
        const action = chance.pick<RedCommand['type']>(['capture', 'hold', 'delay', 'copy', 'release']);
        const by = chance.between(0, 60_000);
        const command: RedCommand =
          action === 'delay' ? { type: action, letter, copy, by } : { type: action, letter, copy };
        return act(play, command, { role: 'red' }, now) === null;
      }
      return false;
    };
  }

  test('whatever it does, agreement stands, and nobody is made to break a rule', () => {
    const outcomes = new Set<string>();
    for (let seed = 1; seed <= shareOf(400); seed += 1) {
      const { verdict } = playLesson(redArmyLesson, seed, { first: atRandom(seed) });
      expect(verdict.outcome, `seed ${seed}`).not.toBe('broken');
      expect(verdict.violations, `seed ${seed}`).toEqual([]);
      outcomes.add(verdict.outcome);
    }
    // Both ends come up, so that it was no idle play.
    expect([...outcomes].sort()).toEqual(['consensus', 'undecided']);
  });

  /** Plays a red army that captures every letter of one sort, `after` milliseconds into its walk. */
  function capturing(isSort: (letter: Letter) => boolean, after: number, seed: number) {
    const due = new Map<string, number>();
    const { play, verdict } = playLesson(redArmyLesson, seed, {
      wakes: () => [...due.values()],
      first: (game, _, now) =>
        [...game.state.messengers.values()].some(({ letter, copy }) => {
          const posted = letterOf(game.state.referee.messages, letter);
          if (posted === null || !isSort(posted)) return false;
          const at = due.get(letter) ?? now + after;
          due.set(letter, at);
          return now >= at && act(game, { type: 'capture', letter, copy }, { role: 'red' }, now) === null;
        }),
    });
    return [verdict.outcome, ...lessonResultOf(paxos, redArmyLesson, 'red', verdict, play, []).goals];
  }

  test.each([1000, 3900])(
    'capturing every messenger after %i ms prevents consensus, but exceeds the budget',
    (after) => {
      expect(capturing(() => true, after, 1)).toEqual(['undecided', false]);
    },
  );

  test.each(['accept', 'promise'])('capturing only the %s letters reaches the goal', (sort) => {
    for (const seed of SEEDS) {
      expect(
        capturing(({ kind }) => kind === sort, 1000, seed),
        `seed ${seed}`,
      ).toEqual(['undecided', true]);
    }
  });
});
