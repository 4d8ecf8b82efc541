import { isProposer } from '../../engine/game/seats.ts';
import type { teaching as paxosTeaching } from '../../protocols/paxos/class/teaching.ts';
import { patienceOf } from '../../protocols/paxos/play/patience.ts';
import { newSendTimes, nextBallotAt } from './back-off.ts';
import { dueInCampaign } from './due-move.ts';
import type { NightPlayerView } from './protocol.ts';

/** Adds officers' turns: one whose turn never came had no task, and simulated students wait for theirs. */
export function withOfficerTurns(teaching: typeof paxosTeaching): typeof paxosTeaching {
  const { marking, playing } = teaching;
  return {
    ...teaching,
    marking: {
      ...marking,
      hadTask(record, seat) {
        const turn = isProposer(seat) ? nextBallotAt({ header: record.header, seat, sendings: newSendTimes() }) : 0;
        return (record.events.at(-1)?.at ?? 0) >= turn && marking.hadTask(record, seat);
      },
    },
    playing: {
      ...playing,
      nextMove: (view, now) =>
        view.header.campaign === undefined
          ? playing.nextMove(view, now)
          : dueInCampaign(view as NightPlayerView, now, patienceOf(view)),
    },
  };
}
