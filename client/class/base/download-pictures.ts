/** Fetches a class's pictures in base64, for a file that is being saved. */
import { picturesIn } from '#shared/files/picture.ts';
import { BASE_PATH } from '../../platform/browser/base.ts';
import { base64Of } from '../../platform/net/pictures.ts';

const DOWNLOADS_AT_ONCE = 6;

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
