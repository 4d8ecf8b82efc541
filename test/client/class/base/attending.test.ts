/** Which of a page's entries into a class count as attending. */
import { afterEach, expect, test, vi } from 'vitest';
import { noteHowOpened } from '#client/platform/browser/opened-by-user.ts';
import { ClassModel } from '#client/class/base/class-model.svelte.ts';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { FakeLine, settled } from '../../support/fake-socket.ts';

const place = { code: 'CLASS2', token: 'a'.repeat(32) };
const VIEW = { role: 'student', place: null, discussion: null, marks: { meeting: 3 } };

let line, model;

afterEach(() => {
  model.close();
  vi.restoreAllMocks();
  noteHowOpened();
});

function load(type, hidden = false) {
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type }]);
  vi.spyOn(document, 'hidden', 'get').mockReturnValue(hidden);
  noteHowOpened();
  line = new FakeLine();
  model = new ClassModel([], new Connection(line), place);
  line.open();
}

async function attended() {
  await settled();
  const { request, answer } = line.take('enterClass');
  answer({ ok: true, class: VIEW });
  await line.flush();
  await settled();
  return request.attended;
}

test('opening the class records attendance, but a reconnect counts only for the same meeting, within an hour', async () => {
  load('navigate');
  expect(await attended()).toBeUndefined();
  model.again();
  expect(await attended()).toBe(3);
  vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 2 * 3_600_000);
  model.again();
  expect(await attended()).toBe(0);
});

test.each([
  ['in a background tab', 'navigate', true],
  ['with a restored session', 'back_forward', false],
  ['after its tab was discarded', 'reload', false],
])('a page that loads %s records no attendance until the student asks', async (_, type, hidden) => {
  load(type, hidden);
  expect(await attended()).toBe(0);
  model.attend();
  expect(await attended()).toBeUndefined();
});
