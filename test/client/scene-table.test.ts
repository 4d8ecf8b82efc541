/** A player's table while a scene runs. The real host plays the bots and gives the cues. */
import { cleanup, fireEvent, screen, within } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { language } from '../../client/i18n/language.svelte.ts';
import { progress } from '../../client/lessons/progress.svelte.ts';
import { moveAsked } from '../../shared/paxos/play/scene/moves.ts';
import { questionAt } from '../../shared/lessons/scene-questions.ts';
import { button, compose, field, kind, openAll, press, seal, type, voice } from './support/player-table.ts';
import { quiet, soloLesson, type SoloLesson } from './support/solo-lesson.ts';

beforeEach(() => {
  localStorage.clear();
  progress.clear();
  language.choose('en');
});
afterEach(cleanup);

const page = () => document.body.textContent;
const options = () => [...document.querySelectorAll<HTMLElement>('[data-option]')];
const sealed = () => screen.queryAllByRole('button', { name: /^Open the letter/ });
const onePress = () => screen.queryByRole('button', { name: /^Announce \d\d:\d\d and attack$/ });
const addressees = () =>
  within(compose())
    .getAllByRole('checkbox', { checked: true })
    .map((box) => box.getAttribute('aria-label'));

async function send(game: SoloLesson): Promise<void> {
  await seal();
  await game.wait();
}

async function claim(game: SoloLesson, n: string): Promise<void> {
  await type('Number', n);
  await type('Attack time', '06:00');
  for (const box of screen.getAllByRole<HTMLInputElement>('checkbox', { name: new RegExp(`: accepted #${n}`) })) {
    if (!box.checked) await press(box);
  }
  await send(game);
}

/** Makes the right moves and gives the right answers, without the page, until the scene cues this task. */
async function skipTo(game: SoloLesson, task: string): Promise<void> {
  for (let view = game.view(); view.cue?.task !== task; view = game.view()) {
    const option = questionAt(view)?.key;
    const command =
      option === undefined ? moveAsked(view) : ({ type: 'choose', step: view.cue?.step ?? 0, option } as const);
    if (command === null) throw new Error(`the scene never asked for ${task}`);
    expect(await game.model().act(command)).toBeNull();
    await game.wait();
  }
}

describe('prompts', () => {
  test('follow the cue and agree with the form, and number 3 is officer 1’s own in a scene of two', async () => {
    const game = await soloLesson('crossing', 'P1');
    expect([voice(), field('Number').value]).toEqual(['Ask all the generals to promise number 1.', '1']);
    expect(addressees()).toHaveLength(3);
    await send(game);

    expect(voice()).toBe('Ask the generals to accept 06:00 under number 1.');
    expect([field('Number').value, addressees()]).toEqual(['1', ['general 1', 'general 2']]);
    await press(button('Write it for me'));
    expect([field('Attack time').value, addressees()]).toEqual(['06:00', ['general 1', 'general 2']]);
    await send(game);

    expect(voice()).toMatch(/Ask all the generals to promise number 3\.$/);
    expect([field('Number').value, addressees().length]).toEqual(['3', 3]);
    const WARNING = 'Another officer might use this number too.';
    await type('Number', '4');
    expect(page()).toContain(WARNING);
    await type('Number', '3');
    expect(page()).not.toContain(WARNING);
    await send(game);
    expect(game.view().proposer.highest).toBe(3);
  });

  test('move on when officer 2 proposes the reported time again and claims it under number 2', async () => {
    const game = await soloLesson('one-after-another', 'P2');
    await send(game);
    expect(voice()).toBe('What will you do next?');
    await kind('accept');
    await type('Attack time', '06:00');
    await send(game);
    await kind('claim');
    await claim(game, '2');
    expect(game.view().claims).toEqual([{ n: 2, value: '06:00' }]);
    expect(voice()).toBe('Your letters prove that 06:00 is chosen');
  });

  test('warn before another officer’s number goes out', async () => {
    const game = await soloLesson('overtaken', 'P2');
    await type('Number', '3');
    await seal();
    expect(page()).toContain('Number 3 is another officer’s.');
    expect(game.view().sent).toEqual([]);
  });

  test('say why they ask again after a correct move that wasn’t enough', async () => {
    const game = await soloLesson('retry', 'P1');
    await type('Number', '1');
    await send(game);
    expect(page()).toContain('Sending number 1 again breaks no rule');
    expect(page()).not.toContain('Correct:');
  });

  test('want a letter from each general of a majority as proof of a claim', async () => {
    const game = await soloLesson('one-officer', 'P1');
    await skipTo(game, 'claim');
    await openAll();
    await press(screen.getByRole('checkbox', { name: /general 2: accepted #1/ }));
    await seal();
    expect([page().includes('That isn’t proof yet.'), game.view().claims]).toEqual([true, []]);
    await claim(game, '1');
    expect(game.view().claims).toEqual([{ n: 1, value: '06:00' }]);
  });

  test('at the exam level name no number or time to send, and fill in neither', async () => {
    const game = await soloLesson('vanished', 'P2', { level: 'exam' });
    const help = () => screen.queryByRole('button', { name: /^(Hint|Write it for me)$/ });
    expect([voice(), field('Number').value, help()]).toEqual(['Ask the generals for a promise', '', null]);
    await skipTo(game, 'accept');
    expect([voice(), field('Attack time').value, help()]).toEqual([
      'Which time will you propose under number 2?',
      '',
      null,
    ]);
  });
});

describe('a question', () => {
  test('survives a reload, and isn’t asked again once it is answered', async () => {
    const game = await soloLesson('retry', 'P1');
    await skipTo(game, 'ask');
    const asked = screen.getByRole('dialog').textContent;
    await game.reload();
    expect(screen.getByRole('dialog').textContent).toBe(asked);
    await press(options()[0] as HTMLElement);
    await quiet();
    await game.reload();
    expect([options(), game.view().cue?.task]).toEqual([[], 'accept']);
  });

  test('keeps its explanation up while the game ends behind it', async () => {
    const game = await soloLesson('vanished', 'P1');
    const key = questionAt(game.view())?.key;
    await press(options().find(({ dataset }) => dataset['option'] === key) as HTMLElement);
    await game.wait();
    expect(game.model().view?.phase).toBe('over');
    expect(within(screen.getByRole('dialog')).getByRole('status').textContent).toMatch(/^Correct/);
    expect(screen.queryByRole('button', { name: 'Play again' })).toBeNull();
    await press(button('Continue'));
    expect(await screen.findByRole('button', { name: 'Play again' })).toBeTruthy();
  });
});

describe('routine presses', () => {
  test('are skipped in a quick lesson, even for a newcomer', async () => {
    const game = await soloLesson('vanished', 'P2');
    await skipTo(game, 'announce');
    expect(sealed()).toEqual([]);
    await press(button('Announce 06:00 and attack'));
    await game.wait();
    expect(game.view()).toMatchObject({ claims: [{ n: 2, value: '06:00' }], order: '06:00', cue: { task: 'ask' } });
  });

  test('are made by hand in an early lesson, and fade once the player has made them', async () => {
    const first = await soloLesson('one-officer', 'P1');
    await send(first);
    expect(sealed()).not.toEqual([]);
    await openAll();
    await skipTo(first, 'claim');
    await openAll();
    expect(onePress()).toBeNull();
    await claim(first, '1');
    await skipTo(first, 'announce');
    for (const task of ['announce', 'order']) {
      expect([moveAsked(first.view())?.type, onePress()]).toEqual([task, null]);
      await fireEvent.input(screen.getByRole('textbox'), { target: { value: '06:00' } });
      await send(first);
    }
    expect(first.view().cue?.task).toBe('ask');
    cleanup();

    await skipTo(await soloLesson('one-officer', 'P1'), 'announce');
    expect(sealed()).toEqual([]);
    expect(onePress()).not.toBeNull();
  });
});

describe('the table shows', () => {
  test('rain, until the general’s next move', async () => {
    const game = await soloLesson('lost-notebook', 'A2');
    const RAIN = 'Rain has soaked your notebook.';
    const answer = async (): Promise<void> => {
      expect(await game.model().act(moveAsked(game.view()) ?? { type: 'order', value: null })).toBeNull();
      await game.wait();
    };
    expect(page()).not.toContain(RAIN);
    await answer();
    expect(page()).toContain(RAIN);
    expect(page()).toContain('Answer from what’s in the notebook now.');
    await answer();
    expect(page()).not.toContain(RAIN);
  });

  test('a raid, and offers the raided officer nothing to write', async () => {
    await soloLesson('vanished', 'P1');
    expect(page()).toContain('The red army has raided your camp');
    expect(screen.queryByRole('form', { name: 'Write a letter' })).toBeNull();
  });
});
