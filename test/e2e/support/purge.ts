/** Safari's purge after a week without a visit: all that scripts have stored goes, and the server's cookies stay. */
import type { BrowserContext, Page } from '@playwright/test';
import { expect } from '../fixtures.ts';

/** What the browser's cookies would bring back now, as JSON. */
export async function savedKeyring(context: BrowserContext, home: string): Promise<string> {
  const headers = { origin: new URL(home).origin };
  const response = await context.request.post(`${home}/keyring/restore`, { data: {}, headers });
  return JSON.stringify((await response.json()).keyring);
}

export const untilSaved = (context: BrowserContext, home: string, text: string): Promise<void> =>
  expect.poll(() => savedKeyring(context, home)).toContain(text);

/** Closes every tab, and returns a new one. */
export async function purge(context: BrowserContext, home: string): Promise<Page> {
  const earlier = context.pages();
  const page = await context.newPage();
  for (const tab of earlier) await tab.close();
  const session = await context.newCDPSession(page);
  await session.send('Storage.clearDataForOrigin', {
    origin: new URL(home).origin,
    storageTypes: 'local_storage,indexeddb',
  });
  expect((await context.storageState()).origins).toEqual([]);
  return page;
}
