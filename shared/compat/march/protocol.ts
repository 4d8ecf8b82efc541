/**
 * The march, with the rules of its first edition for a night whose header names no other. There, armies obey any order, one
 * player can accuse, a flood is seen only by its general, and the turncoat stops writing and ambushes replies.
 */
import { randomStreamOf } from '../../engine/game/chance.ts';
import type { Stamp } from '../../engine/game/events.ts';
import { letterOf } from '../../engine/game/message-log.ts';
import type { Messenger } from '../../engine/game/network.ts';
import { defineProtocol } from '../../engine/game/protocol.ts';
import type { At } from '../../engine/game/redact.ts';
import type { Seat } from '../../engine/game/seats.ts';
import { messengerKey, viewAt } from '../../engine/game/state.ts';
import { decideAtForts, refusalOfMove, refusalIfTooSoon } from '../../protocols/paxos/march/decide.ts';
import {
  envelopeOf,
  fortOfLetter,
  type MarchAct,
  type MarchEvent,
  type MarchMove,
  type MarchPlayerEvent,
} from '../../protocols/paxos/march/events.ts';
import type { MarchSetup } from '../../protocols/paxos/march/header.ts';
import { definition as today, type Types as Today } from '../../protocols/paxos/march/protocol.ts';
import { redactMarchEvent, type MarchReferee } from '../../protocols/paxos/march/referee.ts';
import { vanguardEvents } from '../../protocols/paxos/march/vanguard.ts';
import type { MarchView } from '../../protocols/paxos/march/view.ts';
import { isFlooded, nextValleyEvents, ON_FOOT_MS, type MarchState } from '../../protocols/paxos/march/world.ts';
import { leftoversOn } from './nights.ts';

export const isFirstEdition = ({ march }: Pick<MarchSetup, 'march'>): boolean => march.edition === undefined;

/** Marks an older client's `attack`, which the armies obey in either edition. No client can send a symbol. */
export const UNCHECKED_ATTACK = Symbol('unchecked');

/** The turncoat earns an ambush this often, and can save up two. */
const AMBUSH_MS = 15_000;
const FLOOD_LOSS = 0.5;

type Ambushed = { readonly type: 'ambushed'; readonly by: Seat; readonly fort: number };

/** The turncoat sees a messenger leave, or catches one. Like any red army, it can't read the letter. */
type Sighting = At & {
  readonly type: 'spotted' | 'caught';
  readonly fort: number;
  readonly from: Seat;
  readonly to: Seat;
};

interface Treason {
  readyAt: number;
  readonly ambushes: number[];
  readonly sightings: Sighting[];
}

export interface Types extends Pick<Today, 'recordHeader' | 'header' | 'playerHeader' | 'letter' | 'verdict'> {
  /** An ambush catches the next reply about its fort that goes on foot. */
  readonly move: MarchMove | { readonly type: 'ambush'; readonly fort: number };
  readonly act: MarchAct | Ambushed;
  readonly event: MarchEvent | (Stamp & Ambushed);
  readonly seen: MarchPlayerEvent | (At & Ambushed) | Sighting;
  readonly view: MarchView & { readonly treason: Treason };
  readonly referee: MarchReferee & Pick<MarchSetup, 'march'>;
  /** `onFoot`: the messengers under way who are slow enough to be ambushed, by `messengerKey`. */
  readonly state: MarchState & { readonly treason: Treason; readonly onFoot: Set<string> };
}

/** Null unless this game is a night of the march with rules that a client of version 7 doesn't know. */
export function secondEditionIn(header: { readonly protocol?: string } | undefined): MarchSetup['march'] | null {
  const night = header?.protocol === 'march' ? (header as MarchSetup) : null;
  return night === null || isFirstEdition(night) ? null : night.march;
}

const newTreason = (): Treason => ({ readyAt: -AMBUSH_MS, ambushes: [], sightings: [] });

function follow(treason: Treason, event: Types['seen'] | null): void {
  if (event?.type === 'ambushed') {
    treason.readyAt = Math.max(treason.readyAt, event.at - AMBUSH_MS) + AMBUSH_MS;
    treason.ambushes.push(event.fort);
  }
  if (event?.type === 'spotted' || event?.type === 'caught') treason.sightings.push(event);
  if (event?.type === 'caught') treason.ambushes.splice(treason.ambushes.indexOf(event.fort), 1);
}

function revealAsBefore({ messages, turncoat }: MarchReferee, event: Types['event'], seat: Seat): Types['seen'] | null {
  const { at } = event;
  if (event.type === 'ambushed') return event.by === seat ? { at, type: event.type, by: seat, fort: event.fort } : null;
  if (event.type === 'flooded' && event.seat !== seat) return null;
  if (event.type !== 'departed' && event.type !== 'captured') return redactMarchEvent(event, seat);
  if (seat !== turncoat || (event.type === 'captured' && !event.byRed)) return null;
  const letter = letterOf(messages, event.letter);
  const fort = fortOfLetter(event.letter);
  if (letter === null || fort === null || letter.kind === 'announce') return null;
  return { at, type: event.type === 'departed' ? 'spotted' : 'caught', fort, from: letter.from, to: letter.to };
}

function ambush({ referee: { turncoat, messages }, treason, messengers, onFoot }: Types['state']): MarchAct | null {
  if (turncoat === null) return null;
  for (const [key, { letter, copy }] of messengers) {
    const isPrey = onFoot.has(key) && letterOf(messages, letter)?.to !== turncoat;
    if (isPrey && treason.ambushes.includes(fortOfLetter(letter) ?? 0))
      return { type: 'captured', letter, copy, byRed: true };
  }
  return null;
}

// The current folds ignore events that they don't know, so the casts are safe.
export const protocol = defineProtocol<Types>({
  ...today,
  newReferee: (header) => ({ ...today.newReferee(header), march: header.march }),
  watcher: (referee) => (event) => today.watcher(referee)(event as MarchEvent),
  extendState: (state) => Object.assign(today.extendState(state), { treason: newTreason(), onFoot: new Set<string>() }),
  evolve(state, event) {
    const { header, referee, treason, onFoot } = state;
    today.evolve(state, event as MarchEvent);
    if (!isFirstEdition(header)) return;
    if (referee.turncoat !== null) follow(treason, revealAsBefore(referee, event, referee.turncoat));
    if (event.type === 'departed' && (event.due ?? 0) - event.at > ON_FOOT_MS) onFoot.add(messengerKey(event));
    if (event.type === 'delivered' || event.type === 'captured') onFoot.delete(messengerKey(event));
  },
  decide(state, move, by, at) {
    const notYours = { code: 'not-your-act', params: { act: move.type } } as const;
    if (!isFirstEdition(state.header) && !(UNCHECKED_ATTACK in move))
      return move.type === 'ambush' ? notYours : today.decide(state, move, by, at);
    const view = viewAt(state, by);
    const { forts } = state.header.march;
    if ('fort' in move && move.fort > forts) return { code: 'unknown-fort', params: { forts } };
    if (move.type !== 'signal' && view.isTurncoat !== (move.type === 'ambush')) return notYours;
    if (move.type === 'ambush')
      return refusalIfTooSoon(state.treason.readyAt, at) ?? [{ type: 'ambushed', by, fort: move.fort }];
    return (
      refusalOfMove(view, move, at) ??
      (move.type === 'accuse' ? [{ type: 'accused', by, seat: move.seat }] : decideAtForts(state, move, by, false))
    );
  },
  dawnAfter: (state, acts) => today.dawnAfter(state, acts as MarchAct[]),
  dispatch({ header, digest }, letter, drawn, acts, at) {
    if (!isFirstEdition(header)) return today.dispatch({ header }, letter, drawn, acts as MarchAct[], at);
    const drowns =
      isFlooded(header, letter, at) &&
      randomStreamOf(header.seed, `flood ${envelopeOf(letter)}`, digest).draw() < FLOOD_LOSS;
    const walkers = drowns ? drawn.map((one): Messenger => ({ ...one, fate: 'capture' })) : drawn;
    return today.dispatch({ header: { ...header, floods: [] } }, letter, walkers, acts as MarchAct[], at);
  },
  nextHappening(state) {
    const { header, seq, at } = state;
    if (!isFirstEdition(header)) return today.nextHappening(state);
    if (seq === 0 && header.march.night !== 'first') return { at, events: vanguardEvents(header, leftoversOn) };
    const caught = ambush(state);
    return caught === null ? nextValleyEvents(state) : { at, events: [caught] };
  },
  revealer: (referee) => (event, seat) =>
    isFirstEdition(referee) ? revealAsBefore(referee, event, seat) : redactMarchEvent(event as MarchEvent, seat),
  newView: (header, seat) => ({ ...today.newView(header, seat), treason: newTreason() }),
  viewEvent(view, event) {
    today.viewEvent(view, event as MarchPlayerEvent);
    follow(view.treason, event);
  },
});
