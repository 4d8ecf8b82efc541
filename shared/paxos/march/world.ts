/** The state of a night, and what happens in it without a move: how letters travel, stragglers, raids and ambushes. */
import type { GameEvent } from '../../game/events.ts';
import { letterOf } from '../../game/message-log.ts';
import type { Messenger } from '../../game/network.ts';
import type { Happening } from '../../game/protocol.ts';
import { redact } from '../../game/redact.ts';
import { armyOf, seatsOf, type Seat } from '../../game/seats.ts';
import { messengerKey, viewAt, type GameState } from '../../game/state.ts';
import { isRequest, type Letter } from '../letters.ts';
import {
  fortOfLetter,
  isVanguards,
  type MarchAct,
  type MarchEvent,
  type SeenEvent,
  type SignalLetter,
} from './events.ts';
import { atFort, playerHeader, type MarchHeader } from './header.ts';
import { advance, reveal, type MarchReferee } from './referee.ts';
import { vanguardOf } from './vanguard.ts';
import { newView, viewEvent, type MarchView } from './view.ts';
import { chanceOf } from '../../game/chance.ts';

export interface MarchState extends GameState {
  readonly header: MarchHeader;
  readonly referee: MarchReferee;
  /** Limits on a player are read from that player's own view, so a refusal reveals nothing. */
  readonly views: ReadonlyMap<Seat, MarchView>;
  /** The letters that arrived at the time of the last event. The world reacts to them at once. */
  arrived: { readonly at: number; readonly letters: string[] };
  /** The messengers under way who are slow enough to be ambushed, by `messengerKey`. */
  readonly onFoot: Set<string>;
}

export function extendState(state: GameState): MarchState {
  const header = state.header as MarchHeader;
  const views = new Map(seatsOf(header.armies).map((seat) => [seat, newView(playerHeader(header, seat), seat)]));
  return Object.assign(state as MarchState, { views, arrived: { at: 0, letters: [] }, onFoot: new Set() });
}

export function evolve(state: MarchState, event: MarchEvent): void {
  const { referee, views, onFoot } = state;
  const find = (id: string) => letterOf(referee.messages, id);
  for (const [seat, view] of views) {
    const seen = redact(event as GameEvent, { role: 'player', seat }, find) ?? reveal(referee, event, seat);
    if (seen !== null) viewEvent(view, seen as SeenEvent);
  }
  advance(referee, event);
  if (state.arrived.at !== event.at) state.arrived = { at: event.at, letters: [] };
  if (event.type === 'delivered') state.arrived.letters.push(event.letter);
  if (event.type === 'departed' && (event.due ?? 0) - event.at > ON_FOOT_MS) onFoot.add(messengerKey(event));
  if (event.type === 'delivered' || event.type === 'captured') onFoot.delete(messengerKey(event));
}

/** A reply takes this much longer than a request, unless it goes by horse. */
const ON_FOOT_MS = 2500;
const BY_HORSE_MS = 500;
const FLOOD_LOSS = 0.5;

/** Heralds and horses always get through. The vanguard has moved on, so no reply reaches it. */
export function dispatch(
  { header, digest }: MarchState,
  letter: Letter | SignalLetter,
  drawn: readonly Messenger[],
  acts: readonly MarchAct[],
  at: number,
): readonly Messenger[] {
  const only = (due: number, fate: Messenger['fate']) => [{ letter: letter.id, copy: 1, due, fate, until: null }];
  if (letter.kind === 'announce') {
    const due = at + header.valley.walk[0];
    const raid = header.raids.find((one) => one.seat === letter.to && one.at <= due && due <= one.until);
    return only(raid === undefined ? due : raid.until + 1, 'arrive');
  }
  const isFlooded = header.floods.some(
    (one) => [letter.from, letter.to].includes(one.seat) && one.at <= at && at < one.until,
  );
  const drowns = isFlooded && chanceOf(header.seed, `flood ${letter.id}`, digest).draw() < FLOOD_LOSS;
  const walkers = drowns ? drawn.map((one): Messenger => ({ ...one, fate: 'capture' })) : drawn;
  if (!('re' in letter)) return walkers;
  if (isVanguards(letter.re)) return only(at + ON_FOOT_MS, 'capture');
  if (acts.some(({ type }) => type === 'galloped')) return only(at + BY_HORSE_MS, 'arrive');
  return walkers.map((one) => ({ ...one, due: (one.due ?? at) + ON_FOOT_MS }));
}

export function nextHappening(state: MarchState): Happening<MarchAct> | null {
  const { header, seq, at, arrived } = state;
  if (seq === 0 && header.march.night !== 'first') return { at, events: vanguardOf(header) };
  const [reaction = ambush(state)] = arrived.letters.flatMap((id) => reactionTo(state, id) ?? []);
  if (reaction !== null) return { at, events: [reaction] };
  return planned(state).sort((a, b) => a.at - b.at)[0] ?? null;
}

/** The next raid, the next flood and the treason, as far as they are still to come. */
function planned(state: MarchState): Happening<MarchAct>[] {
  const {
    header: { raids, floods, turncoat },
    referee,
  } = state;
  const coming: Happening<MarchAct>[] = [];
  const raid = raids.find(({ seat }) => !referee.messages.sinceRaid.has(seat));
  if (raid) coming.push({ at: raid.at, events: [{ type: 'crashed', seat: raid.seat, due: raid.until }] });
  const flood = floods.find(({ seat, until }) => viewAt(state, seat).floodEnds < until);
  if (flood) coming.push({ at: flood.at, events: [{ type: 'flooded', seat: flood.seat, until: flood.until }] });
  if (turncoat && referee.turncoat === null && !viewAt(state, turncoat.seat).accusation?.guilty) {
    coming.push({ at: turncoat.at, events: [{ type: 'turned', seat: turncoat.seat }] });
  }
  return coming;
}

/**
 * An army obeys the first herald that reaches it. A late letter of the vanguard arrives with tonight's letter of the
 * other phase, which is when the order of the general's answers matters.
 */
function reactionTo({ referee, at }: MarchState, id: string): MarchAct | null {
  const fort = fortOfLetter(id);
  if (fort === null || isVanguards(id)) return null;
  const {
    messengers,
    referee: { messages, orders },
  } = atFort(referee.forts, fort);
  const letter = letterOf(messages, id);
  if (letter === null || messages.down.has(letter.to)) return null;
  if (letter.kind === 'announce') {
    const army = armyOf(letter.to);
    return orders.has(army)
      ? null
      : { type: 'ordered', fort, army, by: letter.to, value: letter.value, standing: true };
  }
  if (!isRequest(letter)) return null;
  const straggler = [...messengers.values()].find((one) => {
    const late = one.due === null && isVanguards(one.letter) ? letterOf(messages, one.letter) : null;
    return late?.to === letter.to && late.kind !== letter.kind;
  });
  return straggler === undefined ? null : { type: 'diverted', ...straggler, due: at };
}

function ambush(state: MarchState): MarchAct | null {
  const { turncoat, messages } = state.referee;
  const forts = turncoat === null ? [] : (viewAt(state, turncoat).treason?.ambushes ?? []);
  if (forts.length === 0) return null;
  for (const [key, { letter, copy }] of state.messengers) {
    const isPrey = state.onFoot.has(key) && letterOf(messages, letter)?.to !== turncoat;
    if (isPrey && forts.includes(fortOfLetter(letter) ?? 0)) return { type: 'captured', letter, copy, byRed: true };
  }
  return null;
}
