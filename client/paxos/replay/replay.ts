/** Paxos in the replay. */
import { acceptorOf, type Seat } from '../../../shared/game/seats.ts';
import type { Verdict } from '../../../shared/paxos/judge/verdict.ts';
import type { PlayerEvent } from '../../../shared/paxos/play/redact.ts';
import { newView, viewEvent } from '../../../shared/paxos/play/view.ts';
import { endsOnChoice } from '../../../shared/paxos/replay/reasons.ts';
import type { PlayerLog } from '../../../shared/paxos/replay/retry.ts';
import { sessionIndexOf, type SessionIndex } from '../../../shared/paxos/replay/session-index.ts';
import { takeawaysOf } from '../../../shared/paxos/replay/takeaways.ts';
import { tourOf, type Stop } from '../../../shared/paxos/replay/tour.ts';
import type { Battle } from '../../board/battle.ts';
import { m } from '../../i18n/generated/messages.js';
import type { ReplayPanels } from '../../replay/replay-panels.ts';
import type * as Replay from '../../replay/replay-part.ts';
import Facts from './Facts.svelte';
import GaugeBars from './GaugeBars.svelte';
import TryAgain from './retry/TryAgain.svelte';
import { standingOf } from '../boards/standing.ts';
import { storyOf } from '../judge/story.ts';
import BesideParent from './retry/BesideParent.svelte';
import { stopReason, stopWords, takeawayWords } from './stop-words.ts';
import WhyPanel from './why/WhyPanel.svelte';

const ICONS: Readonly<Partial<Record<Stop['type'], Replay.Stop['icon']>>> = {
  violation: 'warn',
  broken: 'warn',
  knows: 'eye',
  chosen: 'diamond',
};

const told = (stop: Stop): Replay.Stop => ({
  seq: stop.seq,
  icon: ICONS[stop.type],
  words: (cast) => stopWords(stop, cast),
  reason: (cast) => stopReason(stop, cast),
});

function battle(
  { battle: { outcome, armies, value: won }, outcome: agreement }: Verdict,
  index: SessionIndex | null,
): Battle | null {
  if (index !== null && endsOnChoice(index)) return null;
  return {
    // The sun doesn't rise over two chosen times, even if the orders happened to match.
    won: outcome === 'victory' && agreement !== 'broken',
    orders: armies.map(({ army, value }) => ({
      seat: acceptorOf(army),
      words: value === null ? m.army_holds() : m.army_attacks({ value }),
      fate: value === null ? 'stays' : value === won ? 'attacks' : 'repelled',
    })),
  };
}

export default {
  index: sessionIndexOf,
  stops: (index: SessionIndex, verdict: Verdict) => tourOf(index, verdict).map(told),
  // The takeaways are about Paxos, which a game of announcements doesn't use.
  takeaways: (index: SessionIndex, verdict: Verdict) =>
    index.header.letters === 'announcements' ? [] : takeawaysOf(index, verdict).map(takeawayWords),
  standings: (index: SessionIndex) => (seat: Seat, seq: number) => standingOf(index, seat, seq),
  battle,
  story: storyOf,
  learned: ({ header, seat, events }: PlayerLog) => events.reduce(viewEvent, newView(header, seat)).knowledge.known,
  ownWords: (event: PlayerEvent) => (event.type === 'voted' ? m.replay_event_voted(event.vote) : null),
  Facts,
  Bars: GaugeBars,
  TryAgain,
  Why: WhyPanel,
  BesideParent,
} satisfies Record<keyof (Replay.ReplayPart & ReplayPanels), unknown>;
