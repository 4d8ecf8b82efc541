/** What one player knows of the night: a Paxos view of each fort, and the messengers and letters that the forts share. */
import { acceptorsOf, type Acceptor, type Seat } from '../../game/seats.ts';
import { blankView, followInView, type PlayerView } from '../../game/view.ts';
import { isRequest, type Letter, type Reply, type Request } from '../letters.ts';
import { nextNumber } from '../play/bots/officer-bot.ts';
import type { PlayerEvent } from '../play/redact.ts';
import * as Paxos from '../play/view.ts';
import { concerned, fortOfLetter, isVanguards, type Say, type SeenEvent, type SignalLetter } from './events.ts';
import {
  AMBUSH_MS,
  atFort,
  fortSetting,
  fortsOf,
  HORSE_REST_MS,
  messengersOf,
  REPLACED_MS,
  SIGNAL_REST_MS,
  type PlayerHeader,
} from './header.ts';

/** An officer's latest number at a fort. A raid burns only its replies. */
export interface Ballot {
  readonly n: number;
  /** Null until a time is proposed. */
  value: string | null;
  /** Each general's last word on this number. */
  readonly replies: Map<Acceptor, Reply>;
  /** When the officer last wrote under it. */
  at: number;
  /** How many numbers the officer has tried here tonight. */
  readonly tries: number;
}

export interface Page {
  readonly fort: number;
  readonly view: Paxos.PlayerView;
  ballot: Ballot | null;
  /** The order to attack, as this player gave or heard it. Only dawn tells whether it was right. */
  order: { readonly value: string; readonly by: Seat; readonly at: number } | null;
  signal: { readonly say: Say; readonly by: Seat; readonly at: number } | null;
}

/** A request that awaits its reply: in a general's inbox, or with an officer's messenger. */
export interface Pending {
  readonly fort: number;
  readonly letter: Request;
  readonly at: number;
}

type Sighting = Extract<SeenEvent, { type: 'spotted' | 'caught' }>;

export interface Treason {
  /** When the next ambush can be laid. */
  readyAt: number;
  readonly ambushes: number[];
  readonly sightings: Sighting[];
}

export interface MarchView extends PlayerView<Letter | SignalLetter, PlayerHeader> {
  readonly pages: readonly Page[];
  /** Oldest first. Once a fort has its order, nobody waits for answers about it. */
  pending: readonly Pending[];
  /** When the horse is back, and when the next signal may be sent. */
  horseAt: number;
  signalAt: number;
  raidedAt: number | null;
  /** Until then, this general's road is flooded. */
  floodEnds: number;
  /** How long each of an officer's answered requests took, oldest first. */
  readonly trips: (Pending & { readonly took: number })[];
  /** Set while this player is the turncoat. */
  treason: Treason | null;
  /** `guilty` is known only to the accused. */
  accusation: { readonly by: Seat; readonly seat: Seat; readonly at: number; readonly guilty: boolean | null } | null;
}

export function newView(header: PlayerHeader, seat: Seat): MarchView {
  const pages = fortsOf(header.march).map((fort): Page => {
    const view = Paxos.newView({ ...fortSetting(header, fort), wish: header.wishes[fort - 1] ?? null }, seat);
    return { fort, view, ballot: null, order: null, signal: null };
  });
  const own = {
    pages,
    pending: [],
    horseAt: 0,
    signalAt: 0,
    floodEnds: 0,
    trips: [],
    raidedAt: null,
    treason: null,
    accusation: null,
  };
  return { ...blankView(header, seat, {}), ...own };
}

export function viewEvent(view: MarchView, event: SeenEvent): void {
  followInView(view, event);
  for (const page of concerned(view.pages, event)) Paxos.viewEvent(page.view, event as PlayerEvent);
  const { at } = event;
  const { treason } = view;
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
      view.floodEnds = event.until;
      return;
    case 'turned':
      view.treason = { readyAt: at - AMBUSH_MS, ambushes: [], sightings: [] };
      return;
    case 'ambushed':
      if (treason === null) return;
      treason.readyAt = Math.max(treason.readyAt, at - AMBUSH_MS) + AMBUSH_MS;
      treason.ambushes.push(event.fort);
      return;
    case 'spotted':
    case 'caught':
      treason?.sightings.push(event);
      if (event.type === 'caught') treason?.ambushes.splice(treason.ambushes.indexOf(event.fort), 1);
      return;
    case 'accused': {
      const { by, seat } = event;
      view.accusation = { by, seat, at, guilty: seat === view.seat ? treason !== null : null };
      if (seat === view.seat) view.treason = null;
      return;
    }
    default:
  }
}

function settle(view: MarchView, isDone: (pending: Pending) => boolean): void {
  view.pending = view.pending.filter((pending) => !isDone(pending));
}

function noteLetter(view: MarchView, letter: Letter | SignalLetter): void {
  const { at, seat } = view;
  if (letter.kind === 'signal') {
    atFort(view.pages, letter.fort).signal = { say: letter.say, by: letter.from, at };
    if (letter.from === seat) view.signalAt = at + SIGNAL_REST_MS;
    return;
  }
  const page = atFort(view.pages, fortOfLetter(letter.id) ?? 0);
  if (letter.kind === 'announce') {
    page.order ??= { value: letter.value, by: letter.from, at };
    settle(view, ({ fort }) => fort === page.fort);
  } else if (!isRequest(letter)) noteReply(view, page, letter);
  else if (letter.to === seat) putInInbox(view, page, letter);
  else if (!isVanguards(letter.id)) noteRequest(view, page, letter);
}

/** One answer will do for a request that has come twice. */
function putInInbox(view: MarchView, { fort, order }: Page, letter: Request): void {
  const isWaiting = view.pending.some((one) => one.fort === fort && isSameRequest(one.letter, letter));
  if (order === null && !isWaiting) view.pending = [...view.pending, { fort, letter, at: view.at }];
}

function isSameRequest(a: Request, b: Request): boolean {
  const valueOf = (letter: Request): string | null => (letter.kind === 'accept' ? letter.value : null);
  return a.from === b.from && a.to === b.to && a.n === b.n && valueOf(a) === valueOf(b);
}

function noteRequest(view: MarchView, page: Page, letter: Request): void {
  const { at } = view;
  if (page.ballot?.n !== letter.n) {
    page.ballot = { n: letter.n, value: null, replies: new Map(), at, tries: (page.ballot?.tries ?? 0) + 1 };
  }
  page.ballot.at = at;
  if (letter.kind === 'accept') page.ballot.value = letter.value;
  view.pending = [...view.pending, { fort: page.fort, letter, at }];
}

function noteReply(view: MarchView, { fort, ballot, view: { sent } }: Page, reply: Reply): void {
  const request = sent.filter(isRequest).find(({ id }) => id === reply.re);
  const errand = view.pending.find(({ letter }) => letter === request);
  if (errand !== undefined) view.trips.push({ ...errand, took: view.at - errand.at });
  if (request !== undefined) settle(view, (one) => one.fort === fort && isSameRequest(one.letter, request));
  if (ballot?.n !== reply.n) return;
  // Letters overtake each other, so a promise replaces no other reply, and nothing replaces an acceptance.
  const before = ballot.replies.get(reply.from)?.kind;
  if (before === undefined || before === 'promise' || reply.kind === 'accepted') ballot.replies.set(reply.from, reply);
}

/** An officer's messengers who are away. */
export const errandsOf = ({ pending }: MarchView, now: number): readonly Pending[] =>
  pending.filter(({ at }) => now < at + REPLACED_MS);

/** An officer who is wrongly accused loses this many messengers. */
export const ARRESTED = 2;

export function messengersHome(view: MarchView, now: number): number {
  const all = messengersOf(view.header.armies) - (view.accusation?.guilty === false ? ARRESTED : 0);
  return Math.max(0, all - errandsOf(view, now).length);
}

/** The first fort for which this player knows of no order. */
export const gapIn = ({ pages }: MarchView): Page | undefined => pages.find(({ order }) => order === null);

/** Each officer's first number was the vanguard's to use. */
export const newNumber = ({ view }: Page): number => nextNumber(view, view.header.armies);

/** The generals whose last word on the ballot is of this kind. */
export function whoSaid({ ballot, view }: Page, kind: Reply['kind']): readonly Acceptor[] {
  return acceptorsOf(view.header.armies).filter((general) => ballot?.replies.get(general)?.kind === kind);
}
