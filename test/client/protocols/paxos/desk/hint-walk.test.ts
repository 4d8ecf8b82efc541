/** Every rule, at every level of help, in either language: what the referee says before a move is sent. */
import { cleanup, render, screen } from '../../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import { hintWords } from '#client/ui/words/explanations.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import Obstacle from '#client/game/seat/Obstacle.svelte';
import { MoveSubmitter } from '#client/game/seat/submission.svelte.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { HelpLevel } from '#shared/engine/game/header.ts';
import { hintsOn } from '#shared/protocols/paxos/play/help.ts';
import { HINT_SENTENCES, type Hint, type HintSentence } from '#shared/protocols/paxos/play/hint.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { RULES, type RuleId } from '#shared/protocols/paxos/rules.ts';
import { acts } from '../../../../support/acts.ts';
import { headerFor, newPlay, viewOf } from '../../../../support/play.ts';
import { randomGame } from '../../../../support/random-game.ts';

afterEach(cleanup);

const LEVELS: readonly HelpLevel[] = ['guided', 'coached', 'exam'];
const LANGUAGES = ['en', 'zh'] as const;

interface Tried {
  /** What the page says before the move is sent; null where it says nothing. */
  readonly said: string | null;
  readonly sent: boolean;
  readonly mayGoOn: boolean;
}

function tryAt(level: HelpLevel, view: PlayerView, command: PlayerCommand): Tried {
  const sent: PlayerCommand[] = [];
  const play = { header: { ...view.header, level }, seat: view.seat, view, notebooks: [] };
  const act = (given: PlayerCommand) => {
    sent.push(given);
    return Promise.resolve(null);
  };
  const submission = new MoveSubmitter({
    props: () => ({ play, act, paused: false }),
    hintsOn,
    onsent: () => undefined,
  });
  submission.submit(command);
  render(Obstacle, { submission });
  const said = screen.queryByRole('alert')?.textContent ?? null;
  cleanup();
  return { said, sent: sent.length > 0, mayGoOn: submission.isWarning };
}

/** The first act of each sentence that breaks nothing else, while its player still sees what it saw then. */
function* firsts(): Generator<{ readonly view: PlayerView; readonly command: PlayerCommand; readonly remark: Hint }> {
  // Only a scene shares the numbers out, so no random game has this sentence.
  const inScene = viewOf(newPlay(headerFor('s', {}, { scene: { officers: ['P1', 'P2'], steps: [] } })), 'P1');
  const foreign = { type: 'prepare', to: ['A1'], n: 2 } as const;
  for (const remark of hintsOn(inScene, foreign)) yield { view: inScene, command: foreign, remark };
  const met = new Set<HintSentence>(['O6_foreign']);
  for (let seed = 9000; seed < 9300 && met.size < HINT_SENTENCES.length; seed += 1) {
    for (const { view, command } of acts([randomGame(seed)])) {
      const [remark, ...others] = hintsOn(view, command);
      if (remark === undefined || others.length > 0 || met.has(remark.sentence)) continue;
      met.add(remark.sentence);
      yield { view, command, remark };
    }
  }
}

test('each rule has a warning: guided blocks certain mistakes, coached only warns, and exam is silent', () => {
  const walked = new Map<HintSentence, RuleId>();
  const long: HintSentence[] = [];
  for (const { view, command, remark } of firsts()) {
    const { rule, sentence, certain } = remark;
    walked.set(sentence, rule);
    const sentences = new Set<string>();
    for (const spoken of LANGUAGES) {
      language.choose(spoken);
      if (hintWords(remark).split(' ').length > 25) long.push(sentence);
      for (const level of LEVELS) {
        const where = `${sentence} ${level} ${spoken}`;
        const { said, sent, mayGoOn } = tryAt(level, view, command);
        expect(sent, where).toBe(level === 'exam' || rule === 'D4');
        if (sent) {
          sentences.add(hintWords(remark));
          expect(said, where).toBeNull();
          continue;
        }
        const blocks = level === 'guided' && certain && remark.severity !== 'odd';
        expect(mayGoOn, where).toBe(!blocks);
        expect(said, where).toContain(hintWords(remark));
        expect(said, where).not.toMatch(/[{}]|undefined|null|NaN|\b[GOLXD]\d{1,2}\b|[Cc]laim/);
        sentences.add(hintWords(remark));
      }
    }
    expect(sentences.size, `${sentence} says the same in both languages`).toBe(LANGUAGES.length);
  }
  expect(long.sort(), 'sentences of more than 25 words').toEqual([]);
  expect([...walked.keys()].sort()).toEqual([...HINT_SENTENCES].sort());
  expect(new Set(walked.values())).toEqual(new Set(RULES.map(({ id }) => id)));
});
