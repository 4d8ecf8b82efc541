/**
 * Messages whose keys contain an id, such as a rule's. test/tools/messages.test.ts checks that none is missing. Every page
 * downloads all the messages that this file can name, so long texts belong in a file of their own.
 */
import type { RuleId } from '#shared/engine/game/verdict.ts';
import type { Params } from '#shared/messages/format.ts';
import { m } from '#messages';
import { listed } from './text.ts';

type KeyOf<Name> = Name extends `${infer Head}-${infer Tail}` ? `${Head}_${KeyOf<Tail>}` : Name;

/** A key has underscores where its id has hyphens. The result may be undefined unless every id of the type has a message. */
export function messageFor<Name extends string>(
  name: Name,
  params?: object,
): KeyOf<Name> extends keyof typeof m ? string : string | undefined;
export function messageFor(name: string, params: object = {}): string | undefined {
  const key = name.replaceAll('-', '_');
  return key in m ? m[key as 'title'](params) : undefined;
}

/** A setting's label, or a message whose key begins with it. The build finds these keys in the tables of settings. */
export function settingLabelWords(label: string, ...suffixes: readonly string[]): string | undefined {
  return messageFor([label, ...suffixes].join('_'));
}

export const ruleWords = (rule: RuleId): string => messageFor(`rule_${rule}_name`) ?? rule;

/** Each of these rules once, by its code and its name. A code alone tells a reader nothing. */
export function ruleListWords(rules: readonly RuleId[]): string {
  return listed([...new Set(rules)].map((id) => m.rule_named({ id, name: ruleWords(id) })));
}

export const conceptWords = (concept: string): string => messageFor(`concept_${concept}`) ?? concept;

/** What a textbook files the concept under. */
export const conceptTermWords = (concept: string): string => messageFor(`term_of_${concept}`) ?? '';

export const puzzleTitle = (id: string): string => messageFor(`puzzle_${id}_title`) ?? id;

export interface Fault {
  readonly code: string;
  readonly params: Params;
}

/** The parameters of an error's message. For a bad field, `want` is itself an id, so it is translated too. */
export function factsOf({ code, params }: Fault): Params {
  const want = code === 'bad-field' ? messageFor(`want_${params['want']}`) : undefined;
  return want === undefined ? params : { ...params, want };
}

export const recordErrorWords = (error: Fault): string =>
  messageFor(`flaw_${error.code}`, factsOf(error)) ?? error.code;
