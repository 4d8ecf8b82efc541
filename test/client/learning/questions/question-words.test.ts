/** The text of generated questions gives nothing away, in either language. */
import { afterEach, describe, expect, test } from 'vitest';
import { language } from '#client/platform/i18n/language.svelte.ts';
import {
  explanationWords,
  optionSpeech,
  misconceptionWords,
  optionFaces,
  questionWords,
} from '#client/learning/questions/words.ts';
import { pictureOf } from '#client/protocols/paxos/questions/picture.ts';
import { OFFERED_PROTOCOLS } from '#client/protocols/registry.ts';
import { allConcepts } from '#shared/learning/questions/concepts.ts';
import { generateQuestion, type Question } from '#shared/learning/questions/question.ts';
import { ALL_PROTOCOLS as PROTOCOLS } from '#shared/protocols/registry.ts';
import { isLong } from '../../../support/seeds.ts';

afterEach(() => {
  language.choose('en');
});

const QUESTIONS = allConcepts(PROTOCOLS).flatMap((concept) =>
  Array.from({ length: isLong ? 2000 : 200 }, (_, seed) => generateQuestion(PROTOCOLS, concept, String(seed))),
);
const textsOf = (question: Question): readonly string[] => optionFaces(OFFERED_PROTOCOLS, question).map(optionSpeech);

/** A strategy rates each option. It guesses among the options that it rates highest. */
const STRATEGIES: Readonly<Record<string, (option: { id: string; text: string; index: number }) => number>> = {
  first: ({ index }) => -index,
  second: ({ index }) => Number(index === 1),
  last: ({ index }) => index,
  yes: ({ id }) => Number(id === 'yes'),
  no: ({ id }) => Number(id === 'no'),
  unknown: ({ id }) => Number(id === 'unknown'),
  longest: ({ text }) => text.length,
  shortest: ({ text }) => -text.length,
};

function expectedScore(questions: readonly Question[], rate: (typeof STRATEGIES)[string]): number {
  const points = questions.map((question) => {
    const texts = textsOf(question);
    const ratings = question.options.map(({ id }, index) => rate({ id, text: texts[index], index }));
    const picks = question.options.filter((_, index) => ratings[index] === Math.max(...ratings));
    return picks.some(({ id }) => id === question.key) ? 1 / picks.length : 0;
  });
  return points.reduce((sum, point) => sum + point, 0) / points.length;
}

describe.each(['en', 'zh'] as const)('in %s', (locale) => {
  test.each([...allConcepts(PROTOCOLS), 'all concepts'])(
    'no blind guessing strategy scores above 40 per cent on %s',
    (concept) => {
      language.choose(locale);
      const questions = QUESTIONS.filter((question) => concept === 'all concepts' || question.concept === concept);
      const scores = Object.entries(STRATEGIES).map(([name, rate]) => [name, expectedScore(questions, rate)] as const);
      expect(scores.filter(([, score]) => score > 0.4)).toEqual([]);
    },
  );

  test('no two options read the same, and no text has a missing value', () => {
    language.choose(locale);
    const faulty = QUESTIONS.filter((question) => {
      const texts = textsOf(question);
      const all = [
        questionWords(OFFERED_PROTOCOLS, question),
        explanationWords(OFFERED_PROTOCOLS, question),
        ...texts,
      ].join('|');
      return new Set(texts).size < texts.length || /undefined|NaN|\[object|\(\)|（）| {2}/.test(all);
    });
    expect(faulty).toEqual([]);
  });

  test.each(['higher', 'raises'] as const)(
    'the explanation for a general who has promised nothing doesn’t mention a promise #0: %s',
    (code) => {
      language.choose(locale);
      const question = generateQuestion(PROTOCOLS, 'promising', 'a seed');
      const explanation = { ...question.explanation, reason: { code, n: 2, promised: 0 } };
      const words = explanationWords(OFFERED_PROTOCOLS, { ...question, explanation });
      expect(words).toContain('#2');
      expect(words).not.toContain('#0');
    },
  );

  test('a question about what to report doesn’t give the answer away in an earlier promise letter', () => {
    language.choose(locale);
    const title = { en: 'promise #', zh: '承诺 #' }[locale];
    const promises = QUESTIONS.filter(({ prompt }) => prompt.form === 'report').flatMap((question) =>
      pictureOf(question)
        .events.map(optionSpeech)
        .filter((text) => text.startsWith(title)),
    );
    expect(new Set(promises.map((text) => text.replace(/\d+/, 'n')))).toEqual(new Set([`${title}n`]));
  });

  test('questions for the first lessons use no term that is taught later', () => {
    language.choose(locale);
    const early = QUESTIONS.filter(({ concept }) => ['majorities', 'promising', 'accepting'].includes(concept));
    const texts = early.flatMap((question) => [
      questionWords(OFFERED_PROTOCOLS, question),
      explanationWords(OFFERED_PROTOCOLS, question),
      ...pictureOf(question).setting,
      ...textsOf(question),
      ...Object.values(question.explanation.misconceptions).map((one) => misconceptionWords(OFFERED_PROTOCOLS, one)),
    ]);
    expect(texts.filter((text) => /chosen|report|claim|announce|quorum|vote|选定|报告|声明|通告/i.test(text))).toEqual(
      [],
    );
  });
});
