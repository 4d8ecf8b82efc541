/** Reads a person's identity and rights from a provider's claims, under the operator's settings. */
import type { CampusUser } from '#shared/class/base/people.ts';
import { sameIdentifier } from '#shared/class/people/records/accounts.ts';
import { tidyText } from '#shared/engine/room/names.ts';
import type { ClaimCondition, ProviderSettings } from './settings.ts';

export type Claims = Readonly<Record<string, unknown>>;
type Rules = Pick<ProviderSettings, 'matchClaim' | 'matchField' | 'tenant' | 'instructors'>;

const LONGEST = 254;
const MAX_IDENTIFIERS = 10;
const ROUNDING_SECONDS = 2;

/** A claim's values as text. It may be a number or a list. A dotted name that isn't itself a claim is a path into objects. */
function valuesOf(claims: Claims, name: string): readonly string[] {
  const nested = () => name.split('.').reduce<unknown>((inner, key) => (inner as Claims | undefined)?.[key], claims);
  return [claims[name] ?? nested()]
    .flat()
    .flatMap((value) => (['string', 'number', 'boolean'].includes(typeof value) ? String(value).trim() || [] : []));
}

function holds(claims: Claims, { claim, value }: ClaimCondition): boolean {
  return valuesOf(claims, claim).some((one) => sameIdentifier(one, value));
}

function verifiedEmails(claims: Claims): readonly string[] {
  return holds(claims, { claim: 'email_verified', value: 'true' }) ? valuesOf(claims, 'email') : [];
}

/** Merges the claims, and the ID token's win. But one source's `email_verified` doesn't apply to the other's address. */
export function mergeClaims(idToken: Claims, userInfo: Claims): Claims {
  const { email, email_verified } = [idToken, userInfo].find((one) => verifiedEmails(one).length > 0) ?? {
    email: idToken['email'] ?? userInfo['email'],
  };
  return { ...userInfo, ...idToken, email, email_verified };
}

/** Whether these claims lack something that is needed, so that a sign-in can't do without UserInfo. */
export function needsUserInfo(claims: Claims, { matchClaim, tenant, instructors }: Rules): boolean {
  const conditions = [tenant ?? [], instructors ?? []].flat().filter((one) => typeof one !== 'string');
  const needed = [matchClaim ?? [], conditions.map(({ claim }) => claim)].flat();
  if (matchClaim === null && verifiedEmails(claims).length === 0) return true;
  return needed.some((name) => valuesOf(claims, name).length === 0);
}

/**
 * Whether the person logged in before this sign-in began, `elapsedMs` ago. Both claims come from the provider's clock, so
 * it may differ from ours. Without an `auth_time`, nobody can tell.
 */
export function isOldLogin({ iat, auth_time }: Claims, elapsedMs: number): boolean {
  return Number(auth_time) > 0 && Number(iat) - Number(auth_time) > elapsedMs / 1000 + ROUNDING_SECONDS;
}

export function isInTenant(claims: Claims, { tenant }: Rules): boolean {
  return tenant === null || holds(claims, tenant);
}

export function accountIn(claims: Claims, person: string, { matchClaim, matchField }: Rules): CampusUser {
  const vouched = matchClaim === null ? [] : valuesOf(claims, matchClaim);
  const identifiers = [
    // A roster may have addresses as its usernames, but an `email` without an @ must not pass for an id.
    ...verifiedEmails(claims).flatMap((value) => (value.includes('@') ? { value } : [])),
    ...vouched.map((value) => ({ value, ...(matchField && { field: matchField }) })),
  ]
    .filter(({ value }) => value.length <= LONGEST)
    .slice(0, MAX_IDENTIFIERS);
  const shown = (...texts: readonly (string | undefined)[]): string | undefined =>
    texts.flatMap((text) => tidyText(text ?? '', LONGEST) ?? [])[0];
  const first = (name: string): string | undefined => valuesOf(claims, name)[0];
  const name = shown(first('name'), [first('given_name'), first('family_name')].join(' '));
  const label = shown(identifiers[0]?.value, first('email'), first('preferred_username'), name, first('sub')) ?? '?';
  return { person, name: name ?? label, label, identifiers };
}

export function mayStartClass(claims: Claims, { identifiers }: CampusUser, { instructors }: Rules): boolean {
  const isListed = (entry: string): boolean =>
    identifiers.some(({ value }) => sameIdentifier(entry.startsWith('@') ? value.replace(/.*@/s, '@') : value, entry));
  return instructors?.some((entry) => (typeof entry === 'string' ? isListed(entry) : holds(claims, entry))) ?? true;
}
