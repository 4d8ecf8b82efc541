import type { Seat } from '#shared/engine/game/seats.ts';
import { accountOf } from '#shared/protocols/paxos/account/account.ts';
import type { PlayerEvent } from '#shared/protocols/paxos/play/redact.ts';
import { newView, viewEvent } from '#shared/protocols/paxos/play/view.ts';
import { mistakesIn, type PlayerLog } from '#shared/protocols/paxos/replay/retry.ts';
import { sessionIndexOf, type SessionIndex } from '#shared/protocols/paxos/replay/session-index.ts';
import { m } from '#messages';
import type { ReplayPanels } from '#client/replay/viewer/replay-panels.ts';
import type * as Replay from '#client/replay/viewer/replay-part.ts';
import { sideLineContrast } from './contrast.ts';
import ReplayTable from './ReplayTable.svelte';
import PlayLive from './PlayLive.svelte';
import { paxosStandingOf } from '../boards/standing.ts';
import { summaryOf } from '../judge/summary.ts';
import { planGameStops } from './plan-stops.ts';
import { phasesOf, stopsOf } from './stop-words.ts';
import { readFortNote } from '#shared/protocols/paxos/play/fort-game.ts';
import { fortNameInNote } from '../words/forts.ts';
import { correctedGameOf, gameWithout } from '#shared/protocols/paxos/account/corrected-game.ts';
import { whatIfQuestion, letterMoveWords } from './move-words.ts';
import { rounds } from './rounds.ts';
import { standIns } from './stand-ins.ts';
import { Lazy } from '#client/platform/browser/lazy.svelte.ts';

const analyser = new Lazy(() => import('./what-if/analyser.ts'));

export default {
  index: sessionIndexOf,
  stops: stopsOf,
  planStops: planGameStops,
  phases: phasesOf,
  standings: (index: SessionIndex) => (seat: Seat, seq: number) => paxosStandingOf(index, seat, seq),
  account: accountOf,
  summary: summaryOf,
  standIns,
  fortName(header: object) {
    const fort = readFortNote(header);
    return fort && fortNameInNote(fort);
  },
  learned: ({ header, seat, events }: PlayerLog) => events.reduce(viewEvent, newView(header, seat)).knowledge.known,
  ownWords: (event: PlayerEvent) => (event.type === 'voted' ? m.replay_event_voted(event.vote) : null),
  ownMistakes: (log: PlayerLog) =>
    mistakesIn(log).flatMap(({ count, remarks }) =>
      remarks.slice(0, 1).map(({ rule, severity }) => ({ rule, severity, root: true, by: log.seat, seq: count + 1 })),
    ),
  rounds,
  moveWords: letterMoveWords,
  moveQuestion: whatIfQuestion,
  repair: gameWithout,
  correct: correctedGameOf,
  contrast: sideLineContrast,
  // A game of announcements has no correct way to finish.
  analyser: (header: object) => ('letters' in header && header.letters === 'announcements' ? undefined : analyser),
  Table: ReplayTable,
  seatRounds: () => import('./SeatRounds.svelte'),
  facts: () => import('./Facts.svelte'),
  PlayLive,
} satisfies Record<Exclude<keyof (Replay.ReplayPart & ReplayPanels), 'puzzleFault'>, unknown>;
