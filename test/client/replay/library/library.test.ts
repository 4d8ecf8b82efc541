import { describe, expect, test } from 'vitest';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { judge } from '#shared/engine/judge/judge.ts';
import type { PlayerEvent } from '#shared/protocols/paxos/play/redact.ts';
import type { PlayerLog } from '#shared/engine/replay/perspective.ts';
import { storeOwnLog, storeRecord, OWN_LOG_LIMIT, ownLogsIn } from '#client/replay/library/store-session.ts';
import { browserLibrary } from '#client/replay/library/library.ts';
import { withLessonTitle } from '#client/replay/library/lesson-title.ts';
import { findBuiltInLesson } from '#shared/learning/lessons/built-in.ts';
import { sessionTitle } from '#client/replay/library/words.ts';
import { OFFERED_PROTOCOLS } from '#client/protocols/registry.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { gameView } from '../../support/rooms.ts';

const HEAD = { format: 'three-armies.record/1', id: 's1', armies: 3, acceptRule: 'textbook', tent: 'separate' };
const ASKED = {
  seq: 1,
  at: 5,
  type: 'sent',
  letter: { id: 'L1', from: 'P1', to: 'A1', kind: 'accept', n: 1, value: '06:30' },
};
const ENDED = { seq: 2, at: 9, type: 'ended' };

const record = (head: object, ...events: readonly object[]): string =>
  [{ ...HEAD, ...head }, ...events].map((line) => `${JSON.stringify(line)}\n`).join('');

const FROM = { origin: 'file', name: 'a.jsonl', codes: [] } as const;

function keepText(
  shelf: ReturnType<typeof browserLibrary>,
  text: string,
  from: Parameters<typeof storeRecord>[3] = FROM,
) {
  const judged = judge(PROTOCOLS, readRecord(text));
  if (!judged.ok) throw new Error(judged.flaw.code);
  return storeRecord(shelf, text, judged, from);
}

function ownLog(session: string, ...events: readonly PlayerEvent[]): PlayerLog {
  return { header: gameView(session, 'P1').header, seat: 'P1', events };
}

describe('storing games', () => {
  test('without storage, games are kept in memory and the library reports the problem', async () => {
    const shelf = browserLibrary();
    const id = await keepText(shelf, record({}, ASKED));
    expect((await shelf.list()).map((card) => card.id)).toEqual(['s1']);
    expect((await shelf.find(id))?.body).toEqual({ kind: 'record', text: record({}, ASKED) });
    expect(shelf.trouble()).toBe('closed');
    await shelf.remove(id);
    expect(await shelf.list()).toEqual([]);
  });

  test('a game that was stored under its room’s code or its file’s name is renamed after the lesson in its record', async () => {
    const shelf = browserLibrary();
    const room = { origin: 'room', name: 'ABC234', codes: ['ABC234'] } as const;
    await keepText(shelf, record({ lesson: 'duel' }, ASKED), room);
    await storeOwnLog(shelf, ownLog('s1', { at: 9, type: 'ended' }), null, [], room);
    await keepText(shelf, record({ id: 's2' }, ASKED), room);
    await keepText(shelf, record({ id: 's3', lesson: 'duel' }, ASKED));
    await keepText(shelf, record({ id: 's4' }, ASKED));
    for (const card of await shelf.list()) await withLessonTitle(OFFERED_PROTOCOLS, shelf, card);
    const title = findBuiltInLesson(PROTOCOLS, 'duel')?.title.en;
    expect(
      Object.fromEntries((await shelf.list()).map((card) => [card.id, sessionTitle(OFFERED_PROTOCOLS, card)])),
    ).toEqual({
      s1: title,
      's1.P1': `${title}, as officer 1`,
      s2: 'Room ABC 234',
      s3: title,
      s4: 'Paxos, 3 armies',
    });
  });

  test('a game’s card has its verdict, its times and the rules that were broken', async () => {
    const shelf = browserLibrary();
    await keepText(shelf, record({}, ASKED));
    const [card] = await shelf.list();
    expect(card).toMatchObject({ armies: 3, events: 1, ended: false, outcome: 'undecided', quadrant: 'lucky' });
    expect(card?.about).toMatchObject({ times: ['06:30'], rules: ['O1'] });
  });

  test('a different record with the same id is stored beside the first, and an identical one only once', async () => {
    const shelf = browserLibrary();
    expect(await keepText(shelf, record({}, ASKED))).toBe('s1');
    expect(await keepText(shelf, record({}, ASKED, ENDED))).toBe('s1~2');
    expect(await keepText(shelf, record({}, ASKED))).toBe('s1');
    expect(await shelf.list()).toHaveLength(2);
  });

  test('a record’s id is sanitised, so that it can’t overwrite a player’s own log', async () => {
    const shelf = browserLibrary();
    await storeOwnLog(shelf, ownLog('s1', { at: 1, type: 'ended' }), null, [], FROM);
    expect(await keepText(shelf, record({ id: 's1.P1' }, ASKED))).toBe('s1_P1');
    expect(await keepText(shelf, record({ id: '../../x?#' }, ASKED))).toBe('_x_');
    expect((await shelf.find('s1.P1'))?.body.kind).toBe('own');
  });

  test('a room’s record that comes again takes the place of the earlier one', async () => {
    const shelf = browserLibrary();
    const from = { origin: 'room', name: 'K7Q4MX', codes: ['K7Q4MX'] } as const;
    await keepText(shelf, record({}, ASKED), from);
    expect(await keepText(shelf, record({}, ASKED, ENDED), from)).toBe('s1');
    expect((await shelf.list()).map(({ events }) => events)).toEqual([2]);
  });

  test('a player’s own game keeps its date when the verdict arrives, and keeps the verdict on a later save', async () => {
    const shelf = browserLibrary();
    const log = ownLog('g1', { at: 1, type: 'ended' });
    const judged = judge(PROTOCOLS, readRecord(record({ id: 'g1' }, ENDED.seq === 2 ? { ...ENDED, seq: 1 } : ENDED)));
    if (!judged.ok) throw new Error(judged.flaw.code);
    const id = await storeOwnLog(shelf, log, null, [], FROM);
    const [first] = await shelf.list();
    await storeOwnLog(shelf, log, { session: 'g1', ...judged }, [], FROM);
    const [second] = await shelf.list();
    expect(second).toMatchObject({ id, quadrant: 'stuck', savedAt: first?.savedAt });
    await storeOwnLog(shelf, log, null, [], FROM);
    expect((await shelf.list())[0]?.quadrant).toBe('stuck');
  });

  test('a player’s own games are capped at the limit, and imported files don’t count towards it', async () => {
    const shelf = browserLibrary();
    await keepText(shelf, record({}, ASKED));
    for (let i = 0; i < OWN_LOG_LIMIT + 3; i += 1)
      await storeOwnLog(shelf, ownLog(`g${i}`, { at: 1, type: 'ended' }), null, [], FROM);
    const all = await shelf.list();
    expect(ownLogsIn(all)).toHaveLength(OWN_LOG_LIMIT);
    expect(all).toHaveLength(OWN_LOG_LIMIT + 1);
  });
});
