/** Dynamic registration: an administrator gives an invitation's address to the LMS, which then tells this tool its settings. */
import * as v from 'valibot';
import { spentStream } from '#shared/host/base/stream-names.ts';
import { hashToken } from '../system/random-ids.ts';
import type { LmsDeps } from './deps.ts';
import { CLAIM, SCOPE, TOOL_PATH } from './names.ts';
import {
  findPlatform,
  isAllowed,
  isPlatform,
  registrationsIn,
  storeRegistration,
  type Invitation,
  type Platform,
} from './platforms.ts';
import { LmsError, parseAnswer, requesterFor } from './requests.ts';

const CONFIGURATION = v.object({
  issuer: v.string(),
  authorization_endpoint: v.string(),
  token_endpoint: v.string(),
  jwks_uri: v.string(),
  registration_endpoint: v.string(),
  authorization_server: v.nullish(v.string()),
});

const CLIENT = v.object({
  client_id: v.pipe(v.string(), v.nonEmpty()),
  [CLAIM.tool]: v.nullish(v.object({ deployment_id: v.nullish(v.string()) })),
});

function descriptionOf(site: string): object {
  const launch = site + TOOL_PATH.launch;
  return {
    application_type: 'web',
    response_types: ['id_token'],
    grant_types: ['implicit', 'client_credentials'],
    client_name: 'Three Armies',
    initiate_login_uri: site + TOOL_PATH.login,
    redirect_uris: [launch],
    jwks_uri: site + TOOL_PATH.keys,
    token_endpoint_auth_method: 'private_key_jwt',
    scope: Object.values(SCOPE).join(' '),
    [CLAIM.tool]: {
      domain: new URL(site).host,
      target_link_uri: launch,
      claims: ['iss', 'sub', 'name', 'given_name', 'family_name', 'email'],
      messages: [{ type: 'LtiResourceLinkRequest', target_link_uri: launch, placements: ['course_navigation'] }],
      'https://canvas.instructure.com/lti/privacy_level': 'public',
    },
  };
}

export async function findInvitation({ store, wallTime }: LmsDeps, secret: string): Promise<Invitation | null> {
  const invitations = (await registrationsIn(store)).flatMap((one) => (isPlatform(one) ? [] : [one]));
  return invitations.find((one) => one.secret === hashToken(secret) && wallTime() < one.until) ?? null;
}

/** Throws an `LmsError`, after which the invitation can be used again. `token` is the platform's, for this one request. */
export async function register(
  deps: LmsDeps,
  invitation: Invitation,
  configurationUrl: string,
  token: string,
): Promise<void> {
  const { store, log } = deps;
  const stream = spentStream(invitation.secret);
  const [claim] = await store.commit([{ stream, after: 0, lines: ['null'], commands: [] }]);
  if (claim !== 'kept') throw new LmsError('lms-refused', 'this address is in use already');
  try {
    const platform = await platformAt(deps, invitation, configurationUrl, token);
    if ((await findPlatform(store, platform.issuer, [platform.clientId])) !== null)
      throw new LmsError('lms-refused', 'another registration has the same issuer and client ID');
    await storeRegistration(store, platform);
    log.info({ platform: platform.id, issuer: platform.issuer }, 'an LMS has been registered');
  } catch (error) {
    await store.remove(stream);
    throw error;
  }
}

async function platformAt(
  { limits }: LmsDeps,
  { id, origins, site }: Invitation,
  url: string,
  token: string,
): Promise<Platform> {
  const request = requesterFor({ origins }, limits.lmsMs);
  const headers = { Accept: 'application/json', ...(token !== '' && { Authorization: `Bearer ${token}` }) };
  const settings = parseAnswer(CONFIGURATION, await request(url, { headers }), 'an OpenID configuration');
  const { issuer, authorization_endpoint: authUrl, token_endpoint: tokenUrl, jwks_uri: keysUrl } = settings;
  const foreign = [authUrl, tokenUrl, keysUrl].find((one) => !isAllowed({ origins }, one));
  if (foreign !== undefined) throw new LmsError('lms-refused', `${foreign} is not among its registered origins`);
  const answer = await request(settings.registration_endpoint, {
    method: 'POST',
    headers: { ...headers, 'Content-Type': 'application/json' },
    body: JSON.stringify(descriptionOf(site)),
  });
  const client = parseAnswer(CLIENT, answer, 'a registration');
  const deployments = [client[CLAIM.tool]?.deployment_id ?? []].flat();
  const audience = settings.authorization_server ?? tokenUrl;
  return { id, origins, site, issuer, clientId: client.client_id, deployments, authUrl, keysUrl, tokenUrl, audience };
}
