/** The rewriting of the story's words as the textbook's. docs/contributors/words.md says what to do if a new message fails here. */
import { describe, expect, test } from 'vitest';
import { inTextbookWords } from '../../messages/textbook/rewrite.ts';
import { parametersOf, storyTexts } from '../../tools/messages.ts';

test.each([
  ['A general tells an officer. The Officer waits.', 'An acceptor tells a proposer. The Proposer waits.'],
  ['Generals write a promise in a notebook.', 'Acceptors write a promise in stable storage.'],
  ['A majority of the generals accepted this time.', 'A quorum of acceptors accepted this value.'],
  ['This time, accept this time.', 'This time, accept this value.'],
  ['In general, trust in general 1.', 'In general, trust in acceptor 1.'],
  ['The number of letters, one at a time', 'The number of messages, one at a time'],
  ['Army 2 attacks at {time} under number {number}.', 'Node 2 acts on {time} under ballot {number}.'],
  ['{letters, plural, one {letter} other {# letters}}', '{letters, plural, one {message} other {# messages}}'],
  ['Three Armies has three armies: three-armies judge', 'Three Armies has three nodes: three-armies judge'],
  ['Generally, a timer is token.', 'Generally, a timer is token.'],
])('English: %s', (story, textbook) => {
  expect(inTextbookWords(story, 'en')).toBe(textbook);
});

test.each([
  ['参谋1给将军{army}送了两封信', '提议者1给接受者{army}送了两条消息'],
  ['先承诺，再等 commit 信', '先承诺，再等 accept 消息'],
  ['蓝军在 {value} 进攻', '节点执行 {value}'],
  ['过一段时间，相信进攻时间已经选定', '过一段时间，相信值已经选定'],
])('Chinese: %s', (story, textbook) => {
  expect(inTextbookWords(story, 'zh')).toBe(textbook);
});

const STORY = {
  en: /\b(generals?|officers?|letters?|messengers?|noteboarm(y|ies)|valleys?|attack(s|ed|ing)|attack (at|time|alone|together)|captured?|raid(s|ed)?|rain|dawn)\b/i,
  zh: /将军|参谋|通信兵|记录本|[红蓝各本]军|军队|山谷|进攻|[封回写送]信|信件|俘|突袭|天亮|\bcommit\b/,
};

/** The product's name, the values of fields in files, and everyday senses. */
const ALLOWED =
  /Three Armies|three-armies|in general\b(?! \d)|letters?( or| and|,) digit|“(letters|raid)”|"capture"|capture, delay|^(rain|raid):/g;

const MANGLED = {
  en: /\ba (acceptor|adversary|action)|\ban (proposer|promise|value|node|message|ballot|quorum)|\b(an?|the) (an?|the)\b|\ba stable storage|storages/i,
  zh: /消息消息|消息件|值值|[封名支](消息|节点)/,
};

describe.each(['en', 'zh'] as const)('every message and lesson text in %s', (language) => {
  const { messages, lessons } = storyTexts(language);
  const rewritten = [...messages, ...lessons].map(([, text]) => inTextbookWords(text, language));
  const prose = rewritten.map((text) => text.replaceAll(/\{\w+(?:\}|, )/g, '…').replaceAll(ALLOWED, '…'));

  test('loses the story’s words', () => {
    expect(prose.filter((text) => STORY[language].test(text))).toEqual([]);
  });

  test('keeps its grammar', () => {
    expect(prose.filter((text) => MANGLED[language].test(text))).toEqual([]);
  });

  test('keeps its parameters', () => {
    const parameters = (text: string): string => [...parametersOf(text).keys()].sort().join();
    expect(messages.filter(([, text], i) => parameters(text) !== parameters(rewritten[i] ?? ''))).toEqual([]);
  });
});
