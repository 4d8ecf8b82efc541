/** What happens when a student comes by their personal link or an account, which shows that the record is theirs. */
import type { RecordId } from '../../base/people.ts';
import { withWorkDetached } from '../records/merges.ts';
import { isVerified, NO_CREDENTIALS, recordOf, withFields, type Register } from '../records/records.ts';
import { withBrowser } from './browsers.ts';

/** What has been done under a student's name, which they are asked about at their first verification. */
export interface TypedWork {
  /** The name as it was typed. */
  readonly name: string | null;
  /** The numbers of the meetings that were attended. */
  readonly meetings: readonly number[];
  /** The homework that was begun. */
  readonly homework: readonly { readonly assignment: number; readonly title: string | null }[];
}

export interface Verification {
  /** The stored record that has the link or the account. */
  readonly part: RecordId;
  /** The hash of the browser's token. */
  readonly token: string;
  /** False: the work that was done under the student's name isn't theirs. */
  readonly mine: boolean;
}

export function withVerifiedBrowser(register: Register, verification: Verification): Register {
  const { part, token } = verification;
  const record = recordOf(register, part);
  if (record === null) return register;
  const cleared = isVerified(record) ? register : withFirstVerification(register, verification);
  return withBrowser(cleared, part, { token, vouched: true });
}

/** Anybody may have been the first to type the name, so no earlier way in survives. */
function withFirstVerification(register: Register, { part, mine }: Verification): Register {
  const record = recordOf(register, part);
  const isDisowned = record !== null && !mine && record.pseudonyms.length > 0;
  const own = isDisowned ? withWorkDetached(register, record, { disowned: true, joined: record.joined }) : register;
  const parts = recordOf(own, part)?.parts ?? [];
  const cleared = withFields(own, parts, { ...NO_CREDENTIALS, lockedOut: undefined });
  // A merged student's link leads to the work that has just been disowned.
  const others = isDisowned ? (recordOf(cleared, part)?.parts.slice(1) ?? []).filter(({ id }) => id !== part) : [];
  const unlinked = withFields(cleared, others, { link: undefined });
  return withFields(unlinked, [unlinked.stored.get(part) ?? []].flat(), { verified: true });
}
