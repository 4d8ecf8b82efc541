/** Why a request was not carried out, in the reader's language. */
import type { RuleId } from '../../shared/game/verdict.ts';
import type { Refused } from '../../shared/wire/refusal.ts';
import { m } from '../i18n/generated/messages.js';
import { recordErrorWords } from './judge.ts';
import type { FlawRefusal, Offline } from '../net/response.ts';
import { ruleWords } from './by-id.ts';

type Sentence = (params: Readonly<Record<string, string | number>>) => string;

/** The message key ends in the refusal code. The catalogue test checks that every code has a message. */
export function refusalWords({ code, params }: Refused | Offline): string {
  if (code === 'blocked') return m.refusal_blocked({ rule: ruleWords(params['rule'] as RuleId) });
  const key = `refusal_${code.replaceAll('-', '_')}`;
  if (!(key in m)) return recordErrorWords({ line: 0, code: code as FlawRefusal, params });
  return (m as unknown as Readonly<Record<string, Sentence>>)[key]?.(params) ?? code;
}
