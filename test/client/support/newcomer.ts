/** What each file of tests finds: patience, and the page of a newcomer. Files of a worker share that page. */
import { setImmediate } from 'node:timers/promises';
import { configure } from '@testing-library/svelte';
import { afterAll, afterEach, vi } from 'vitest';
import { pseudocode } from '#client/platform/browser/pseudocode.svelte.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import '#client/platform/i18n/preloaded.ts';
import { terms } from '#client/platform/i18n/terms.svelte.ts';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { roomCredentials } from '#client/platform/net/credentials.ts';
import { classCredentials } from '#client/accounts/student-credentials.ts';
import { PATIENCE_MS } from '../../support/patience.ts';
import './render.ts';

configure({ asyncUtilTimeout: PATIENCE_MS });

// Reset the shared page before the file is imported. A `beforeAll` would be too late for messages in tables of cases.
// A page holds its credentials in memory too.
for (const { forget } of [roomCredentials, classCredentials]) for (const code of ['K7Q4MX', 'C22222']) forget(code);
pseudocode.shown = false;
localStorage.clear();
sessionStorage.clear();
progress.clear();
document.body.replaceChildren();
language.choose('en');
terms.choose(false);

afterEach(async () => {
  vi.restoreAllMocks();
  // The DOM's caches use WeakRefs, which keep their targets until the event loop turns. Most tests never let it.
  await setImmediate();
});

// A part that is still loading when its file ends would fail the next files that import it.
afterAll(() => vi.dynamicImportSettled());

// There is no layout here, so nothing ever comes into view.
Element.prototype.scrollIntoView = () => undefined;
globalThis.IntersectionObserver = class {
  observe = () => undefined;
  disconnect = () => undefined;
};
