/** Names in other alphabets are drawn in the page's own faces, whose further files load only for them. */
import { expect, test } from './fixtures.ts';
import { goOffline, serveSite, untilCached } from './support/site.ts';

const NAMES = 'Nguyễn Thị Hường, Łucja Wiśniewska, Şebnem Yılmaz, Čeněk, Γιώργος, Андрій Әлихан';
const FURTHER = /latin-ext|vietnamese|greek|cyrillic/;

/** The families in which the browser draws this text. */
async function drawnIn(page, text, face) {
  await page.evaluate(
    async ([words, font]) => {
      document.querySelector('#sample')?.remove();
      const sample = Object.assign(document.createElement('p'), { id: 'sample', textContent: words });
      sample.style.fontFamily = `var(--font-${font})`;
      document.body.append(sample);
      await new Promise(requestAnimationFrame);
      await document.fonts.ready;
    },
    [text, face],
  );
  const session = await page.context().newCDPSession(page);
  await session.send('DOM.enable');
  await session.send('CSS.enable');
  const { root } = await session.send('DOM.getDocument');
  const { nodeId } = await session.send('DOM.querySelector', { nodeId: root.nodeId, selector: '#sample' });
  const { fonts } = await session.send('CSS.getPlatformFontsForNode', { nodeId });
  return [...new Set(fonts.map(({ familyName }) => familyName.replace(/ \d.*/, '')))];
}

for (const language of ['en', 'zh'])
  test(`in ${language}, a name is drawn in a single font, and Western names need no extra font file`, async ({
    page,
  }) => {
    const asked = [];
    page.on('request', (request) => FURTHER.test(request.url()) && asked.push(request.url()));
    await page.goto(`/?language=${language}`);
    for (const text of ['Zoë Müller Françoise Œuvray', NAMES, NAMES.normalize('NFD')]) {
      await expect.poll(() => drawnIn(page, text, 'body')).toEqual(['Source Sans']);
      await expect.poll(() => drawnIn(page, text, 'display')).toEqual(['Source Serif']);
      expect(asked.length === 0).toBe(text.startsWith('Zoë'));
    }
  });

test('the static site caches an extra font for offline use only once a name has needed it', async ({ page }, info) => {
  const { server, home } = await serveSite(info.outputPath('site'));
  const served = [];
  server.on('request', ({ url }) => FURTHER.test(url) && served.push(url));
  await page.goto(home);
  await untilCached(page);
  expect(served).toEqual([]);
  await expect.poll(() => drawnIn(page, 'Łucja', 'body')).toEqual(['Source Sans']);
  await goOffline(page, server);
  await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
  await page.reload();
  await expect.poll(() => drawnIn(page, 'Łucja', 'body')).toEqual(['Source Sans']);
});
