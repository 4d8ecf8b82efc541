import { accountOf } from '#shared/protocols/paxos/account/account.ts';
import { analyseGame } from '#shared/protocols/paxos/account/ballots.ts';
import { bestMoveIn } from '#shared/protocols/paxos/account/best-move.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import type { SessionIndex } from '#shared/protocols/paxos/replay/session-index.ts';
import type { Moment } from '#client/game/room/protocol-parts.ts';
import { m } from '#messages';
import type { Reader } from '#client/replay/viewer/summary.ts';
import { sentences } from '#client/ui/words/text.ts';
import { sortieWords } from './dawn-words.ts';
import { narrationContextOf } from './narration.ts';

export function bestMoment(index: SessionIndex, reader: Reader): Moment | null {
  const verdict = judgeRecord(index);
  const best = bestMoveIn(analyseGame(index, verdict));
  if (best === null) return null;
  const move = sortieWords(best.move, narrationContextOf(accountOf(verdict, index), reader));
  return { seq: best.move.seq, words: sentences([move, m.sortie_cost({ seconds: best.seconds })]) };
}
