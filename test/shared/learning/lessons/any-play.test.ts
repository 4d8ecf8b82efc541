/** Every lesson holds for any correct play, from every seat and at any speed. `SEEDS=all` plays 300 seeds for each. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { unansweredRequests } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import { hasClaimed, armiesNotYetTold } from '#shared/protocols/paxos/play/bots/officer-bot.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import { isAboutOwnGame } from '#shared/learning/questions/concepts.ts';
import { startOfPlay } from '#shared/learning/lessons/decisions.ts';
import { isAsExpected } from '#shared/learning/lessons/expectation.ts';
import { ALL_LESSONS, LADDER } from '../../../support/built-in-lessons.ts';
import { examOf, type Lesson } from '#shared/learning/lessons/lesson.ts';
import { lessonResultOf } from '#shared/learning/lessons/result.ts';
import { markScene, cuedQuestion } from '#shared/learning/lessons/scene-questions.ts';
import type { Letter, Pair } from '#shared/protocols/paxos/letters.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { protocolIdOf, protocolIn } from '#shared/engine/game/protocol-id.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import * as committer from '../../../support/any-committer.ts';
import { actInScene, playScene } from '../../../support/scene-play.ts';
import { anyMistake, anyRightMove, promptOf } from '../../../support/any-player.ts';
import { playLesson, type PlayedLesson } from '../../../support/lesson-play.ts';
import { act, viewOf } from '../../../support/play.ts';
import { prngOf } from '../../../support/prng.ts';
import { isLong } from '../../../support/seeds.ts';
import { parseLesson } from '#shared/protocols/paxos/lessons/files/parse.ts';

const protocolOf = (lesson: Lesson) => protocolIn(PROTOCOLS, lesson);

const SEEDS = Array.from({ length: isLong ? 30 : 3 }, (_, i) => i + 1);

/** The delays before a move, in milliseconds: instant, hurried, a minute late, and a mix. */
const SPEEDS = [[0], [0, 50, 300, 900], [60_000], [0, 400, 4000, 60_000]] as const;

/** A game that hasn't ended by itself after three hours of game time never will. */
const FOR_EVER = 3 * 60 * 60 * 1000;

/** Students give up after this many moves, which leaves the game unfinished. */
const MAX_MOVES = 200;

/** How each protocol's lessons are run, and how its students play. */
const PLAYERS = {
  paxos: { run: playLesson, act, promptOf, anyRightMove, anyMistake },
  'two-phase-commit': {
    run: playScene,
    act: actInScene,
    promptOf: committer.promptOf,
    anyRightMove: committer.anyRightMove,
    anyMistake: committer.anyMistake,
  },
};

const seatsIn = (lesson: Lesson) => protocolIn(PROTOCOLS, lesson).outline.seats(lesson.armies);

interface Style {
  /** How many moves the student makes up, before settling down to what the table asks. */
  readonly whims: number;
  readonly mistakes?: number;
  /** The mistakes are all of severity `odd`, and a refusal fails the game. */
  readonly odd?: boolean;
  /** Replaces the move that the table asks for. */
  readonly instead?: (view: PlayerView, prompt: PlayerCommand) => object | undefined;
  readonly delays: readonly [number, ...number[]];
}

interface Played extends PlayedLesson {
  readonly seat: Seat;
  /** Prompts that asked for something that was already done. */
  readonly repeats: readonly string[];
  /** The longest stretch of game time in which the student had nothing to do and nothing arrived. */
  readonly longestWait: number;
}

function playAs(lesson: Lesson, seats: readonly Seat[], seed: number, style: Style): Played {
  const choice = prngOf(seed);
  const timing = prngOf(seed + 1_000_000);
  const player = PLAYERS[protocolIdOf(lesson)] as typeof PLAYERS.paxos;
  const repeats: string[] = [];
  let longestWait = 0;
  let moves = 0;
  const students = seats.map((seat) => ({ seat, ...style, mistakes: style.mistakes ?? 0, due: -1, obeyed: '' }));
  const played = player.run(lesson, seed, {
    seats: seatsIn(lesson).filter((one) => !seats.includes(one)),
    until: FOR_EVER,
    wakes: () => students.map(({ due }) => due),
    first: (play, parts, now) =>
      students.some((student) => {
        const { seat } = student;
        const view = viewOf(play, seat);
        if (moves > MAX_MOVES || view.down) return false;
        const question = cuedQuestion(protocolOf(lesson), view);
        const prompt = player.promptOf(view, parts.get(seat), now);
        const asked = JSON.stringify([prompt, view.received.size]);
        if (prompt !== null && (isSatisfied(view, prompt) || asked === student.obeyed)) repeats.push(asked);
        if (prompt === null && question === null && student.whims === 0) {
          longestWait = Math.max(longestWait, now - Math.max(view.at, play.events.find(isSeating)?.at ?? 0));
          return false;
        }
        if (student.due === -1) student.due = now + timing.pick(student.delays);
        if (now < student.due) return false;
        student.due = -1;

        let move = (prompt && (student.instead?.(view, prompt) as PlayerCommand)) ?? null;
        if (student.mistakes > 0 && prompt !== null && choice.chance(0.5)) {
          move = player.anyMistake(view, choice, style.odd);
          student.mistakes -= move === null ? 0 : 1;
        } else if (student.whims > 0 && choice.chance(prompt === null ? 0.1 : 0.6)) {
          move = player.anyRightMove(view, choice);
          student.whims -= 1;
        }
        student.obeyed = move === null && prompt !== null ? asked : '';
        const answer = question && ({ type: 'choose', step: view.cue?.step ?? 0, option: question.key } as const);
        const command = asOrdered(lesson, view, move ?? prompt) ?? answer;
        if (command === null) return false;
        moves += 1;
        const refusal = player.act(play, command, { role: 'player', seat }, now);
        const mayBeBlocked = style.odd !== true;
        if (refusal !== null && !(refusal === 'blocked' && mayBeBlocked))
          throw new Error(`${JSON.stringify(command)}: ${refusal}`);
        return true;
      }),
  });
  return { ...played, seat: seats[0] ?? 'P1', repeats, longestWait };
}

const isSeating = ({ type }: { type: string }) => type === 'seated';

/** A saboteur makes the violation that the lesson asks for. */
function asOrdered(lesson: Lesson, view: PlayerView, move: PlayerCommand | null): PlayerCommand | null {
  const sabotages = 'scene' in lesson && lesson.saboteur?.seat === view.seat && move?.type === 'accept';
  const reported = sabotages && [...(view.proposer.promises.get(move.n)?.values() ?? [])].some((pair) => pair !== null);
  return reported ? { ...move, value: view.header.wish ?? '' } : move;
}

function isSatisfied(view: PlayerView, prompt: PlayerCommand): boolean {
  switch (prompt.type) {
    case 'claim':
      return hasClaimed(view);
    case 'order':
      return view.order !== undefined;
    case 'announce':
      return view.header.letters !== 'announcements' && armiesNotYetTold(view).length === 0;
    case 'answer':
      return view.received.get(prompt.re)?.answered === true;
    default:
      return false;
  }
}

/** The letters that reached a seat, in the order of their first arrival. */
const inbox = ({ play }: Played, seat: Seat): readonly Letter[] =>
  [...viewOf(play, seat).received.values()].map(({ letter }) => letter);
const sentBy = ({ play }: Played, seat: Seat): readonly Letter[] => viewOf(play, seat).sent;
const kinds = (letters: readonly Letter[], kind: Letter['kind']) => letters.filter((letter) => letter.kind === kind);

/** For each round of an officer: the proposals that the generals' first promises reported, the highest first. */
function reportsTo(game: Played, officer: Seat): readonly (readonly Pair[])[] {
  const promises = inbox(game, officer).filter((letter) => letter.kind === 'promise');
  const firsts = promises.filter((one) => one === promises.find(({ from, n }) => from === one.from && n === one.n));
  return [...new Set(firsts.map(({ n }) => n))].map((round) =>
    firsts.flatMap(({ n, accepted }) => (n === round && accepted !== null ? [accepted] : [])).sort((a, b) => b.n - a.n),
  );
}

const chosenTimes = ({ verdict }: Played) => [...new Set(verdict.chosen.map(({ value }) => value))];
const adopted = (game: Played, officer: Seat): boolean =>
  reportsTo(game, officer).some(([highest]) => highest?.value === chosenTimes(game).join());
const blames = ({ verdict }: Played, seat: Seat, rule: string): boolean =>
  verdict.outcome === 'broken' && verdict.blame.some((one) => one.by === seat && one.rule === rule);

/** What has to happen for each lesson to make its point. */
const IDEAS: Readonly<Record<string, (game: Played) => boolean>> = {
  'two-armies': (game) =>
    inbox(game, 'P1').length >= 2 &&
    inbox(game, 'P2').length >= 2 &&
    inbox(game, 'P2').length < sentBy(game, 'P1').length,
  'one-general': (game) => kinds(sentBy(game, 'A2'), 'reject').length > 0 && chosenTimes(game).join() === '07:00',
  'one-officer': (game) => game.verdict.knows['P1'] !== null && kinds(inbox(game, 'A3'), 'accept').length > 0,
  'one-after-another': (game) => adopted(game, 'P2') && game.verdict.knows['P2'] !== null,
  crossing: (game) =>
    kinds(inbox(game, 'P1'), 'reject').length > 0 &&
    // Officer 2 is free to pick any time, so a student in that seat may happen to pick officer 1's.
    reportsTo(game, 'P1').some(
      (pairs) => new Set(pairs.map((one) => (game.seat === 'P2' ? one.n : one.value))).size > 1,
    ) &&
    adopted(game, 'P1'),
  'stubborn-officer': (game) => blames(game, 'P1', 'O4'),
  'no-general-knows': ({ verdict, play }) => {
    const asked = play.events.find(({ type }) => type === 'chose')?.seq ?? 0;
    const unaware = (['A1', 'A2', 'A3'] as const).every((seat) => (verdict.told[seat]?.seq ?? Infinity) > asked);
    return unaware && (verdict.chosen[0]?.seq ?? Infinity) < asked;
  },
  retry: (game) => adopted(game, 'P1') && viewOf(game.play, 'P1').proposer.prepared.size > 1,
  vanished: (game) => game.play.state.referee.messages.down.has('P1') && adopted(game, 'P2'),
  overtaken: (game) =>
    viewOf(game.play, 'A1').notebook.accepted?.n === 1 && game.verdict.chosen.every(({ n }) => n !== 1),
  'ghost-letter': (game) => {
    const promises = kinds(inbox(game, 'P1'), 'promise');
    const ghost = promises.findIndex((letter) => letter.from === 'A2' && 'n' in letter && letter.n === 1);
    return promises.slice(0, ghost).some((letter) => 'n' in letter && letter.n > 1) && adopted(game, 'P1');
  },
  'sleeping-officer': (game) =>
    sentBy(game, 'A2').some((letter) => letter.kind === 'reject' && letter.n === 1) &&
    chosenTimes(game).join() === '07:00',
  duel: (game) =>
    game.verdict.outcome === 'undecided' &&
    (['P1', 'P2'] as const).every((officer) => kinds(inbox(game, officer), 'reject').length >= 2),
  'lost-notebook': ({ verdict }) =>
    verdict.outcome === 'broken' && verdict.violations.some(({ by, rule }) => by === 'A2' && rule === 'G10'),
  'five-armies': (game) =>
    reportsTo(game, 'P2').some((pairs) =>
      pairs
        .map(({ n }) => n)
        .join()
        .endsWith('2,1,1'),
    ) && chosenTimes(game).join() === '10:00',
  'all-at-once': (game) => adopted(game, 'P2') && adopted(game, 'P3'),
  saboteur: (game) => blames(game, 'P3', 'O3'),
  'same-raid': (game) => {
    const back = game.play.events.find(({ type }) => type === 'recovered')?.seq ?? 0;
    const reports = reportsTo(game, 'P2').flat();
    return (
      viewOf(game.play, 'A1').notebook.accepted?.n === 1 &&
      reports.every(({ n }) => n !== 1) &&
      game.verdict.chosen[0].seq < back
    );
  },
  'all-or-none': (game) => {
    const yeses = [...viewOf(game.play, 'P1').received.values()].filter(({ letter }) => letter.kind === 'yes');
    const arrivals = yeses.reduce((sum, one) => sum + one.arrivals, 0);
    const voters = new Set(yeses.map(({ letter }) => letter.from));
    return arrivals >= 3 && voters.size === 2 && sentBy(game, 'A3')[0]?.kind === 'no';
  },
  'yes-is-a-promise': (game) =>
    kinds(inbox(game, 'A2'), 'commit').every((letter) => 're' in letter) && game.verdict.outcome === 'committed',
  'the-notebook': ({ play, verdict: { decided } }) => {
    const raid = play.events.find(({ type }) => type === 'crashed')?.seq ?? 0;
    return decided.A1.seq < raid && raid < decided.A2.seq && raid < decided.A3.seq;
  },
  'one-raid': (game) =>
    kinds(inbox(game, 'A2'), 'unsure').length > 0 &&
    game.verdict.decided.A1.value === 'commit' &&
    game.verdict.inDoubt.join() === 'A2,A3',
};

/** Everything that is wrong with a game in which the student broke no rule. */
function faultsIn(lesson: Lesson, game: Played): readonly string[] {
  const { play, verdict, seat, repeats } = game;
  const answers = 'scene' in lesson ? markScene(protocolOf(lesson), play, seat) : [];
  const { goals } = lessonResultOf(protocolOf(lesson), lesson, seat, verdict, play, answers);
  const { orders: ordered = new Map() } = play.state.referee as { orders?: Map<number, { value: unknown }> };
  const held = [...ordered.values()].some(({ value }) => value === null);
  const wins = verdict.outcome !== 'consensus' || held || verdict.battle.outcome === 'victory';
  return [
    ...(play.state.at < FOR_EVER ? [] : ['the game does not end']),
    ...(IDEAS[lesson.id]?.(game) === true ? [] : ['the idea does not occur']),
    ...(isAsExpected(protocolOf(lesson), lesson.expect, verdict) ? [] : ['the closing story is not true of this game']),
    ...(repeats.length === 0 ? [] : ['a prompt repeats']),
    ...(goals.every(Boolean) && answers.every((mark) => mark === 'right') ? [] : ['a mark is lost']),
    ...(wins ? [] : ['a time is chosen, and the battle is not won']),
  ];
}

/** The faults over all seeds and speeds, each with the first game in which it occurs. */
function faultsOf(lesson: Lesson, seat: Seat, seeds: readonly number[]): Readonly<Record<string, string>> {
  const faults: Record<string, string> = {};
  for (const seed of seeds) {
    for (const [speed, delays] of SPEEDS.entries()) {
      // Homework is the same lesson without help.
      const played = seed % 3 === 0 ? examOf(lesson) : lesson;
      const game = playAs(played, [seat], seed, { whims: (seed * 5) % 9, delays });
      for (const fault of faultsIn(lesson, game)) faults[fault] ??= `seed ${seed}, speed ${speed}`;
    }
  }
  return faults;
}

const PLAYABLE = ALL_LESSONS.flatMap((lesson) =>
  lesson.seats.flatMap((seat) => (seat === 'red' ? [] : [[lesson.id, seat, lesson] as const])),
);

describe.each(PLAYABLE)('the lesson %s, played as %s', (_, seat, lesson) => {
  test('any correct play at any speed ends, shows what the lesson teaches and gets every mark', () => {
    expect(faultsOf(lesson, seat, SEEDS)).toEqual({});
  });

  test('a student who makes one mistake and then follows the prompts finishes too', () => {
    for (const seed of SEEDS) {
      const delays = SPEEDS[seed % SPEEDS.length] ?? SPEEDS[0];
      const { play, repeats } = playAs(lesson, [seat], seed, { whims: 0, mistakes: 1, delays });
      expect([play.state.at < FOR_EVER, repeats], `seed ${seed}`).toEqual([true, []]);
      expect(
        play.events.findLast(({ type }) => type === 'stepped'),
        `seed ${seed}`,
      ).toMatchObject({ step: lastStep(lesson) });
    }
  });

  test('unusual but harmless moves are never blocked, and the lesson still reaches its last step', () => {
    // The guided level would block a saboteur's own move.
    const guided: Lesson = 'saboteur' in lesson ? lesson : { ...lesson, level: 'guided' };
    for (const seed of SEEDS) {
      const { play } = playAs(guided, [seat], seed, { whims: 0, mistakes: 3, odd: true, delays: [0] });
      const last = play.events.findLast(({ type }) => type === 'stepped');
      expect([play.state.at < FOR_EVER, last], `seed ${seed}`).toMatchObject([true, { step: lastStep(lesson) }]);
    }
  });

  test('a question that is not about the student’s own game never comes between two of their moves', () => {
    for (const seed of SEEDS) {
      const { play } = playAs(lesson, [seat], seed, { whims: 0, delays: SPEEDS[seed % SPEEDS.length] ?? SPEEDS[0] });
      const start = startOfPlay(play);
      const moves = play.events.filter((event) => event.seq > start && moverIn(event) === seat).map(({ seq }) => seq);
      const interruptions = play.events.filter(
        (event) =>
          event.type === 'cued' &&
          event.cue.task === 'ask' &&
          !isAboutOwnGame(PROTOCOLS, event.cue.topic ?? '') &&
          moves.some((seq) => seq < event.seq) &&
          moves.some((seq) => seq > event.seq),
      );
      expect([moves.length > 0, interruptions], `seed ${seed}`).toEqual([true, []]);
    }
  });

  test('a student who plays at once never waits more than about three seconds for something to happen', () => {
    const waits = SEEDS.map((seed) => playAs(lesson, [seat], seed, { whims: 0, delays: [0] }).longestWait);
    expect(Math.max(...waits)).toBeLessThanOrEqual(3200);
  });
});

const moverIn = (event: GameEvent) => (event.type === 'sent' ? event.letter.from : 'by' in event ? event.by : null);

const lastStep = (lesson: Lesson) =>
  'scene' in lesson ? (lesson.scene.prologue?.length ?? 0) + lesson.scene.steps.length - 1 : -1;

test.each(ALL_LESSONS.filter(({ seats }) => !seats.includes('red')))(
  'the lesson $id runs to its end when people play every seat',
  (lesson) => {
    for (const seed of SEEDS) {
      const style = { whims: seed % 4, mistakes: seed % 2, delays: SPEEDS[3] };
      const { play } = playAs(lesson, seatsIn(lesson), seed, style);
      expect(play.state.at, `seed ${seed}`).toBeLessThan(FOR_EVER);
    }
  },
);

describe('two-phase commit', () => {
  const write = (state: string) => ({ type: 'write', entry: { state } });
  const lessonWith = (id: string) => ALL_LESSONS.find((lesson) => lesson.id === id) as Lesson;

  test.each([
    ['all-or-none', 'T1', write('committed'), { A1: 'commit', A2: 'commit', A3: 'abort' }],
    ['yes-is-a-promise', 'T3', write('aborted'), { A1: 'commit', A2: 'abort', A3: 'commit' }],
    ['the-notebook', 'T4', { type: 'send', kind: 'abort', to: ['A1', 'A2', 'A3'] }, { A1: 'commit', A2: 'abort' }],
    ['one-raid', 'T3', write('aborted'), { A1: 'commit', A2: 'abort' }],
  ])('%s: the tempting mistake breaks %s and splits the armies', (id, rule, mistake, armies) => {
    const lesson = lessonWith(id);
    const seat = lesson.seats[0] as Seat;
    for (const delays of SPEEDS) {
      const instead = (view: PlayerView) => (view.cue?.open === true ? mistake : undefined);
      const { play, verdict } = playAs(lesson, [seat], 1, { whims: 0, delays, instead });
      expect(verdict).toMatchObject({ outcome: 'broken', violations: [{ by: seat, rule }] });
      for (const [general, value] of Object.entries(armies)) expect(verdict.decided[general]).toMatchObject({ value });
      expect(
        lessonResultOf(protocolOf(lesson), lesson, seat, verdict, play, markScene(protocolOf(lesson), play, seat))
          .goals,
      ).toEqual([false, false, false, true]);
    }
  });

  test.each(['yes-is-a-promise', 'one-raid'])(
    '%s: a general who attacks on a guess misses the goal of deciding correctly',
    (id) => {
      const lesson = lessonWith(id);
      const instead = (view: PlayerView) => (view.cue?.open === true ? write('committed') : undefined);
      const { play, verdict } = playAs(lesson, ['A2'], 1, { whims: 0, delays: [0], instead });
      expect(verdict.violations).toMatchObject([{ by: 'A2', rule: 'T2' }]);
      expect(
        lessonResultOf(
          protocolOf(lesson),
          lesson,
          'A2',
          verdict,
          play,
          markScene(protocolOf(lesson), play, 'A2'),
        ).goals.slice(1, 3),
      ).toEqual([false, false]);
    },
  );

  test.each(['yes-is-a-promise', 'one-raid'])(
    '%s: a general who votes no breaks no rule and finishes the lesson, but misses two of its goals',
    (id) => {
      const lesson = lessonWith(id);
      const instead = (_: PlayerView, prompt: PlayerCommand) =>
        prompt.reply?.kind === 'yes' ? { ...prompt, entry: { state: 'aborted' }, reply: { kind: 'no' } } : undefined;
      const { play, verdict } = playAs(lesson, ['A2'], 1, { whims: 0, delays: [0], instead });
      expect([
        play.state.at < FOR_EVER,
        verdict.violations,
        isAsExpected(protocolOf(lesson), lesson.expect, verdict),
      ]).toEqual([true, [], false]);
      expect(
        lessonResultOf(protocolOf(lesson), lesson, 'A2', verdict, play, markScene(protocolOf(lesson), play, 'A2'))
          .goals,
      ).toEqual([false, true, false, true]);
    },
  );
});

test('lost-notebook: a student who reports the erased vote from memory reaches every goal, though agreement breaks', () => {
  const [lesson] = LADDER.filter(({ id }) => id === 'lost-notebook') as [Lesson];
  const { play, verdict } = playLesson(lesson, 1, {
    person: 'A2',
    first: (game, _, now) => {
      const [request] = unansweredRequests(viewOf(game, 'A2'));
      if (request?.kind !== 'prepare') return false;
      const reply = { kind: 'promise', accepted: { n: 1, value: '06:00' } } as const;
      const entry = { promised: request.n, accepted: reply.accepted };
      return act(game, { type: 'answer', re: request.id, entry, reply }, { role: 'player', seat: 'A2' }, now) === null;
    },
  });
  expect(verdict.violations.filter(({ by }) => by === 'A2')).toMatchObject([{ rule: 'G10', world: true }]);
  expect(isAsExpected(protocolOf(lesson), lesson.expect, verdict)).toBe(true);
  expect(
    lessonResultOf(protocolOf(lesson), lesson, 'A2', verdict, play, markScene(protocolOf(lesson), play, 'A2')).goals,
  ).toEqual([true, true, true]);
});

test('lost-notebook: the lesson still ends as described when a wiped notebook also loses a higher promise', () => {
  const [lesson] = LADDER.filter(({ id }) => id === 'lost-notebook') as [Lesson];
  const game = playAs(lesson, ['A2'], 73, { whims: 5, delays: [0] });
  expect(game.verdict.violations).toContainEqual(expect.objectContaining({ by: 'A3', rule: 'G1', world: true }));
  expect(faultsIn(lesson, game)).toEqual([]);
});

test('the red-army lesson ends within a minute and keeps agreement, whatever the red army does', () => {
  const [lesson] = LADDER.filter(({ seats }) => seats.includes('red')) as [Lesson];
  for (const seed of SEEDS) {
    const chance = prngOf(seed);
    const { play, verdict } = playLesson(lesson, seed, {
      until: FOR_EVER,
      first: (game, _, now) => {
        const messenger = chance.chance((seed % 6) / 6)
          ? chance.pickFrom([...game.state.messengers.values()])
          : undefined;
        if (messenger === undefined) return false;
        const { letter, copy } = messenger;
        const type = chance.pick(['capture', 'capture', 'hold', 'release', 'copy']);
        return act(game, { type, letter, copy }, { role: 'red' }, now) === null;
      },
    });
    expect(play.state.at, `seed ${seed}`).toBeLessThan(61_000);
    expect([verdict.violations, verdict.chosen.length > 0 || play.state.at >= 60_000]).toEqual([[], true]);
  }
});

describe('the checks in this file detect the known faults of release 0.2.0’s scripted lessons', () => {
  const released = (id: string): Lesson => {
    const read = parseLesson(readFileSync(path.join(import.meta.dirname, 'version-1', `${id}.json`), 'utf8'));
    if (!read.ok) throw new Error(`${id} is no longer a valid lesson`);
    return read.lesson;
  };

  test('one-after-another repeats a prompt that the student has already followed', () => {
    const lesson = released('one-after-another');
    const seeds = Array.from({ length: 20 }, (_, i) => i + 1);
    expect(seeds.some((seed) => 'a prompt repeats' in faultsOf(lesson, 'P2', [seed]))).toBe(true);
  });

  test('lost-notebook fails to show a lost notebook, and costs a mark, if the student is slow', () => {
    const lesson = released('lost-notebook');
    const faults = (delays: Style['delays']) => faultsIn(lesson, playAs(lesson, ['A2'], 1, { whims: 0, delays }));
    expect(faults([60_000])).toEqual(expect.arrayContaining(['the idea does not occur', 'a mark is lost']));
    expect(faults([0])).not.toContain('a mark is lost');
  });
});
