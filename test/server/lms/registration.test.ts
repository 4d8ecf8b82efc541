import { expect, test } from 'vitest';
import { CLAIM } from '#server/lms/names.ts';
import { platformsIn } from '#server/lms/platforms.ts';
import { unregisteredClass } from '../../support/lms-class.ts';
import { DAY } from '../../support/term-class.ts';

test('until an LMS is registered, its addresses don’t answer, no launch begins and no key is made', async () => {
  const { term, lms } = await unregisteredClass();
  for (const path of ['keys', 'login', 'launch', 'register/guess'])
    expect((await fetch(`${term.origin}/lti/${path}`)).ok, path).toBe(false);
  const begun = await term.phone.request('beginLaunch', { issuer: lms.origin, loginHint: '3' });
  expect([
    begun.code,
    (await term.store.idleSince(Infinity)).filter((stream) => stream.includes('lti')),
    lms.requests,
  ]).toEqual(['unknown-lms', [], []]);
});

test('an invitation registers once, asks for names, and isn’t used up by being opened', async () => {
  const { term, lms, invite } = await unregisteredClass();
  const address = await invite();
  expect(await (await fetch(address)).text()).toContain('Paste this address');
  const pages = await Promise.all([1, 2].map(() => fetch(lms.registrationAddress(address))));
  const [page, ...others] = pages.filter(({ ok }) => ok);
  expect([others, page.headers.get('X-Frame-Options')]).toEqual([[], null]);
  expect(await page.text()).toContain('close.js');
  expect(lms.tool[CLAIM.tool].claims).toContain('name');
  expect(await platformsIn(term.store)).toMatchObject([{ clientId: lms.clientId, deployments: ['1'] }]);
  expect((await fetch(lms.registrationAddress(address))).status).toBe(404);

  const keys = async () => (await (await fetch(lms.tool.jwks_uri)).json()).keys;
  const [key] = await keys();
  await term.restart();
  expect([await keys(), key.d]).toEqual([[key], undefined]);
});

test('an expired invitation is refused', async () => {
  const { term, lms, invite } = await unregisteredClass();
  const address = lms.registrationAddress(await invite());
  term.now += DAY;
  expect([(await fetch(address)).status, lms.requests]).toEqual([404, []]);
});

test('an origin that the operator hasn’t named isn’t contacted', async () => {
  const { lms, invite } = await unregisteredClass();
  const page = await fetch(lms.registrationAddress(await invite([lms.origin.replace('localhost', '127.0.0.1')])));
  expect([await page.text(), lms.requests]).toEqual([expect.stringContaining('not among its registered origins'), []]);
});

test('a redirect isn’t followed, the page gives the reason as text, and the same address works later', async () => {
  const { term, lms, invite } = await unregisteredClass();
  const address = lms.registrationAddress(await invite());
  const { interfere } = lms;
  lms.interfere = (_, response) => response.writeHead(302, '<b>Moved', { Location: `${lms.origin}/elsewhere` }).end();
  expect(await (await fetch(address)).text()).toContain('302 &#60;b&#62;Moved');
  expect(lms.requests).toEqual(['GET /configuration']);
  lms.interfere = interfere;
  await fetch(address);
  expect(await platformsIn(term.store)).toHaveLength(1);
});

test('a login in a frame only offers a window, and one in a window goes straight on', async () => {
  const { term, lms, invite } = await unregisteredClass();
  await fetch(lms.registrationAddress(await invite()));
  const body = new URLSearchParams({ iss: lms.origin, login_hint: '"><script>' });
  const login = (place) =>
    fetch(`${term.origin}/lti/login`, {
      method: 'POST',
      body,
      redirect: 'manual',
      headers: { 'Sec-Fetch-Dest': place },
    });
  const framed = await login('iframe');
  expect(framed.headers.get('Content-Security-Policy')).not.toContain('frame-ancestors');
  expect(await framed.text()).toContain('login_hint=%22%3E%3Cscript%3E" target="_blank"');
  expect((await login('document')).headers.get('Location')).toBe(`/lti/launch?${body.toString()}`);
});
