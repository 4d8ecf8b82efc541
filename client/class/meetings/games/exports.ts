/** File exports of played games: their records, their verdicts, and one table of all acts. */
import { strToU8, zipSync, type Zippable } from 'fflate';
import { judgedActRows } from '#shared/class/marks/games/acts-spreadsheet.ts';
import type { TeachingPart } from '#shared/class/evidence/teaching.ts';
import type { Protocol } from '#shared/engine/game/protocol.ts';
import type { Verdict } from '#shared/engine/game/verdict.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { protocolField } from '#shared/engine/game/protocol-id.ts';
import type { PlayedGame } from '#shared/wire/class-view.ts';
import type { StudentsByMember } from '#shared/wire/wire.ts';
import { safeName } from '#client/platform/browser/save-file.ts';
import type { StudentsByAlias } from '../../people/students.ts';
import { actRowsCsv } from './acts-csv.ts';

type Exported = readonly (Protocol & { readonly teaching: TeachingPart })[];

export interface ExportedGame {
  readonly game: PlayedGame;
  /** The game's record, as JSON Lines. */
  readonly text: string;
  readonly verdict: Verdict;
  readonly players: StudentsByMember;
}

/** A safe file name, unique for each game of a class. */
export function gameFileName({ round, room, session }: PlayedGame): string {
  return safeName(`round-${round}-${room}-${session}`);
}

/**
 * The acts of all these games as CSV. An unreadable record, which the server never sends, adds no rows.
 *
 * `only`: in games that belong to no section, keeps only these students' acts.
 */
export function actsCsv(
  protocols: Exported,
  games: readonly ExportedGame[],
  students: StudentsByAlias | null,
  only: StudentsByAlias | null = null,
): string {
  return actRowsCsv(
    protocols,
    games.map(({ game, text, verdict, players }) => {
      const read = readRecord(protocols, text);
      const rows = read.ok ? judgedActRows(read.record, verdict) : [];
      const kept =
        only === null || game.section !== undefined
          ? rows
          : rows.filter(({ player }) => only.has(players[player ?? ''] ?? ''));
      return [{ ...game, ...protocolField(verdict), players }, kept];
    }),
    students,
  );
}

export function gamesZip(
  protocols: Exported,
  games: readonly ExportedGame[],
  students: StudentsByAlias | null,
  only: StudentsByAlias | null = null,
): Uint8Array<ArrayBuffer> {
  const files: Zippable = { 'acts.csv': strToU8(actsCsv(protocols, games, students, only)) };
  for (const { game, text, verdict } of games) {
    files[`${gameFileName(game)}/record.jsonl`] = strToU8(text);
    files[`${gameFileName(game)}/verdict.json`] = strToU8(`${JSON.stringify(verdict)}\n`);
  }
  return zipSync(files);
}
