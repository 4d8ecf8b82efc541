import { beforeEach, describe, expect, test } from 'vitest';
import { foldClassLog } from '../../../shared/host/class/snapshots.ts';
import { LIMITS, limitsFrom } from '../../../server/limits/limits.ts';
import { systemClock } from '../../../server/system/system-clock.ts';
import { deleteExpired, type RetentionOptions } from '../../../shared/host/retention.ts';
import { memoryStore } from '../../../shared/host/base/memory-store.ts';
import type { Store } from '../../../shared/host/base/store.ts';
import type { ClassEvent } from '../../../shared/class/model/class.ts';
import { PROTOCOLS } from '../../../shared/protocols/registry.ts';
import { CLASS_DEFAULTS } from '../../support/class-state.ts';
import { retentionAt } from '../../../shared/host/class/retention-policy.ts';

const DAY = 86_400_000;

let now: number;
let store: Store;

beforeEach(() => {
  now = 0;
  store = memoryStore(() => now);
});

const lengthOf = async (stream: string) => (await store.read(stream)).flatMap(({ lines }) => lines).length;

async function append(stream: string, ...events: readonly object[]): Promise<void> {
  const lines = events.map((event) => JSON.stringify(event));
  await store.commit([{ stream, after: await lengthOf(stream), lines, commands: [] }]);
}

/** A class with its rooms' games, all of them begun on this day. */
async function teach(...events: readonly ClassEvent[]): Promise<void> {
  const opened = { type: 'opened', code: 'C', link: '', passphrase: '', settings: CLASS_DEFAULTS } as const;
  await append('class/C', opened, { type: 'roomed', room: 'R' }, ...events);
  for (const event of events) if (event.type === 'played') await append(`session/${event.session}`, {});
}

const played = (session: string): ClassEvent => ({ type: 'played', room: 'R', session, at: 0 });
const classNow = async () =>
  foldClassLog(
    { protocols: PROTOCOLS, clock: systemClock },
    (await store.read('class/C')).flatMap(({ lines }) => lines),
  );

/** Games whose name begins with "over" are. */
async function deletedOn(day: number, rest: Partial<RetentionOptions> = {}): Promise<readonly string[]> {
  now = day * DAY + 1;
  const deleted = await deleteExpired({
    protocols: PROTOCOLS,
    store,
    clock: { soon: setImmediate },
    limits: LIMITS,
    now,
    isOver: (session) => Promise.resolve(session.startsWith('over')),
    inUse: () => new Set(),
    expire: () => Promise.resolve(false),
    legacyGrades: () => Promise.resolve({}),
    ...rest,
  });
  return [...deleted].sort();
}

describe('retention', () => {
  test('unfinished games go after 7 days, finished ones after 30, and a class after 180 with its names; what is in use stays', async () => {
    for (const stream of ['session/open', 'session/over', 'session/used', 'room/R', 'room/free'])
      await append(stream, {});
    await teach();
    await store.setName('room/R', 'm1', 'Ann');
    await store.setName('roster/C', 'r1', 'Bo');
    await store.setName('reasons/C', '1 s1', 'Because');
    const inUse = () => new Set(['session/used']);
    expect(await deletedOn(6, { inUse })).toEqual([]);
    expect(await deletedOn(7, { inUse })).toEqual(['session/open']);
    expect(await store.read('session/open')).toEqual([]);
    expect(await deletedOn(29, { inUse })).toEqual([]);
    expect(await deletedOn(30, { inUse })).toEqual(['room/free', 'session/over']);
    expect(await deletedOn(179, { inUse })).toEqual([]);
    expect(await deletedOn(180, { inUse })).toEqual(['class/C', 'room/R']);
    expect([...(await store.names('room/R')), ...(await store.names('roster/C'))]).toEqual([]);
    expect([...(await store.names('reasons/C'))]).toEqual([]);
    expect(await store.read('session/used')).toHaveLength(1);
  });

  test('the signing key of replay links is never deleted', async () => {
    for (const stream of ['key/links', 'session/over']) await append(stream, {});
    expect(await deletedOn(400)).toEqual(['session/over']);
  });

  test('the room of a homework attempt is kept as long as its class, even if its game never began', async () => {
    await append('room/X', {});
    const attempt = {
      type: 'attempted',
      assignment: 1,
      person: 'p1',
      token: 't',
      room: 'X',
      role: 'P1',
      at: 0,
    } as const;
    await teach({ type: 'kept', days: 365 }, attempt);
    expect(await deletedOn(364)).toEqual([]);
    expect(await deletedOn(366)).toEqual(['class/C', 'room/X']);
  });

  test('an append restarts a stream’s retention period', async () => {
    await append('room/R', {});
    now = 20 * DAY;
    await append('room/R', {});
    expect(await deletedOn(40)).toEqual([]);
    expect(await deletedOn(50)).toEqual(['room/R']);
  });

  test('an unreadable game is kept as long as a finished one, and does not stop the cleanup', async () => {
    for (const stream of ['session/bad', 'session/open']) await append(stream, {});
    const isOver = (session: string) =>
      session === 'bad' ? Promise.reject(new Error('damaged')) : Promise.resolve(false);
    expect(await deletedOn(8, { isOver })).toEqual(['session/open']);
    expect(await deletedOn(31, { isOver })).toEqual(['session/bad']);
  });

  test('while a class cannot be read, finished games that might belong to it are kept', async () => {
    await teach(played('over'));
    await append('session/open', {});
    const read = (stream: string, after?: number) =>
      stream === 'class/C' ? Promise.reject(new Error('damaged')) : store.read(stream, after);
    expect(await deletedOn(31, { store: { ...store, read } })).toEqual(['session/open']);
    expect(await deletedOn(31)).toEqual(['session/over']);
  });

  test('a class that cannot be read keeps no game that was never in a class', async () => {
    const begin = async (room: string, session: string, of: string | null) => {
      await append(`room/${room}`, { type: 'opened', code: room, class: of }, { type: 'begun', session });
      await append(`session/${session}`, {});
    };
    await teach();
    await begin('R', 'over-in-class', 'C');
    await begin('S', 'over-elsewhere', null);
    const read = (stream: string, after?: number) =>
      stream === 'class/C' ? Promise.reject(new Error('damaged')) : store.read(stream, after);
    expect(await deletedOn(31, { store: { ...store, read } })).toEqual(['room/S', 'session/over-elsewhere']);
  });
});

describe('retention as the instructor has chosen it', () => {
  test.each([
    [7, 7],
    [90, 90],
    [365, 365],
  ])(
    'with %i days chosen, finished games are deleted after that period, and unfinished ones after 7 days',
    async (days, last) => {
      await teach({ type: 'kept', days }, played('over'), played('open'));
      await append('session/over-elsewhere', {});
      expect(await deletedOn(6)).toEqual([]);
      const first = await deletedOn(7);
      expect(first).toContain('session/open');
      if (last > 30) expect(await deletedOn(31)).toEqual(['session/over-elsewhere']);
      if (last > 7) expect(await deletedOn(last - 1)).toEqual([]);
      const then = last > 7 ? await deletedOn(last) : first;
      expect(then).toContain('session/over');
      expect(await store.read('class/C')).toHaveLength(last > 180 ? 0 : last > 7 ? 3 : 2);
    },
  );

  test('the server’s longestDays caps the period', async () => {
    await teach({ type: 'kept', days: 365 }, played('over'));
    const limits = limitsFrom('{"longestDays":60}');
    expect(await deletedOn(59, { limits })).toEqual([]);
    expect(await deletedOn(60, { limits })).toEqual(['class/C', 'session/over']);
  });

  test('a class is kept past its retention period while one of its games is kept, but its rooms are not', async () => {
    await teach(played('over'));
    await append('room/R', {});
    now = 155 * DAY;
    await append('session/over', {});
    expect(await deletedOn(180)).toEqual(['room/R']);
    expect(await deletedOn(185)).toEqual(['class/C', 'session/over']);
  });

  test('an unloaded class logs its expired games without restarting its own retention period', async () => {
    await teach(played('open'), played('over'));
    await deletedOn(7);
    expect((await classNow()).played).toMatchObject([
      { session: 'open', gone: true },
      { session: 'over', gone: false },
    ]);
    const length = await lengthOf('class/C');
    await deletedOn(8);
    expect(await lengthOf('class/C')).toBe(length);
    expect(await deletedOn(30)).toEqual(['session/over']);
    expect(await deletedOn(180)).toEqual(['class/C']);
  });

  test.each([
    ['{"students":50}', 180],
    ['{"finishedDays":14}', 14],
    ['{"finishedDays":14,"classDays":100}', 100],
  ])('with the limits %s, an unused class is deleted after %i days', async (given, days) => {
    await teach();
    const limits = limitsFrom(given);
    expect(await deletedOn(days - 1, { limits })).toEqual([]);
    expect(await deletedOn(days, { limits })).toEqual(['class/C']);
  });

  const homework = { title: null, until: 400 * DAY, lesson: 'crossing', own: false };
  const assigned = { type: 'assigned', ...homework };
  const startOn = (day) => ({ type: 'start-set', at: day * DAY });
  test.each([
    ['a start date', 580, [startOn(400)]],
    ['a draft’s deadline', 580, [startOn(300), { type: 'draft-saved', id: 1, homework }]],
    ['only assigned homework', 180, [assigned]],
    ['a date in the far future', 730, [startOn(9000)]],
    ['a date beyond the operator’s limit', 200, [startOn(400)], '{"longestDays":200}'],
  ])('a class with %s is kept for %i days, as its dashboard says', async (_, days, events, given = '{}') => {
    await teach(...events);
    const limits = limitsFrom(given);
    const state = await classNow();
    const { whole, scheduled = whole, endsBeforeStart = false } = retentionAt(state, 0, limits);
    expect([scheduled, endsBeforeStart]).toEqual([days, state.start > days * DAY]);
    expect(await deletedOn(days - 1, { limits })).toEqual([]);
    expect(await deletedOn(days, { limits })).toEqual(['class/C']);
  });

  test('a loaded class is notified of expired games, and writes its log itself', async () => {
    await teach(played('open'));
    const told: (readonly [string, readonly string[]])[] = [];
    const expire = (code: string, sessions: readonly string[]) => {
      told.push([code, sessions]);
      return Promise.resolve(true);
    };
    const length = await lengthOf('class/C');
    await deletedOn(7, { expire });
    expect(told).toEqual([['C', ['open']]]);
    expect(await lengthOf('class/C')).toBe(length);
  });

  test('a game that is already missing from the store is marked as gone', async () => {
    await teach(played('over'));
    await store.remove('session/over');
    await deletedOn(1);
    expect((await classNow()).played).toMatchObject([{ session: 'over', gone: true }]);
  });
});
