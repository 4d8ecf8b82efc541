import { unzipSync } from 'fflate';
import Papa from 'papaparse';
import { describe, expect, test } from 'vitest';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { actRowsCsv } from '#client/class/meetings/games/acts-csv.ts';
import { actsCsv, gameFileName, gamesZip, type ExportedGame } from '#client/class/meetings/games/exports.ts';
import type { StudentsByAlias } from '#client/class/people/students.ts';
import { actRows, type ActRow } from '#shared/class/marks/games/acts-spreadsheet.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { headerFor, newPlay, playWithBots } from '../../../support/play.ts';

const GAME = { round: 2, room: 'K7Q4MX', session: 'abc', at: null, lesson: null, gone: false } as const;
const SETTING = { ...GAME, players: { m3: 's7' } };

const WROTE: ActRow = {
  seq: 7,
  at: 1500,
  seat: 'A2',
  player: 'm3',
  bot: false,
  broken: [],
  event: { type: 'wrote', notebook: { promised: 4, accepted: null } },
};

const cells = (csv: string) =>
  Papa.parse<Record<string, string>>(csv.replace(/^\uFEFF/, ''), { header: true, skipEmptyLines: true }).data;

const csvOfRows = (rows: readonly ActRow[], students: StudentsByAlias | null = null) =>
  actRowsCsv(PROTOCOLS, [[SETTING, rows]], students);
const named = (names: Record<string, string | null>): StudentsByAlias =>
  new Map(
    Object.entries(names).map(([who, name]) => [who, { record: who, name, id: null, email: null, username: null }]),
  );

function game(session = 'abc', seed = 'keep'): ExportedGame {
  const { header, events } = playWithBots(newPlay(headerFor(seed)), { until: 60_000 });
  const record = { header, events };
  return { game: { ...GAME, session }, text: writeRecord(record), verdict: judgeRecord(record), players: {} };
}

describe('the CSV of moves', () => {
  test('a row has a move’s time, player and letter, the notebook after it, and the rules that it broke', () => {
    const broken = [
      { rule: 'G3', root: true },
      { rule: 'G4', root: false },
      { rule: 'G5', root: true },
    ] as const;
    const promise: ActRow = {
      ...WROTE,
      broken,
      event: {
        type: 'answered',
        re: 'L1',
        notebook: { promised: 4, accepted: { n: 1, value: '06:00' } },
        reply: { id: 'L2', from: 'A2', to: 'P1', kind: 'promise', n: 4, accepted: { n: 1, value: '06:00' }, re: 'L1' },
      },
    };
    expect(cells(csvOfRows([promise]))).toEqual([
      {
        round: '2',
        lesson: '',
        room: 'K7Q4MX',
        session: 'abc',
        event: '7',
        seconds: '1.5',
        seat: 'A2',
        player: 'm3',
        student: 's7',
        bot: 'no',
        act: 'answered',
        letter: 'promise',
        letter_id: 'L2',
        answers: 'L1',
        to: 'P1',
        number: '4',
        value: '',
        reported_number: '1',
        reported_value: '06:00',
        rejecter_promised: '',
        notebook_promised: '4',
        notebook_number: '1',
        notebook_value: '06:00',
        broken_roots: 'G3 G5',
        broken_consequences: 'G4',
      },
    ]);
  });

  test('an order to hold is exported as “hold”, and not as an empty value', () => {
    expect(cells(csvOfRows([{ ...WROTE, event: { type: 'ordered', value: null } }]))[0]).toMatchObject({
      value: 'hold',
    });
    expect(cells(csvOfRows([WROTE]))[0]).toMatchObject({ value: '' });
  });

  test('begins with exactly one UTF-8 byte order mark, for Excel', () => {
    const csv = csvOfRows([WROTE]);
    expect(csv.startsWith('\uFEFFround,')).toBe(true);
    expect(csv.lastIndexOf('\uFEFF')).toBe(0);
  });

  test.each(['Ada', '王小明', 'a, "b"\nc', "'=1", '', '🦊', 'x\r\ny'])(
    'the name %j survives a round trip through the CSV',
    (name) => {
      expect(cells(csvOfRows([{ ...WROTE, player: name }]))[0]?.['player']).toBe(name);
      expect(cells(csvOfRows([WROTE], named({ s7: name })))[0]?.['name']).toBe(name);
    },
  );

  test.each(['=1+1', '+1', '-1', '@SUM(A1)', ' =1+1', '＝1', '＋1', '－1', '＠a', '=1,"2"'])(
    '%j is escaped so that it can’t run as a formula, in every field that users can fill in',
    (evil) => {
      const letter = { id: evil, from: 'A2', to: 'P1', kind: 'accepted', n: 1, value: evil, re: evil } as const;
      const row: ActRow = {
        ...WROTE,
        player: evil,
        event: {
          type: 'answered',
          re: evil,
          reply: letter,
          notebook: { promised: 1, accepted: { n: 1, value: evil } },
        },
      };
      const csv = actRowsCsv(
        PROTOCOLS,
        [[{ round: 1, room: evil, session: evil, lesson: evil, players: { [evil]: evil } }, [row]]],
        named({ [evil]: evil }),
      );
      const [only, ...others] = cells(csv);
      expect(others).toEqual([]);
      for (const column of [
        'room',
        'session',
        'lesson',
        'player',
        'student',
        'name',
        'letter_id',
        'answers',
        'value',
        'notebook_value',
      ])
        expect(only?.[column], column).toBe(`'${evil}`);
    },
  );

  test('numbers stay numbers', () => {
    expect(csvOfRows([WROTE])).toContain('\r\n2,K7Q4MX,abc,,7,1.5,A2,m3,s7,no,wrote,');
  });

  test('includes names only on request', () => {
    expect(cells(csvOfRows([WROTE]))[0]).not.toHaveProperty('name');
    expect(csvOfRows([WROTE])).not.toContain('name');
    const csv = csvOfRows([WROTE, { ...WROTE, player: null }], named({ s7: 'name of s7' }));
    expect(cells(csv).map(({ name }) => name)).toEqual(['name of s7', '']);
  });

  test('exports several games, with one row for each move in order', () => {
    const one = game();
    const { header, events } = playWithBots(newPlay(headerFor('keep')), { until: 60_000 });
    const rows = actRows({ header, events }, one.verdict.violations);
    const read = cells(actsCsv(PROTOCOLS, [one, game('def', 'other')], null));
    expect(read.filter(({ session }) => session === 'abc').map(({ event }) => Number(event))).toEqual(
      rows.map(({ seq }) => seq),
    );
    expect(new Set(read.map(({ session }) => session))).toEqual(new Set(['abc', 'def']));
  });
});

describe('the archive', () => {
  test('has a folder with the record and verdict of each game, and one acts.csv with the moves of all games', () => {
    const games = [game('abc'), game('def', 'other')];
    const files = unzipSync(gamesZip(PROTOCOLS, games, null));
    expect(Object.keys(files).sort()).toEqual([
      'acts.csv',
      ...['abc', 'def'].flatMap((session) => [
        `round-2-K7Q4MX-${session}/record.jsonl`,
        `round-2-K7Q4MX-${session}/verdict.json`,
      ]),
    ]);
    // The byte order mark is looked for, and so it must not be read over.
    const text = (name: string) => new TextDecoder('utf-8', { ignoreBOM: true }).decode(files[name]);
    expect(text('round-2-K7Q4MX-abc/record.jsonl')).toBe(games[0]?.text);
    expect(JSON.parse(text('round-2-K7Q4MX-def/verdict.json'))).toEqual(games[1]?.verdict);
    expect(text('acts.csv')).toBe(actsCsv(PROTOCOLS, games, null));
  });

  test.each(['../../etc/passwd', 'a/b', 'C:\\x', 'con:', '"<|>', `..\u0000`])(
    'a game whose id is %j gets a safe folder name, without path traversal',
    (session) => {
      const name = gameFileName({ ...GAME, session });
      expect(name).toMatch(/^round-2-K7Q4MX-[\w.-]*$/);
      const names = Object.keys(unzipSync(gamesZip(PROTOCOLS, [{ ...game(), game: { ...GAME, session } }], null)));
      expect(names.every((one) => one === 'acts.csv' || one.split('/').length === 2)).toBe(true);
    },
  );
});

describe('who acted', () => {
  const who = (csv: string) =>
    cells(csv).map(({ room, seat, player, student, name, bot }) => [room, seat, player, student, name, bot]);
  const students = named({ s1: 'Ada', s2: null });

  test('a move is attributed to the student in that seat, in any room or round, and a bot’s to nobody', () => {
    const first = { round: 1, room: 'OLD', session: 'a', lesson: null, players: { m2: 's1', m3: 's2', m4: 's9' } };
    const second = { round: 2, room: 'NEW', session: 'b', lesson: null, players: { m2: 's2', m3: 's1' } };
    const row = (seat: ActRow['seat'], player: string | null, bot = false): ActRow => ({ ...WROTE, seat, player, bot });
    const csv = actRowsCsv(
      PROTOCOLS,
      [
        [first, [row('A1', 'm2'), row('A1', 'm2', true), row('A2', 'm3'), row('A3', 'm4'), row('A3', 'm5')]],
        [second, [row('P1', 'm2'), row('P2', 'm3'), row('P3', null, true), row('A1', 'constructor')]],
      ],
      students,
    );
    expect(who(csv)).toEqual([
      ['OLD', 'A1', 'm2', 's1', 'Ada', 'no'],
      ['OLD', 'A1', 'm2', '', '', 'yes'],
      // Forgotten, left, and of a class that did not write it down.
      ['OLD', 'A2', 'm3', 's2', '', 'no'],
      ['OLD', 'A3', 'm4', 's9', '', 'no'],
      ['OLD', 'A3', 'm5', '', '', 'no'],
      ['NEW', 'P1', 'm2', 's2', '', 'no'],
      ['NEW', 'P2', 'm3', 's1', 'Ada', 'no'],
      ['NEW', 'P3', '', '', '', 'yes'],
      ['NEW', 'A1', 'constructor', '', '', 'no'],
    ]);
  });

  test('a student who takes over a seat during a game is credited with its moves from then on', () => {
    const { header, events } = playWithBots(newPlay(headerFor('keep')), { until: 60_000 });
    const half = Math.floor(events.length / 2);
    const seated = (player: string) => ({ at: 0, type: 'seated', seat: 'P1', player, bot: false });
    const all = [
      seated('m2'),
      ...events.slice(0, half),
      { ...seated('m3'), at: events[half]?.at ?? 0 },
      ...events.slice(half),
    ];
    const text = [header, ...all.map((event, i) => ({ ...event, seq: i + 1 }))]
      .map((one) => `${JSON.stringify(one)}\n`)
      .join('');
    const csv = actsCsv(PROTOCOLS, [{ ...game(), text, players: { m2: 's1', m3: 's2' } }], students);
    const acts = cells(csv).filter(({ seat }) => seat === 'P1');
    expect(acts.length).toBeGreaterThan(1);
    for (const { event, student } of acts) expect(student, event).toBe(Number(event) <= half + 1 ? 's1' : 's2');
  });
});
