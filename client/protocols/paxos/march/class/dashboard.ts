import { runOf } from '#shared/protocols/paxos/march/referee.ts';
import type { DashboardPart } from '#client/class/base/protocol-parts.ts';
import { m } from '#messages';
import { formatGameTime } from '#client/ui/words/events.ts';
import { listed } from '#client/ui/words/text.ts';
import paxos from '../../class/dashboard.ts';
import { fortName } from '../../words/forts.ts';
import picture from './CardRoad.svelte';
import { newMarchReader, type MarchReading } from './room-reader.ts';
import score from './ScoreRoad.svelte';

const scoreWords = ({ statuses }: MarchReading): string =>
  m.board_forts({ taken: runOf(statuses), of: statuses.length });

const dashboard: DashboardPart<MarchReading> = {
  ...paxos,
  rooms: {
    newReader: newMarchReader,
    picture,
    score,
    undone: paxos.rooms.undone,
    questions: paxos.rooms.questions,
    outcomeWords: scoreWords,
    breachWords: ({ statuses, march }) =>
      m.board_broke_at({
        forts: listed(statuses.flatMap((status, i) => (status === 'split' ? fortName(march, i + 1) : []))),
      }),
    lineWords(reading, _, now) {
      const { statuses, march, since } = reading;
      if (statuses.includes('split')) return scoreWords(reading);
      const gap = runOf(statuses) + 1;
      return gap > march.forts
        ? ''
        : m.board_line_gap({ fort: fortName(march, gap), time: formatGameTime(now - since) });
    },
  },
};

export default dashboard;
