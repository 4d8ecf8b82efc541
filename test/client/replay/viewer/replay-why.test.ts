import { cleanup, screen, within, paxos, castOf } from '../../support/render.ts';
import { flushSync } from 'svelte';
import { afterEach, describe, expect, test } from 'vitest';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { sessionFrom, type FullSession } from '#client/replay/viewer/open-session.ts';
import { stopsOf } from '#client/protocols/paxos/replay/stop-words.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { exampleText } from '../../../support/example-text.ts';
import { exampleSession, gameOf, openDesk, pressButton } from '../../support/replays.ts';
import { readdirSync } from 'node:fs';
import { namedCast } from '#client/ui/words/named-cast.ts';

afterEach(() => {
  cleanup();
  localStorage.clear();
  language.choose('en');
});

function opened(name: string) {
  const result = sessionFrom([paxos], exampleText(name));
  if (!result.ok) throw new Error(`${name} is no record`);
  const session: FullSession = result.session;
  return { session, verdict: judgeRecord(session.record) };
}

function press(name: RegExp | string, where: HTMLElement = document.body): void {
  const [button] = within(where).getAllByRole('button', { name });
  button?.click();
  flushSync();
}

describe('the verdict and its explanation', () => {
  test('a link in the verdict jumps to its move, and pauses the replay', () => {
    const { head } = openDesk(exampleSession('story-stubborn'));
    press('Verdict');
    head.playing = true;
    press('move 20');
    expect([head.seq, head.playing]).toEqual([48, false]);
    press('Verdict');
    press(/number 2, at move 14/);
    expect(head.seq).toBe(32);
  });

  test('the corrected game is titled with its question and its answer, and has a way back', async () => {
    const { head } = openDesk(exampleSession('story-stubborn'), { at: 48 });
    await pressButton(/^What if officer 1 had proposed #3.07:00/);
    const title = await screen.findByRole('heading', { name: /^What if officer 1 had proposed #3.07:00\?$/ });
    expect(title.nextElementSibling.textContent).toMatch(/^Consensus reached: 07:00\. As played, .*07:00 and 06:00/);
    press(/proposes #3.07:00.*changed/);
    press('Back to the game as played');
    screen.getByRole('heading', { name: /07:00 and 06:00/ });
    expect(head.seq).toBe(48);
  });

  test('the corrected game says if another mistake had to be corrected too', async () => {
    openDesk(exampleSession('two-to-blame'), { at: 15 });
    await pressButton(/had kept the rules/);
    const title = await screen.findByRole('heading', { name: /had kept the rules/ });
    expect(title.nextElementSibling.textContent).toMatch(
      /^Consensus reached: 06:00\. One other mistake is corrected too\./,
    );
  });

  test('a move that the correction rules out stays in the list, marked as left out', async () => {
    const session = exampleSession('break-o1');
    openDesk(session, { at: session.protocol.judge(session.record).blame[0].seq });
    await pressButton(/had kept the rules/);
    expect((await screen.findAllByText('left out'))[0].parentElement.textContent).toContain('proposes');
  });

  test('every mistake of every example can be corrected, and the corrected game keeps agreement', () => {
    const names = readdirSync('examples', { recursive: true }).filter(
      (name) => name.endsWith('.jsonl') && !name.startsWith('puzzles'),
    );
    const mistakes = names.flatMap((name) => {
      const game = gameOf(exampleSession(name.replace('.jsonl', '')));
      return game.lines('all').flatMap((line) => (line.fault ? [{ name, game, line }] : []));
    });
    expect(mistakes.length).toBeGreaterThan(30);
    for (const { name, game, line } of mistakes) {
      const corrected = game.along(game.correctionOf(line.first));
      expect(corrected, name).not.toBeNull();
      const lines = corrected.lines('all');
      const cast = namedCast(game.session.protocol.words.cast);
      expect
        .soft(
          lines.some(({ replaces, dropped }) => replaces ?? dropped),
          name,
        )
        .toBe(true);
      const timeOf = ({ session }, { seq }) => session.record.events[seq - 1].at;
      expect
        .soft(
          corrected.account.mistakes.map((one) => timeOf(corrected, one)),
          name,
        )
        .not.toContain(timeOf(game, line.fault));
      expect
        .soft([corrected.summary(cast).outcome, ...lines.map((one) => corrected.words(one, 'all', cast))].join(), name)
        .not.toMatch(/undefined|\{/);
      expect.soft(corrected.verdict.outcome, name).not.toBe('broken');
    }
  });
});

describe('turning points', () => {
  test.each(['story-sequential', 'story-stubborn', 'two-to-blame', 'duel', 'battle-luck', 'value-unconventional'])(
    'every turning point has a caption in both languages: %s',
    (name) => {
      const { session, verdict } = opened(name);
      const stops = stopsOf(session.index, paxos.replay.account(verdict, session.index));
      const told = (['en', 'zh'] as const).map((tag) => {
        language.choose(tag);
        return stops.map(
          (stop) => `${stop.words(namedCast(castOf({})))} ${stop.reason?.(namedCast(castOf({}))) ?? ''}`,
        );
      });
      for (const words of told.flat()) expect(words).not.toMatch(/\{|undefined|^\s*$/);
      expect(told[0]).not.toEqual(told[1]);
    },
  );
});
