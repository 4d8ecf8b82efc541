import './platform/browser/older-browsers.ts';
import { mount } from 'svelte';
import './ui/styles/fonts.css';
import './ui/styles/tokens.css';
import './ui/styles/base.css';
import './ui/styles/parts.css';
import './ui/styles/forced-colors.css';
import './ui/styles/print.css';
import App from './App.svelte';
import { HAS_SERVER, IS_EMBEDDED } from './platform/browser/base.ts';
import { nextTask, queueForFrame } from './platform/browser/frame-queue.ts';
import { repairLocation, startRouter } from './platform/browser/navigation.ts';
import { noteHowOpened } from './platform/browser/opened-by-user.ts';
import './platform/browser/theme.svelte.ts';
import { followTranslation } from './platform/browser/translated-texts.ts';
import { loadCatalogue } from './platform/i18n/catalogues.ts';
import { language } from './platform/i18n/language.svelte.ts';
import { terms } from './platform/i18n/terms.svelte.ts';
import { notedDetour } from './platform/net/detour-note.ts';
import { followKeyring } from './accounts/keyring-cookie.ts';
import { followOtherTabs } from './accounts/other-tabs.ts';
import { prefetchNextPages } from './pages/ahead.ts';
import { SVG_SYMBOLS } from './ui/parts/symbols.ts';
import { PAGES, PAGES_WITHOUT_SERVER } from './pages/pages.ts';
import { rootContext } from './protocol.ts';
import { OFFERED_PROTOCOLS } from './protocols/registry.ts';

/** The longest wait for the first paint, in milliseconds. A page in the background is never painted. */
const PAINTED_WITHIN = 300;

/** Waits until the prerendered page has been painted, so that it is visible before the app keeps the processor busy. */
async function firstPaint(): Promise<void> {
  await nextTask();
  if (document.hidden || document.getElementById('first') === null) return;
  await new Promise<unknown>((resolve) => {
    new PerformanceObserver(resolve).observe({ type: 'paint', buffered: true });
    setTimeout(resolve, PAINTED_WITHIN);
  });
}

/** A visitor who has already tapped a link doesn't wait for the home page to render. public/early.js marks the link. */
function followEarlyTap(): void {
  const link = document.querySelector<HTMLAnchorElement>('#first a.tapped');
  if (link !== null && link.href !== location.href) history.pushState(null, '', link.href);
}

/** Lets the fonts load once a page that is waiting for nothing else has been painted. See ui/styles/fonts.css. */
function allowFontsWhenReady(app: HTMLElement): void {
  new MutationObserver((_changes, observer) => {
    if (app.querySelector('main') === null || app.querySelector('.waiting-note[role=status], [data-waiting]') !== null)
      return;
    observer.disconnect();
    queueForFrame(() => delete document.documentElement.dataset['systemFonts']);
  }).observe(app, { childList: true, subtree: true });
}

async function begin(): Promise<void> {
  const keyring = HAS_SERVER && !IS_EMBEDDED ? followKeyring() : null;
  // Safari 15.4 lacks `inert`.
  const polyfill = 'inert' in HTMLElement.prototype ? null : import('wicg-inert');
  await Promise.all([firstPaint(), loadCatalogue(language.locale), terms.load(), keyring, polyfill]);
  document.body.insertAdjacentHTML('beforeend', SVG_SYMBOLS);
  if (IS_EMBEDDED) document.getElementById('first')?.remove();
  else followEarlyTap();
  const root = IS_EMBEDDED ? (await PAGES['/embed']()).default : App;
  const target = document.getElementById('app');
  if (target) {
    allowFontsWhenReady(target);
    mount(root, { target, context: rootContext(OFFERED_PROTOCOLS) });
  }
  document.getElementById('not-started')?.remove();
  if (notedDetour() !== null) (await import('./pages/resume-detour.ts')).resumeDetour(OFFERED_PROTOCOLS);
}

// A browser that is too old would fail later, in ways that look like a lost connection. index.html explains this to the user.
if (!('tooOld' in document.documentElement.dataset)) {
  repairLocation();
  if (!IS_EMBEDDED) {
    noteHowOpened();
    followOtherTabs();
    startRouter(HAS_SERVER ? PAGES : PAGES_WITHOUT_SERVER, prefetchNextPages);
  }
  followTranslation(document);
  void begin();
}
