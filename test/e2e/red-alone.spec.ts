/** The red army's lesson, played by a person alone: messengers are captured by hand until a minute has passed. */
import { expect, test } from './fixtures.ts';
import { look } from './table/look.ts';
import { Person } from './table/person.ts';

test.use({ locale: 'en-US' });

test('a red army alone keeps everyone undecided for a minute, and reads its score and why it worked @long', async ({
  page,
}) => {
  const red = new Person(page, 'Player');
  await page.addInitScript(captureEveryone);
  await page.goto('/lessons/red-army');
  await red.button('Start').click();
  await expect(page.getByText(/^Lesson \d+$/)).toBeVisible();
  await expect(page.getByText('no time is chosen for 60 seconds')).toBeVisible();

  const captured = await capturedInFirstMinute(red);
  expect(captured).toBeGreaterThan(0);
  await expect(page.getByText('undecided', { exact: true }).first()).toBeVisible();
  await red.button('End now').click();
  await red.button('Yes, end it now').click();

  const debrief = page.getByRole('region', { name: 'All goals reached' });
  await expect(debrief.getByRole('listitem').filter({ hasText: 'for 60 seconds' })).toContainText(/seconds\s*reached/);
  const score = debrief.getByRole('group', { name: /^Score: \d+$/ });
  await expect(score).toContainText('That’s your best so far.');
  await expect(score).toContainText('Why it worked:');
  expect(Number(/\d+/.exec(await score.getByRole('heading').innerText())?.[0])).toBe(captured);
  await expect(debrief).toContainText('If no letters get through, nobody can agree');
  await look(page, 'red-alone', 'debrief');
});

/** In the page: presses each such button as it comes. From outside, a busy machine would take longer than a messenger walks. */
function captureEveryone(): void {
  const pressed = new WeakSet<Element>();
  new MutationObserver(() => {
    for (const button of document.querySelectorAll('button')) {
      if (button.textContent.trim() !== 'Capture' || pressed.has(button)) continue;
      button.scrollIntoView({ block: 'center' });
      const { x, y, width, height } = button.getBoundingClientRect();
      // Only what a finger would hit.
      if (!button.contains(document.elementFromPoint(x + width / 2, y + height / 2))) continue;
      button.click();
      pressed.add(button);
    }
  }).observe(document, { childList: true, subtree: true });
}

/** Waits until a minute of game time is over. */
async function capturedInFirstMinute({ page }: Person): Promise<number> {
  const events = page.getByRole('region', { name: 'What happened' }).getByRole('listitem');
  await expect(events.filter({ hasText: /^\s*[1-9]:\d\d/ }).first()).toBeVisible();
  const earlier = page.getByRole('button', { name: 'Show earlier events' });
  for (;;) {
    const count = await events
      .filter({ hasText: /^\s*0:\d\d/ })
      .filter({ hasText: 'is captured' })
      .count();
    if (!(await earlier.isVisible())) return count;
    await earlier.click();
  }
}
