import { describe, expect, test } from 'vitest';
import { RULES } from '#shared/protocols/paxos/rules.ts';
import { randomGame } from '../../support/random-game.ts';
import { isLong, seedsFrom, shareOf } from '../../support/seeds.ts';
import { NOON, SIX, chosen, opened } from './openings.ts';
import { naiveVerdict } from './referee.ts';
import { Story, book, pair } from './story.ts';

describe('an officer', () => {
  test('O1: proposing with too few promises or none is a violation, reported once per proposal', () => {
    const story = new Story();
    story.promised('P1', 'A1', 1);
    story.accept('P1', 'A1', 1, SIX);
    story.accept('P1', 'A2', 1, SIX);
    story.accept('P2', 'A2', 2, SIX);
    expect(story.violations).toEqual(['P1 O1', 'P2 O1']);
  });

  test('O1: a promise that arrives twice counts once', () => {
    const story = new Story();
    const letter = story.promised('P1', 'A1', 1);
    story.answer(letter, book(1), { promise: null });
    story.accept('P1', 'A1', 1, SIX);
    expect(story.violations).toEqual(['P1 O1']);
  });

  test('O2: counting promises of an earlier round is a violation', () => {
    const story = opened();
    story.promised('P1', 'A3', 2);
    story.accept('P1', 'A3', 2, SIX);
    expect(story.violations).toEqual(['P1 O2']);
  });

  test('O3: proposing one’s own value when the promises require another is a violation', () => {
    const story = opened();
    story.voted('P1', 'A1', 1, SIX);
    story.promised('P2', 'A1', 2, pair(1, SIX));
    story.promised('P2', 'A2', 2);
    story.accept('P2', 'A2', 2, NOON);
    expect(story.violations).toEqual(['P2 O3']);
  });

  test('O4: proposing a reported value other than the highest-numbered one is a violation', () => {
    const story = opened();
    story.voted('P1', 'A1', 1, SIX);
    story.promised('P2', 'A2', 2);
    story.promised('P2', 'A3', 2);
    story.voted('P2', 'A3', 2, NOON);
    story.promised('P1', 'A1', 3, pair(1, SIX));
    story.promised('P1', 'A3', 3, pair(2, NOON));
    story.accept('P1', 'A1', 3, SIX);
    expect(story.violations).toEqual(['P1 O4']);
  });

  test('O5: proposing two values at one number is a violation, and isn’t also reported as ignoring reports (O3)', () => {
    const story = chosen();
    story.promised('P2', 'A1', 2, pair(1, SIX));
    story.promised('P2', 'A2', 2, pair(1, SIX));
    story.accept('P2', 'A1', 2, SIX);
    story.accept('P2', 'A1', 2, NOON);
    story.accept('P2', 'A2', 2, NOON);
    expect(story.violations).toEqual(['P2 O5']);
  });

  test("O6: using another officer's number is a violation, reported once per officer", () => {
    const story = new Story();
    story.promised('P1', 'A1', 1);
    story.prepare('P2', 'A2', 1);
    story.prepare('P2', 'A3', 1);
    story.prepare('P3', 'A3', 1);
    story.accept('P2', 'A3', 1, SIX);
    expect(story.violations).toEqual(['P2 O6', 'P3 O6', 'P2 O1']);
  });

  test('O7: claiming a value without proof is a violation, even if it is chosen', () => {
    const story = chosen();
    story.claim('P1', 1, SIX);
    story.claim('P2', 1, SIX);
    story.claim('P2', 1, SIX);
    expect(story.violations).toEqual(['P2 O7']);
  });

  test('O7: a majority of matching reports is proof, just as acceptances are', () => {
    const story = chosen();
    story.promised('P2', 'A1', 2, pair(1, SIX));
    story.promised('P2', 'A2', 2, pair(1, SIX));
    story.claim('P2', 1, SIX);
    expect(story.violations).toEqual([]);
  });

  test('O8: announcing a time without knowing it is a violation, reported once per sender and time', () => {
    const story = new Story();
    story.announce('P1', 'A1', SIX);
    story.announce('P1', 'A2', SIX);
    story.announce('A3', 'P2', NOON);
    story.announce('A3', 'P3', NOON);
    story.announce('A1', 'A2', SIX);
    expect(story.violations).toEqual(['P1 O8', 'A3 O8']);
  });

  test('D3: preparing a lower number than one already used is reported once', () => {
    const story = new Story();
    story.prepare('P1', 'A1', 5);
    story.prepare('P1', 'A1', 3);
    story.prepare('P1', 'A2', 3);
    story.prepare('P1', 'A2', 5);
    expect(story.violations).toEqual(['P1 D3']);
  });

  test('D4: ignoring the highest report is merely unconventional if some quorum of promises allows the value', () => {
    const story = opened();
    story.voted('P1', 'A1', 1, SIX);
    story.promised('P2', 'A1', 2, pair(1, SIX));
    story.promised('P2', 'A2', 2);
    story.promised('P2', 'A3', 2);
    story.accept('P2', 'A2', 2, NOON);
    expect(story.violations).toEqual(['P2 D4']);
  });

  test('D4: promises that arrive after the proposal don’t make resending it a violation', () => {
    const story = opened();
    story.voted('P1', 'A1', 1, SIX);
    story.promised('P2', 'A2', 2);
    story.promised('P2', 'A3', 2);
    story.accept('P2', 'A2', 2, NOON);
    story.promised('P2', 'A1', 2, pair(1, SIX));
    story.accept('P2', 'A1', 2, NOON);
    expect(story.violations).toEqual([]);
  });
});

describe('an army', () => {
  test('X1: only an army’s last order is judged, by what was known when it was given', () => {
    const story = chosen();
    story.order(1, SIX);
    story.order(2, NOON);
    story.order(2, null);
    story.order(3, SIX);
    story.announce('P1', 'P3', SIX);
    expect(story.violations).toEqual(['army 3 X1']);
    expect(story.verdict.battle).toMatchObject({ outcome: 'victory', value: SIX, earned: false });
  });

  test('X1: ordering an attack at an announced time is no violation, and the victory counts as earned', () => {
    const story = chosen();
    story.announce('P1', 'A2', SIX);
    story.order(1, SIX);
    story.order(2, SIX);
    expect(story.violations).toEqual([]);
    expect(story.verdict.battle).toMatchObject({ outcome: 'victory', value: SIX, earned: true });
  });
});

describe('what is chosen, and who knows', () => {
  test('the same value at two numbers is not chosen', () => {
    const story = opened();
    story.voted('P1', 'A1', 1, SIX);
    story.promised('P2', 'A2', 2);
    story.promised('P2', 'A3', 2);
    story.voted('P2', 'A2', 2, SIX);
    expect(story.verdict).toMatchObject({ outcome: 'undecided', quadrant: 'stuck', chosen: [] });
  });

  test('a chosen number and value stay chosen after generals promise and accept higher numbers', () => {
    const story = chosen();
    story.promised('P2', 'A2', 2, pair(1, SIX));
    story.promised('P2', 'A3', 2);
    story.voted('P2', 'A2', 2, SIX);
    expect(story.verdict).toMatchObject({ outcome: 'consensus', quadrant: 'sound', chosen: [pair(1, SIX)] });
    expect(story.moment?.choosable).toEqual([SIX]);
  });

  test('the officer knows once a quorum’s acceptances have arrived, and no general does', () => {
    const { knows, chosen: pairs } = chosen().verdict;
    expect(pairs).toEqual([{ ...pair(1, SIX), seq: 15 }]);
    expect(knows).toEqual({ P1: { value: SIX, seq: 16 }, P2: null, P3: null, A1: null, A2: null, A3: null });
  });

  test('with the shared-tent setting, an officer knows the votes of their own army’s general without a letter', () => {
    const story = opened(1, { tent: 'shared' });
    story.voted('P1', 'A2', 1, SIX);
    story.answer(story.accept('P1', 'A1', 1, SIX), book(1, pair(1, SIX)), 'accepted');
    story.events.pop();
    expect(story.verdict.knows.P1).toEqual({ value: SIX, seq: 15 });
  });

  test('at first any value can be chosen, and a proposal under way doesn’t yet rule out other values', () => {
    expect(new Story().moment).toBeUndefined();
    const story = opened();
    expect(story.moment?.choosable).toEqual(['open']);
    story.accept('P1', 'A1', 1, SIX);
    expect(story.moment?.choosable).toEqual([SIX, 'open']);
  });
});

describe('random games', () => {
  const verdictsOf = (count: number, options = {}): readonly ReturnType<typeof naiveVerdict>[] =>
    seedsFrom(1, count).map((seed) => {
      const { header, events } = randomGame(seed, options);
      return naiveVerdict(header, events);
    });

  if (isLong)
    test('cover every rule, every outcome and every battle result often', () => {
      const verdicts = verdictsOf(4000);
      const violations = verdicts.flatMap((verdict) => verdict.violations);
      for (const { id } of RULES) {
        expect(violations.filter(({ rule }) => rule === id).length, id).toBeGreaterThanOrEqual(shareOf(20));
      }
      const severities = violations.filter(({ rule }) => rule === 'G1').map(({ severity }) => severity);
      expect(severities.filter((severity) => severity === 'odd').length).toBeGreaterThanOrEqual(shareOf(20));
      expect(severities.filter((severity) => severity === 'unsafe').length).toBeGreaterThanOrEqual(shareOf(20));
      expect(violations.filter(({ root }) => !root).length).toBeGreaterThanOrEqual(shareOf(500));
      for (const quadrant of ['sound', 'stuck', 'lucky', 'fatal']) {
        expect(verdicts.filter((verdict) => verdict.quadrant === quadrant).length, quadrant).toBeGreaterThanOrEqual(
          shareOf(50),
        );
      }
      for (const outcome of ['victory', 'defeat', 'stalemate']) {
        expect(verdicts.filter(({ battle }) => battle.outcome === outcome).length, outcome).toBeGreaterThanOrEqual(
          shareOf(50),
        );
      }
      expect(verdicts.filter(({ battle }) => battle.earned).length).toBeGreaterThanOrEqual(shareOf(50));
    });

  test('have no violations and no broken agreement when nobody makes a mistake', () => {
    for (const verdict of verdictsOf(400, { slips: 0 })) {
      expect(verdict.violations, verdict.record).toEqual([]);
      expect(verdict.outcome, verdict.record).not.toBe('broken');
    }
  });
});
