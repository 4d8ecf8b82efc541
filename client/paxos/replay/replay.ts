/** Paxos in the replay. */
import type { Verdict } from '../../../shared/paxos/judge/verdict.ts';
import type { PlayerEvent } from '../../../shared/paxos/play/redact.ts';
import { newView, viewEvent } from '../../../shared/paxos/play/view.ts';
import type { PlayerLog } from '../../../shared/paxos/replay/retry.ts';
import { sessionIndexOf, type SessionIndex } from '../../../shared/paxos/replay/session-index.ts';
import { takeawaysOf } from '../../../shared/paxos/replay/takeaways.ts';
import { remarksOf, stopsOf, tourOf, type Stop } from '../../../shared/paxos/replay/tour.ts';
import { m } from '../../i18n/generated/messages.js';
import type * as Replay from '../../replay/replay-part.ts';
import type { ValueMark } from '../../replay/track.ts';
import { seatLabel } from '../../words/judge.ts';
import Boards from './Boards.svelte';
import GaugeBars from './GaugeBars.svelte';
import TryAgain from './retry/TryAgain.svelte';
import { stopReason, stopWords, takeawayWords } from './stop-words.ts';

const ICONS: Readonly<Partial<Record<Stop['type'], Replay.Stop['icon']>>> = {
  violation: 'warn',
  broken: 'warn',
  knows: 'eye',
  chosen: 'diamond',
};

function told(stop: Stop): Replay.Stop {
  return { seq: stop.seq, icon: ICONS[stop.type], words: () => stopWords(stop), reason: () => stopReason(stop) };
}

const MARKS = { chosen: m.replay_mark_chosen, knows: m.replay_mark_knows, vote: m.replay_mark_vote };

export default {
  index: sessionIndexOf,
  markWords: ({ type, seat, value }: ValueMark) => MARKS[type]({ who: seatLabel(seat), value }),
  decisionWords: m.replay_jump_chosen,
  learned: ({ header, seat, events }: PlayerLog) => events.reduce(viewEvent, newView(header, seat)).knowledge.known,
  ownWords: (event: PlayerEvent) => (event.type === 'voted' ? m.replay_event_voted(event.vote) : null),
  tour: (index: SessionIndex, verdict: Verdict) => tourOf(index, verdict).map(told),
  remarks: (index: SessionIndex, verdict: Verdict) => remarksOf(stopsOf(index, verdict)).map(told),
  // The takeaways are about Paxos, which a game of announcements doesn't use.
  takeaways: (index: SessionIndex, verdict: Verdict, guided: boolean) =>
    index.header.letters === 'announcements' && guided ? [] : takeawaysOf(index, verdict).map(takeawayWords),
  Boards,
  Bars: GaugeBars,
  TryAgain,
  why: () => import('./why/WhyPanel.svelte'),
  besideParent: () => import('./retry/BesideParent.svelte'),
} satisfies Record<keyof Replay.ReplayPart, unknown>;
