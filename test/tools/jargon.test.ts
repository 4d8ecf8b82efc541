/** A player reads rules by name, and never meets a rule's id, "claim" or "par". docs/contributors/words.md has the words to use. */
import { describe, expect, test } from 'vitest';
import { readMessages } from '../../tools/message-catalogue.ts';
import type { Lesson, Text } from '#shared/learning/lessons/lesson.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { ALL_LESSONS } from '../support/built-in-lessons.ts';

const en = readMessages('en');
const zh = readMessages('zh');

const IDS = PROTOCOLS.map(({ outline }) => outline).flatMap(({ rules }) => rules.map(({ id }) => id));

/** An id, or a parameter for one. In quotation marks, such a parameter is a rule's name. */
const RULE_ID = new RegExp(`\\b(${IDS.join('|')})\\b|(?<!“)\\{(rule|rules|ids)\\}|(rule|规则) ?\\{id\\}`, 'i');
const JARGON = /\bclaim|(?<!\{)\bpar\b|声明/i;

const hasJargon = (text: string): boolean => RULE_ID.test(text) || JARGON.test(text);

/** The messages that may have jargon, by where they are shown. */
const ELSEWHERE = {
  dashboard: ['board_slips', 'marks_slow', 'marks_stopped', 'marks_broke', 'marks_objected', 'marks_sent_anyway'],
  editor: ['lesson_fault_goal_needs_saboteur', 'lesson_cites', 'own_step_claim'],
  replay: ['rule_label', 'diagram_mark_violation'],
  lab: ['raft_replay_broken'],
};

const narrationOf = ({ scene }: Lesson): readonly Text[] =>
  [...(scene?.prologue ?? []), ...(scene?.steps ?? [])].flatMap(({ say = {} }) => Object.values(say));

function textsOf(lesson: Lesson): readonly Text[] {
  const { title, idea, headline = {}, before, after, cards } = lesson;
  return [title, idea, headline, ...before, ...after, ...cards.map(({ text }) => text), ...narrationOf(lesson)];
}

describe.each([
  ['en', en],
  ['zh', zh],
] as const)('%s', (language, catalogue) => {
  test('only allow-listed messages contain a rule id, “claim” or “par”', () => {
    const keys = Object.entries(catalogue).flatMap(([key, text]) => (hasJargon(text) ? [key] : []));
    expect(keys.sort()).toEqual(Object.values(ELSEWHERE).flat().sort());
  });

  test('no built-in lesson contains a rule id, “claim” or “par”, or speaks of filling in forms', () => {
    const texts = ALL_LESSONS.flatMap(textsOf).map((text) => text[language] ?? '');
    const forms = /\b(seal(s|ed)?|forms?|pencils?|typed?|open the letter)\b|盖印|拆信|铅笔|表单/i;
    expect(texts.filter((text) => hasJargon(text) || forms.test(text))).toEqual([]);
  });
});

test('each lesson step’s narration has at most 25 English words or 55 Chinese characters, to fit on a phone', () => {
  const isLong = ({ en: english = '', zh: chinese = '' }: Text) =>
    english.split(' ').length > 25 || chinese.length > 55;
  expect(ALL_LESSONS.flatMap(narrationOf).filter(isLong)).toEqual([]);
});
