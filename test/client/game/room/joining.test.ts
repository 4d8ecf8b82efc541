import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { refused } from '#shared/wire/refusal.ts';
import { FakeLine, settled } from '../../support/fake-socket.ts';
import { studentView } from '../../support/classes.ts';
import { roomView } from '../../support/rooms.ts';
import { enterByName as enter, lookUpCode } from '#client/accounts/join-requests.ts';
import { JoinBackoff } from '#client/platform/net/join-backoff.svelte.ts';
import { connectTo } from '#client/platform/net/kept-connections.ts';
import { roomCredentials } from '#client/platform/net/credentials.ts';
import { classCredentials } from '#client/accounts/student-credentials.ts';
import { fakeLines } from '../../support/stand-ins.ts';

const lines = fakeLines();

const CODE = 'K7Q4MX';

/** Asks to join, and what came of it: an answer, or nothing. */
async function ask(by: 'join' | 'attend', name: string, answered: boolean): Promise<string | undefined> {
  const reply = enter(by === 'join' ? 'room' : 'class', CODE, { name });
  await settled();
  const line = lines.at(-1);
  line?.open();
  await settled();
  const taken = line?.take(by);
  const token = taken?.request.token;
  if (answered) {
    taken?.answer({ ok: true, code: CODE, token: token ?? '' });
    await line?.flush();
  } else {
    line?.drop();
    vi.advanceTimersByTime(10_000);
  }
  expect((await reply).ok).toBe(answered);
  return token;
}

beforeEach(() => {
  vi.useFakeTimers();
  localStorage.clear();
});
afterEach(() => {
  vi.useRealTimers();
});

test.each([
  ['join', roomCredentials],
  ['attend', classCredentials],
] as const)(
  'an unanswered request to %s is retried with the same token, and a new request gets a new one',
  async (by, { recall, forget }) => {
    const first = await ask(by, 'Ann', false);
    expect(first).toMatch(/^[\w-]{32}$/);
    expect(await ask(by, 'Ann', true)).toBe(first);
    expect(recall(CODE)?.token).toBe(first);
    forget(CODE);
    expect(await ask(by, 'Ann', true)).not.toBe(first);
  },
);

test('in a class, the token of an unanswered request is not sent under another name', async () => {
  classCredentials.forget(CODE);
  const first = await ask('attend', 'Ann', false);
  expect(await ask('attend', 'Bo', true)).not.toBe(first);
  classCredentials.forget(CODE);
});

test('joining retries through a long outage, on one socket that the page then reuses', async () => {
  classCredentials.forget(CODE);
  const looked = lookUpCode(CODE);
  const [line] = lines;
  line.open();
  line.take('look').answer({ ok: true, home: CODE, class: { code: CODE, locked: false } });
  await line.flush();
  await looked;
  const backoff = new JoinBackoff();
  const joined = backoff.ask(() => enter('class', CODE, { name: 'Ann' }));
  await settled();
  const { request } = line.take('attend');
  line.drop();
  await vi.advanceTimersByTimeAsync(90_000);
  expect(backoff.again).toMatchObject({ isOffline: true });
  line.open();
  const again = line.take('attend');
  expect(again.request).toEqual(request);
  again.answer({ ok: true, code: CODE, token: request.token });
  await line.flush();
  expect(await joined).toMatchObject({ ok: true });
  const connection = connectTo(CODE);
  await vi.advanceTimersByTimeAsync(90_000);
  expect([lines.length, line.connected]).toEqual([1, true]);
  connection.close();
  classCredentials.forget(CODE);
});

describe.each([
  ['room', 'join', 'enter'],
  ['class', 'attend', 'enterClass'],
] as const)('a browser that already holds a membership of a %s', (kind, by, door) => {
  const FIRST = 'f'.repeat(32);
  const { recall, remember, forget } = kind === 'room' ? roomCredentials : classCredentials;
  const enterByName = (code: string, name: string) => enter(kind, code, { name });

  /** Types the code again; the server knows each place that is kept under this name, or not at all. */
  async function comeInAs(name: string, known: readonly (string | null)[]) {
    const reply = enterByName(CODE, name);
    const line = lines.at(-1) ?? expect.fail('nobody asks');
    line.open();
    for (const called of known) {
      await settled();
      answerAs(line, called);
      await line.flush();
    }
    await settled();
    return { reply, joining: lines.at(-1) === line ? null : lines.at(-1) };
  }

  function answerAs(line: FakeLine, called: string | null): void {
    if (called === null) line.take(door).answer(refused('bad-token'));
    else if (door === 'enter') {
      const room = roomView({ rest: { code: CODE } });
      line
        .take(door)
        .answer({ ok: true, room: { ...room, you: { ...room.you, name: called } }, log: null, verdict: null });
    } else line.take(door).answer({ ok: true, class: studentView({ name: called }) });
  }

  async function letIn(joining: FakeLine | null | undefined): Promise<string> {
    joining?.open();
    await settled();
    const { request, answer } = joining?.take(by) ?? expect.fail('nobody comes in');
    answer({ ok: true, code: CODE, token: request.token ?? '' });
    await joining?.flush();
    return request.token ?? '';
  }

  /** What a tab finds that is opened now, or loaded again. */
  async function tab(isNew: boolean) {
    if (isNew) sessionStorage.clear();
    vi.useRealTimers();
    vi.resetModules();
    const { credentialsIn } = await import('#client/platform/net/credentials.ts');
    return credentialsIn(kind);
  }

  beforeEach(() => {
    sessionStorage.clear();
    forget(CODE);
    remember({ code: CODE, token: FIRST }, 'Ann');
  });

  test('typing the code again under the same name resumes that membership', async () => {
    const { reply, joining } = await comeInAs(' ann ', ['Ann']);
    expect(joining === null).toBe(true);
    expect(await reply).toEqual({ ok: true, code: CODE, token: FIRST });
  });

  test('a player who was renamed can still return under the old name', async () => {
    const { reply } = await comeInAs('Ann', ['Ann Lee']);
    expect(await reply).toEqual({ ok: true, code: CODE, token: FIRST });
  });

  test('a second person gets their own membership, which this tab and new tabs keep across reloads', async () => {
    const { reply, joining } = await comeInAs('Bea', ['Ann']);
    const token = await letIn(joining);
    expect(await reply).toMatchObject({ ok: true, token });
    expect(recall(CODE)?.token).toBe(token);
    expect((await tab(false)).recall(CODE)?.token).toBe(token);
    const reopened = await tab(true);
    expect(reopened.all(CODE).map((place) => place.token)).toEqual([FIRST, token]);
    expect(reopened.recall(CODE)?.token).toBe(token);
  });

  test('the second person in a browser can close the tab and return by name', async () => {
    const { joining } = await comeInAs('Bea', ['Ann']);
    const token = await letIn(joining);
    await settled();
    sessionStorage.clear();
    const { reply } = await comeInAs('Bea', ['Ann', 'Bea']);
    expect(await reply).toEqual({ ok: true, code: CODE, token });
  });

  test('forgetting one person’s membership keeps the other person’s', async () => {
    const { joining } = await comeInAs('Bea', ['Ann']);
    await letIn(joining);
    await settled();
    forget(CODE);
    expect((await tab(false)).recall(CODE)?.token).toBe(FIRST);
  });

  test('a stored membership that the server no longer knows doesn’t block joining', async () => {
    const { reply, joining } = await comeInAs('Ann', [null]);
    const token = await letIn(joining);
    expect(await reply).toMatchObject({ ok: true, token });
    expect((await tab(true)).recall(CODE)?.token).toBe(token);
  });
});
