/** Two-phase commit in the replay. */
import { isAcceptor, type Seat } from '../../../shared/game/seats.ts';
import { CheckpointedFold } from '../../../shared/replay/checkpointed-fold.ts';
import type { SessionIndex } from '../../../shared/replay/session-index.ts';
import { countUpTo } from '../../../shared/replay/value-timeline.ts';
import type { ProtocolEvent } from '../../../shared/two-phase-commit/events.ts';
import type { Verdict } from '../../../shared/two-phase-commit/judge.ts';
import { isProtocolEvent } from '../../../shared/two-phase-commit/record.ts';
import { advance, newReferee, type Referee } from '../../../shared/two-phase-commit/referee.ts';
import { m } from '../../i18n/generated/messages.js';
import type { Battle } from '../../board/battle.ts';
import type { ReplayPart, Standing } from '../../replay/replay-part.ts';
import { seatsIn, storyOf } from '../verdict/story.ts';
import { standingOf } from '../standing.ts';
import { stops, takeaways } from './stops.ts';

function standings(index: SessionIndex): (seat: Seat, seq: number) => Standing | null {
  const events = index.events.filter(isProtocolEvent) as readonly ProtocolEvent[];
  const seqs = events.map((event) => event.seq);
  const fold = new CheckpointedFold<Referee, ProtocolEvent>(events, {
    start: () => newReferee(index.header),
    step: advance,
    copy: (referee) => structuredClone(referee),
  });
  return (seat, seq) => standingOf(fold.after(countUpTo(seqs, seq)), seat);
}

/** The attack needs every army. */
function battle(verdict: Verdict): Battle {
  const won = verdict.outcome === 'committed';
  const orders = seatsIn(verdict)
    .filter(isAcceptor)
    .map((seat): Battle['orders'][number] => {
      const decision = verdict.decided[seat]?.value;
      if (decision === 'commit') return { seat, words: m.tpc_dawn_attacks(), fate: won ? 'attacks' : 'repelled' };
      const undecided = verdict.inDoubt.includes(seat) ? m.tpc_in_doubt() : m.tpc_stands_unvoted();
      return { seat, words: decision === 'abort' ? m.tpc_dawn_home() : undecided, fate: 'stays' };
    });
  return { won, orders };
}

export default {
  stops,
  takeaways,
  standings,
  battle,
  story: storyOf,
} satisfies Partial<ReplayPart>;
