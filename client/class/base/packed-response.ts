import { inflateSync, strFromU8, strToU8 } from 'fflate';
import type { PackedResponse } from '#shared/wire/wire.ts';

/** The response as the server made it, whether or not it came packed. */
export function unpacked<Response extends object>(response: Response | PackedResponse): Response {
  if (!('packed' in response)) return response;
  return JSON.parse(strFromU8(inflateSync(strToU8(atob(response.packed), true)))) as Response;
}
