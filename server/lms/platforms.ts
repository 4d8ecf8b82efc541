/** The LMSs that the operator has registered or invited. They are read for each use, so a change needs no restart. */
import type { Store } from '#shared/host/base/store.ts';
import { serverStream } from '#shared/host/base/stream-names.ts';

/** What the operator has said about an LMS. */
export interface Terms {
  readonly id: string;
  /** The only origins that are contacted on its behalf. */
  readonly origins: readonly string[];
  /** This site's public address, without a final slash. */
  readonly site: string;
}

export interface Platform extends Terms {
  readonly issuer: string;
  readonly clientId: string;
  /** Empty: any deployment of this client. */
  readonly deployments: readonly string[];
  readonly authUrl: string;
  readonly keysUrl: string;
  readonly tokenUrl: string;
  /** Whom a request for a token is addressed to, which for most platforms is `tokenUrl`. */
  readonly audience: string;
}

/** It lets an administrator register once. The platform then takes its place, under the same id. */
export interface Invitation extends Terms {
  /** The hash of the secret in its address. */
  readonly secret: string;
  /** In milliseconds since 1970. */
  readonly until: number;
}

export type Registration = Platform | Invitation;
export type PlatformStore = Pick<Store, 'names' | 'setName' | 'forgetName'>;

const STREAM = serverStream('platforms');

export const isPlatform = (one: Registration): one is Platform => 'issuer' in one;

export async function registrationsIn(store: PlatformStore): Promise<readonly Registration[]> {
  return [...(await store.names(STREAM)).values()].map((text) => JSON.parse(text) as Registration);
}

export const platformsIn = async (store: PlatformStore): Promise<readonly Platform[]> =>
  (await registrationsIn(store)).filter(isPlatform);

/** Hosted schools may share an issuer, so without a client's id it must have only one registration. */
export async function findPlatform(
  store: PlatformStore,
  issuer: unknown,
  clientIds?: readonly unknown[],
): Promise<Platform | null> {
  const fits = (one: Platform): boolean => one.issuer === issuer && clientIds?.includes(one.clientId) !== false;
  const [platform = null, ...others] = (await platformsIn(store)).filter(fits);
  return others.length === 0 ? platform : null;
}

export const storeRegistration = (store: PlatformStore, registration: Registration): Promise<void> =>
  store.setName(STREAM, registration.id, JSON.stringify(registration));

export const removeRegistration = (store: PlatformStore, id: string): Promise<void> => store.forgetName(STREAM, id);

export const isAllowed = ({ origins }: Pick<Terms, 'origins'>, url: string): boolean =>
  origins.includes(URL.parse(url)?.origin ?? '');
