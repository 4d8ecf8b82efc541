// Runs before the first paint. Applies the stored theme and the reader's language, and preloads the files that this page needs.
{
  const page = document.documentElement;
  const address = location.pathname.slice((page.dataset.base ?? '').length);

  // An embedded page takes its settings from the query. Any framed page of a server counts, in case a proxy drops the
  // frame headers.
  const isEmbedded = /^\/embed\b/i.test(address) || (window.top !== window && page.dataset.server !== 'none');
  if (isEmbedded) page.dataset.embedded = '';

  // Options that were added to the end of a game's link belong in its query.
  const added = /^\/(board|embed)\b/i.test(address) ? [...location.hash.matchAll(/[?&;](\w+)=([\w-]+)/g)] : [];
  if (added.length > 0) {
    const query = new URLSearchParams(location.search);
    for (const [, name, value] of added) query.set(name, value);
    history.replaceState(history.state, '', `?${query}${location.hash.replace(/[?&].*/, '')}`);
  }

  // Storage may be forbidden. The names are those of client/platform/browser/storage.ts.
  const recall = (key) => {
    const linked = new URLSearchParams(location.search).get(key);
    if (isEmbedded) return linked;
    try {
      return localStorage.getItem((page.dataset.base ?? '') + key) ?? linked;
    } catch {
      return null;
    }
  };

  // Tests for what no polyfill supplies: Safari 15.4's arrays and dialogs, and module workers, which Firefox got just
  // before toSorted.
  const isOldFirefox = CSS.supports('-moz-appearance', 'none') && !Array.prototype.toSorted;
  if (isOldFirefox || !Array.prototype.findLast || !window.structuredClone || !window.HTMLDialogElement) {
    page.dataset.tooOld = '';
  }

  const theme = recall('theme');
  if (theme === 'light' || theme === 'dark') page.dataset.chosenTheme = theme;
  page.dataset.theme =
    page.dataset.chosenTheme ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');

  // If this script came from the cache, the fonts are there too. Otherwise they wait: see client/ui/styles/fonts.css.
  if (performance.getEntriesByName(document.currentScript.src)[0]?.transferSize !== 0) page.dataset.systemFonts = '';

  // Whether a cookie is about to bring this browser's classes back. As in client/accounts/keyring-cookie.ts.
  const keyCookie = `key.${encodeURIComponent(location.origin + (page.dataset.base ?? ''))}=`;
  const hasCookies = !isEmbedded && window.origin !== 'null';
  const isPurged = hasCookies && recall('keyring') === null && document.cookie.includes(keyCookie);

  // The home page reserves space for the links back to a room or a class.
  if (recall('desks') || recall('recent') || isPurged) page.dataset.leads = '';

  // As in client/platform/i18n/language.svelte.ts.
  const preferred = [recall('language') ?? '', ...navigator.languages].map((tag) => tag.toLowerCase().split('-')[0]);
  page.lang = preferred.find((tag) => tag === 'en' || tag === 'zh') === 'zh' ? 'zh-CN' : 'en';

  // Marks the control whose tap the app will carry out, or none. A button shows that it is waiting.
  const markTapped = (tapped) => {
    for (const control of document.querySelectorAll('#first :is(a, [data-early])')) {
      if (control.matches('.tapped') === (control === tapped)) continue;
      control.classList.toggle('tapped');
      if (!control.matches('button')) continue;
      if (control === tapped) control.setAttribute('aria-busy', 'true');
      else control.removeAttribute('aria-busy');
      const { dataset, textContent } = control;
      if (dataset.otherLabel) [control.textContent, dataset.otherLabel] = [dataset.otherLabel, textContent];
    }
  };

  // A link to a room or a class shows its form at once, unless this browser has been there or the link says who it is for.
  // The template has circled digits in place of the code. See tools/first-screen.ts.
  const showJoinForm = () => {
    const [, kind, code] = /^\/(room|class)\/([1-9A-Z][0-9A-Z]{5})\/?$/.exec(address) ?? [];
    const template = document.querySelector(`template[data-join=${kind}][lang=${page.lang}]`);
    const isKnown = recall(`${kind}/${code}`) !== null || (kind === 'class' && isPurged);
    const isNew = !isKnown && location.hash === '';
    if (template === null || !isNew || isEmbedded || page.dataset.server === 'none') return;
    template.insertAdjacentHTML(
      'beforebegin',
      template.innerHTML.replace(/[①-⑥]/g, (digit) => code['①②③④⑤⑥'.indexOf(digit)]),
    );
    const field = document.querySelector('#first input');
    field.value = history.state?.typed ?? recall('name') ?? '';
    field.addEventListener('compositionstart', () => (field.dataset.composing = ''));
    for (const type of ['compositionend', 'blur']) field.addEventListener(type, () => delete field.dataset.composing);
    // Going back to the name withdraws a press, or the app would join with half of it.
    field.addEventListener('focus', () => markTapped(null));
    // The app takes over when the field loses the focus, so the button gets it only once its press has been marked.
    const button = field.form.querySelector('button[data-early]');
    button.addEventListener('mousedown', (event) => event.preventDefault());
  };
  document.addEventListener('readystatechange', showJoinForm, { once: true });

  // A prerendered page can be tapped before the app runs. client/main.ts then starts at a link's address, and
  // client/platform/browser/prerendered.ts presses the real control.
  addEventListener('click', (event) => {
    const tapped = event.target.closest?.('#first :is(a:not([target]), button[data-early], [readonly][data-early])');
    if (!tapped || (tapped.href && (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey))) return;
    event.preventDefault();
    markTapped(tapped);
    if (tapped.matches('[data-early=join]')) tapped.focus();
  });

  // Many browsers never retry a module that has failed, so only a new document can start the first page. The history
  // entry keeps a name that has been typed, and the count prevents an endless loop.
  const restart = () => {
    if (isEmbedded) return;
    try {
      const count = Number(sessionStorage.getItem('restarts')) + 1;
      sessionStorage.setItem('restarts', count);
      const typed = document.querySelector('#first input:not([readonly])')?.value;
      if (typed) history.replaceState({ ...history.state, typed }, '');
      if (count <= 5) location.reload();
    } catch {
      // Without storage, the reader has to reload.
    }
  };
  addEventListener('unstartable', restart);

  // Requests the document's own script or stylesheet again, once the network is back.
  const retry = async (failed) => {
    if (!failed.isConnected) return;
    const answer = await fetch(failed.src ?? failed.href, { method: 'HEAD', cache: 'no-store' }).catch(() => null);
    if (answer === null || answer.status >= 500) {
      setTimeout(retry, 1000, failed);
      return;
    }
    if (!answer.ok) return;
    if ('again' in failed.dataset && failed.src) return restart();
    const again = document.createElement(failed.tagName);
    for (const { name, value } of failed.attributes) again.setAttribute(name, value);
    again.dataset.again = '';
    failed.replaceWith(again);
  };

  // A sandboxed frame has an opaque origin, so its own host must allow cross-origin requests. Retrying won't help.
  const isSandboxed = window.origin === 'null' && location.protocol !== 'file:';

  // client/platform/browser/assets.ts looks after all other files.
  const onFailure = ({ target }) => {
    if (!target.matches?.('link, script[type=module]')) return;
    target.dataset.failed = '';
    if (isSandboxed && target.matches('script')) {
      for (const line of document.querySelectorAll('#not-started p')) line.hidden = !line.matches('.sandboxed');
    }
    if (!isSandboxed && target.matches('script, [rel=stylesheet]')) setTimeout(retry, 300, target);
  };
  addEventListener('error', onFailure, { capture: true });

  const HINTS = {
    js: { rel: 'modulepreload' },
    css: { rel: 'preload', as: 'style' },
    // The first paint needs the styles, but not the messages.
    json: { rel: 'preload', as: 'fetch', fetchPriority: 'low' },
  };

  // Without this, the page's own files would be asked for only after the first script has run. See tools/first-screen.ts.
  for (const { lang, dataset, content } of document.querySelectorAll("meta[name='needed']")) {
    if (isEmbedded || !['', page.lang].includes(lang) || !new RegExp(dataset.at).test(address)) continue;
    const how = HINTS[content.split('.').pop()];
    document.head.append(Object.assign(document.createElement('link'), how, { crossOrigin: '', href: content }));
  }
}
