/** Rewrites the story's words as the textbook's. It runs during the build, so the page never loads the rules. */
import { ENGLISH, fixArticles } from './en.ts';
import { CHINESE, fixWordOrder } from './zh.ts';

/**
 * A pattern, without capturing groups, and its replacement. A rule with no replacement protects an idiom. The text is
 * read once from left to right, and the first rule that matches at a position wins.
 */
export type Rule = readonly [pattern: string, replacement?: string];

type Language = 'en' | 'zh';
type Rewrite = (text: string) => string;

/** Messages that keep the story's words: they are about the story, or they span two vocabularies or protocols. */
export const EXEMPT =
  /^(title$|page_title$|map_label$|term_|glossary_|compare_|terms_(?!phase_)|(tpc_)?(slide|notes)_(problem|roles|purpose|ticket|end)_|tpc_wall_(officer|general|notebook|raid|attack|home)$|raft_wall_general$|replicas_|log_|flaw_(wrong_way|reply_unfit)$)/;

function rewriter(rules: readonly Rule[], edge = ''): Rewrite {
  const any = new RegExp(rules.map(([pattern]) => `(${edge}(?:${pattern}))`).join('|'), 'gi');
  return (text) =>
    text.replace(any, (found, ...groups: unknown[]) => {
      const replacement = rules[groups.findIndex((group) => group !== undefined)]?.[1];
      if (replacement === undefined) return found;
      return /^[A-Z][^A-Z]/.test(found) ? replacement.replace(/^./, (first) => first.toUpperCase()) : replacement;
    });
}

/** A protocol's own terms. They come before the common rules, which are written for Paxos. */
const OWN_TERMS: Readonly<Record<string, Readonly<Record<Language, readonly Rule[]>>>> = {
  paxos: { en: [], zh: [] },
  raft: {
    en: [
      ['generals|armies', 'servers'],
      ['an army', 'a server'],
      ['(?<!in )general|(?<!red )army|camp', 'server'],
      ['a majority (?:hold|of the)|majorit(?:y|ies)|times?|numbers?'],
    ],
    zh: [['位将军|支军队', '台服务器'], ['将军们?|军队', '服务器'], ['\\bcommit\\b|时间']],
  },
  'two-phase-commit': {
    en: [
      ['generals', 'participants'],
      ['(?<!in )general|general(?= [\\d{]|’s)', 'participant'],
      ['officers', 'coordinators'],
      ['officer', 'coordinator'],
      ['the attack', 'the transaction'],
      ['majorit(?:y|ies)|a majority of the|times?|numbers?'],
    ],
    zh: [['多数将军', '多数参与者'], ['将军', '参与者'], ['参谋', '协调者'], ['\\bcommit\\b|时间']],
  },
};

/** The protocol whose terms a message uses, by its key. */
export const protocolOfMessage = (key: string): string =>
  /^(tpc_|rule_T\d|remark_T\d|want_(generals|notebook_state)$)/.test(key)
    ? 'two-phase-commit'
    : key.startsWith('raft_')
      ? 'raft'
      : 'paxos';

const REWRITE = new Map(
  Object.entries(OWN_TERMS).map(([protocol, own]): [string, Record<Language, Rewrite>] => {
    // English patterns match whole words only.
    const english = rewriter(
      [...own.en, ...ENGLISH].map(([pattern, ...rest]) => [`(?:${pattern})(?!(?<=\\w)\\w)`, ...rest]),
      '(?!(?<=\\w)\\w)',
    );
    const chinese = rewriter([...own.zh, ...CHINESE]);
    return [protocol, { en: (text) => fixArticles(english(text)), zh: (text) => fixWordOrder(chinese(text)) }];
  }),
);

/** Put in front of a name, it hides the name from every pattern that matches whole words. */
const MARK = '__';

/** Rewrites a plain text or an ICU message. Parameter names, such as `{time}`, and the product's name stay as they are. */
export function inTextbookWords(text: string, language: Language, protocol = 'paxos'): string {
  // In ICU, nested braces open a parameter and a branch of text in turn.
  let depth = 0;
  const marked = text
    .replaceAll(/[{}]/g, (brace) => {
      depth += brace === '{' ? 1 : -1;
      return brace === '{' && depth % 2 === 1 ? brace + MARK : brace;
    })
    .replaceAll(/(?<=Three )(?=Armies)|(?<=three-)(?=armies)/g, MARK);
  return (REWRITE.get(protocol)?.[language](marked) ?? marked).replaceAll(MARK, '');
}
