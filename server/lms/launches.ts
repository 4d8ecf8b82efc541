/**
 * A launch from an LMS (ADR 75). The tab that begins one keeps a random *flow*, from which the state and the nonce are derived,
 * so no other tab can finish it. Finishing spends the nonce in the store, together with the hash of a *proof* that the tab then
 * carries. The store thus vouches for a proof without holding it, and a backup can't forge one.
 */
import { createRemoteJWKSet, customFetch, decodeJwt, errors, jwtVerify, type JWTVerifyGetKey } from 'jose';
import * as v from 'valibot';
import type { CampusUser } from '#shared/class/base/people.ts';
import type { Course } from '#shared/class/lms/course.ts';
import { tidyText } from '#shared/engine/room/names.ts';
import { spentStream } from '#shared/host/base/stream-names.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import type { Answer } from '#shared/wire/wire.ts';
import { hashToken, newToken } from '../system/random-ids.ts';
import { dateOf } from '../system/system-clock.ts';
import type { LmsDeps } from './deps.ts';
import { CLAIM, TOOL_PATH } from './names.ts';
import { entryOf, optionalText, PERSON_FIELDS, personOf, roleAmong, subSchema } from './people.ts';
import { findPlatform, platformsIn, type Platform } from './platforms.ts';
import { LmsError, requesterFor } from './requests.ts';

export interface Launch {
  readonly account: CampusUser;
  readonly role: 'student' | 'teacher';
  readonly course: Course;
}

const PROOF_MS = 60 * 60_000;
/** Moodle's tokens last for 60 seconds, which clocks that differ or a slow phone could use up. */
const CLOCK_TOLERANCE_S = 60;
/** A spent nonce is kept for much longer than this. */
const MAX_AGE_S = 60 * 60;
const LONGEST_TITLE = 200;

const address = v.nullish(v.pipe(v.string(), v.maxLength(2000)), null);

const LAUNCH = v.object({
  ...PERSON_FIELDS,
  sub: subSchema,
  nonce: v.string(),
  aud: v.union([v.string(), v.array(v.string())]),
  azp: v.optional(v.string()),
  [CLAIM.messageType]: v.literal('LtiResourceLinkRequest'),
  [CLAIM.version]: v.literal('1.3.0'),
  [CLAIM.deployment]: subSchema,
  [CLAIM.roles]: v.array(v.string()),
  [CLAIM.context]: v.object({ id: subSchema, title: optionalText, label: optionalText }),
  [CLAIM.link]: v.nullish(v.object({ id: v.nullish(v.pipe(v.unknown(), v.transform(String))) })),
  [CLAIM.platform]: v.nullish(v.object({ product_family_code: optionalText })),
  [CLAIM.person]: v.nullish(v.object({ person_sourcedid: optionalText })),
  [CLAIM.members]: v.nullish(v.object({ context_memberships_url: address })),
  [CLAIM.grades]: v.nullish(v.object({ lineitems: address })),
});
type Claims = v.InferOutput<typeof LAUNCH>;

const stateOf = (flow: string): string => hashToken(`state ${flow}`);
const nonceOf = (flow: string): string => hashToken(`nonce ${flow}`);

export class Launches {
  readonly #deps: LmsDeps;
  /** Each caches a platform's keys, and fetches them again when it meets a new one. */
  readonly #keySets = new Map<string, JWTVerifyGetKey>();

  constructor(deps: LmsDeps) {
    this.#deps = deps;
  }

  async begin({ issuer, clientId, loginHint, messageHint }: Requests['beginLaunch']): Promise<Answer<'beginLaunch'>> {
    const platform = await findPlatform(this.#deps.store, issuer, clientId === undefined ? undefined : [clientId]);
    if (platform === null) return refused('unknown-lms');
    const flow = newToken();
    const url = new URL(platform.authUrl);
    const query = {
      scope: 'openid',
      response_type: 'id_token',
      response_mode: 'form_post',
      prompt: 'none',
      client_id: platform.clientId,
      redirect_uri: platform.site + TOOL_PATH.launch,
      login_hint: loginHint,
      ...(messageHint !== undefined && { lti_message_hint: messageHint }),
      state: stateOf(flow),
      nonce: nonceOf(flow),
    };
    for (const [name, value] of Object.entries(query)) url.searchParams.set(name, value);
    return { ok: true, url: url.href, flow };
  }

  async finish({ flow, state, idToken }: Requests['finishLaunch']): Promise<(Launch & { proof: string }) | Refused> {
    const { store, wallTime } = this.#deps;
    if (state !== stateOf(flow)) return refused('bad-launch');
    const launch = await this.#verify(idToken, nonceOf(flow)).catch((error: unknown) => this.#failed(error));
    if ('ok' in launch) return launch;
    const content = Buffer.from(JSON.stringify({ launch, until: wallTime() + PROOF_MS })).toString('base64url');
    const proof = `${flow}.${content}`;
    const lines = [JSON.stringify(hashToken(proof))];
    const [result] = await store.commit([{ stream: spentStream(nonceOf(flow)), after: 0, lines, commands: [] }]);
    return result === 'kept' ? { ...launch, proof } : refused('stale-launch');
  }

  async read(proof: string): Promise<Launch | Refused> {
    const { store, wallTime } = this.#deps;
    const [flow = '', content = ''] = proof.split('.');
    const [spent] = await store.read(spentStream(nonceOf(flow)));
    if (spent?.lines[0] !== JSON.stringify(hashToken(proof))) return refused('stale-launch');
    const { launch, until } = JSON.parse(Buffer.from(content, 'base64url').toString()) as {
      launch: Launch;
      until: number;
    };
    if (wallTime() >= until) return refused('stale-launch');
    return (await platformsIn(store)).some(({ id }) => id === launch.course.platform) ? launch : refused('unknown-lms');
  }

  async #verify(idToken: string, nonce: string): Promise<Launch | Refused> {
    const { iss, aud } = decodeJwt(idToken);
    const platform = await findPlatform(this.#deps.store, iss, [aud].flat());
    if (platform === null) return refused('unknown-lms');
    const { payload } = await jwtVerify(idToken, this.#keysOf(platform), {
      algorithms: ['RS256'],
      issuer: platform.issuer,
      audience: platform.clientId,
      requiredClaims: ['exp'],
      maxTokenAge: MAX_AGE_S,
      clockTolerance: CLOCK_TOLERANCE_S,
      currentDate: dateOf(this.#deps.wallTime()),
    });
    const parsed = v.safeParse(LAUNCH, payload);
    const fault = parsed.success ? faultIn(parsed.output, platform, nonce) : v.getDotPath(parsed.issues[0]);
    if (parsed.success && fault === null) return launchOf(parsed.output, platform);
    this.#deps.log.warn({ platform: platform.id, claim: fault }, 'launch refused: a claim is missing or wrong');
    return refused('bad-launch');
  }

  #keysOf(platform: Platform): JWTVerifyGetKey {
    const request = requesterFor(platform, this.#deps.limits.lmsMs);
    return this.#keySets.getOrInsertComputed(JSON.stringify(platform), () =>
      createRemoteJWKSet(new URL(platform.keysUrl), {
        [customFetch]: async (url) => new Response((await request(url)).text),
      }),
    );
  }

  #failed(error: unknown): Refused {
    if (!(error instanceof LmsError || error instanceof errors.JOSEError)) throw error;
    this.#deps.log.warn({ reason: error.message }, 'launch refused');
    if (error instanceof LmsError) return error.refusal;
    return refused(error instanceof errors.JWTExpired ? 'stale-launch' : 'bad-launch');
  }
}

/** The first claim that isn't meant for this launch. */
function faultIn(claims: Claims, { clientId, deployments }: Platform, nonce: string): string | null {
  const parties = claims.azp === undefined ? [claims.aud].flat() : [claims.azp];
  if (parties.some((party) => party !== clientId)) return 'azp';
  if (deployments.length > 0 && !deployments.includes(claims[CLAIM.deployment])) return CLAIM.deployment;
  return claims.nonce === nonce ? null : 'nonce';
}

function launchOf(claims: Claims, { id: platform, issuer }: Platform): Launch | Refused {
  const role = roleAmong(claims[CLAIM.roles]);
  if (role === null) return refused('no-course-role');
  const { name, lmsId, id, email } = entryOf(
    platform,
    claims.sub,
    claims,
    claims[CLAIM.person]?.person_sourcedid ?? '',
  );
  const context = claims[CLAIM.context];
  return {
    role,
    account: {
      person: personOf(lmsId),
      name,
      label: email ?? id ?? name,
      identifiers: [],
      listing: { lmsId, id, email },
    },
    course: {
      key: hashToken(JSON.stringify([platform, claims[CLAIM.deployment], context.id])),
      platform,
      title: tidyText((context.title || context.label).slice(0, LONGEST_TITLE), LONGEST_TITLE) ?? issuer,
      membersUrl: claims[CLAIM.members]?.context_memberships_url ?? null,
      columnsUrl: claims[CLAIM.grades]?.lineitems ?? null,
      ...entranceOf(claims, issuer),
    },
  };
}

/** LTI has no address that opens an activity, but Moodle's follows from its id. The `return_url` would hold this user's session key. */
function entranceOf(claims: Claims, issuer: string): Pick<Course, 'lms' | 'address'> {
  if (claims[CLAIM.platform]?.product_family_code !== 'moodle') return {};
  const id = claims[CLAIM.link]?.id ?? '';
  const isKnown = /^\d+$/.test(id) && /^https?:\/\//.test(issuer);
  return { lms: 'Moodle', ...(isKnown && { address: `${issuer.replace(/\/$/, '')}/mod/lti/view.php?l=${id}` }) };
}
