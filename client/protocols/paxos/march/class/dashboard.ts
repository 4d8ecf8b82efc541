/** The march on the instructor's dashboard. Its meeting is one on Paxos. */
import { runOf } from '../../../../../shared/protocols/paxos/march/referee.ts';
import type { DashboardPart } from '../../../../class/model/protocol-parts.ts';
import { m } from '../../../../platform/i18n/generated/messages.js';
import { formatGameTime } from '../../../../ui/words/events.ts';
import paxos from '../../class/dashboard.ts';
import { fortName } from '../../words/forts.ts';
import picture from './CardRoad.svelte';
import { newReader, type Reading } from './room-reader.ts';
import score from './ScoreRoad.svelte';

const dashboard: DashboardPart<Reading> = {
  ...paxos,
  rooms: {
    newReader,
    picture,
    score,
    undone: paxos.rooms.undone,
    outcomeWords: ({ statuses }) => m.board_forts({ taken: runOf(statuses), of: statuses.length }),
    lineWords({ statuses, march, since }, _, now) {
      const gap = runOf(statuses) + 1;
      return gap > march.forts
        ? ''
        : m.board_line_gap({ fort: fortName(march, gap), time: formatGameTime(now - since) });
    },
  },
};

export default dashboard;
