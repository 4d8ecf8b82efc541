/** Full or blocked storage: the warning, the downloads that it offers, and reloading after a server upgrade. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { forget, recall, remember, tabStorage } from '#client/platform/browser/storage.ts';
import { FailedSaves, failedSaves } from '#client/platform/browser/unsaved.svelte.ts';
import { reloadIfUpgraded, appUpdate } from '#client/platform/browser/update.svelte.ts';
import { ownLessons } from '#client/learning/lessons/own-lessons.svelte.ts';
import { LearnerProgress, progress } from '#client/learning/progress/progress.svelte.ts';
import ProgressFile from '#client/learning/progress/ProgressFile.svelte';
import { NO_PROGRESS } from '#client/learning/progress/stored-progress.ts';
import { recallOwnClass, rememberOwnClass } from '#client/accounts/instructor-credentials.ts';
import { outboxStorage } from '#client/platform/net/outbox-storage.ts';
import PageNotices from '#client/PageNotices.svelte';

let isFull = false;
let files: Blob[] = [];
const stored = new Map<string, string>();
const failed = new Set<string>();

beforeEach(() => {
  isFull = true;
  files = [];
  stored.clear();
  const area = {
    getItem: (key: string) => stored.get(key) ?? null,
    removeItem: (key: string) => stored.delete(key),
    setItem: (key: string, value: string) => {
      if (!isFull) {
        stored.set(key, value);
        return;
      }
      failed.add(key);
      throw new DOMException('full', 'QuotaExceededError');
    },
  };
  vi.stubGlobal('localStorage', area);
  vi.stubGlobal('sessionStorage', area);
  vi.spyOn(URL, 'createObjectURL').mockImplementation((file) => `blob:${files.push(file as Blob)}`);
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
});

afterEach(() => {
  cleanup();
  progress.clear();
  for (const key of failed) for (const drop of [forget, tabStorage.forget]) drop(key);
  appUpdate.isAvailable = false;
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

async function download(name: string): Promise<string> {
  render(PageNotices);
  expect(screen.getByRole('alert').textContent).toContain('latest changes may be lost');
  await fireEvent.click(screen.getByRole('button', { name }));
  return (await files.at(-1)?.text()) ?? '';
}

describe('with full storage', () => {
  test('imported progress is reported as unsaved, and can be downloaded', async () => {
    const lessons = { duel: { times: 1, best: 2, goals: 2 } };
    const { container } = render(ProgressFile);
    const file = new File([JSON.stringify({ ...NO_PROGRESS, lessons })], 'progress.json');
    await fireEvent.change(container.querySelector('input') as Element, { target: { files: [file] } });
    await screen.findByText(/couldn’t save the progress in that file/);
    expect(JSON.parse(await download('Download progress'))).toMatchObject({ lessons });
  });

  test('a replaced instructor link works in this page, and can be downloaded', async () => {
    stored.set('desk/K7Q4MX', 'old');
    rememberOwnClass({ code: 'K7Q4MX', token: 'new' });
    expect(recallOwnClass('K7Q4MX')?.token).toBe('new');
    expect(await download('Download instructor link')).toMatch(/\/desk\/K7Q4MX#new\n$/);
  });

  test('the latest text of a lesson can be downloaded', async () => {
    const key = ownLessons.add('{"id":"a"}');
    ownLessons.change(key, '{"id":"b"}');
    expect(await download('Download lessons')).toBe('{"id":"b"}\n');
    ownLessons.remove(key);
    expect(failedSaves.has(`own-lesson/${key}`)).toBe(false);
  });

  test('a queued command that failed to save is stored with the next one, once storage has space', () => {
    const outbox = outboxStorage({ code: 'K7Q4MX', token: 't' });
    outbox.put({ kind: 'act', id: 'a', session: null, command: {} });
    expect(failedSaves.has('outbox/K7Q4MX/t')).toBe(true);
    isFull = false;
    outbox.put({ kind: 'act', id: 'b', session: null, command: {} });
    expect(JSON.parse(stored.get('outbox/K7Q4MX/t') ?? '')).toMatchObject([{ id: 'a' }, { id: 'b' }]);
    expect(failedSaves.has('outbox/K7Q4MX/t')).toBe(false);
  });

  test('an unsaved value is replaced by one that another tab stores later', () => {
    expect([remember('name', 'Ada'), recall('name')]).toEqual([false, 'Ada']);
    stored.set('name', 'Bo');
    expect(recall('name')).toBe('Bo');
  });

  test('unsaved progress is merged with the progress of another tab', () => {
    const own = new LearnerProgress();
    own.showed(['O4']);
    stored.set('progress', JSON.stringify({ ...NO_PROGRESS, streaks: { open: 1 } }));
    isFull = false;
    own.practised('order', true);
    expect(JSON.parse(stored.get('progress') ?? '')).toMatchObject({ rules: ['O4'], streaks: { open: 1, order: 1 } });
  });
});

test('progress follows another tab, so an export includes it', () => {
  stored.set('progress', JSON.stringify({ ...NO_PROGRESS, rules: ['O4'] }));
  dispatchEvent(Object.assign(new Event('storage'), { key: 'progress' }));
  expect(JSON.parse(progress.text())).toMatchObject({ rules: ['O4'] });
});

test('a dismissed “not saved” warning returns only for new unsaved data that can be downloaded', () => {
  const own = new FailedSaves();
  const shownAfter = (...report: Parameters<FailedSaves['report']>): boolean => {
    own.isShown = false;
    own.report(...report);
    return own.isShown;
  };
  const rescue = { kind: 'link', download: vi.fn() } as const;
  expect([shownAfter('a', true), shownAfter('a', false), shownAfter('b', false)]).toEqual([false, true, false]);
  expect([shownAfter('c', false, rescue), shownAfter('c', false, rescue)]).toEqual([true, false]);
});

describe('checking for a new build after connecting to the server', () => {
  const pageOf = (build: string): string => `<script type="module" src="./assets/index-${build}.js"></script>`;

  /** Connects a page of the build `old`, and returns how often it reloaded. */
  async function reloads(served: string, { hasUnsaved = false, times = 1 } = {}): Promise<number> {
    const reload = vi.fn();
    vi.stubGlobal('location', { reload });
    vi.stubGlobal('fetch', () => Promise.resolve(new Response(served)));
    vi.spyOn(document, 'querySelector').mockReturnValue({ outerHTML: pageOf('old') } as Element);
    vi.spyOn(failedSaves, 'any', 'get').mockReturnValue(hasUnsaved);
    for (let i = 0; i < times; i += 1) await reloadIfUpgraded('K7Q4MX');
    return reload.mock.calls.length;
  }

  test.each([pageOf('old'), '<h1>Bad gateway</h1>'])(
    'the page doesn’t reload if the server sends %s',
    async (served) => {
      isFull = false;
      expect([await reloads(served), appUpdate.isAvailable]).toEqual([0, false]);
    },
  );

  test('a new build reloads the page only once, even if the reload brings the old build back', async () => {
    isFull = false;
    expect([await reloads(pageOf('new'), { times: 3 }), appUpdate.isAvailable]).toEqual([1, true]);
  });

  test('the user is offered the update instead of an automatic reload if there is unsaved data', async () => {
    isFull = false;
    expect([await reloads(pageOf('new'), { hasUnsaved: true }), appUpdate.isAvailable]).toEqual([0, true]);
  });

  test('the user is offered the update instead of a reload if storage can’t save the guard against reload loops', async () => {
    expect([await reloads(pageOf('new')), appUpdate.isAvailable]).toEqual([0, true]);
  });
});
