// Configures the static site. It has no server, and its base path is the folder of this script.
{
  const { dataset } = document.documentElement;
  dataset.base = new URL('.', document.currentScript.src).pathname.replace(/\/$/, '');
  dataset.server = 'none';

  // A page from the HTTP cache may name scripts that an update has removed. A reload revalidates the page.
  const reloadOnce = ({ target }) => {
    if (target.type === 'module' && performance.getEntriesByType('navigation')[0]?.type === 'navigate')
      location.reload();
  };
  addEventListener('error', reloadOnce, { capture: true });

  const CHECK_MS = 10 * 60_000;

  /** Registers offline.js, and keeps looking for a new version, because the app itself never loads another document. */
  const keepUpToDate = (workers) => {
    let isNewWorker = false;
    const script = new URL(`${dataset.base}/offline.js`, location.href).href;
    // On a first visit, the controller may belong to another copy of the site in a parent folder.
    const reportVersion = () => {
      if (workers.controller?.scriptURL === script) workers.controller.postMessage({ version: dataset.version });
    };
    workers.addEventListener('controllerchange', () => {
      isNewWorker = true;
      reportVersion();
    });
    workers.addEventListener('message', ({ data }) => {
      if (data !== 'outdated') return;
      // A page that hasn't started has nothing to lose. Otherwise client/platform/browser/update.svelte.ts tells the user.
      if (isNewWorker && document.getElementById('not-started') !== null) location.reload();
      dataset.outdated = '';
      dispatchEvent(new Event('outdated'));
    });

    // Both steps fail while offline, and while the host has only part of a new version.
    const register = () => workers.register(script);
    const check = () => {
      if (document.hidden) return;
      register()
        .then((registration) => registration.update())
        .catch(() => undefined);
    };
    addEventListener('load', () => {
      reportVersion();
      register().catch(() => undefined);
      setInterval(check, CHECK_MS);
      addEventListener('online', check);
      document.addEventListener('visibilitychange', check);
    });
  };
  // An embedded page stores nothing, and a sandbox forbids service workers.
  const isEmbedded = /^\/embed\b/i.test(location.pathname.slice(dataset.base.length));
  if (!isEmbedded && window.origin !== 'null' && 'serviceWorker' in navigator) keepUpToDate(navigator.serviceWorker);
}
