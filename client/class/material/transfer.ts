import { joinMaterial, splitMaterial } from '#shared/class/material/pieces.ts';
import { NO_MATERIAL, type Material } from '#shared/class/material/material.ts';
import { AGENDA_LIMITS } from '#shared/class/meetings/agenda/agenda.ts';
import type { Pictures } from '#shared/class/material/agenda-file.ts';
import { refused } from '#shared/wire/refusal.ts';
import type { Connection } from '../../platform/net/connection.svelte.ts';
import type { Credential } from '../../platform/net/credentials.ts';
import { newId } from '../../platform/net/new-id.ts';
import { withRetry, type Failure } from '../../platform/net/retry-when-busy.ts';

type Ask = () => Promise<{ readonly ok: true } | Failure>;

export async function fetchMaterial(
  request: Connection['request'],
): Promise<{ readonly ok: true; readonly material: Material } | Failure> {
  let material: Material = NO_MATERIAL;
  let digest: string | undefined;
  for (let part = 0; ; part += 1) {
    const reply = await withRetry(() => request('material', { part }));
    if (!reply.ok) return reply;
    digest ??= reply.digest;
    if (digest !== reply.digest) return refused('changed-meanwhile');
    material = joinMaterial(material, reply.material);
    if (part + 1 >= reply.parts) return { ok: true, material };
  }
}

interface NewClass {
  readonly credential: Credential;
  readonly request: Connection['request'];
  readonly upload: (data: string) => ReturnType<Ask>;
  readonly passphrase?: string;
}

/** Uploads the material, and deletes the class if any part fails. `onprogress` receives the fraction uploaded, from 0 to 1. */
export async function fillClass(
  { credential, request, upload, passphrase = '' }: NewClass,
  material: Material,
  pictures: Pictures,
  onprogress: (share: number) => void,
): Promise<Failure | null> {
  const enter: Ask = () => withRetry(() => request('enterClass', credential));

  /** Sends a request, retrying after a reconnect. That is safe because each part keeps its id and takes effect only once. */
  async function send(ask: Ask, reconnects = 2): ReturnType<Ask> {
    const reply = await withRetry(ask);
    if (reply.ok || reconnects === 0 || !['offline', 'not-entered'].includes(reply.code)) return reply;
    await enter();
    return send(ask, reconnects - 1);
  }

  const parts = splitMaterial(material, AGENDA_LIMITS.size);
  const opening = parts.find(({ meetings }) => meetings.length > 0);
  // Largest first. The quota rounds up the size of each small picture already stored, so this order fits if any does.
  const files = Object.values(pictures).toSorted((a, b) => b.length - a.length);
  const asks: readonly Ask[] = [
    enter,
    ...(passphrase === '' ? [] : [() => request('passphrase', { passphrase })]),
    ...files.map((data) => () => upload(data)),
    ...parts.map((part) => {
      const sent = { id: newId(), command: { type: 'add-material', material: part, first: part === opening } } as const;
      return () => request('teach', sent);
    }),
  ];
  for (const [i, ask] of asks.entries()) {
    const reply = await send(ask);
    if (!reply.ok) {
      await send(() => request('deleteClass', { code: credential.code }));
      return reply;
    }
    onprogress((i + 1) / asks.length);
  }
  return null;
}
