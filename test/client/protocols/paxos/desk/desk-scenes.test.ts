/** A player's desk while a scene runs. The real host plays the bots and gives the cues. */
import { cleanup, screen, within } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { lessons } from '#shared/protocols/paxos/lessons/lessons.ts';
import { m } from '#messages';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { lessonMistakesIn } from '#client/learning/lessons/choices.ts';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { promptedMove } from '#shared/protocols/paxos/play/scene/moves.ts';
import { cuedQuestion } from '#shared/learning/lessons/scene-questions.ts';
import {
  canTap,
  fill,
  notebook,
  page,
  prompt,
  showMe,
  shown,
  stamps,
  tap,
  warning,
  writeFreely,
} from '../../../support/desk.ts';
import { builtIn } from '../../../support/lessons.ts';
import { quiet, soloLesson, type SoloLesson } from '../../../support/solo-lesson.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';

beforeEach(() => {
  localStorage.clear();
  progress.clear();
  language.choose('en');
});
afterEach(cleanup);

const options = () => [...document.querySelectorAll<HTMLElement>('[data-option]')];

async function send(game: SoloLesson, ...taps: Parameters<typeof tap>): Promise<void> {
  await tap(...taps);
  await game.wait();
}

/** Makes the right moves and gives the right answers, without the page, until the scene cues this task. */
async function skipTo(game: SoloLesson, task: string): Promise<void> {
  for (let view = game.view(); view.cue?.task !== task; view = game.view()) {
    const option = cuedQuestion(protocolIn(PROTOCOLS, view.header), view)?.key;
    const command =
      option === undefined ? promptedMove(view) : ({ type: 'choose', step: view.cue?.step ?? 0, option } as const);
    if (command === null) throw new Error(`the scene never asked for ${task}`);
    expect(await game.model().act(command)).toBeNull();
    await game.wait();
  }
}

async function answer(game: SoloLesson, right: boolean): Promise<void> {
  const { key } = cuedQuestion(protocolIn(PROTOCOLS, game.view().header), game.view());
  await send(
    game,
    options().find(({ dataset }) => (dataset['option'] === key) === right),
  );
}

describe('prompts in a scripted lesson', () => {
  test('follow the script, which picks the recipients, and give officer 1 ballot 3 next when there are two officers', async () => {
    const game = await soloLesson('crossing', 'P1');
    expect(prompt()).toBe(m.officer_advice_prepare({ n: 1 }));
    await send(game, 'Ask with #1');
    expect(prompt()).toBe(m.officer_advice_accept({ n: 1, time: '06:00' }));
    await send(game, 'Propose 06:00');
    expect(game.view().sent.map(({ to }) => to)).toEqual(['A1', 'A2', 'A3', 'A1', 'A2']);
    expect(prompt()).toContain(m.officer_advice_again({ n: 3 }));
    await send(game, 'Ask with #3');
    expect(game.view().proposer.highest).toBe(3);
  });

  test('advance to announcing once officer 2 has proposed the reported time and proved it chosen under #2', async () => {
    const game = await soloLesson('one-after-another', 'P2');
    await send(game, 'Ask with #2');
    expect(prompt()).toContain(m.table_what_now());
    await send(game, 'Propose 06:00');
    await send(game, '06:00 is chosen');
    expect(game.view().claims).toEqual([{ n: 2, value: '06:00' }]);
    expect(prompt()).toContain(m.officer_advice_announce({ time: '06:00' }));
  });

  test('warn before an officer sends a ballot number that belongs to another officer', async () => {
    const game = await soloLesson('overtaken', 'P2');
    await writeFreely();
    await fill({ Number: '3' });
    await tap(m.free_send());
    expect([warning(), game.view().sent]).toEqual([expect.stringContaining('Number 3 is another officer’s,'), []]);
  });

  test('explain why the officer must ask again after a correct prepare that wasn’t enough', async () => {
    const game = await soloLesson('retry', 'P1');
    await send(game, 'Ask with #1');
    expect(page()).toContain(m.lesson_again_used({ n: 1 }));
    expect(page()).not.toContain('Correct:');
  });

  test('ask a general to return to a letter that they left without a reply', async () => {
    await soloLesson('one-general', 'A2');
    await tap('More', 'No reply');
    expect(prompt()).toContain(m.desk_letter_aside());
    await tap(/^prepare #1, from/);
    expect(canTap('Promise')).toBe(true);
  });

  test('at the exam level name no number or time to send, and offer no help', async () => {
    const game = await soloLesson('vanished', 'P2', { level: 'exam' });
    expect([prompt(), canTap(m.help_button())]).toEqual([m.table_first_letter(), false]);
    await skipTo(game, 'accept');
    expect([prompt(), canTap(m.help_button())]).toEqual([m.decide_accept({ n: 2 }), false]);
  });
});

describe('a decision that a lesson leaves to the player', () => {
  async function atDecision() {
    const game = await soloLesson('crossing', 'P1');
    while (game.view().proposer.highest < 3) {
      await game.model().act(promptedMove(game.view()));
      await game.wait();
    }
    const { header } = game.view();
    return { game, slips: () => lessonMistakesIn(lessons, builtIn('crossing').decisions, header.id).length };
  }

  test('is asked without its answer, and praised until the next letter if it is right at the first try', async () => {
    const { game, slips } = await atDecision();
    expect(prompt()).toBe(m.decide_accept({ n: 3 }));
    await tap('Propose 07:00');
    await quiet();
    expect([slips(), page()]).toEqual([0, expect.stringContaining(m.right_accept({ n: 2, value: '07:00' }))]);
    await game.wait();
    expect(page()).not.toContain('Correct:');
  });

  test('counts as wrong after a blocked try', async () => {
    const { game, slips } = await atDecision();
    await send(game, 'Propose 06:00', 'Propose 07:00');
    expect([slips(), game.view().proposer.accepts.has(3)]).toEqual([1, true]);
    expect(page()).not.toContain('Correct:');
  });

  test('counts as wrong if the player used “Show me”', async () => {
    const { game, slips } = await atDecision();
    await showMe();
    await send(game, ...shown());
    expect([slips(), game.view().proposer.accepts.has(3)]).toEqual([1, true]);
  });
});

describe('a question', () => {
  test('survives a reload, and isn’t asked again once it is answered', async () => {
    const game = await soloLesson('retry', 'P1');
    await skipTo(game, 'ask');
    const asked = screen.getByRole('dialog').textContent;
    await game.reload();
    expect(screen.getByRole('dialog').textContent).toBe(asked);
    await tap(options()[0] as HTMLElement);
    await quiet();
    await game.reload();
    expect([options(), game.view().cue?.task]).toEqual([[], 'accept']);
  });

  test('about the player’s own game comes before the result, which would give its answer away', async () => {
    const own = builtIn('one-officer');
    const steps = [...own.scene.steps.slice(0, -1), { do: 'ask', topic: 'is-chosen' }];
    const game = await soloLesson({ ...own, id: 'mine', scene: { ...own.scene, steps } }, 'P1');
    await skipTo(game, 'ask');
    await answer(game, true);
    expect(game.model().view?.phase).toBe('over');
    expect(within(screen.getByRole('dialog')).getByRole('status').textContent).toMatch(/^Correct/);
    expect(screen.queryByRole('button', { name: 'Play again' })).toBeNull();
    await tap('Continue');
    await tap(await screen.findByRole('button', { name: /^Skip/ }));
    expect(await screen.findByRole('button', { name: 'Play again' })).toBeTruthy();
  });
});

describe('a lesson’s closing question', () => {
  /** Orders the attack, and skips the film that follows it. */
  async function attacked(): Promise<SoloLesson> {
    const game = await soloLesson('one-general', 'A2');
    for (const n of [1, 2]) await send(game, `Write #${n} as promised`, 'Promise');
    await send(game, 'Refuse');
    await send(game, 'Write #2 07:00 as accepted', 'Accept');
    await send(game, 'Attack at 07:00');
    await expect.poll(options).not.toEqual([]);
    expect(screen.queryByRole('dialog')).toBeNull();
    if (canTap(/^Skip/)) await tap(/^Skip/);
    return game;
  }

  test('follows the attack’s result, and comes before the key points and “Play again”', async () => {
    await attacked();
    const [headline, question] = screen.getAllByRole('heading', { level: 2 });
    expect(headline.textContent).toContain('07:00');
    expect(question.closest('.closing').contains(options()[0])).toBe(true);
    expect(page()).not.toContain(m.lesson_take());
    expect([canTap('Play again'), progress.isDone('one-general')]).toEqual([false, false]);
  });

  test('survives a reload', async () => {
    const game = await attacked();
    const asked = options().map(({ textContent }) => textContent);
    await game.reload();
    await expect.poll(() => options().map(({ textContent }) => textContent)).toEqual(asked);
  });

  test.each([
    [true, () => 'You answer the questions correctly'],
    [false, m.goal_answer_missed],
  ])('keeps its explanation up as the game ends, and counts for the goal (right: %s)', async (right, words) => {
    const game = await attacked();
    await answer(game, right);
    expect([game.model().view?.phase, options().length > 0]).toEqual(['over', true]);
    await tap('Continue');
    expect(page()).toContain(words());
    expect(page()).toContain(m.lesson_take());
  });
});

describe('a player’s screen shows a notice of', () => {
  test('rain that has erased the notebook, until the general’s next move', async () => {
    const game = await soloLesson('lost-notebook', 'A2');
    const RAIN = 'Rain has soaked your notebook.';
    const answer = async (): Promise<void> => {
      expect(await game.model().act(promptedMove(game.view()) ?? { type: 'order', value: null })).toBeNull();
      await game.wait();
    };
    expect(page()).not.toContain(RAIN);
    await answer();
    expect(prompt()).toContain(RAIN);
    expect(notebook()).not.toContain('#1');
    expect(prompt()).toContain('Reply from what’s in the notebook now.');
    await answer();
    expect(page()).not.toContain(RAIN);
  });

  test('a raid, and offers the raided officer no moves', async () => {
    const steps = [
      { do: 'raid', on: 'P1' },
      { do: 'ask', topic: 'chosen' },
      { do: 'recover', on: 'P1' },
    ];
    await soloLesson('one-officer', 'P1', { scene: { officers: ['P1'], steps } });
    expect(page()).toContain('The red army has raided your camp');
    expect(stamps()).toEqual([]);
  });
});
