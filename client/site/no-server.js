// Configures the static site. It has no server, and its base path is the folder of this script.
{
  const { dataset } = document.documentElement;
  dataset.base = new URL('.', document.currentScript.src).pathname.replace(/\/$/, '');
  dataset.server = 'none';
  if ('serviceWorker' in navigator) {
    addEventListener('load', () => {
      navigator.serviceWorker.register(`${dataset.base}/offline.js`).catch(() => undefined);
    });
  }
}
