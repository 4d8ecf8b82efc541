/** Loading a language's catalogue, and formatting its messages. */
import { waitFor } from '@testing-library/svelte';
import compile from 'icu-minify/compile';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { catalogues } from '#client/platform/i18n/catalogues.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { m } from '#client/platform/i18n/message-functions.ts';

const preloaded = { ...catalogues };
const CHINESE = { letters: compile('{count} 封信') };
const fetching = vi.fn<typeof fetch>();

beforeEach(() => {
  catalogues.en = { letters: compile('{count, plural, one {# letter} other {# letters}}'), hi: compile('Hi {name}') };
  delete catalogues.zh;
  fetching.mockReset().mockImplementation(() => Promise.resolve(Response.json(CHINESE)));
  vi.stubGlobal('fetch', fetching);
});
afterEach(() => {
  vi.unstubAllGlobals();
  Object.assign(catalogues, preloaded);
  language.choose('en');
});

test('plurals follow the count', () => {
  expect([0, 1, 2].map((count) => m['letters']?.({ count }))).toEqual(['0 letters', '1 letter', '2 letters']);
});

test('a parameter is inserted as plain text', () => {
  expect(m['hi']?.({ name: "{name} <b> # $& '" })).toBe("Hi {name} <b> # $& '");
});

test('a catalogue is fetched once, when its language is first chosen', async () => {
  language.choose('zh');
  expect(m['letters']?.({ count: 1 })).toBe('1 letter');
  await waitFor(() => expect(m['letters']?.({ count: 1 })).toBe('1 封信'));
  language.choose('en');
  language.choose('zh');
  expect([language.locale, fetching.mock.calls.length]).toEqual(['zh', 1]);
});

test('a language that was chosen while offline loads automatically once the network is back', async () => {
  fetching.mockRejectedValue(new TypeError('offline'));
  language.choose('zh');
  await waitFor(() => expect(language.late).toBe(true));
  fetching.mockImplementation(() => Promise.resolve(Response.json(CHINESE)));
  await expect.poll(() => [language.locale, language.late]).toEqual(['zh', false]);
});

test('if a language’s catalogue returns 404, the page keeps its language, and the user can try again', async () => {
  fetching.mockResolvedValueOnce(new Response('', { status: 404 }));
  language.choose('zh');
  await waitFor(() => expect(language.lost).toBe(true));
  expect(language.locale).toBe('en');
  language.choose('zh');
  expect(language.lost).toBe(false);
  await waitFor(() => expect(language.locale).toBe('zh'));
});

test('the language chosen last stays, even if an earlier choice’s catalogue arrives later', async () => {
  language.choose('zh');
  language.choose('en');
  await waitFor(() => expect(catalogues.zh).toBeDefined());
  expect(language.locale).toBe('en');
});

test('a lazily loaded chunk’s messages are added to the catalogue, and a failed fetch can be retried', async () => {
  // A copy of the module, because other tests share the real one.
  const { catalogues: loaded, loadCatalogue, loadMessages } = await import('#client/platform/i18n/catalogues.ts?copy');
  await loadCatalogue('zh');
  fetching.mockResolvedValue(new Response('', { status: 404 }));
  await expect(loadMessages('/assets/Page.')).rejects.toThrow('404');
  fetching.mockImplementation(() => Promise.resolve(Response.json({ bye: '再见' })));
  await loadMessages('/assets/Page.');
  expect(fetching).toHaveBeenCalledWith('/assets/Page.zh.json', expect.anything());
  expect(loaded.zh).toEqual({ ...CHINESE, bye: '再见' });
});

test('a missing message is reported on the console', () => {
  const error = vi.spyOn(console, 'error').mockReturnValue();
  m['nowhere']?.();
  expect(error).toHaveBeenCalledWith('No message nowhere in en');
});
