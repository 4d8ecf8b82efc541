import { beforeEach, describe, expect, test, vi } from 'vitest';
import { foldClassLog } from '#shared/host/class/whole/snapshots.ts';
import { LIMITS, limitsFrom } from '#server/limits/limits.ts';
import { systemClock } from '#server/system/system-clock.ts';
import { NO_DOWNTIMES } from '#shared/host/base/outages.ts';
import { deleteExpired } from '#shared/host/retention/sweep.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { ServerStore } from '#shared/host/base/store.ts';
import type { ClassEvent } from '#shared/class/whole/types.ts';
import { FALLBACK_STEPS, presetAgendas, withIds } from '#shared/class/meetings/agenda/agenda.ts';
import { ALL_PROTOCOLS, PROTOCOLS } from '#shared/protocols/registry.ts';
import { CLASS_DEFAULTS } from '../../support/class-state.ts';
import { retentionAt } from '#shared/host/class/whole/retention-policy.ts';
import { FOR_GOOD } from '#shared/class/meetings/rooms/games.ts';

const DAY = 86_400_000;

let now: number;
let store: ServerStore;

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
  await append('room/R', { type: 'opened', class: 'C' });
  for (const event of events) if (event.type === 'played') await append(`session/${event.session}`, {});
}

const played = (session: string): ClassEvent => ({ type: 'played', room: 'R', session, at: 0 });
const classNow = async () =>
  foldClassLog(
    { protocols: PROTOCOLS, clock: systemClock },
    (await store.read('class/C')).flatMap(({ lines }) => lines),
  );

/** Games whose name begins with "over" are. */
async function deletedOn(day: number, rest = {}): Promise<readonly string[]> {
  now = day * DAY + 1;
  const deleted = await deleteExpired({
    protocols: PROTOCOLS,
    store,
    clock: { soon: setImmediate },
    limits: LIMITS,
    now,
    downtimes: NO_DOWNTIMES,
    loaded: () => null,
    isOver: (session) => Promise.resolve(session.startsWith('over')),
    inUse: () => new Set(),
    expire: () => Promise.resolve(false),
    legacyGrades: () => Promise.resolve({}),
    ...rest,
  });
  return [...deleted].sort();
}

const failingOn = (damaged) => ({
  ...store,
  read: (stream, after) => (stream === damaged ? Promise.reject(new Error('damaged')) : store.read(stream, after)),
});
const CLASS_DAYS = limitsFrom('{"classDays":180}');

describe('outside a class', () => {
  test('unfinished games go after 7 days, finished ones and rooms after 30, and what is in use stays', async () => {
    for (const stream of ['session/open', 'session/over', 'session/used', 'room/free']) await append(stream, {});
    await store.setName('room/free', 'm1', 'Ann');
    const inUse = () => new Set(['session/used']);
    expect(await deletedOn(6, { inUse })).toEqual([]);
    expect(await deletedOn(7, { inUse })).toEqual(['session/open']);
    expect(await store.read('session/open')).toEqual([]);
    expect(await deletedOn(29, { inUse })).toEqual([]);
    expect(await deletedOn(30, { inUse })).toEqual(['room/free', 'session/over']);
    expect([...(await store.names('room/free'))]).toEqual([]);
    expect(await deletedOn(31)).toEqual(['session/used']);
  });

  test('the signing key of replay links is never deleted', async () => {
    for (const stream of ['key/links', 'session/over']) await append(stream, {});
    expect(await deletedOn(400)).toEqual(['session/over']);
  });

  test('an append restarts a stream’s retention period', async () => {
    await append('room/free', {});
    expect(await deletedOn(20)).toEqual([]);
    await append('room/free', {});
    expect(await deletedOn(40)).toEqual([]);
    expect(await deletedOn(51)).toEqual(['room/free']);
  });

  test('an unreadable game is kept as long as a finished one, and does not stop the cleanup', async () => {
    for (const stream of ['session/bad', 'session/open']) await append(stream, {});
    const isOver = (session) => (session === 'bad' ? Promise.reject(new Error('damaged')) : Promise.resolve(false));
    expect(await deletedOn(8, { isOver })).toEqual(['session/open']);
    expect(await deletedOn(31, { isOver })).toEqual(['session/bad']);
  });

  test('while a class can’t be read, only games that were never in a class are deleted', async () => {
    await teach(played('open'), played('over'));
    await append('room/S', { type: 'opened' }, { type: 'begun', session: 'over-elsewhere' });
    await append('session/over-elsewhere', {});
    expect(await deletedOn(400, { store: failingOn('class/C') })).toEqual(['room/S', 'session/over-elsewhere']);
    expect(await deletedOn(401)).toEqual([]);
  });
});

describe('by default', () => {
  const steps = (fields) => ({ type: 'planned', steps: [{ kind: 'arrive', minutes: 1, ...fields }] });
  const draft = { type: 'draft-saved', id: 1, homework: { title: null, until: null, lesson: 'crossing', own: false } };

  test.each([
    ['a game', [played('open'), played('over')]],
    ['a student', [{ type: 'arrived', student: 's1', token: 't' }]],
    ['notes in its agenda', [steps({ notes: 'Mine' })]],
    ['slides', [steps({ kind: 'slides', slides: ['# Mine'] })]],
    ['text in a field that no step has yet', [steps({ reading: 'Mine' })]],
    ['draft homework', [draft]],
    ['a prepared meeting', [{ type: 'meeting-prepared', id: 'two', topic: null, protocol: 'paxos', steps: [] }]],
    ['a stored choice of 90 days', [{ type: 'kept', days: 90 }, played('over')]],
    ['a stored choice of 365 days', [{ type: 'kept', days: 365 }, played('open')]],
  ])('a class with %s is kept whole for good, as its dashboard says', async (_, events) => {
    await teach(...events);
    for (const day of [1, 8, 31, 4000]) expect(await deletedOn(day)).toEqual([]);
    expect(retentionAt(await classNow(), false, 0, LIMITS)).toMatchObject({ over: FOR_GOOD, whole: FOR_GOOD });
  });

  test('a class with only a roster is kept, also where finishedDays and longestDays are set', async () => {
    await teach();
    await store.setName('roster/C', 'r1', 'Bo');
    expect(await deletedOn(4000, { limits: limitsFrom('{"finishedDays":14,"longestDays":60}') })).toEqual([]);
  });

  test.each([
    ['an empty class', [steps({})]],
    ['a rehearsal', [{ type: 'rehearsal-set', status: 'on' }, steps({ notes: 'Mine' })]],
  ])('%s is deleted after 180 days without use', async (_, events) => {
    await teach(...events);
    expect(await deletedOn(179)).toEqual([]);
    expect(await deletedOn(180)).toEqual(['class/C', 'room/R']);
  });

  test('a class with any built-in agenda is still empty', async () => {
    const presets = ALL_PROTOCOLS.flatMap(({ outline }) =>
      [0, 1].flatMap((earlier) => presetAgendas(outline, earlier)),
    );
    await teach();
    for (const agenda of [FALLBACK_STEPS, ...presets]) {
      await append('class/C', { type: 'planned', steps: withIds(agenda) });
      expect(retentionAt(await classNow(), false, 0, LIMITS)).toMatchObject({ whole: 180 });
    }
  });

  test('a game that a class begins after a sweep is kept too', async () => {
    await teach(played('over'));
    await deletedOn(40);
    await append('session/open', {});
    await deletedOn(41);
    await append('class/C', played('open'));
    expect(await deletedOn(400)).toEqual([]);
  });

  test('a game that another server begins while its class is being reviewed is kept too', async () => {
    await teach(played('over'));
    async function setDue(streams, moment) {
      if (streams.includes('class/C') && moment === Infinity) {
        await append('session/open', {});
        await append('class/C', played('open'));
      }
      await store.setDue(streams, moment);
    }
    await deletedOn(1, { store: { ...store, setDue } });
    expect(await deletedOn(400)).toEqual([]);
  });

  test('a sweep with nothing due reads no stream, and lists none that is kept', async () => {
    await teach(played('over'), played('open'));
    await deletedOn(40);
    const { dueBy, names } = store;
    expect(await deletedOn(400, { store: { dueBy, names } })).toEqual([]);
    expect(await dueBy(Infinity)).toEqual([]);
  });

  test('a game that one of the first releases deleted is marked as gone', async () => {
    await teach({ type: 'played', room: 'R', session: 'over' });
    await store.remove('session/over');
    await deletedOn(1);
    expect((await classNow()).games).toMatchObject([{ session: 'over', gone: true }]);
  });
});

describe('with a period for a class’s games', () => {
  test.each([
    [7, [{ type: 'kept', days: 7 }], '{}'],
    [30, [{ type: 'kept', days: 30 }], '{}'],
    [60, [{ type: 'kept', days: 365 }], '{"longestDays":60}'],
  ])('of %i days, the games go and the class stays', async (days, events, given) => {
    await teach(...events, played('over'), played('open'));
    const limits = limitsFrom(given);
    expect(await deletedOn(days - 1, { limits })).toEqual([]);
    expect(await deletedOn(days, { limits })).toEqual(['session/open', 'session/over']);
    expect((await classNow()).games).toMatchObject([{ gone: true }, { gone: true }]);
    expect(await deletedOn(4000, { limits })).toEqual([]);
  });

  test('that the instructor chooses later, older games go at the next sweep', async () => {
    await teach(played('over'));
    await deletedOn(40);
    await append('class/C', { type: 'kept', days: 30 });
    expect(await deletedOn(40)).toEqual(['session/over']);
  });

  test('a loaded class is notified of expired games, and writes its log itself', async () => {
    await teach({ type: 'kept', days: 7 }, played('open'));
    const expire = vi.fn(() => Promise.resolve(true));
    const length = await lengthOf('class/C');
    await deletedOn(7, { expire });
    expect(expire.mock.calls).toEqual([['C', ['open']]]);
    expect(await lengthOf('class/C')).toBe(length);
  });
});

describe('with classDays', () => {
  const limits = CLASS_DAYS;

  test('an unused class is deleted with its rooms, games, names and reasons, unless it is open', async () => {
    await teach(played('over'));
    const named = ['room/R', 'roster/C', 'reasons/C', 'class/C'];
    for (const stream of named) await store.setName(stream, 'm1', 'Ann');
    expect(await deletedOn(179, { limits })).toEqual([]);
    expect(await deletedOn(180, { limits, inUse: () => new Set(['class/C']) })).toEqual([]);
    expect(await deletedOn(180, { limits })).toEqual(['class/C', 'room/R', 'session/over']);
    for (const stream of named) expect([...(await store.names(stream))]).toEqual([]);
  });

  test('that the operator sets later, classes that were kept for good expire', async () => {
    await teach(played('over'));
    await deletedOn(200);
    expect(await deletedOn(200, { limits })).toContain('class/C');
  });

  test('restoring a backup counts as use, of classes and of rooms', async () => {
    await teach(played('over'));
    await append('room/free', {});
    const downtimes = { ...NO_DOWNTIMES, restoredAt: 200 * DAY };
    expect(await deletedOn(200, { limits, downtimes })).toEqual([]);
    expect(await deletedOn(379, { limits, downtimes })).toEqual(['room/free']);
    expect(await deletedOn(380, { limits, downtimes })).toContain('class/C');
  });

  test('logging expired games doesn’t restart the class’s own period', async () => {
    await teach({ type: 'kept', days: 30 }, played('over'));
    expect(await deletedOn(30, { limits })).toEqual(['session/over']);
    expect(await deletedOn(180, { limits })).toContain('class/C');
  });

  test('an unreadable class goes once no date could have kept it, and its games follow', async () => {
    await teach(played('over'));
    await deletedOn(1, { limits });
    const damaged = { limits, store: failingOn('class/C') };
    expect(await deletedOn(729, damaged)).toEqual([]);
    expect([...(await deletedOn(730, damaged)), ...(await deletedOn(731, damaged))].sort()).toEqual([
      'class/C',
      'room/R',
      'session/over',
    ]);
  });

  const homework = { title: null, until: 400 * DAY, lesson: 'crossing', own: false };
  const startOn = (day) => ({ type: 'start-set', at: day * DAY });
  test.each([
    ['a start date', 580, [startOn(400)]],
    ['a draft’s deadline', 580, [startOn(300), { type: 'draft-saved', id: 1, homework }]],
    ['only assigned homework', 180, [{ type: 'assigned', ...homework }]],
    ['a stored choice of 365 days', 365, [{ type: 'kept', days: 365 }]],
    ['a date in the far future', 730, [startOn(9000)]],
    ['a date beyond the operator’s limit', 200, [startOn(400)], '{"classDays":180,"scheduledDays":200}'],
  ])('a class with %s is kept for %i days, as its dashboard says', async (_, days, events, given = undefined) => {
    await teach(...events);
    const own = given === undefined ? limits : limitsFrom(given);
    const state = await classNow();
    const { whole, scheduled = whole, endsBeforeStart = false } = retentionAt(state, false, 0, own);
    expect([scheduled, endsBeforeStart]).toEqual([days, state.termStart > days * DAY]);
    expect(await deletedOn(days - 1, { limits: own })).toEqual([]);
    expect(await deletedOn(days, { limits: own })).toContain('class/C');
  });
});
