/** One word for each thing, in every message and lesson. docs/contributors/words.md has the terms. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { readLessonTexts, readMessages } from '../../tools/message-catalogue.ts';
import { LESSON_TEXTS } from '../../tools/messages.ts';

const en = readMessages('en');
const zh = readMessages('zh');

/** Each word to use, with those that it replaces. */
const RETIRED = {
  en: {
    promise: /\boks?\b|\bback(s|ed|ing)? ((a|the|your|their) )?(round|number|#)/i,
    acceptance: /\bcast\b.*\bdeciding vote/i,
    // In quotation marks, it is the name of a letter's kind in a file.
    refuse: /(?<![“"])\breject/i,
    report: /\benclos|^had (nothing|…)$|previously accepted/i,
    capture: /\b(catch(es)?(?! up)|caught)\b/i,
    raided: /\bcamps? (fell|falls?|have fallen)\b|\bfallen\b/i,
    announcement: /\b(for|the) news\b|spread the word/i,
    // Only a verdict's headline says “Consensus reached: 06:00”.
    chosen: /consensus (is |was |wasn’t )?reached(?!:)|settled? on/i,
    'want a time': /\b(prefer(s|red)?|your wish)\b/i,
    'cross out': /\b(strike|struck) out/i,
    // A general holds a time, so an army can't also hold by not attacking.
    'stay in camp':
      /\barmy (to |will )?holds?\b|\b(ordered to|empty to|otherwise,|but) h[oe]ld\b|^holds$|^hold until|^stays$/i,
    duel: /\bcontest\b/i,
    night: /\bmissions?\b|\brounds? of (play|games)\b/i,
    mistake: /\b(violations?|slips?|wrong moves?)\b/i,
    referee: /\bcoach|\bguided\b(?!”)|\bexam level/i,
    'agreement broken': /consensus (is |was )?broke|br(eak|oke)\w* (the )?consensus/i,
    agenda: /\b(class|meeting’s|prepared|edit|save|replace)( the| my| this)? plans?\b|\bplan (of|for) (meeting|class)/i,
    'attack time': /\b(rival|agreed|single|choose the) plan\b/i,
    attack: /\b(win|won|lose|lost|before) the battle\b/i,
    'tries, in the workshop': /\bwithin … battles/i,
    introduction: /\bstory (before|after)|\b(its|without a) story\b/i,
    'time out': /\bpatience\b|time-out/i,
    'standard English': /\b(anew|whoever|mend(s|ed)?|hand(ed)? (in|out)|desk|wall|sessions?)\b/i,
  },
  zh: {
    承诺: /许诺|\bok\b|支持.{0,2}一轮/,
    接受: /Accepted|一票|几票|关键票/,
    拒绝: /Rejected/,
    报告: /回报|带回(?!正式)/,
    采用: /沿用(?!旧版本|当前)/,
    突袭: /遇袭|遭袭|失守|陷落/,
    俘虏: /被抓|抓了|抓人/,
    通信兵: /信使/,
    回复: /答复/,
    扣住: /扣留|扣下/,
    撤兵: /撤军|(全军|全体|一起|军队|就)撤[回走]/,
    收到通告: /被告知/,
    席位: /座位|同席/,
    天亮: /黎明/,
    主持人: /房主/,
    战场: /棋盘/,
    通告: /宣布|宣告/,
    认定: /(^|[…，就声宣])称[ （…]/,
    裁判: /教练|有指引|有引导|考试/,
    一致性被破坏: /共识被破坏|破坏了?共识/,
    '教案, or 方案': /计划/,
    战斗: /仗/,
    开场白: /(开场|结尾)故事|剧情/,
    错误: /失误|差错/,
    夜: /回合|开始任务|^任务( …)?$/,
  },
};

/** What a reader sees: a parameter's name is not text. */
function textsIn(language: 'en' | 'zh'): readonly string[] {
  const texts = [...Object.values({ en, zh }[language]), ...LESSON_TEXTS.map((text) => text[language])];
  return texts.map((text) => text.replaceAll(/\{\w+(?:\}|, )/g, '…'));
}

const matching = (language: 'en' | 'zh', pattern: RegExp) => textsIn(language).filter((text) => pattern.test(text));

describe.each(['en', 'zh'] as const)('messages and lessons in %s', (language) => {
  test.each(Object.entries(RETIRED[language]))('use no other word for “%s”', (_, retired) => {
    expect(matching(language, retired)).toEqual([]);
  });
});

test.each(
  Object.entries({
    条目: /订单|下令|命令/,
    索引: /步/,
    任期更大: /更新|更高任期/,
    机票: /把票给/,
    候选人: /候选者/,
    删掉: /抹掉|删去|删除/,
    应用: /执行/,
  }),
)('Raft’s Chinese has no other word for “%s”', (_, retired) => {
  const texts = Object.entries(zh).flatMap(([key, text]) => {
    // In the lab, an entry holds a client's command.
    if (key.startsWith('raft_lab_')) return text.replaceAll('命令', '');
    return /(^|_)raft|^course_next$|^puzzle_(film|won)/.test(key) ? text : [];
  });
  expect(texts.filter((text) => retired.test(text))).toEqual([]);
});

test('Chinese has neither “时间时” nor a space after its punctuation', () => {
  expect(matching('zh', /时间时|[。！？；，：、] /)).toEqual([]);
});

test('Chinese gives the English name of a Paxos letter only to explain the term', () => {
  const paxos = Object.entries(readMessages('zh', 'story', 'shared/messages/protocols/paxos'));
  const texts = paxos.flatMap(([key, text]) => (/^terms?_/.test(key) ? [] : text));
  const lessons = readLessonTexts(LESSON_TEXTS, 'shared/messages/protocols/paxos').map(({ story }) => story.zh);
  expect([...texts, ...lessons].filter((text) => /(?<!（)\b(prepare|commit)\b(?! \{)/.test(text))).toEqual([]);
});

test('two-phase commit’s Chinese has no English but proper names and the textbook’s terms in brackets', () => {
  const isAboutIt = (key) => /^(tpc_|(rule|remark|wrong_move)_T\d|def_|compare_|(lesson_)?goal_)/.test(key);
  const texts = Object.entries(zh).flatMap(([key, text]) => (isAboutIt(key) ? text : []));
  const lessons = readLessonTexts(LESSON_TEXTS, 'shared/messages/protocols/two-phase-commit').map(
    ({ story }) => story.zh,
  );
  const english = (text) =>
    /[a-z]{2}/i.test(text.replaceAll(/\{\w+(, \w+,)?|\w+ \{|（[a-z -]+）|Paxos|Google|Spanner/g, ''));
  expect([...texts, ...lessons].filter(english)).toEqual([]);
});

test('no code puts a space of its own after a sentence', () => {
  const spaced = /\bm\.(?<!\w=\{[^<>\n]*)(\w+)\((?:\{[^{}]*\}|\w*)\)\}(?:<\/b>)?\s+\$?\{[^#:/@]/g;
  const files = readdirSync('client', { recursive: true, encoding: 'utf8' }).filter((file) =>
    /\.(svelte|ts)$/.test(file),
  );
  const found = files.flatMap((file) => {
    const source = readFileSync(`client/${file}`, 'utf8');
    const inText = [...source.matchAll(spaced)].filter(([, key]) => /[。！？：]$/.test(zh[key] ?? ''));
    return [...inText, ...source.matchAll(/sentence\)\]?\.join\(' '\)/g)].map(([code]) => `${file}: ${code}`);
  });
  expect(found).toEqual([]);
});

test('English avoids phrases such as “two times”, in which an attack time could be read as an occasion', () => {
  const occasion =
    /\b(two|both) (chosen )?times\b|\b(second|another|one) time\b(?! limit)|\b(first|last) time (that|reported|accepted|you accepted)/i;
  expect(matching('en', occasion)).toEqual([]);
});

test.each([
  ['en', /generals? (who must |must |then )?(attacks?|orders? the attack)\b|each army orders/i],
  ['zh', /带兵进攻的将军|将军们?下令进攻|各军随后下令/],
] as const)('in %s, no text puts the generals in command of the attack', (language, pattern) => {
  expect(matching(language, pattern)).toEqual([]);
});
