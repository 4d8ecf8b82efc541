/** What a seat's screen says about the night, from that seat's view alone. */
import { armyOf, isAcceptor, proposersOf, quorumOf, type Seat } from '#shared/engine/game/seats.ts';
import { envelopeOf, fortOfLetter } from '#shared/protocols/paxos/march/events.ts';
import {
  ACCUSE_FROM_MS,
  hasLongLetters,
  HORSE_REST_MS,
  fortOwner,
  RAID_MS,
  MESSENGER_TIMEOUT_MS,
} from '#shared/protocols/paxos/march/header.ts';
import {
  ARREST_PENALTY,
  messengersAway,
  firstOpenFort,
  pagesInEnvelope,
  whoSaid,
  type MarchView,
  type FortView,
  type PendingRequest,
} from '#shared/protocols/paxos/march/view.ts';
import type { Letter } from '#shared/protocols/paxos/letters.ts';
import { isOwnNumber } from '#shared/protocols/paxos/own-numbers.ts';
import type { Walker } from '#client/ui/board/pieces.ts';
import { m } from '#messages';
import type { Cast } from '#client/ui/words/protocol-words.ts';
import { uncapitalised } from '#client/ui/words/text.ts';
import type { OfficerStep } from './open-step.svelte.ts';
import { ballotLabel, letterLabel } from '../../words/letters.ts';
import { fallenTile, fortsPassed, type FortTile } from '../tiles.ts';
import { fortName } from '../../words/forts.ts';
import { signalWords } from '../words.ts';
import type { StandInNamer } from './stand-ins.ts';
import { isVanguards } from '#shared/protocols/paxos/forts.ts';

/** Where an officer stands at a fort. It counts replies, and leaves reading them to the player. */
export type FortStage = 'ask' | 'wait' | 'silent' | 'refused' | 'propose' | 'attack';

export function fortStageAt(view: MarchView, page: FortView, now: number): FortStage {
  const { ballot, fort } = page;
  if (ballot === null) return 'ask';
  const missing = quorumOf(view.header.armies) - whoSaid(page, ballot.value === null ? 'promise' : 'accepted').length;
  if (missing > 0 && ballot.value === null && ballot.at <= (view.raidedAt ?? -1)) return 'ask';
  if (missing <= 0) return ballot.value === null ? 'propose' : 'attack';
  const away = view.pending.filter(
    (one) => one.fort === fort && one.letter.n === ballot.n && now < one.at + MESSENGER_TIMEOUT_MS,
  );
  if (away.length < missing && whoSaid(page, 'reject').length > 0) return 'refused';
  return away.length > 0 ? 'wait' : 'silent';
}

/** The stage at the fort on the desk. The next step opens with the first yes, so the desk doesn't reveal whether there are enough. */
export function deskStageAt(view: MarchView, page: FortView, now: number): FortStage {
  const stage = fortStageAt(view, page, now);
  const isProposed = Boolean(page.ballot?.value);
  if (stage !== 'wait' || whoSaid(page, isProposed ? 'accepted' : 'promise').length === 0) return stage;
  return isProposed ? 'attack' : 'propose';
}

/** How long a signal stays on the road, in milliseconds. */
const SPEECH_MS = 20_000;

type Face = Pick<FortTile, 'note' | 'icon'> & { readonly ready: boolean; readonly label?: string };

function faceOf(view: MarchView, page: FortView, holder: Seat | null, now: number, isOpen: boolean): Face {
  const { seat, pending } = view;
  if (isAcceptor(seat)) {
    const count = pending.filter((one) => one.fort === page.fort && !isVanguards(one.letter.id)).length;
    if (count > 0) return { note: String(count), icon: 'slip', label: m.march_tile_letters({ count }), ready: true };
    const { promised } = page.view.notebook;
    return { note: promised === 0 ? '' : ballotLabel(promised), ready: false };
  }
  const stage = fortStageAt(view, page, now);
  if (stage === 'ask')
    return { note: holder === null ? m.march_tile_race() : holder === seat ? m.march_tile_yours() : '', ready: false };
  // The road says which other forts need the officer. At the open one, they read the replies themselves.
  if (isOpen && stage !== 'refused' && stage !== 'silent') return { note: '', ready: false };
  const notes = {
    propose: m.march_tile_propose,
    attack: m.march_tile_attack,
    wait: m.march_tile_waiting,
    silent: m.march_tile_silent,
    refused: m.march_tile_refused,
  };
  return {
    note: notes[stage](),
    icon: stage === 'silent' ? 'ask' : stage === 'refused' ? 'close' : undefined,
    ready: stage !== 'wait',
  };
}

/** Whether the player has done every step since this game time: an officer has attacked, or a general has reported and accepted. */
export function hasTakenPart({ seat, sent, received, pages }: MarchView, since: number): boolean {
  if (!isAcceptor(seat)) return pages.some(({ order }) => order?.by === seat && order.at > since);
  const replies = sent.filter((one) => 're' in one && (received.get(one.re)?.firstAt ?? 0) > since);
  return (
    replies.some(({ kind }) => kind === 'accepted') &&
    replies.some((one) => one.kind === 'promise' && one.accepted !== null)
  );
}

/** An officer's first fort that needs something, or else the one that holds the army up. */
export function nextFort(view: MarchView, now: number): number {
  const own = view.pages.filter(
    (page) =>
      page.order === null && (page.ballot !== null || (fortOwner(view.header, page.fort) ?? view.seat) === view.seat),
  );
  const first = isAcceptor(view.seat)
    ? undefined
    : (own.find((page) => fortStageAt(view, page, now) !== 'wait') ?? own[0]);
  return (first ?? firstOpenFort(view))?.fort ?? view.pages.length;
}

/** Empty if the replies, which the desk draws, are all that there is to say. */
export function promptAt({ header }: MarchView, page: FortView, stage: FortStage, step: OfficerStep): string {
  const { ballot, view } = page;
  const need = quorumOf(view.header.armies);
  if (ballot === null) return m.march_prompt_ask();
  if (step === 'ask') return hasLongLetters(header.march) ? m.march_prompt_again_long() : m.march_prompt_again();
  if (stage === 'ask') return m.march_prompt_burnt();
  if (stage === 'refused') return m.march_prompt_refused();
  if (stage === 'silent') return m.march_prompt_silent();
  if (step === 'attack' && ballot.value === null) return m.march_prompt_shortcut({ need });
  return stage === 'wait' ? m.march_tile_waiting() : '';
}

/** The fort that a letter is about, or how many forts a long letter covers. */
export function letterSubjectWords(view: MarchView, letter: PendingRequest): string {
  const count = pagesInEnvelope(view, letter).length;
  return count > 1 ? m.march_forts({ count }) : fortName(view.header.march, letter.fort);
}

/** A messenger who has been away for longer than this is labelled with a question mark. */
const USUAL_TRIP_MS = 10_000;

/** An officer's messengers who are away, or a general's last reply if it was sent after this game time. */
export function walkersOf(view: MarchView, now: number, since: number): readonly Walker[] {
  if (!isAcceptor(view.seat))
    return messengersAway(view, now).map((errand) => {
      const { letter, at } = errand;
      const label = letterSubjectWords(view, errand) + (now - at > USUAL_TRIP_MS ? '?' : '');
      return { key: envelopeOf(letter), seat: letter.to, way: 'errand', label };
    });
  const reply = view.sent.at(-1);
  if (reply === undefined || !('re' in reply) || view.lastSentAt <= since) return [];
  return [{ key: reply.id, seat: reply.to, way: view.horseAt - HORSE_REST_MS === view.lastSentAt ? 'horse' : 'out' }];
}

export function tilesOf(
  view: MarchView,
  now: number,
  { label }: Cast,
  standIn: StandInNamer,
  open: number,
): readonly FortTile[] {
  return view.pages.map((page) => {
    const { fort, order, signal } = page;
    const name = fortName(view.header.march, fort);
    if (order !== null) return fallenTile(name, order, standIn(order.by, order.at) ?? label(order.by));
    const holder = signal?.say === 'mine' ? signal.by : fortOwner(view.header, fort);
    const face = faceOf(view, page, holder, now, fort === open);
    const said =
      signal && (signal.say === 'mine' && signal.by !== view.seat ? m.march_say_claimed() : signalWords(signal.say));
    const speech = said && now - signal.at < SPEECH_MS ? said : undefined;
    const whose = holder !== null && holder !== view.seat && m.march_owner({ who: label(holder) });
    return {
      name,
      speech,
      note: face.note,
      icon: face.icon,
      label: [face.label ?? face.note, whose, speech].filter(Boolean).join(', '),
      look: face.ready ? 'ready' : 'standing',
      army: holder === null ? 0 : armyOf(holder),
    };
  });
}

const senderOf = ({ id, from }: Letter, { label }: Cast): string =>
  isVanguards(id) ? uncapitalised(m.march_vanguard()) : label(from);

export function letterSummaryWords({ header }: MarchView, letter: Letter, cast: Cast): string {
  const fort = fortName(header.march, fortOfLetter(letter.id) ?? 0);
  return m.march_letter({ fort, letter: letterLabel(letter), who: senderOf(letter, cast) });
}

export interface NightNews {
  readonly at: number;
  readonly words: string;
  /** True if the news is only for screen readers, because the screen shows it elsewhere. */
  readonly spoken?: true;
  /** Urgent news stays for longer, and comes before any advice. */
  readonly isUrgent?: boolean;
  readonly cheer?: 'fort' | 'star';
  readonly army?: number;
}

/** After this long, a turncoat's night without a time limit may be stalled. */
export const OVERDUE_MS = 180_000;

/** Oldest first. */
export function newsOf(
  view: MarchView,
  { mayVote, isOverdue }: Record<'mayVote' | 'isOverdue', boolean>,
  cast: Cast,
  standIn: StandInNamer,
): readonly NightNews[] {
  const { header, seat, pages, accusation, raidedAt } = view;
  const { label } = cast;
  const news: NightNews[] = [];
  for (const { fort: number, order, signal, view: own } of pages) {
    const fort = fortName(header.march, number);
    for (const { letter, firstAt: at } of own.received.values()) {
      if (at > 0 && letter.kind !== 'announce')
        news.push({ at, words: letterSummaryWords(view, letter, cast), spoken: true });
    }
    if (signal !== null) {
      const about = {
        who: standIn(signal.by, signal.at) ?? label(signal.by),
        fort,
        say: signalWords(signal.say),
        need: quorumOf(header.armies),
      };
      const words = signal.say === 'unproven' ? m.march_news_unproven : m.march_news_signal;
      news.push({ at: signal.at, isUrgent: signal.say === 'unproven', words: words(about) });
    }
    if (order === null) continue;
    const { at, by, value } = order;
    const hasVoted = own.sent.some((one) => one.kind === 'accepted' && one.value === value && !isVanguards(one.id));
    const other = standIn(by, at);
    const heard = hasVoted && standIn(seat, at) === null ? m.march_news_vote : m.march_news_fell;
    news.push({
      at,
      cheer: 'fort',
      army: armyOf(by),
      words:
        by === seat && other === null
          ? m.march_news_own({ fort, value })
          : heard({ fort, value, who: other ?? label(by) }),
    });
  }
  for (const count of header.march.goals.filter((goal) => goal <= fortsPassed(view))) {
    const at = Math.max(...pages.slice(0, count).map(({ order }) => order?.at ?? 0));
    news.push({ at, cheer: 'star', words: m.march_news_star({ count }) });
  }
  for (const { at, by, seat: whom, votes, needed } of view.votes.values())
    news.push({ at, words: m.march_news_suspected({ who: label(by), whom: label(whom), votes, needed }) });
  if (raidedAt !== null && !view.down)
    news.push({ at: raidedAt + RAID_MS, words: isAcceptor(seat) ? m.table_recovered() : m.march_news_recovered() });
  if (mayVote) news.push({ at: ACCUSE_FROM_MS, words: m.march_news_may_accuse() });
  if (isOverdue && header.march.night === 'turncoat' && header.march.clock === 'none')
    news.push({ at: OVERDUE_MS, isUrgent: true, words: m.march_news_endless() });
  if (accusation !== null) {
    const { at, guilty } = accusation;
    const own = guilty ? m.march_news_guilty() : m.march_news_innocent({ count: ARREST_PENALTY });
    news.push({
      at,
      isUrgent: true,
      words: guilty === null || view.councilAt !== null ? m.march_news_accused({ whom: label(accusation.seat) }) : own,
    });
  }
  return news.sort((a, b) => a.at - b.at);
}

/**
 * The numbers that have beaten this officer's at a fort, and are certainly tonight's: the general had granted a lower one
 * first. Any other refusal may be for a promise that the vanguard left.
 */
function rivalNumbers({ view }: FortView): readonly number[] {
  const replies = [...view.received.values()].flatMap(({ letter }) =>
    're' in letter && !isVanguards(letter.re) ? letter : [],
  );
  const hasGranted = (general: Seat, below: number): boolean =>
    replies.some(({ from, kind, n }) => from === general && kind !== 'reject' && n < below);
  return replies.flatMap((one) => (one.kind === 'reject' && hasGranted(one.from, one.promised) ? one.promised : []));
}

/** The officer who is known to have outbid this player's last round. */
export function rivalAt(page: FortView): Seat | null {
  const n = Math.max(0, ...rivalNumbers(page));
  const { header } = page.view;
  return proposersOf(header.armies).find((one) => n > (page.ballot?.n ?? n) && isOwnNumber(one, header, n)) ?? null;
}

/** The requests that this general has had from an officer tonight. A long letter counts once. */
export function requestsFrom({ received }: MarchView, officer: Seat): Record<'asks' | 'proposals', number> {
  const letters = [...received.values()]
    .map(({ letter }) => letter)
    .filter(({ from, id }) => from === officer && !isVanguards(id));
  const count = (wanted: string): number => new Set(letters.filter(({ kind }) => kind === wanted).map(envelopeOf)).size;
  return { asks: count('prepare'), proposals: count('accept') };
}

/** Whether this general has yet to answer such a letter tonight: one to refuse, or an accept that raises the promise. */
export function isNewKind({ sent }: MarchView, { view }: FortView, { kind, n }: PendingRequest['letter']): boolean {
  const replies = sent.flatMap((one) => ('re' in one && !isVanguards(one.id) ? one : []));
  if (n < view.notebook.promised) return !replies.some((one) => one.kind === 'reject');
  const roundOf = (one: (typeof replies)[number]): string => `${fortOfLetter(one.id)} ${one.n}`;
  const promised = replies.filter((one) => one.kind === 'promise').map(roundOf);
  return (
    kind === 'accept' &&
    n > view.notebook.promised &&
    replies.every((one) => one.kind !== 'accepted' || promised.includes(roundOf(one)))
  );
}
