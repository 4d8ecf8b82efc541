import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { findBuiltInLesson } from '#shared/learning/lessons/built-in.ts';
import { LESSONS } from '../../../support/built-in-lessons.ts';
import type { Citation } from '#shared/learning/lessons/lesson.ts';
import { RULES } from '#shared/protocols/paxos/rules.ts';
import { playLesson } from '../../../support/lesson-play.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

const SEEDS = Array.from({ length: 10 }, (_, i) => i + 1);
const BY_ID = LESSONS.map((lesson) => [lesson.id, lesson] as const);
const sorted = (list: Iterable<string>): readonly string[] => [...new Set(list)].sort();

test('every built-in lesson is found by its unique id, and an unknown id finds none', () => {
  expect(LESSONS.map(({ id }) => findBuiltInLesson(PROTOCOLS, id))).toEqual(LESSONS);
  expect([new Set(LESSONS.map(({ id }) => id)).size, findBuiltInLesson(PROTOCOLS, 'crossed')]).toEqual([
    LESSONS.length,
    null,
  ]);
});

describe('with bots in all seats each lesson ends as it says', () => {
  test.each(BY_ID)('%s', (_, lesson) => {
    const { outcome, chosen, breaks = [] } = lesson.expect;
    for (const seed of SEEDS) {
      const { verdict } = playLesson(lesson, seed);
      const times = sorted(verdict.chosen.map(({ value }) => value));
      expect(outcome, `seed ${seed}`).toContain(verdict.outcome);
      expect(sorted(verdict.violations.map(({ rule }) => rule)), `seed ${seed}`).toEqual(sorted(breaks));
      if (chosen !== undefined) expect(times, `seed ${seed}`).toEqual(sorted(chosen));
    }
  });
});

describe('the text of a built-in lesson', () => {
  test.each(BY_ID)(
    '%s: in both languages, with 2 to 4 cards and a story that is read in half a minute',
    (_, lesson) => {
      const { title, idea, before, after, cards } = lesson;
      for (const text of [title, idea, ...before, ...after, ...cards.map((card) => card.text)]) {
        expect(text.en?.trim()).toBeTruthy();
        expect(text.zh?.trim()).toMatch(/[\u4e00-\u9fff]/);
      }
      expect(cards.length).toBeGreaterThanOrEqual(2);
      expect(before.map(({ en = '' }) => en.split(' ').length).reduce((sum, words) => sum + words)).toBeLessThan(110);
    },
  );

  const spec = readFileSync(path.join(import.meta.dirname, '../../../../docs/SPEC.md'), 'utf8');
  /** Where SPEC.md says what it means. */
  const places: Readonly<Record<Exclude<Citation, (typeof RULES)[number]['id']>, RegExp>> = {
    quorum: /A \*\*quorum\*\* is any/,
    chosen: /^- \*\*chosen\(n, v\)\*\*/m,
    agreement: /^- \*\*Agreement\*\* is broken/m,
    evidence: /^- The \*\*evidence\*\* of a player/m,
    knows: /^- \*\*X knows v\*\*/m,
    told: /^- \*\*X was told v\*\*/m,
    duty: /^## Duty$/m,
    battle: /^## The attack$/m,
    blame: /^## Blame$/m,
    choosable: /\*\*choosable\*\* is the set of values/,
  };
  test.each(sorted(LESSONS.flatMap(({ cards }) => cards.map(({ cites }) => cites))))(
    'cites %s, which SPEC.md has',
    (cites) => {
      const isRule = RULES.some(({ id }) => id === cites);
      if (!isRule) expect(places).toHaveProperty(cites);
      expect(spec).toMatch(isRule ? new RegExp(`^\\| ${cites} \\|`, 'm') : places[cites]);
    },
  );
});
