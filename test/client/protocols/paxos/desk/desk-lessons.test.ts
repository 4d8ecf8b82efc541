/** Every lesson can be played to its verdict on the board alone. The real host plays the bots and gives the cues. */
import { cleanup } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import { m } from '#messages';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { scriptedCommand } from '#client/protocols/paxos/lessons/scripts/script.ts';
import type { Lesson } from '#shared/learning/lessons/lesson.ts';
import { cuedQuestion } from '#shared/learning/lessons/scene-questions.ts';
import { generalBot } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import { promptedMove } from '#shared/protocols/paxos/play/scene/moves.ts';
import { nextMove, unansweredLetters } from '#shared/protocols/two-phase-commit/help.ts';
import { moveForCue } from '#shared/protocols/two-phase-commit/scenes.ts';
import { ALL_LESSONS } from '../../../../support/built-in-lessons.ts';
import { scriptLesson } from '../../../../support/script-lesson.ts';
import { isLong } from '../../../../support/seeds.ts';
import { canTap, page, prompt, showMe, shown, stamps, tap, warning } from '../../../support/desk.ts';
import { soloLesson, type SoloLesson } from '../../../support/solo-lesson.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';

afterEach(() => {
  cleanup();
  localStorage.clear();
  progress.clear();
});

/** More moves than any lesson asks of one seat. */
const MAX_MOVES = 30;

const pair = ({ n, value }) => `#${n} ${value}`;

/** The taps that make a move of Paxos. */
function paxosTaps(move, { received, notebook, header }): readonly (string | RegExp)[] {
  if (canTap(m.desk_scripted())) return [m.desk_scripted()];
  switch (move.type) {
    case 'prepare':
      return [...(canTap('Ask again') ? ['Ask again'] : []), `Ask with #${move.n}`];
    case 'accept':
      return [new RegExp(`^Propose ${move.value}( with #${move.n})?$`)];
    case 'claim':
      return [new RegExp(`^Announce ${move.value}|${move.value} is chosen`)];
    case 'announce':
      return [header.letters === 'announcements' ? `we attack at ${move.value}` : `Announce ${move.value}`];
    case 'order':
      return [move.value === null ? 'Stay in camp' : `Attack at ${move.value}`];
    default: {
      const { letter } = received.get(move.re);
      if (move.reply.kind === 'reject') return ['Refuse'];
      const raise = letter.n > notebook.promised ? [`Write #${letter.n} as promised`] : [];
      if (letter.kind === 'accept') return [...raise, `Write ${pair(letter)} as accepted`, 'Accept'];
      return [...raise, ...(move.reply.accepted === null ? [] : [`Report ${pair(move.reply.accepted)}`]), 'Promise'];
    }
  }
}

function commitTaps(move): readonly (string | RegExp)[] {
  const kind = move.kind ?? move.reply?.kind;
  return [
    ...(move.entry ? [`Write “${move.entry.state}”`] : []),
    ...(kind ? [new RegExp(`^${kind}(?!.*, from)`)] : []),
  ];
}

/** The move that the lesson wants now. An officer with orders to break a rule proposes its own time. */
function moveDue(lesson: Lesson, game: SoloLesson) {
  const view = game.view();
  if (lesson.protocol !== undefined) {
    return unansweredLetters(view).length > 0 ? nextMove(view, view.at) : view.cue && moveForCue(view, view.cue.task);
  }
  if (lesson.scene === undefined) {
    const { part } = game.model().view.you;
    return scriptedCommand(part, view) ?? (view.seat.startsWith('A') ? generalBot(view) : null);
  }
  const move = promptedMove(view);
  const breaks = move?.type === 'accept' && lesson.goals.some(({ kind }) => kind === 'break');
  return breaks ? { ...move, value: view.header.wish } : move;
}

/** Answers a question if one is on screen: a scene's correctly, and a version-1 lesson's with "no". */
async function answered(game: SoloLesson): Promise<boolean> {
  const key = cuedQuestion(protocolIn(PROTOCOLS, game.view().header), game.view())?.key;
  if (key !== undefined) await expect.poll(() => document.querySelector('[data-option]')).not.toBeNull();
  const option = document.querySelector<HTMLElement>(`[data-option="${key}"]`) ?? (canTap('no') ? 'no' : null);
  if (option === null) return false;
  await tap(option);
  await game.wait();
  await tap(m.lesson_ask_go_on());
  return true;
}

/** Plays until the game is over, and returns the rules that the player has broken. */
async function finish(lesson: Lesson, game: SoloLesson, make: (move) => Promise<void>): Promise<readonly string[]> {
  const { seat } = game.view();
  for (let i = 0; i < MAX_MOVES && game.model().view.phase === 'playing'; i += 1) {
    if (!(await answered(game))) {
      if (prompt() === m.desk_letter_waits()) await tap(/, from /);
      const move = moveDue(lesson, game);
      if (move !== null) await make(move);
      else if (canTap(m.lesson_dawn())) await tap(m.lesson_dawn());
      expect(warning(), JSON.stringify(move)).toBe('');
    }
    await game.wait();
  }
  expect(game.model().view.phase, `${prompt()} ${stamps().join()}`).toBe('over');
  const { violations } = game.model().verdict.verdict;
  return violations
    .filter(({ by, root, world }) => by === seat && root !== false && world !== true)
    .map(({ rule }) => rule);
}

const seatsIn = (lessons: readonly Lesson[]) =>
  lessons.flatMap((lesson) =>
    lesson.seats.filter((seat) => seat !== 'red').map((seat) => [lesson.id, seat, lesson] as const),
  );
const toBreak = ({ goals }: Lesson) => goals.flatMap((goal) => (goal.kind === 'break' ? [goal.rule] : []));
const byTaps = (lesson: Lesson, game: SoloLesson) =>
  finish(lesson, game, (move) =>
    tap(...(lesson.protocol === undefined ? paxosTaps(move, game.view()) : commitTaps(move))),
  );

test.each(seatsIn(ALL_LESSONS))(
  'the lesson %s can be finished by tapping in seat %s, with all its goals reached',
  async (id, seat, lesson) => {
    expect(await byTaps(lesson, await soloLesson(id, seat))).toEqual(toBreak(lesson));
    await expect.poll(page).toContain('All goals reached');
    expect(document.querySelector('header.won')).not.toBeNull();
    expect(page()).not.toMatch(/defeat|stalemate/i);
  },
);

test.each(seatsIn([scriptLesson('one-after-another'), scriptLesson('lost-notebook')]))(
  'version 1 of the lesson %s can be finished by tapping in seat %s',
  async (_, seat, lesson) => {
    expect(await byTaps(lesson, await soloLesson(lesson, seat))).toEqual(toBreak(lesson));
  },
);

const SAMPLE = [
  'crossing P1',
  'crossing A2',
  'retry P1',
  'ghost-letter P1',
  'five-armies P2',
  'all-or-none P1',
  'one-raid A2',
];

const HONEST = seatsIn(ALL_LESSONS.filter((lesson) => toBreak(lesson).length === 0));

test.each(HONEST.filter(([id, seat]) => isLong || SAMPLE.includes(`${id} ${seat}`)))(
  'following “Show me” finishes the lesson %s in seat %s without breaking a rule',
  async (id, seat, lesson) => {
    const game = await soloLesson(id, seat, { level: 'guided' });
    const broken = await finish(lesson, game, async (move) => {
      // Two-phase commit shows neither its opening move nor a lesson's own decision, and two armies have no right move.
      const isOwn = lesson.protocol !== undefined && (move.kind === 'prepare' || game.view().cue?.open === true);
      if (isOwn) return tap(...commitTaps(move));
      if (lesson.letters === 'announcements') return tap(...paxosTaps(move, game.view()));
      await showMe();
      const { count } = game.view();
      await tap(...shown());
      await expect.poll(() => game.view().count).toBeGreaterThan(count);
    });
    expect(broken).toEqual([]);
  },
);
