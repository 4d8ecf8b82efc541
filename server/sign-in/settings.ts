/** Reads the OIDC_ variables. A fault in them turns sign-in off with a message, but never stops the server. */
import { IDENTIFIERS, type Identifiers } from '#shared/class/people/roster/roster.ts';
import { SIGN_IN_PAGE } from '#shared/wire/page-addresses.ts';

interface Site {
  readonly base: string;
  readonly publicUrl: string | null;
}

/** Holds if this claim has this value, or is a list that contains it. */
export interface ClaimCondition {
  readonly claim: string;
  readonly value: string;
}

export interface ProviderSettings {
  readonly issuer: URL;
  readonly clientId: string;
  readonly clientSecret: string;
  readonly redirectUri: URL;
  readonly scope: string;
  /** The claim that the operator vouches for, and the only field of the roster that it is compared with. */
  readonly matchClaim: string | null;
  readonly matchField: keyof Identifiers | null;
  /** If set, only people who meet this condition can sign in. */
  readonly tenant: ClaimCondition | null;
  /** Who may start a class: identifiers, `@domain`s and conditions. Null: anyone. */
  readonly instructors: readonly (string | ClaimCondition)[] | null;
}

export interface SignInSettings {
  /** The provider's settings, or an error message for the operator if the variables can't work. */
  readonly provider: ProviderSettings | string;
  /** Whether only listed people may start a class. It holds even if the settings are invalid, so a typo doesn't admit everybody. */
  readonly limitsClasses: boolean;
}

const VARIABLES = [
  'ISSUER',
  'CLIENT_ID',
  'CLIENT_SECRET',
  'REDIRECT_URI',
  'SCOPES',
  'MATCH_CLAIM',
  'MATCH_FIELD',
  'TENANT',
  'INSTRUCTORS',
] as const;
type Variable = (typeof VARIABLES)[number];

export const GOOGLE_ISSUER_HOST = 'accounts.google.com';
const NAME_CLAIMS = ['name', 'given_name', 'family_name', 'middle_name', 'nickname'];
const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\])$/;
const MANY_TENANTS = /^https:\/\/login\.[^/]*microsoftonline\.\w+\/(common|organizations|consumers)(\/|$)/i;

/** Undefined unless OIDC_ISSUER is set. */
export function signInSettingsFrom(env: NodeJS.ProcessEnv, site: Site): SignInSettings | undefined {
  const read = (name: Variable): string | null => env[`OIDC_${name}`]?.trim() || null;
  if (read('ISSUER') === null) return undefined;
  const limitsClasses = read('INSTRUCTORS') !== null;
  try {
    return { provider: providerFrom(read, site), limitsClasses };
  } catch (error) {
    return { provider: (error as Error).message, limitsClasses };
  }
}

/** What the server prints as it starts. A mistyped variable could otherwise let anybody start a class, without a word. */
export function signInReport(env: NodeJS.ProcessEnv, settings: SignInSettings | undefined): readonly string[] {
  const given = Object.keys(env).filter((name) => name.startsWith('OIDC_') && env[name]?.trim());
  const unknown = given.filter((name) => !VARIABLES.some((one) => name === `OIDC_${one}`));
  if (settings === undefined) {
    const ignored = given.filter((name) => !unknown.includes(name));
    return ignored.length === 0
      ? []
      : [`WARNING: OIDC_ISSUER is not set, so campus sign-in is off. Ignored: ${ignored.join(', ')}.`];
  }
  const { provider, limitsClasses } = settings;
  const typos = unknown.map((name) => `WARNING: ${name} is not a setting, and is ignored.`);
  if (typeof provider === 'string') {
    const effect = limitsClasses ? ', and nobody can start a class' : '';
    return [`WARNING: Campus sign-in is off${effect}. ${provider}`, ...typos];
  }
  const who = provider.instructors?.map((one) => (typeof one === 'string' ? one : `${one.claim}=${one.value}`));
  return [
    `Campus sign-in uses ${provider.issuer.href}`,
    `Who may start a class: ${who?.join(', ') ?? 'anyone'}`,
    ...typos,
  ];
}

function providerFrom(read: (name: Variable) => string | null, { base, publicUrl }: Site): ProviderSettings {
  const required = (name: Variable): string => read(name) ?? fail(`OIDC_${name} is not set.`);
  const address = (variable: string, text: string): URL => {
    const url = URL.canParse(text) ? new URL(text) : null;
    const isSafe = url?.protocol === 'https:' || (url?.protocol === 'http:' && LOOPBACK.test(url.hostname));
    if (url !== null && isSafe && url.search + url.hash + url.username === '') return url;
    return fail(`${variable} must be an https:// address without a query. Only localhost may use http://.`);
  };

  // Strip the discovery path. Given the discovery document's own URL, openid-client wouldn't check which issuer it describes.
  const issuer = address('OIDC_ISSUER', required('ISSUER').replace(/\/\.well-known\/.*/, ''));
  if (MANY_TENANTS.test(issuer.href))
    fail('OIDC_ISSUER admits every Microsoft tenant. Use your own: https://login.microsoftonline.com/TENANT-ID/v2.0');
  const tenantText = read('TENANT');
  const tenant = tenantText === null ? null : conditionIn(tenantText, 'TENANT');
  if (tenant === null && issuer.hostname === GOOGLE_ISSUER_HOST)
    fail('Google signs in anybody, so name your domain: OIDC_TENANT=hd=example.edu');

  // Sign-in works only at the redirect URI's origin, so that must be the one which every link names.
  const redirectUri =
    publicUrl !== null && read('REDIRECT_URI') === null
      ? address('PUBLIC_URL', publicUrl + SIGN_IN_PAGE)
      : address('OIDC_REDIRECT_URI', required('REDIRECT_URI'));
  const expected = (publicUrl ?? redirectUri.origin + base) + SIGN_IN_PAGE;
  if (redirectUri.origin + redirectUri.pathname !== expected)
    fail(`OIDC_REDIRECT_URI must be ${expected}, here and at the provider.`);

  const matchClaim = read('MATCH_CLAIM');
  if (NAME_CLAIMS.includes(matchClaim ?? '')) fail('OIDC_MATCH_CLAIM must be an identifier, and not a name.');
  const matchField = IDENTIFIERS.find((field) => field === read('MATCH_FIELD')) ?? null;
  if (matchField !== read('MATCH_FIELD')) fail(`OIDC_MATCH_FIELD must be one of ${IDENTIFIERS.join(', ')}.`);

  const list = read('INSTRUCTORS');
  // Semicolons take precedence, because the name of a directory group can contain commas.
  const entries = list?.split(list.includes(';') ? ';' : /[,\n]/).flatMap((entry) => entry.trim() || []);
  return {
    issuer,
    clientId: required('CLIENT_ID'),
    clientSecret: required('CLIENT_SECRET'),
    redirectUri,
    scope: [...new Set(['openid', ...(read('SCOPES') ?? 'email profile').split(/[\s,]+/)])].join(' '),
    matchClaim,
    matchField,
    tenant,
    instructors: entries?.map((entry) => (entry.includes('=') ? conditionIn(entry, 'INSTRUCTORS') : entry)) ?? null,
  };
}

function conditionIn(text: string, name: string): ClaimCondition {
  const [, claim, value] = /^([^=]+?)\s*=\s*(.+)$/.exec(text) ?? [];
  return claim === undefined || value === undefined
    ? fail(`OIDC_${name} needs CLAIM=VALUE, and not "${text}".`)
    : { claim, value };
}

function fail(sentence: string): never {
  throw new Error(sentence);
}
