/**
 * Logs as servers have written them to disk. They must load to the same state for ever, so these files never change. A new
 * type of event gets a line at the end of one of them; `npx vitest run test/compat/golden -u` then writes the new states.
 */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { NO_CLASS } from '#shared/class/whole/class.ts';
import type { ClassEvent } from '#shared/class/whole/types.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import type { GameHeader } from '#shared/protocols/paxos/play/header.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { foldEvents } from '#shared/protocols/paxos/play/game.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import { judgeText } from '#shared/engine/judge/judge.ts';
import type { RoomEvent } from '#shared/engine/room/events.ts';
import { evolveRoom, NO_ROOM } from '#shared/engine/room/evolve.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { withEvent } from '../../support/class-state.ts';
import { unionMembers, fieldsOf } from '../../support/union-members.ts';
import { parseLesson } from '#shared/protocols/paxos/lessons/files/parse.ts';
import { PARTS_BY_SUBJECT } from '#shared/class/whole/parts.ts';
import { withNamesInFiles } from './field-names.ts';

const ROOMS = ['room', 'attempt', 'campaign', 'mission', 'aided', 'series', 'match', 'versions'];
const EARLY_CLASSES = ['class', 'term'];
const CLASSES = ['prepared', 'battles'];
const GAMES = ['session', 'scene'];

const fileOf = (name: string): string => path.join(import.meta.dirname, name);
const textOf = (name: string): string => readFileSync(fileOf(`${name}.jsonl`), 'utf8');
const eventsOf = <Event>(name: string): readonly Event[] =>
  textOf(name)
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Event);

/** Maps and sets as lists, so that a file can hold them. */
const written = (state: unknown): string =>
  `${JSON.stringify(state, (_, value: unknown) => (value instanceof Map || value instanceof Set ? [...value] : value), 1)}\n`;

/** The order of a class's fields follows that of its parts, and means nothing, so the file keeps its own. */
async function expectClass(name: string, state: object): Promise<void> {
  const file = fileOf(`${name}.state.json`);
  const order = Object.keys(existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {}).map((key) => [
    key,
    undefined,
  ]);
  await expect(written({ ...Object.fromEntries(order), ...withNamesInFiles(state) })).toMatchFileSnapshot(file);
}

test.each(ROOMS)('the log of a room still loads: %s', async (name) => {
  const state = eventsOf<RoomEvent>(name).reduce((state, event) => evolveRoom(PROTOCOLS, state, event), NO_ROOM);
  // The files call a night's number `mission`.
  const nights = state.nights.map(({ session, nightNumber, ...rest }) => ({ session, mission: nightNumber, ...rest }));
  await expect(written({ ...state, nights })).toMatchFileSnapshot(fileOf(`${name}.state.json`));
});

test.each(EARLY_CLASSES)('the log of a class still loads: %s', async (name) => {
  const state = eventsOf<ClassEvent>(name).reduce(withEvent, NO_CLASS);
  // Today's fold keeps more of the past than these files record.
  expect([...(state.pastAgendas?.values() ?? [])]).toEqual(state.agenda.previous ? [state.agenda.previous] : []);
  const games = state.games.map((game) => ({ ...game, roomNumber: undefined, night: undefined }));
  await expectClass(name, {
    ...state,
    games,
    pastAgendas: undefined,
    taughtAgendas: undefined,
    agendaEdits: undefined,
    tallies: undefined,
  });
});

test.each(CLASSES)('the log of a class with newer features still loads: %s', async (name) => {
  await expectClass(name, eventsOf<ClassEvent>(name).reduce(withEvent, NO_CLASS));
});

/** The compiler accepts a higher subject's field in a handler's result, and of two parts that write one field, the last would win. */
test('an event changes each field of a class once, and only from a subject that can see it', () => {
  const STATES = { material: 'marks', whole: 'recap' };
  const parts = Object.entries(PARTS_BY_SUBJECT).flatMap(([subject, own]) => {
    const name = STATES[subject] ?? subject;
    const seen = fieldsOf(`shared/class/${name}/types.ts`, `${name[0].toUpperCase()}${name.slice(1)}State`);
    return own.map(({ events, follows }) => ({ folds: { ...events, ...follows }, seen }));
  });
  for (const name of [...EARLY_CLASSES, ...CLASSES]) {
    let state = NO_CLASS;
    for (const event of eventsOf<ClassEvent>(name)) {
      const changed = parts.flatMap(({ folds, seen }) => {
        const changes = Object.entries(folds[event.type]?.(state, event, PROTOCOLS) ?? {});
        const fields = changes.filter(([field, value]) => value !== state[field]).map(([field]) => field);
        expect(seen, event.type).toEqual(expect.arrayContaining(fields));
        return fields;
      });
      expect(changed, event.type).toEqual([...new Set(changed)]);
      state = withEvent(state, event);
    }
  }
});

test.each(GAMES)('the record of a game still loads: %s', async (name) => {
  const read = readRecord(textOf(name));
  if (!read.ok) expect.fail(JSON.stringify(read.flaw));
  const { header, events } = read.record;
  const state = foldEvents(header as unknown as GameHeader, events as readonly GameEvent[]);
  await expect(written({ state, verdict: judgeRecord(read.record) })).toMatchFileSnapshot(fileOf(`${name}.state.json`));
});

test.each(['night', 'commit'])('the record of another protocol still has its verdict: %s', async (name) => {
  const judged = judgeText(PROTOCOLS, textOf(name));
  if (!judged.ok) expect.fail(JSON.stringify(judged));
  await expect(written(judged.verdict)).toMatchFileSnapshot(fileOf(`${name}.state.json`));
});

test('a lesson written before newer fields existed is still valid, and so are its settings', () => {
  const text = readFileSync(fileOf('lesson.json'), 'utf8');
  const checked = parseLesson(text);
  if (!checked.ok) expect.fail(JSON.stringify(checked.faults));
  expect(v.safeParse(paxos.settingsSchema, lessonRoomSettings(paxos, checked.lesson, true)).issues).toBeUndefined();
});

test.each([
  ['rooms', ROOMS, 'shared/engine/room/events.ts', 'RoomEvent'],
  ['classes', [...EARLY_CLASSES, ...CLASSES], 'shared/class/whole/types.ts', 'ClassEvent'],
  ['Paxos', GAMES, 'shared/protocols/paxos/play/events.ts', 'GameEvent'],
  // The engine's events are the same in every protocol.
  ['the march', [...GAMES, 'night'], 'shared/protocols/paxos/march/events.ts', 'MarchEvent'],
  ['two-phase commit', [...GAMES, 'commit'], 'shared/protocols/two-phase-commit/events.ts', 'GameEvent'],
])('the golden logs cover every type of event: %s', (_, names, file, union) => {
  const found = names.flatMap((name) => eventsOf<{ readonly type?: string }>(name).map(({ type }) => type));
  expect(unionMembers(file, union, 'type').filter((type) => !found.includes(type))).toEqual([]);
});
