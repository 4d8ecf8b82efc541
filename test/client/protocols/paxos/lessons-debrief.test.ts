/** What comes of a lesson: its goals, its end, and what is kept of it. */
import { scriptAnswers } from '#client/protocols/paxos/lessons/scripts/answers.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { sceneAnswers } from '#client/learning/lessons/choices.ts';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { judge } from '#shared/engine/judge/judge.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import type { PlayerEvent } from '#shared/protocols/paxos/play/redact.ts';
import { generateQuestion } from '#shared/protocols/paxos/questions/generate.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { VerdictFrame } from '#shared/wire/wire.ts';
import { settled } from '../../support/fake-socket.ts';
import { lessonRoom, lessonView } from '../../support/lessons.ts';
import { render, cleanup, fireEvent, screen, within } from '../../support/render.ts';
import { LESSONS } from '../../../support/built-in-lessons.ts';
import { exampleText } from '../../../support/example-text.ts';
import { tick } from 'svelte';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import RoomPages from '#client/pages/RoomPages.svelte';

beforeEach(() => {
  localStorage.clear();
  progress.clear();
  language.choose('en');
});
afterEach(cleanup);

describe('the debrief after a lesson', () => {
  const text = exampleText('story-sequential');
  /** A lesson whose first decision is which time officer 1 proposes. */
  const CROSSING = { id: 'crossing', own: null, played: 'crossing', saboteurs: [] };
  /** The first choice there. */
  const chose = (right: boolean) => localStorage.setItem('choices', JSON.stringify([['g1', [{ index: 0, right }]]]));
  const answered = (right: boolean) => sceneAnswers.keep('g1', { index: 3, right, concept: 'majorities' });
  beforeEach(() => {
    chose(true);
    answered(true);
  });

  function verdict(): VerdictFrame {
    const judged = judge(PROTOCOLS, readRecord(text));
    if (!judged.ok) throw new Error(judged.flaw.code);
    return { session: 'g1', verdict: judged.verdict, extent: judged.extent };
  }

  const PLAYED: readonly PlayerEvent[] = [
    { at: 1, type: 'sent', letter: { id: 'L1', from: 'P1', to: 'A1', kind: 'prepare', n: 1 } },
    { at: 2, type: 'ended' },
  ];

  async function over(
    rest: Partial<RoomView> = {},
    shape: Parameters<typeof lessonView>[0] = {},
    events: readonly PlayerEvent[] = PLAYED,
  ) {
    const room = lessonView({ phase: 'over', ...shape }, { record: true, ...rest });
    const made = await lessonRoom(room, events, verdict());
    render(RoomPages, { model: made.model });
    await settled();
    await tick();
    // The host's page shares the record, and fetches it if it has been released.
    for (const name of [...made.line.asked]) made.line.take(name).answer({ ok: true, name: 'g1.jsonl', text });
    if (rest.record !== false) {
      await made.line.flush();
      await screen.findByRole('table');
    } else await screen.findByRole('heading', { name: 'Verdict' });
    return made;
  }

  test('says which goals were reached, tells the end of the story, and links to the next lesson', async () => {
    await over();
    const card = screen.getByRole('region', { name: 'All goals reached' });
    expect(card.textContent).toContain('In each phase, two of the three generals were enough.');
    expect(screen.getByText('What this shows').closest('details')).toBeNull();
    expect(
      within(card)
        .getByRole('link', { name: 'Get promises from a majority before sending accept letters' })
        .getAttribute('href'),
    ).toBe('/glossary#O1');
    expect(within(card).getByRole('link', { name: 'Chosen' }).getAttribute('href')).toBe('/glossary#chosen');
    expect(within(card).getByRole('link', { name: 'Next: The stubborn officer' }).getAttribute('href')).toBe(
      '/lessons/stubborn-officer',
    );
    expect(progress.climbed('one-officer')).toMatchObject({ times: 1, best: 4, goals: 4 });
  });

  test('heads its explanation “How this lesson is meant to go” if the game went differently', async () => {
    await over({ lesson: { id: 'ghost-letter', own: null, played: 'ghost-letter', saboteurs: [] } });
    expect(screen.queryByText('What this shows')).toBeNull();
    expect(screen.getByText('How this lesson is meant to go')).toBeTruthy();
  });

  test('describes the battle in the collapsed verdict, without calling it a stalemate or a defeat', async () => {
    await over({ record: false });
    const sheet = (await screen.findByText('Everyone')).closest('details');
    expect(sheet?.textContent).toContain('No army attacked.');
    expect(sheet?.textContent).not.toMatch(/stalemate|defeat/i);
  });

  test('gives a player who made no move none of the goals', async () => {
    localStorage.removeItem('choices');
    await over({ lesson: CROSSING }, {}, [{ at: 2, type: 'ended' }]);
    expect(screen.getByRole('region', { name: /^0 of 4 goals reached/ })).toBeTruthy();
    expect(screen.getByRole('heading', { name: 'You didn’t make a move' })).toBeTruthy();
  });

  test.each(LESSONS.map(({ id }) => id))('%s: a player who made no move is not told of any mistake', async (id) => {
    await over({ lesson: { id, own: null, played: id, saboteurs: [] } }, {}, [{ at: 2, type: 'ended' }]);
    const goals = screen.getByRole('heading', { name: /^0 of \d goals? reached/ }).parentElement;
    expect(goals?.textContent).toContain('You didn’t make any moves');
    expect(goals?.textContent).not.toMatch(/You (broke|missed|didn’t get)/);
  });

  test.each([
    ['decision', 'choosing', chose],
    ['answer', 'majorities', answered],
  ] as const)(
    'awards the goal missed by a wrong %s after two right practice answers in a row',
    async (_, concept, slip) => {
      vi.spyOn(Math, 'random').mockReturnValue(0.5);
      const { key, options } = generateQuestion(concept, 'v3:0.5', 3);
      const wrong = options.find(({ id }) => id !== key)?.id;
      slip(false);
      await over({ lesson: CROSSING });
      for (const option of [key, wrong, key, key]) {
        expect(screen.getByRole('heading', { name: /^3 of 4 goals reached/ })).toBeTruthy();
        const again = await screen.findByRole('region', { name: /^Practise this next/ });
        await fireEvent.click(again.querySelector(`[data-option="${option}"]`) ?? again);
        await fireEvent.click(within(again).getByRole('button', { name: 'Continue' }));
      }
      expect(screen.getByRole('region', { name: 'All goals reached' }).textContent).toContain('two in a row');
      expect(progress.climbed('crossing')).toMatchObject({ times: 1, best: 4 });
    },
  );

  test('explains the lesson’s idea before the result when a goal is missed, and draws no large cross', async () => {
    answered(false);
    await over({ lesson: CROSSING });
    const judgement = screen.getByRole('heading', { name: 'Consensus reached: 06:00' });
    expect(judgement.previousElementSibling?.textContent).toContain('A general who has promised a number refuses');
    expect(document.querySelector('.ending .mark')).toBeNull();
  });

  test('in homework, right practice answers don’t change the goals that the server scored', async () => {
    vi.spyOn(Math, 'random').mockReturnValue(0.5);
    const { key } = generateQuestion('choosing', 'v3:0.5', 3);
    chose(false);
    await over({ lesson: CROSSING, attempt: { assignment: 1 } });
    for (const option of [key, key]) {
      const again = await screen.findByRole('region', { name: /^Practise this next/ });
      expect(again.textContent).toContain('doesn’t change your result');
      await fireEvent.click(again.querySelector(`[data-option="${option}"]`) ?? again);
      await fireEvent.click(within(again).getByRole('button', { name: 'Continue' }));
    }
    expect(screen.getByRole('region', { name: /^3 of 4 goals reached/ }).textContent).toContain('That’s two in a row');
  });

  test('records the lesson as played once, however often the debrief is opened', async () => {
    await over();
    cleanup();
    await over();
    expect(progress.climbed('one-officer')?.times).toBe(1);
  });

  test('counts a red-army lesson only once its record is available, and no lesson that the host only watched', async () => {
    const red = { id: 'red-army', own: null, played: 'red-army', saboteurs: [] };
    const host = { seat: null, role: 'instructor' } as const;
    await over({ lesson: red, record: false }, host);
    expect(progress.climbed('red-army')).toBeNull();
    cleanup();
    await over({ lesson: red }, host);
    expect(progress.climbed('red-army')?.times).toBe(1);
    cleanup();
    await over({}, host);
    expect(screen.getByRole('region', { name: 'End of lesson' })).toBeTruthy();
    expect(progress.climbed('one-officer')).toBeNull();
  });

  test('fetches the record when it is released later', async () => {
    const { line } = await over({ record: false });
    expect(line.asked).toEqual([]);
    line.send('room', lessonView({ phase: 'over' }, { record: true }));
    await line.flush();
    await tick();
    await settled();
    expect(line.asked).toEqual(['record']);
  });

  test('lists the player’s answers, and whether they were right', async () => {
    scriptAnswers.keep('g1', { index: 0, ask: 'chosen', answer: true, right: false });
    await over();
    const card = screen.getByRole('region', { name: 'All goals reached' });
    expect(card.textContent).toContain('Your answers');
    expect(card.textContent).toContain('Not quite');
  });

  test('names who had a secret order', async () => {
    await over({
      lesson: { id: 'one-officer', own: null, played: 'one-officer', saboteurs: [{ seat: 'A3', rule: 'G4' }] },
    });
    const card = screen.getByRole('region', { name: 'All goals reached' });
    expect(card.textContent).toMatch(/general 3\s+had a secret/);
    expect(card.textContent).toContain('had a secret order to break the rule “Report the time you’ve accepted”');
  });

  test('isn’t shown or counted if the room has switched to a lesson other than the one played', async () => {
    await over({ lesson: { id: 'crossing', own: null, played: 'one-officer', saboteurs: [] } });
    expect(screen.queryByRole('region', { name: /goals/ })).toBeNull();
    expect(screen.queryByText('Two officers at the same time')).toBeNull();
    expect([progress.climbed('crossing'), progress.climbed('one-officer')]).toEqual([null, null]);
  });
});
