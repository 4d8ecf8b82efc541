/** The authorization code flow with one OpenID provider. Failures are thrown, and `classifySignInError` classifies them. */
import * as oidc from 'openid-client';
import { mergeClaims, needsUserInfo, type Claims } from './claims.ts';
import { GOOGLE_ISSUER_HOST, type ProviderSettings } from './settings.ts';

/** What ties the provider's response to the browser that asked for it. */
export interface AuthFlowChecks {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
}

interface Login {
  readonly claims: Claims;
  /** The page that ends the browser's session with the provider, if it has one. */
  readonly signOut?: string;
}

export class OidcProvider {
  readonly #settings: ProviderSettings;
  readonly #seconds: number;
  #discovering: Promise<oidc.ServerMetadata> | null = null;

  constructor(settings: ProviderSettings, timeoutMs: number) {
    this.#settings = settings;
    this.#seconds = timeoutMs / 1000;
  }

  /** Callers share a request that is under way. Its result isn't cached, so outages and new keys are seen at once. */
  discover(): Promise<oidc.ServerMetadata> {
    const { issuer, clientId } = this.#settings;
    this.#discovering ??= oidc
      .discovery(issuer, clientId, undefined, undefined, { timeout: this.#seconds, execute: this.#extensions })
      .then((config) => {
        const metadata: oidc.ServerMetadata = config.serverMetadata();
        // For Entra, openid-client would accept the tokens of every tenant.
        if (metadata.issuer.includes('{tenantid}')) throw new Error('OIDC_ISSUER must name a single tenant');
        return metadata;
      })
      .finally(() => (this.#discovering = null));
    return this.#discovering;
  }

  /** `fresh`: asks the provider not to reuse the session that this browser has with it. */
  async begin(fresh: boolean): Promise<{ readonly url: string; readonly checks: AuthFlowChecks }> {
    const { issuer, redirectUri, scope } = this.#settings;
    const checks = { state: oidc.randomState(), nonce: oidc.randomNonce(), verifier: oidc.randomPKCECodeVerifier() };
    const url = oidc.buildAuthorizationUrl(this.#client(await this.discover()), {
      redirect_uri: redirectUri.href,
      scope,
      state: checks.state,
      nonce: checks.nonce,
      code_challenge: await oidc.calculatePKCECodeChallenge(checks.verifier),
      code_challenge_method: 'S256',
      // Google has no `login`, so its list of accounts is the most that can be asked for. The others must report
      // `auth_time` only if they are sent `max_age`. A value of 0 makes Gluu ask again and again.
      ...(fresh &&
        (issuer.hostname === GOOGLE_ISSUER_HOST ? { prompt: 'select_account' } : { prompt: 'login', max_age: '1' })),
    });
    return { url: url.href, checks };
  }

  /** `response`: the query with which the provider sent the browser back. */
  async finish(response: string, { state, nonce, verifier }: AuthFlowChecks): Promise<Login> {
    const metadata = await this.discover();
    const url = Object.assign(new URL(this.#settings.redirectUri), { search: response });
    const checks = { expectedState: state, expectedNonce: nonce, pkceCodeVerifier: verifier, idTokenExpected: true };
    const client = this.#client(metadata);
    const isClientRefused = (error: unknown): boolean => {
      const response = responseOf(error);
      if (response?.url !== new URL(String(metadata.token_endpoint)).href) return false;
      return response.status === 401 || ['invalid_client', 'unauthorized_client'].includes(oauthError(error) ?? '');
    };
    // The metadata doesn't say which authentication method this client was registered with, so try both. The wrong one
    // doesn't use up the code.
    const tokens = await oidc.authorizationCodeGrant(client, url, checks).catch((first: unknown) => {
      if (!isClientRefused(first)) throw first;
      return oidc.authorizationCodeGrant(this.#client(metadata, basic), url, checks).catch((second: unknown) => {
        // If the provider doesn't support Basic, report the first error. The second would hide that the secret is wrong.
        throw oauthError(second) === 'invalid_request' ? first : second;
      });
    });
    const idToken = tokens.claims();
    if (idToken === undefined) throw new Error('the provider sent no ID token');
    if (metadata.userinfo_endpoint === undefined) return { claims: idToken, ...signOutField(client, tokens.id_token) };
    const userInfo = await oidc.fetchUserInfo(client, tokens.access_token, idToken.sub).catch((error: unknown) => {
      if (needsUserInfo(idToken, this.#settings)) throw error;
      return {};
    });
    return { claims: mergeClaims(idToken, userInfo), ...signOutField(client, tokens.id_token) };
  }

  /** The settings allow http only on loopback. */
  get #extensions(): ((config: oidc.Configuration) => void)[] {
    return this.#settings.issuer.protocol === 'http:' ? [oidc.allowInsecureRequests] : [];
  }

  #client(
    metadata: oidc.ServerMetadata,
    method: (secret: string) => oidc.ClientAuth = oidc.ClientSecretPost,
  ): oidc.Configuration {
    const { clientId, clientSecret } = this.#settings;
    const client = new oidc.Configuration(metadata, clientId, undefined, method(clientSecret));
    client.timeout = this.#seconds;
    for (const extend of [...this.#extensions, oidc.enableNonRepudiationChecks]) extend(client);
    return client;
  }
}

/** HTTP Basic authentication. openid-client's own also escapes `-`, `_` and `.`, which some providers don't decode. */
function basic(secret: string): oidc.ClientAuth {
  return (_server, { client_id }, _body, headers) =>
    headers.set('authorization', `Basic ${btoa([client_id, secret].map(encodeURIComponent).join(':'))}`);
}

/** Some providers sign nobody out without the ID token. But one that lists many groups wouldn't fit in an address. */
function signOutField(client: oidc.Configuration, idToken = ''): Pick<Login, 'signOut'> {
  try {
    return { signOut: oidc.buildEndSessionUrl(client, idToken.length > 4000 ? {} : { id_token_hint: idToken }).href };
  } catch {
    // The provider has no such page, or its address isn't a safe one.
    return {};
  }
}

function responseOf(error: unknown): Response | undefined {
  const { response, cause } = error as { readonly response?: Response; readonly cause?: unknown };
  return cause instanceof Response ? cause : response;
}

function oauthError(error: unknown): string | null {
  if (error instanceof oidc.ResponseBodyError || error instanceof oidc.AuthorizationResponseError) return error.error;
  if (!(error instanceof oidc.WWWAuthenticateChallengeError)) return null;
  const [challenge] = error.cause;
  return challenge?.parameters.error ?? (challenge?.scheme === 'basic' ? 'invalid_client' : 'invalid_token');
}

type Failure = 'provider-down' | 'sign-in-misconfigured' | 'sign-in-denied' | 'sign-in-failed';

const FAILURES: Readonly<Record<string, Failure>> = {
  access_denied: 'sign-in-denied',
  consent_required: 'sign-in-denied',
  interaction_required: 'sign-in-denied',
  login_required: 'sign-in-denied',
  invalid_grant: 'sign-in-failed',
  server_error: 'provider-down',
  temporarily_unavailable: 'provider-down',
};

interface Details {
  readonly status?: number;
  readonly body?: { readonly issuer?: unknown };
  readonly alg?: string;
  readonly header?: { readonly alg?: string };
}

const UNREACHABLE =
  'Check DNS, the firewall and certificates. An outbound proxy needs HTTPS_PROXY and NODE_USE_ENV_PROXY=1';

/** Whose fault it is, and a reason for the log. That has only messages, because an error's other fields can hold tokens. */
export function classifySignInError(error: unknown): { readonly code: Failure; readonly reason: string } {
  const chain: Error[] = [];
  for (let one = error; one instanceof Error; one = one.cause) chain.push(one);
  const cause = chain.at(-1)?.cause as Details | undefined;
  const { status = cause?.status, error_description, code } = error as Partial<oidc.ResponseBodyError>;
  const named = oauthError(error);
  const issuer = typeof cause?.body?.issuer === 'string' && `the provider's issuer is ${cause.body.issuer}`;
  // JSON's own error quotes the text that it couldn't read.
  const messages = chain.flatMap((one) => (one instanceof SyntaxError ? [] : one.message));
  const parts = [...messages, named, error_description, issuer, status !== undefined && `HTTP ${status}`];
  const reason = parts.filter(Boolean).join(': ').slice(0, 500);

  if (chain.some(({ name, message }) => name === 'TimeoutError' || ['fetch failed', 'terminated'].includes(message)))
    return { code: 'provider-down', reason: `${reason}. ${UNREACHABLE}` };
  if (status !== undefined && (status >= 500 || status === 429)) return { code: 'provider-down', reason };
  const [alg] = /^(HS\d{3}|none)$/.exec(cause?.alg ?? cause?.header?.alg ?? '') ?? [];
  if (alg !== undefined)
    return { code: 'sign-in-misconfigured', reason: `${reason}. Have the provider sign with RS256 instead of ${alg}` };
  if (named !== null) return { code: FAILURES[named] ?? 'sign-in-misconfigured', reason };
  const isForged = ['OAUTH_INVALID_RESPONSE', 'OAUTH_JWT_CLAIM_COMPARISON_FAILED'].includes(String(code));
  return { code: isForged ? 'sign-in-failed' : 'sign-in-misconfigured', reason };
}
