/** Support for serving under a base path, such as https://example.org/paxos/. */
import type { Server } from 'node:http';

export const isBasePath = (path: string): boolean => /^(\/[\w~-][\w.~-]*)*$/.test(path);

/** From BASE: "/paxos", or nothing for the root. */
export function basePathFrom(text: string): string {
  const base = text.replace(/\/+$/, '');
  if (isBasePath(base)) return base;
  throw new Error(`BASE must be a path such as /paxos, not "${text}".`);
}

/** Strips the base path from each request URL. It works whether or not a proxy has already stripped it. */
export function stripBasePath(base: string, http: Server): void {
  if (base === '') return;
  for (const event of ['request', 'upgrade']) {
    http.prependListener(event, (request: { url: string }) => {
      if (!request.url.startsWith(base)) return;
      const rest = request.url.slice(base.length);
      if (rest.startsWith('/')) request.url = rest;
      else if (rest === '' || rest.startsWith('?')) request.url = `/${rest}`;
    });
  }
}

/** Inserts the base path into the HTML. The build writes URLs that begin with a dot. */
export function htmlWithBasePath(base: string, html: string): string {
  return html.replaceAll('="./', `="${base}/`).replace('<html', `<html data-base="${base}"`);
}
