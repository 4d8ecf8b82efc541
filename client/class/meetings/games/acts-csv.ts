import type { ActRow, BrokenRule } from '#shared/class/marks/games/acts-spreadsheet.ts';
import type { PlayedProtocol } from '#shared/class/base/protocol.ts';
import type { StudentsByMember } from '#shared/wire/wire.ts';
import { csvText } from '../../base/csv-text.ts';
import { identifierCells, identifierColumns, type StudentsByAlias } from '../../people/students.ts';
import { letterSentBy, type GameEvent } from '#shared/engine/game/events.ts';
import { protocolIdOf, protocolIn, type Named } from '#shared/engine/game/protocol-id.ts';

export interface GameContext extends Named {
  readonly round: number;
  readonly room: string;
  readonly session: string;
  /** The id of the lesson that it was played for. */
  readonly lesson: string | null;
  /** Maps the record's pseudonyms to students. */
  readonly players: StudentsByMember;
}

type Exported = Pick<PlayedProtocol, 'outline' | 'teaching'>;

const COLUMNS = [
  'round',
  'room',
  'session',
  'lesson',
  'event',
  'seconds',
  'seat',
  'player',
  'student',
  'name',
  'bot',
  'act',
  'letter',
  'letter_id',
  'answers',
  'to',
];
const RULE_COLUMNS = ['broken_roots', 'broken_consequences'];

type Cells = Readonly<Record<string, string | number>>;

/** One CSV row per act. Further protocols add their columns at the end. With null `students`, it has only pseudonyms. */
export function actRowsCsv(
  protocols: readonly Exported[],
  games: readonly (readonly [GameContext, readonly ActRow[]])[],
  students: StudentsByAlias | null,
): string {
  const played = protocols.filter(({ outline }) => games.some(([setting]) => protocolIdOf(setting) === outline.id));
  const subjects = protocols.filter(({ outline: { id } }) =>
    played.some(({ outline }) => (outline.campaignOf ?? outline.id) === id),
  );
  const [own = [], ...others] = (games.length === 0 ? [protocolIn(protocols, {})] : subjects).map(
    ({ teaching }) => teaching.columns.names,
  );
  const all = [...COLUMNS, ...own, ...RULE_COLUMNS, ...others.flat()];
  const last = played.flatMap(({ teaching }) => teaching.columns.last ?? []);
  const columns = all.filter((column) => column !== 'name' || students !== null);
  const blank = Object.fromEntries([...all, ...last].map((column) => [column, '']));
  const data = games.flatMap(([setting, rows]) =>
    rows.map((row): Cells => ({ ...blank, ...cellsOf(protocolIn(protocols, setting), setting, row, students) })),
  );
  return csvText<string>(
    [...columns, ...identifierColumns([...(students?.values() ?? [])]), ...last],
    data.map((cells) => ({ ...cells, ...identifierCells(students?.get(String(cells['student']))) })),
  );
}

function cellsOf({ teaching }: Exported, setting: GameContext, row: ActRow, students: StudentsByAlias | null): Cells {
  const { round, room, session, lesson, players } = setting;
  const { player } = row;
  const event = row.event as GameEvent;
  const letter = letterSentBy(event);
  // When a bot stands in, the seat still belongs to the player, but the act does not.
  const student = player === null || row.bot || !Object.hasOwn(players, player) ? null : (players[player] ?? null);
  return {
    round,
    room,
    session,
    lesson: lesson ?? '',
    event: row.seq,
    seconds: row.at / 1000,
    seat: row.seat,
    player: player ?? '',
    student: student ?? '',
    name: (student === null ? null : students?.get(student)?.name) ?? '',
    bot: row.bot ? 'yes' : 'no',
    act: event.type,
    letter: letter?.kind ?? '',
    letter_id: letter?.id ?? '',
    answers: event.type === 'answered' ? event.re : '',
    to: letter?.to ?? '',
    ...teaching.columns.cellsOf(event),
    broken_roots: rulesOf(row.broken, true),
    broken_consequences: rulesOf(row.broken, false),
  };
}

function rulesOf(broken: readonly BrokenRule[], root: boolean): string {
  return broken
    .filter((one) => one.root === root)
    .map(({ rule }) => rule)
    .join(' ');
}
