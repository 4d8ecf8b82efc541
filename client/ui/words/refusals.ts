import type { RuleId } from '#shared/engine/game/verdict.ts';
import type { Refused } from '#shared/wire/refusal.ts';
import { m } from '#messages';
import type { Offline } from '../../platform/net/response.ts';
import { ruleWords, recordErrorWords, messageFor } from './by-id.ts';

/** A refusal code without a message of its own is also one of a record's error codes, so it uses that message. */
export function refusalWords({ code, params }: Refused | Offline): string {
  if (code === 'blocked') return m.refusal_blocked({ rule: ruleWords(params['rule'] as RuleId) });
  return messageFor(`refusal_${code}`, params) ?? recordErrorWords({ code, params });
}
