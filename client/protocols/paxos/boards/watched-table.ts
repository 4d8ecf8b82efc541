import type { WatchedGame } from '#shared/engine/diagram/watched-game.ts';
import { isInstance } from '#shared/engine/replay/session-index.ts';
import { accountOf } from '#shared/protocols/paxos/account/account.ts';
import { analyseGame } from '#shared/protocols/paxos/account/ballots.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import type { Header } from '#shared/protocols/paxos/play/header.ts';
import type { SessionRecord } from '#shared/protocols/paxos/play/record.ts';
import { sessionIndexOf } from '#shared/protocols/paxos/replay/session-index.ts';
import type { Table } from '#shared/protocols/paxos/table/table.ts';
import { wholeGameTable } from '#shared/protocols/paxos/account/whole-table.ts';

/** The table of rounds so far, for a host who sees everything. Null for a fort and a game of announcements, which keep their boards. */
export function watchedTableOf({ seen, setting }: WatchedGame): Table | null {
  const record = { header: setting as Header, events: seen.map(({ event }) => event) } as SessionRecord;
  const index = sessionIndexOf(record);
  if (isInstance(index) || index.header.letters === 'announcements') return null;
  const game = analyseGame(index, judgeRecord(record));
  return wholeGameTable(game, accountOf(game.verdict, index).mistakes, index.seqs.at(-1));
}
