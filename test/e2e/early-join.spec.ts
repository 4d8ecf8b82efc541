/** A link to a room or a class takes a name before the app has loaded, and the app keeps what was done. */
import { LiveInstructor } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { givePin } from './support/class.ts';
import { Person } from './support/person.ts';

async function classCode(baseURL) {
  const instructor = new LiveInstructor(baseURL, 'instructor');
  const code = await instructor.openClass();
  instructor.close();
  return code;
}

/** Opens the address without the app's script. Returns the function that lets the script through. */
async function openEarly(page, address) {
  const held = new Promise((resolve) => void page.route('**/index-*.js', resolve, { times: 1 }));
  await page.goto(address, { waitUntil: 'commit' });
  return async () => (await held).continue();
}

test('a name that is entered before the script arrives joins the class', async ({ page, baseURL }) => {
  const code = await classCode(baseURL);
  const load = await openEarly(page, `/class/${code}`);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(`Class ${code.slice(0, 3)} ${code.slice(3)}`);
  await page.getByLabel('Your name').fill('Ada');
  await page.keyboard.press('Enter');
  await load();
  await givePin(page);
  await expect(page.locator('section').getByText('You’ve joined as Ada')).toBeVisible();

  const reload = await openEarly(page, `/class/${code}`);
  await expect(page.locator('#not-started')).toBeAttached();
  await expect(page.getByLabel('Your name')).toHaveCount(0);
  await reload();
  await expect(page.locator('section').getByText('You’ve joined as Ada')).toBeVisible();
});

test('typing goes on where it was when the app takes over a room’s form', async ({ browser, page }) => {
  const host = await Person.arrive(browser, 'Ann', {});
  const load = await openEarly(page, `/room/${await host.createRoom()}`);
  await page.getByLabel('Your name').fill('Bo Li');
  await page.keyboard.press('ArrowLeft');
  const before = await page.getByLabel('Your name').boundingBox();
  await load();
  await expect(page.getByText(/^Waiting to start/)).toBeVisible();
  expect((await page.getByLabel('Your name').boundingBox()).y).toBeCloseTo(before.y, -1);
  await page.keyboard.type('e');
  await page.keyboard.press('Enter');
  await expect(host.page.getByText('Bo Lei')).toBeVisible();
  await host.page.context().close();
});

test('an early press is kept when a class’s code is in a room’s address', async ({ page, baseURL }) => {
  const load = await openEarly(page, `/room/${await classCode(baseURL)}`);
  await page.getByLabel('Your name').fill('Cy');
  await page.getByRole('button', { name: 'Join room' }).click();
  await load();
  await givePin(page);
  await expect(page.locator('section').getByText('You’ve joined as Cy')).toBeVisible();
});

test('an early press shows that it was taken, until the name is edited again', async ({ page, baseURL }) => {
  const load = await openEarly(page, `/class/${await classCode(baseURL)}`);
  await page.getByLabel('Your name').fill('Di');
  await page.getByRole('button', { name: 'Join class' }).click();
  await expect(page.getByRole('button', { name: 'Joining…' })).toHaveAttribute('aria-busy', 'true');
  await page.getByLabel('Your name').fill('Dia');
  await expect(page.getByRole('button', { name: 'Join class' })).not.toHaveAttribute('aria-busy');
  await load();
  await expect(page.locator('#app #name')).toBeFocused();
  await expect(page.locator('#app #name')).toHaveValue('Dia');
});

for (const [press, hasTouch] of [
  ['tap', true],
  ['click', false],
] as const) {
  test.describe(`a ${press} on the button while the name’s last word is being composed`, () => {
    test.use({ hasTouch, viewport: { width: 390, height: 664 } });

    for (const order of ['before', 'after']) {
      test(`joins the class, ${order} the app has arrived`, async ({ page, baseURL }) => {
        const load = await openEarly(page, `/class/${await classCode(baseURL)}`);
        await page.getByRole('textbox').fill('Ada ');
        const devtools = await page.context().newCDPSession(page);
        await devtools.send('Input.imeSetComposition', { text: 'Li', selectionStart: 2, selectionEnd: 2 });
        if (order === 'after') {
          await load();
          await expect(page.locator('#app')).toHaveAttribute('hidden');
        }
        await page.getByRole('button', { name: 'Join class' })[press]();
        if (order === 'before') await load();
        await givePin(page);
        await expect(page.locator('section').getByText('You’ve joined as Ada Li')).toBeVisible();
      });
    }
  });
}

test.describe('with a Chinese input method', () => {
  test.use({ locale: 'zh-CN' });

  test('the app waits for an unfinished word before it takes over the field', async ({ page, baseURL }) => {
    const load = await openEarly(page, `/class/${await classCode(baseURL)}`);
    await page.getByRole('textbox').focus();
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Input.imeSetComposition', { text: 'zhang', selectionStart: 5, selectionEnd: 5 });
    await load();
    await expect(page.locator('#app #name')).toBeAttached();
    await devtools.send('Input.insertText', { text: '张' });
    await expect(page.locator('#app #name')).toHaveValue('张');
    await expect(page.locator('#app #name')).toBeFocused();
    await expect(page.getByRole('textbox')).toHaveCount(1);
  });
});
