/** Sends pictures to the class whose dashboard is open, and fetches them for a plan's file. Both are in base64. */
import { getContext, setContext } from 'svelte';
import { BASE } from '../browser/base.ts';
import { post } from './http.ts';
import type { Credential } from './credentials.ts';

type Upload = (data: string) => ReturnType<typeof post<{ readonly id: string }>>;

const UPLOAD = Symbol('upload');

export function provideUpload(place: () => Credential): void {
  setContext<Upload>(UPLOAD, (data) => {
    const { code, token } = place();
    return post(`/pictures?home=${code}`, { code, token, data });
  });
}

/** Call it during component initialisation. */
export function uploadHere(): Upload {
  return getContext(UPLOAD);
}

export async function base64Of(file: Blob): Promise<string> {
  return btoa(Array.from(new Uint8Array(await file.arrayBuffer()), (byte) => String.fromCharCode(byte)).join(''));
}

/** Null if the picture can't be had. */
export function downloadPicture(id: string): Promise<string | null> {
  return fetch(`${BASE}/pictures/${id}`)
    .then(async (response) => (response.ok ? base64Of(await response.blob()) : null))
    .catch(() => null);
}
