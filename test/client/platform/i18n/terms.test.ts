/** The textbook's terms, beside the story's or alone, and the line of pseudocode at the table and in the replay. */
import { cleanup, render, screen } from '../../support/render.ts';
import { tick } from 'svelte';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { pseudocode } from '#client/platform/browser/pseudocode.svelte.ts';
import { textbookWordings } from '#client/platform/i18n/catalogues.ts';
import { m } from '#messages';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { terms } from '#client/platform/i18n/terms.svelte.ts';
import { GLOSSARY_TERMS } from '#client/protocols/paxos/words/glossary.ts';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import HeaderBar from '#client/ui/parts/HeaderBar.svelte';
import { localized } from '#client/ui/words/lesson-texts.ts';
import { promptedMove } from '#shared/protocols/paxos/play/scene/moves.ts';
import { planHighlightAt } from '#client/protocols/paxos/words/plan-steps.ts';
import { builtIn } from '../../support/lessons.ts';
import { page, tap } from '../../support/desk.ts';
import { exampleSession } from '../../support/replays.ts';
import { quiet, soloLesson } from '../../support/solo-lesson.ts';

afterEach(() => {
  cleanup();
  progress.clear();
  language.choose('en');
  terms.choose(false);
  pseudocode.shown = false;
});

const toggle = () => screen.getByRole('button', { name: 'Textbook terms' });

describe('the switch to textbook terms', () => {
  test('rewrites messages and built-in lessons in both languages, and is remembered', async () => {
    render(HeaderBar);
    await tap(toggle());
    expect([toggle().getAttribute('aria-pressed'), localStorage.getItem('terms')]).toEqual(['true', 'textbook']);
    expect([m.seat_general({ army: 2 }), localized(builtIn('one-officer').title)]).toEqual([
      'acceptor 2',
      'One proposer',
    ]);
    language.choose('zh');
    expect([m.seat_general({ army: 2 }), localized(builtIn('one-officer').title)]).toEqual(['接受者2', '一个提议者']);
  });

  test('leaves alone what people typed, and the glossary', () => {
    terms.choose(true);
    expect(m.letter_arrived({ who: 'General Lee', letter: 'ok' })).toBe('Message from General Lee: ok.');
    expect(['Officers', 'constructor'].map((en) => localized({ en }))).toEqual(['Officers', 'constructor']);
    const sameTitle = [{ en: 'One officer' }, { en: 'One officer', zh: '我的课' }];
    expect(sameTitle.map(localized)).toEqual(['One officer', 'One officer']);
    expect(localized({ en: 'A [general]' })).toBe('A [general]');
    expect(m.term_general()).toBe('general');
  });

  test('reports a failed download, keeps the story’s words, and tries again at the next press', async () => {
    const saved = { ...textbookWordings };
    delete textbookWordings.en;
    const fetched = vi.spyOn(globalThis, 'fetch').mockResolvedValue(new Response('', { status: 404 }));
    render(HeaderBar);
    await tap(toggle());
    expect((await screen.findByRole('alert')).textContent).toContain('Couldn’t load');
    expect(m.lobby_officer()).toBe('officer');

    fetched.mockResolvedValue(Response.json(saved));
    await tap(toggle());
    await expect.poll(() => m.lobby_officer()).toBe('proposer');
    expect(screen.queryByRole('alert')).toBeNull();
  });

  test('leaves none of the story’s words (general, officer, letter, notebook) on a player’s screen', async () => {
    await soloLesson('one-general', 'A2');
    expect(page()).toMatch(/notebook/i);
    terms.choose(true);
    await tick();
    expect(page()).not.toMatch(/general|officer|letter|notebook/i);
  });
});

test('in the glossary, a story term and its textbook equivalent never share a word', () => {
  const wordsOf = (text: string): readonly string[] => text.match(/\w{3,}/g) ?? [];
  const repeated = GLOSSARY_TERMS.flatMap(({ army, paxos }) =>
    wordsOf(army()).filter((word) => wordsOf(paxos()).includes(word)),
  );
  expect(repeated).toEqual([]);
});

describe('pseudocode on a player’s screen', () => {
  const lines = () => document.querySelector('.pseudocode summary')?.textContent ?? null;

  test('appears on request, and shows the line that applies to the open letter', async () => {
    await soloLesson('one-general', 'A2');
    expect(lines()).toBeNull();
    await tap(/^Rules/);
    await tap(screen.getByRole('checkbox', { name: /line of the plan/ }));
    await tap('Close');
    await expect.poll(lines).toContain(m.pseudocode_promise());
  });

  test('is hidden while the player faces a graded decision', async () => {
    pseudocode.shown = true;
    const game = await soloLesson('five-armies', 'P2');
    const send = async (): Promise<void> => {
      const command = promptedMove(game.view());
      expect(command && (await game.model().act(command))).toBeNull();
      await quiet();
    };
    await expect.poll(lines).toContain(m.pseudocode_prepare());
    await send();
    expect(lines()).toContain(m.pseudocode_wait_majority());
    await game.wait();
    expect([lines(), page()]).toEqual([null, expect.stringContaining(m.line_withheld())]);
    await send();
    expect(lines()).toContain(m.pseudocode_pick_highest());
  });

  test('is not shown at the exam level', async () => {
    pseudocode.shown = true;
    await soloLesson('one-officer', 'P1', { level: 'exam' });
    expect(lines()).toBeNull();
  });
});

describe('pseudocode in the replay', () => {
  function linesIn(example: string) {
    const session = exampleSession(example);
    return session.index.seen.map(({ event }) => ({ event, ...planHighlightAt(session.index, event.seq) }));
  }

  test('a game that follows the rules highlights every line at some point, and marks none as broken', () => {
    const all = linesIn('story-crossing');
    expect(new Set(all.flatMap(({ active }) => active)).size).toBe(10);
    expect(all.flatMap(({ faulty }) => faulty)).toEqual([]);
    expect(all.filter(({ event }) => event.type === 'captured').flatMap(({ active }) => active)).toEqual([]);
  });

  test.each([
    ['break-g1', 'promise'],
    ['break-g2', 'store'],
    ['break-g3', 'accept'],
    ['break-o1', 'wait'],
    ['break-o3', 'pick'],
    ['break-o5', 'propose'],
    ['claim-unproven', 'chosen'],
  ])('in the example game %s, the first line marked as broken is “%s”', (example, line) => {
    const first = linesIn(example).find(({ faulty }) => faulty.length > 0);
    expect(first?.faulty).toEqual([line]);
    expect(first?.active).toContain(line);
  });

  test('every letter sent by a wrong move marks the line as broken, not only the first', () => {
    const wrong = linesIn('story-stubborn').filter(
      ({ event }) => event.type === 'sent' && event.letter.kind === 'accept' && event.letter.n === 3,
    );
    expect(wrong.map(({ faulty }) => faulty)).toEqual([['pick'], ['pick']]);
  });
});
