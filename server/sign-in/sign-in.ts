/**
 * Campus sign-in (ADR 56). No server remembers a sign-in: the browser carries it, sealed with a key that all servers of a
 * store share. First it carries a *flow*, which waits for the provider, and then a *proof* of who has signed in.
 */
import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto';
import type { Logger } from 'pino';
import type { CampusUser } from '#shared/class/base/people.ts';
import { SIGN_IN_PAGE } from '#shared/wire/page-addresses.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { Answer } from '#shared/wire/wire.ts';
import { hashToken } from '../system/random-ids.ts';
import { accountIn, isInTenant, isOldLogin, mayStartClass } from './claims.ts';
import { classifySignInError, OidcProvider, type AuthFlowChecks } from './provider.ts';
import type { ProviderSettings, SignInSettings } from './settings.ts';

export interface SignedInUser {
  readonly account: CampusUser;
  /** Derived from the issuer and the `sub`, and never stored. `account.person` is its hash. */
  readonly secret: string;
  readonly mayStartClass: boolean;
  /** The names of the claims that the provider sent, which tell the operator why somebody was refused. */
  readonly claims: readonly string[];
}

interface Sealed {
  /** `freshSince`: when the provider was asked to make the person log in again, if it was. */
  readonly flow: AuthFlowChecks & { readonly to: string; readonly freshSince?: number };
  readonly proof: SignedInUser;
}

interface SignInDeps {
  readonly storedKey: () => Promise<Buffer>;
  /** Milliseconds since 1970. */
  readonly wallTime: () => number;
  readonly timeoutMs: number;
  readonly log: Logger;
}

/** The maximum number of claim names in a proof, so that it fits in a request. */
const MAX_CLAIMS = 40;
const LIFETIME_MS = 60 * 60_000;
const IV_BYTES = 12;
const TAG_BYTES = 16;

/** Campus sign-in, or the answer to its requests if there is none. It doesn't wait for the provider. */
export function startSignIn(settings: SignInSettings | undefined, deps: SignInDeps): SignIn | Refused {
  if (settings === undefined) return refused('no-sign-in');
  if (typeof settings.provider === 'string') {
    deps.log.error({ reason: settings.provider }, 'sign-in is misconfigured, and stays off until the server restarts');
    return refused('sign-in-misconfigured');
  }
  const signIn = new SignIn(settings.provider, deps);
  void signIn.check();
  return signIn;
}

export class SignIn {
  readonly #settings: ProviderSettings;
  readonly #deps: SignInDeps;
  readonly #provider: OidcProvider;

  constructor(settings: ProviderSettings, deps: SignInDeps) {
    this.#settings = settings;
    this.#deps = deps;
    this.#provider = new OidcProvider(settings, deps.timeoutMs);
  }

  /** Logs why the provider can't be used, so that the operator hears of it before the users do. It never rejects. */
  async check(): Promise<void> {
    await this.#provider.discover().catch((error: unknown) => this.#failed(error));
  }

  /** `to`: the page to come back to. */
  async begin(to: string, fresh: boolean): Promise<Answer<'beginSignIn'>> {
    const home = this.#settings.redirectUri.href.slice(0, 1 - SIGN_IN_PAGE.length);
    const url = URL.canParse(to) ? new URL(to) : null;
    const page = url && `${url.origin}${url.pathname}`;
    if (url === null || !`${page}/`.startsWith(home)) return refused('foreign-return', { address: home });
    const begun = await this.#provider.begin(fresh).catch((error: unknown) => this.#failed(error));
    if ('ok' in begun) return begun;
    const flow = { ...begun.checks, to: page + url.search, ...(fresh && { freshSince: this.#deps.wallTime() }) };
    return { ok: true, url: begun.url, flow: await this.#seal('flow', flow) };
  }

  async finish(sealed: string, response: string): Promise<Answer<'finishSignIn'>> {
    const flow = await this.#unseal('flow', sealed);
    if (flow === null) return refused('sign-in-expired');
    const outcome = await this.#provider.finish(response, flow).catch((error: unknown) => this.#failed(error));
    if ('ok' in outcome) return outcome;
    const { claims, ...wayOut } = outcome;
    const { log, wallTime } = this.#deps;
    if (flow.freshSince !== undefined && isOldLogin(claims, wallTime() - flow.freshSince)) {
      log.warn('sign-in refused: the provider ignored prompt=login, and reused an earlier session');
      return refused('old-login', wayOut);
    }
    if (!isInTenant(claims, this.#settings)) {
      log.warn({ claims: Object.keys(claims) }, 'sign-in refused: the account does not meet OIDC_TENANT');
      return refused('other-tenant', wayOut);
    }
    const secret = hashToken(JSON.stringify([claims['iss'], claims['sub']]));
    const account = accountIn(claims, hashToken(secret), this.#settings);
    const names = Object.keys(claims).filter((name) => claims[name] !== undefined);
    if (account.identifiers.length === 0) {
      log.warn(
        { claims: names },
        'sign-in: an account has neither a verified email nor OIDC_MATCH_CLAIM, so no roster matches it',
      );
    }
    const signedIn = {
      account,
      secret,
      claims: names.slice(0, MAX_CLAIMS),
      mayStartClass: mayStartClass(claims, account, this.#settings),
    };
    return { ok: true, to: flow.to, proof: await this.#seal('proof', signedIn), label: account.label, ...wayOut };
  }

  async read(proof: string): Promise<SignedInUser | Refused> {
    return (await this.#unseal('proof', proof)) ?? refused('sign-in-expired');
  }

  #failed(error: unknown): Refused {
    const { code, reason } = classifySignInError(error);
    const isServers = code === 'provider-down' || code === 'sign-in-misconfigured';
    this.#deps.log[isServers ? 'error' : 'warn']({ code, reason }, 'sign-in failed');
    return refused(code);
  }

  /** The settings include the client's secret, so a backup isn't enough to forge a proof. Changing them ends all proofs. */
  async #key(kind: keyof Sealed): Promise<Buffer> {
    return createHmac('sha256', await this.#deps.storedKey())
      .update(JSON.stringify([kind, this.#settings]))
      .digest();
  }

  async #seal<Kind extends keyof Sealed>(kind: Kind, content: Sealed[Kind]): Promise<string> {
    const iv = randomBytes(IV_BYTES);
    const cipher = createCipheriv('aes-256-gcm', await this.#key(kind), iv);
    const text = JSON.stringify({ content, until: this.#deps.wallTime() + LIFETIME_MS });
    return Buffer.concat([iv, cipher.update(text), cipher.final(), cipher.getAuthTag()]).toString('base64url');
  }

  /** Null if it has expired, or if these servers didn't seal it as this kind. */
  async #unseal<Kind extends keyof Sealed>(kind: Kind, sealed: string): Promise<Sealed[Kind] | null> {
    const key = await this.#key(kind);
    const bytes = Buffer.from(sealed, 'base64url');
    try {
      const decipher = createDecipheriv('aes-256-gcm', key, bytes.subarray(0, IV_BYTES), { authTagLength: TAG_BYTES });
      decipher.setAuthTag(bytes.subarray(-TAG_BYTES));
      const text = Buffer.concat([decipher.update(bytes.subarray(IV_BYTES, -TAG_BYTES)), decipher.final()]).toString();
      const { content, until } = JSON.parse(text) as { readonly content: Sealed[Kind]; readonly until: number };
      return this.#deps.wallTime() < until ? content : null;
    } catch {
      return null;
    }
  }
}

/** Derives a person's token from their secret and a salt. Hexadecimal, so that no link ends in `-` or `_`. */
export function deriveToken({ secret }: SignedInUser, salt: string): string {
  return createHmac('sha256', secret).update(salt).digest('hex').slice(0, 32);
}
