import type { Seat } from '#shared/engine/game/seats.ts';
import { CheckpointedFold } from '#shared/engine/replay/checkpointed-fold.ts';
import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
import { countUpTo } from '#shared/engine/replay/value-timeline.ts';
import type { ProtocolEvent } from '#shared/protocols/two-phase-commit/events.ts';
import { accountOf } from '#shared/protocols/two-phase-commit/account.ts';
import { correctedGameOf, gameWithout } from '#shared/protocols/two-phase-commit/corrected-game.ts';
import { isProtocolEvent } from '#shared/protocols/two-phase-commit/record.ts';
import { advance, newReferee, type Referee } from '#shared/protocols/two-phase-commit/referee.ts';
import { puzzleFaultWords } from '#client/learning/puzzles/fault-words.ts';
import type { ReplayPart, SeatCard } from '#client/replay/viewer/replay-part.ts';
import kit from '../puzzles/kit.ts';
import { summaryOf } from '../verdict/summary.ts';
import { standingOf } from '../standing.ts';
import { replayPhases, replayStops } from './stops.ts';

function standings(index: SessionIndex): (seat: Seat, seq: number) => SeatCard | null {
  const events = index.events.filter(isProtocolEvent) as readonly ProtocolEvent[];
  const seqs = events.map((event) => event.seq);
  const fold = new CheckpointedFold<Referee, ProtocolEvent>(events, {
    start: () => newReferee(index.header),
    step: advance,
    copy: (referee) => structuredClone(referee),
  });
  return (seat, seq) => standingOf(fold.after(countUpTo(seqs, seq)), seat);
}

export default {
  stops: replayStops,
  puzzleFault: (id) => puzzleFaultWords(kit, id),
  phases: replayPhases,
  standings,
  account: accountOf,
  summary: summaryOf,
  repair: gameWithout,
  correct: correctedGameOf,
} satisfies Partial<ReplayPart>;
