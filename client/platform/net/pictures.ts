/** Sends pictures to the class whose dashboard is open, in base64. */
import { getContext, setContext } from 'svelte';
import { post } from './http.ts';
import type { Credential } from './credentials.ts';

type Upload = (data: string) => ReturnType<typeof post<{ readonly id: string }>>;

const UPLOAD = Symbol('upload');
/** The bytes to convert at once, because a function call takes a limited number of arguments. */
const CHUNK = 8192;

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
