/** Serves the files under assets/. A whole class requests them at once, so each is compressed once and cached. */
import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import type { RequestHandler } from 'express';

/** In order of preference. Brotli's two highest levels would delay the first request. */
const ENCODERS = {
  br: (content: Buffer) => promisify(brotliCompress)(content, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } }),
  gzip: (content: Buffer) => promisify(gzip)(content, { level: 9 }),
  identity: (content: Buffer) => Promise.resolve(content),
};
const ENCODINGS = Object.keys(ENCODERS) as readonly (keyof typeof ENCODERS)[];

/** Names carry a hash of the content, so a file never changes. */
const FOR_A_YEAR = 'public, max-age=31536000, immutable';

/** Accepts only names that the folder lists. This prevents path traversal and duplicate cache entries. */
async function read(folder: string, name: string): Promise<Buffer> {
  if (!(await readdir(folder)).includes(name)) throw new Error(`Asset not found: ${name}`);
  return readFile(path.join(folder, name));
}

/** Passes on a request for a file that is not there. */
export function assetsIn(folder: string): RequestHandler<{ name: string }> {
  const kept = new Map<string, Promise<Buffer>>();
  return async (request, response, next) => {
    const { name } = request.params;
    const encoding = ENCODINGS.find((one) => request.acceptsEncodings(one) !== false) ?? 'identity';
    const key = `${encoding} ${name}`;
    const coming = kept.get(key) ?? read(folder, name).then(ENCODERS[encoding]);
    kept.set(key, coming);
    const content = await coming.catch(() => null);
    if (content === null) {
      kept.delete(key);
      return next();
    }
    if (encoding !== 'identity') response.set('Content-Encoding', encoding);
    response.set({ 'Cache-Control': FOR_A_YEAR, Vary: 'Accept-Encoding' }).type(path.extname(name)).end(content);
  };
}
