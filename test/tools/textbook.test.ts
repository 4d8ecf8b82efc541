/** The marks for the textbook's terms. docs/contributors/words.md says what to do if a new message fails here. */
import { describe, expect, test } from 'vitest';
import { readLessonTexts, readMessages } from '../../tools/message-catalogue.ts';
import { inVocabulary } from '#shared/messages/marks.ts';
import { LESSON_TEXTS, parametersOf } from '../../tools/messages.ts';

test.each([
  ['[A general] tells [an officer].', 'A general tells an officer.', 'An acceptor tells a proposer.'],
  ['This time, accept this [time].', 'This time, accept this time.', 'This time, accept this value.'],
  ['{n, plural, other {# [letters]}}', '{n, plural, other {# letters}}', '{n, plural, other {# messages}}'],
  ['[蓝军][在 {value} 进攻|执行 {value}]', '蓝军在 {value} 进攻', '节点执行 {value}'],
  ['A round[ (a ballot)|]', 'A round (a ballot)', 'A round'],
  ['log[[i]', 'log[i]', 'log[i]'],
])('renders the marked-up text %s in both story words and textbook terms', (marked, story, textbook) => {
  expect([inVocabulary('story', marked), inVocabulary('textbook', marked)]).toEqual([story, textbook]);
});

test.each(['[genral]', '[general', '[a|b|c]', '[a [general]|b]'])('refuses the invalid term markup %s', (marked) => {
  expect(() => inVocabulary('textbook', marked)).toThrow(marked);
});

/** Messages that keep the story's words: they are about the story, or they span two vocabularies or protocols. */
const ABOUT_THE_STORY =
  /^(title$|page_title$|map_label$|term_|glossary_|def_(coordinator|participant)|compare_|terms_(?!phase_)|(tpc_)?(slide|notes)_(problem|roles|purpose|ticket|end)_|tpc_wall_(officer|general|notebook|raid|attack|home)$|raft_wall_general$|course_item_replicated_log$|fort_unheard$|replicas_|log_|flaw_(wrong_way|reply_unfit)$)/;

const STORY = {
  en: /\b(generals?|officers?|letters?|messengers?|notebooks?|red army|armies|valleys?|attack(s|ed|ing)|attack (at|time|alone|together)|captured?|raid(s|ed)?|rain|dawn)\b/i,
  zh: /将军|参谋|通信兵|记录本|[红蓝各本]军|军队|山谷|进攻|[封回写送]信|信件|俘|突袭|天亮/,
};

/** The product's name, the values of fields in files, the march's fights, and everyday senses. */
const ALLOWED =
  /Three Armies|three-armies|in general\b(?! \d)|letters?( or| and|,) digit|“(letters|raid)”|"(capture|raids)"|Two armies|attacks the fort|然后进攻|capture, delay|^(rain|raid):/g;

const MANGLED = {
  en: /\ba (acceptor|adversary|action)|\ban (proposer|promise|value|node|message|ballot|quorum)|\b(an?|the) (an?|the)\b|\ba stable storage|storages/i,
  zh: /消息消息|消息件|值值|[封名支](消息|节点)/,
};

describe.each(['en', 'zh'] as const)('every message and lesson text in %s', (language) => {
  const story = readMessages(language);
  const messages = Object.entries(readMessages(language, 'textbook'));
  const marked = new Map(readLessonTexts(LESSON_TEXTS).map((text) => [text.story[language], text.textbook[language]]));
  const prose = [
    ...messages.filter(([key]) => !ABOUT_THE_STORY.test(key)).map(([, text]) => text),
    ...LESSON_TEXTS.map((text) => marked.get(text[language]) ?? text[language]),
  ].map((text) => text.replaceAll(/\{\w+(?:\}|, )/g, '…').replaceAll(ALLOWED, '…'));

  test('has no story word left when shown in textbook terms', () => {
    expect(prose.filter((text) => STORY[language].test(text))).toEqual([]);
  });

  test('stays grammatical when shown in textbook terms', () => {
    expect(prose.filter((text) => MANGLED[language].test(text))).toEqual([]);
  });

  test('has the same parameters in textbook terms as in story words', () => {
    const parameters = (text: string): string => [...parametersOf(text).keys()].sort().join();
    expect(messages.filter(([key, text]) => parameters(text) !== parameters(story[key] ?? ''))).toEqual([]);
  });
});

test('Chinese says “commit” only where English does, and not for the accept message of Paxos', () => {
  const english = readMessages('en', 'textbook');
  const pairs = [
    ...Object.entries(readMessages('zh', 'textbook')).flatMap(([key, zh]) =>
      ABOUT_THE_STORY.test(key) ? [] : [{ en: english[key] ?? '', zh }],
    ),
    ...readLessonTexts(LESSON_TEXTS).map(({ textbook }) => textbook),
  ];
  expect(pairs.filter(({ en, zh }) => /\bcommit\b/.test(zh) && !/commit/i.test(en))).toEqual([]);
});
