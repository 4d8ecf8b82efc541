/**
 * The key with which this tool asks a platform for access. All servers of a store share it, and it is made at its first use.
 * Each registration has its own, so removing that withdraws the key.
 */
import { createPrivateKey, createPublicKey, generateKeyPair, type KeyObject } from 'node:crypto';
import { promisify } from 'node:util';
import { calculateJwkThumbprint, type JWK } from 'jose';
import { storedKey, type KeyStore } from '../store/stored-key.ts';

export interface ToolKey {
  readonly privateKey: KeyObject;
  readonly publicJwk: JWK & { readonly kid: string };
}

async function newKey(): Promise<string> {
  const { privateKey } = await promisify(generateKeyPair)('rsa', { modulusLength: 2048 });
  return privateKey.export({ type: 'pkcs8', format: 'pem' });
}

export async function readToolKey(store: KeyStore, platform: string): Promise<ToolKey> {
  const privateKey = createPrivateKey(await storedKey(store, `key/lti-${platform}`, newKey));
  const jwk = createPublicKey(privateKey).export({ format: 'jwk' });
  return { privateKey, publicJwk: { ...jwk, kid: await calculateJwkThumbprint(jwk), alg: 'RS256', use: 'sig' } };
}
