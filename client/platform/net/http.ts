/** Sends HTTP requests, for payloads that are too large for a socket or need no socket. */
import { refused, type Refused } from '#shared/wire/refusal.ts';
import { BASE_PATH } from '../browser/base.ts';
import { OFFLINE, type Offline } from './response.ts';

export async function post<Answer extends object>(
  path: string,
  body: object,
): Promise<({ readonly ok: true } & Answer) | Refused | Offline> {
  try {
    const response = await fetch(BASE_PATH + path, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(body),
    });
    // A proxy may respond with something other than JSON.
    if (response.headers.get('content-type')?.includes('json') !== true) return refused('store-down');
    return (await response.json()) as ({ readonly ok: true } & Answer) | Refused;
  } catch {
    return OFFLINE;
  }
}
