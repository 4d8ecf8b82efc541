/** The server's PUBLIC_URL. The server may be restarted with another one while this page is open. */
import { BASE_PATH } from './base.ts';

export const siteConfig = $state({ publicUrl: document.documentElement.dataset['publicUrl'] ?? null });

/** `html`: a page as the server sends it now. */
export function readPublicUrl(html: string): void {
  siteConfig.publicUrl = /<html[^>]* data-public-url="([^"]+)"/.exec(html)?.[1] ?? null;
}

/** The home page's address for a link that leaves this browser, without a final slash. */
export const siteAddress = (): string => siteConfig.publicUrl ?? location.origin + BASE_PATH;

export const isAtPublicUrl = (): boolean => siteConfig.publicUrl === location.origin + BASE_PATH;
