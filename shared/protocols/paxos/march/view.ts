/** What one player knows of the night: a Paxos view of each fort, and the messengers and letters that the forts share. */
import { acceptorsOf, quorumOf, type Acceptor, type Seat } from '#shared/engine/game/seats.ts';
import { blankView, evolveBaseView, type PlayerView } from '#shared/engine/game/view.ts';
import { isRequest, type Letter, type Reply, type Request } from '../letters.ts';
import { nextNumber } from '../play/bots/officer-bot.ts';
import type { PlayerEvent } from '../play/redact.ts';
import * as Paxos from '../play/view.ts';
import {
  atFortsOfEvent,
  envelopeOf,
  fortOfLetter,
  type MarchMove,
  type SignalKind,
  type MarchPlayerEvent,
  type SignalLetter,
} from './events.ts';
import {
  atFort,
  fortHeaderFields,
  fortNumbers,
  ANNOUNCE_GRACE_MS,
  HORSE_REST_MS,
  messengersPerOfficer,
  MESSENGER_TIMEOUT_MS,
  SIGNAL_COOLDOWN_MS,
  type PlayerHeader,
} from './header.ts';
import { isVanguards } from '../forts.ts';

/** An officer's latest round at a fort. A raid clears only its `replies`. */
export interface OfficerRound {
  readonly n: number;
  /** The first envelope that carried it. */
  readonly envelope: string;
  /** Null until a time is proposed. */
  value: string | null;
  /** Each general's latest reply to this number. */
  readonly replies: Map<Acceptor, Reply>;
  /** When the officer last sent a request with this number. */
  at: number;
  /** How many numbers the officer has tried here tonight. */
  readonly tries: number;
}

export interface FortView {
  readonly fort: number;
  readonly view: Paxos.PlayerView;
  ballot: OfficerRound | null;
  /** The order to attack, as this player gave or heard it. Only dawn tells whether it was right. */
  order: { readonly value: string; readonly by: Seat; readonly at: number } | null;
  signal: { readonly say: SignalKind; readonly by: Seat; readonly at: number } | null;
}

/** A request that awaits its reply: in a general's inbox, or with an officer's messenger. */
export interface PendingRequest {
  readonly fort: number;
  readonly letter: Request;
  readonly at: number;
}

type Seen<Type> = Extract<MarchPlayerEvent, { type: Type }>;

export interface MarchView extends PlayerView<Letter | SignalLetter, PlayerHeader> {
  readonly pages: readonly FortView[];
  /** Oldest first. Once a fort has its order, nobody waits for answers about it. */
  pending: readonly PendingRequest[];
  /** When the horse is back, and when the next signal may be sent. */
  horseAt: number;
  signalAt: number;
  raidedAt: number | null;
  flood: Seen<'flooded'> | null;
  /** This player works for the red army, and hasn't been found out. */
  isTurncoat: boolean;
  councilAt: number | null;
  /** Each voter's last vote. */
  readonly votes: Map<Seat, Seen<'suspected'>>;
  /** `guilty` is known only to the accused. */
  accusation: { readonly by: Seat; readonly seat: Seat; readonly at: number; readonly guilty: boolean | null } | null;
}

export function newView(header: PlayerHeader, seat: Seat): MarchView {
  const pages = fortNumbers(header.march).map((fort): FortView => {
    const view = Paxos.newView({ ...fortHeaderFields(header, fort), wish: header.wishes[fort - 1] ?? null }, seat);
    return { fort, view, ballot: null, order: null, signal: null };
  });
  const own = {
    pages,
    pending: [],
    horseAt: 0,
    signalAt: 0,
    flood: null,
    raidedAt: null,
    isTurncoat: false,
    councilAt: null,
    votes: new Map(),
    accusation: null,
  };
  return { ...blankView(header, seat, {}), ...own };
}

export function viewEvent(view: MarchView, event: MarchPlayerEvent): void {
  evolveBaseView(view, event);
  for (const page of atFortsOfEvent(view.pages, event)) Paxos.viewEvent(page.view, event as PlayerEvent);
  const { at } = event;
  switch (event.type) {
    case 'sent':
    case 'delivered':
      return noteLetter(view, event.letter);
    case 'answered':
      return settle(view, ({ letter }) => letter.id === event.re);
    case 'crashed':
      view.raidedAt = at;
      view.pending = [];
      for (const { ballot } of view.pages) ballot?.replies.clear();
      return;
    case 'galloped':
      view.horseAt = at + HORSE_REST_MS;
      return;
    case 'flooded':
      view.flood = event;
      return;
    case 'turned':
      view.isTurncoat = true;
      return;
    case 'council':
      view.councilAt = at;
      return;
    case 'suspected':
      view.votes.set(event.by, event);
      return;
    case 'accused': {
      const { by, seat } = event;
      view.accusation = { by, seat, at, guilty: seat === view.seat ? view.isTurncoat : null };
      if (seat === view.seat) view.isTurncoat = false;
      return;
    }
    default:
  }
}

function settle(view: MarchView, isDone: (pending: PendingRequest) => boolean): void {
  view.pending = view.pending.filter((pending) => !isDone(pending));
}

function noteLetter(view: MarchView, letter: Letter | SignalLetter): void {
  const { at, seat } = view;
  if (letter.kind === 'signal') return noteSignal(view, letter);
  const page = atFort(view.pages, fortOfLetter(letter.id) ?? 0);
  if (letter.kind === 'announce') {
    page.order ??= { value: letter.value, by: letter.from, at };
    settle(view, ({ fort }) => fort === page.fort);
  } else if (!isRequest(letter)) noteReply(view, page, letter);
  else if (letter.to === seat) putInInbox(view, page, letter);
  else if (!isVanguards(letter.id)) noteRequest(view, page, letter);
}

/** If two officers claim a fort at nearly the same time, the lower army keeps it. Otherwise each would leave it to the other. */
function noteSignal(view: MarchView, { fort, say, from }: SignalLetter): void {
  const { at, seat } = view;
  const page = atFort(view.pages, fort);
  const { signal } = page;
  const isCrossed = say === 'mine' && signal?.say === 'mine' && at - signal.at < SIGNAL_COOLDOWN_MS;
  if (!isCrossed || from < signal.by) page.signal = { say, by: from, at };
  if (from === seat) view.signalAt = at + SIGNAL_COOLDOWN_MS;
}

/** One answer will do for a request that has come twice. */
function putInInbox(view: MarchView, { fort, order }: FortView, letter: Request): void {
  const isWaiting = view.pending.some((one) => one.fort === fort && isSameRequest(one.letter, letter));
  if (order === null && !isWaiting) view.pending = [...view.pending, { fort, letter, at: view.at }];
}

function isSameRequest(a: Request, b: Request): boolean {
  const valueOf = (letter: Request): string | null => (letter.kind === 'accept' ? letter.value : null);
  return a.from === b.from && a.to === b.to && a.n === b.n && valueOf(a) === valueOf(b);
}

function noteRequest(view: MarchView, page: FortView, letter: Request): void {
  const { at } = view;
  if (page.ballot?.n !== letter.n) {
    page.ballot = {
      n: letter.n,
      envelope: envelopeOf(letter),
      value: null,
      replies: new Map(),
      at,
      tries: (page.ballot?.tries ?? 0) + 1,
    };
  }
  page.ballot.at = at;
  if (letter.kind === 'accept') page.ballot.value = letter.value;
  view.pending = [...view.pending, { fort: page.fort, letter, at }];
}

function noteReply(view: MarchView, { fort, ballot, view: { sent } }: FortView, reply: Reply): void {
  const request = sent.filter(isRequest).find(({ id }) => id === reply.re);
  if (request !== undefined) settle(view, (one) => one.fort === fort && isSameRequest(one.letter, request));
  if (ballot?.n !== reply.n) return;
  // Letters overtake each other, so a promise replaces no other reply, and nothing replaces an acceptance.
  const before = ballot.replies.get(reply.from)?.kind;
  if (before === undefined || before === 'promise' || reply.kind === 'accepted') ballot.replies.set(reply.from, reply);
}

/** The pending pages that came or went in one envelope with this one, in the road's order. */
export const pagesInEnvelope = ({ pending }: MarchView, { letter }: PendingRequest): readonly PendingRequest[] =>
  pending.filter((one) => envelopeOf(one.letter) === envelopeOf(letter)).sort((a, b) => a.fort - b.fort);

/** The first page of each pending envelope, oldest first. */
export function pendingEnvelopes({ pending }: MarchView): readonly PendingRequest[] {
  const firsts = new Map<string, PendingRequest>();
  for (const one of pending) {
    const envelope = envelopeOf(one.letter);
    if (one.fort < (firsts.get(envelope)?.fort ?? Infinity)) firsts.set(envelope, one);
  }
  return [...firsts.values()];
}

/** Whether it is too late for a letter sent now to take a fort. */
export const isTooLate = ({ ended, ends, councilAt }: MarchView, now: number): boolean =>
  ended || councilAt !== null || now >= (ends ?? Infinity) - ANNOUNCE_GRACE_MS;

export const floodedGeneral = ({ flood }: MarchView, now: number): Seat | null =>
  flood !== null && now < flood.until ? flood.seat : null;

export const messengersAway = (view: MarchView, now: number): readonly PendingRequest[] =>
  pendingEnvelopes(view).filter(({ at }) => now < at + MESSENGER_TIMEOUT_MS);

export const ARREST_PENALTY = 2;

export function messengersHome(view: MarchView, now: number): number {
  const all = messengersPerOfficer(view.header.armies) - (view.accusation?.guilty === false ? ARREST_PENALTY : 0);
  return Math.max(0, all - messengersAway(view, now).length);
}

export const firstOpenFort = ({ pages }: MarchView): FortView | undefined => pages.find(({ order }) => order === null);

/** The officer's next number at this fort. It skips each officer's first number, which is reserved for the vanguard. */
export const newNumber = ({ view }: FortView): number => nextNumber(view, view.header.armies);

export function whoSaid({ ballot, view }: FortView, kind: Reply['kind']): readonly Acceptor[] {
  return acceptorsOf(view.header.armies).filter((general) => ballot?.replies.get(general)?.kind === kind);
}

/** One prepare for these forts, which is a long letter if there are several. */
export function prepareFor(
  pages: readonly FortView[],
  n: number,
  to: readonly Acceptor[],
): Extract<MarchMove, { to: unknown }> {
  const forts = pages.map(({ fort }) => fort);
  return forts.length === 1
    ? { type: 'prepare', fort: atFort(forts, 1), n, to }
    : { type: 'long-prepare', forts, n, to };
}

/** This fort, and those of the same long letter that still lack a majority of promises. They are sent again together. */
export function fortsToResend({ pages, header }: MarchView, page: FortView): readonly FortView[] {
  const isAwaited = (one: FortView): boolean =>
    one.order === null && one.ballot?.value === null && whoSaid(one, 'promise').length < quorumOf(header.armies);
  const envelope = page.ballot?.envelope;
  return pages.filter((one) => one === page || (one.ballot?.envelope === envelope && isAwaited(one)));
}
