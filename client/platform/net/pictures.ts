/** Sends pictures to the class whose dashboard is open, and fetches them for a file. Both are in base64. */
import { getContext, setContext } from 'svelte';
import { picturesIn } from '#shared/files/picture.ts';
import { BASE_PATH } from '../browser/base.ts';
import { post } from './http.ts';
import type { Credential } from './credentials.ts';

type Upload = (data: string) => ReturnType<typeof post<{ readonly id: string }>>;

const UPLOAD = Symbol('upload');
/** The bytes to convert at once, because a function call takes a limited number of arguments. */
const CHUNK = 8192;
const DOWNLOADS_AT_ONCE = 6;

export function pictureUploaderFor({ code, token }: Credential): Upload {
  return (data) => post(`/pictures?home=${code}`, { code, token, data });
}

export function provideUpload(credential: () => Credential): void {
  setContext<Upload>(UPLOAD, (data) => pictureUploaderFor(credential())(data));
}

/** Call it during component initialisation. */
export function getPictureUploader(): Upload {
  return getContext(UPLOAD);
}

export async function base64Of(file: Blob): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  let binary = '';
  for (let at = 0; at < bytes.length; at += CHUNK) binary += String.fromCharCode(...bytes.subarray(at, at + CHUNK));
  return btoa(binary);
}

/** Null if the picture can't be fetched. */
function downloadPicture(id: string): Promise<string | null> {
  return fetch(`${BASE_PATH}/pictures/${id}`)
    .then(async (response) => (response.ok ? base64Of(await response.blob()) : null))
    .catch(() => null);
}

/** Returns the material's pictures by id, and the number that couldn't be fetched. */
export async function downloadPictures(material: object) {
  const ids = picturesIn(material);
  const found: (readonly [string, string])[] = [];
  for (let at = 0; at < ids.length; at += DOWNLOADS_AT_ONCE) {
    const batch = ids.slice(at, at + DOWNLOADS_AT_ONCE).map(async (id) => [id, await downloadPicture(id)] as const);
    for (const [id, data] of await Promise.all(batch)) if (data !== null) found.push([id, data]);
  }
  return { pictures: Object.fromEntries(found), lacking: ids.length - found.length };
}
