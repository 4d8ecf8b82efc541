/** The state of a night, and what happens in it without a move: how letters travel, stragglers, floods and raids. */
import type { GameEvent } from '#shared/engine/game/events.ts';
import { letterOf } from '#shared/engine/game/message-log.ts';
import type { Messenger } from '#shared/engine/game/network.ts';
import type { TimedEvents } from '#shared/engine/game/protocol.ts';
import { redact } from '#shared/engine/game/redact.ts';
import { armyOf, seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { viewAt, type GameState } from '#shared/engine/game/state.ts';
import { isRequest, type Letter, type Pair } from '../letters.ts';
import { fortOfLetter, type MarchAct, type MarchEvent, type MarchPlayerEvent, type SignalLetter } from './events.ts';
import { atFort, COUNCIL_MS, ANNOUNCE_GRACE_MS, playerHeader, type MarchHeader } from './header.ts';
import { advance, armyHaltAt, redactMarchEvent, type MarchReferee } from './referee.ts';
import { vanguardEvents } from './vanguard.ts';
import { newView, viewEvent, type MarchView } from './view.ts';
import { isVanguards } from '../forts.ts';

export interface MarchState extends GameState {
  readonly header: MarchHeader;
  readonly referee: MarchReferee;
  readonly views: ReadonlyMap<Seat, MarchView>;
  /** The letters that arrived at the time of the last event. The world reacts to them at once. */
  arrived: { readonly at: number; readonly letters: string[] };
  readonly people: Set<Seat>;
}

export function extendState(state: GameState): MarchState {
  const header = state.header as MarchHeader;
  const views = new Map(seatsOf(header.armies).map((seat) => [seat, newView(playerHeader(header, seat), seat)]));
  return Object.assign(state as MarchState, { views, arrived: { at: 0, letters: [] }, people: new Set() });
}

export function evolve(state: MarchState, event: MarchEvent): void {
  const { referee, views, people } = state;
  const find = (id: string) => letterOf(referee.messages, id);
  for (const [seat, view] of views) {
    const seen = redact(event as GameEvent, { role: 'player', seat }, find) ?? redactMarchEvent(event, seat);
    if (seen !== null) viewEvent(view, seen as MarchPlayerEvent);
  }
  advance(referee, event);
  if (state.arrived.at !== event.at) state.arrived = { at: event.at, letters: [] };
  if (event.type === 'delivered') state.arrived.letters.push(event.letter);
  if (event.type === 'seated') people[event.player === null || event.bot ? 'delete' : 'add'](event.seat);
}

/** A reply takes this much longer than a request, unless it goes by horse. */
export const ON_FOOT_MS = 2500;
const BY_HORSE_MS = 500;

export function isFlooded({ floods }: MarchHeader, { from, to }: Letter | SignalLetter, at: number): boolean {
  return floods.some((one) => [from, to].includes(one.seat) && one.at <= at && at < one.until);
}

/** Decides how a letter travels. Announcements and replies by horse always arrive. Replies to the vanguard never do. */
export function dispatchLetter(
  { header }: Pick<MarchState, 'header'>,
  letter: Letter | SignalLetter,
  drawn: readonly Messenger[],
  acts: readonly MarchAct[],
  at: number,
): readonly Messenger[] {
  const only = (due: number, fate: Messenger['fate']) => [{ letter: letter.id, copy: 1, due, fate, until: null }];
  if (letter.kind === 'announce' || (letter.kind === 'signal' && letter.say === 'unproven')) {
    const due = at + header.valley.walk[0];
    const raid = header.raids.find((one) => one.seat === letter.to && one.at <= due && due <= one.until);
    return only(raid === undefined ? due : raid.until + 1, 'arrive');
  }
  const walkers = isFlooded(header, letter, at) ? drawn.map((one): Messenger => ({ ...one, fate: 'capture' })) : drawn;
  if (!('re' in letter)) return walkers;
  if (isVanguards(letter.re)) return only(at + ON_FOOT_MS, 'capture');
  if (acts.some(({ type }) => type === 'galloped')) return only(at + BY_HORSE_MS, 'arrive');
  return walkers.map((one) => ({ ...one, due: (one.due ?? at) + ON_FOOT_MS }));
}

export function nextTimedEvents(state: MarchState): TimedEvents<MarchAct> | null {
  const { header, seq, at, ends } = state;
  if (seq === 0) return { at, events: vanguardEvents(header) };
  const { councilAt, accusation } = viewAt(state, 'A1');
  const isOver =
    ends === null ? isHalted(state) : councilAt !== null && accusation !== null && ends > at + ANNOUNCE_GRACE_MS;
  if (isOver) return { at, events: [{ type: 'dawn', ends: at + ANNOUNCE_GRACE_MS }] };
  if (accusation !== null) return nextValleyEvents(state);
  return (
    nextValleyEvents(state) ?? (ends === null ? council(state) : councilAt === null ? null : countVotes(state, ends))
  );
}

/** A council waits for everyone's vote, or for its last moment. Two suspects can each have a majority of the others, which is a tie. */
function countVotes(state: MarchState, ends: number): TimedEvents<MarchAct> | null {
  const { people, at } = state;
  const votes = [...viewAt(state, 'A1').votes.values()].filter(({ by }) => people.has(by));
  const against = (suspect: Seat): number => votes.filter(({ seat }) => seat === suspect).length;
  const leading = votes.findLast(({ seat }) =>
    votes.every((one) => one.seat === seat || against(one.seat) < against(seat)),
  );
  if (leading === undefined || 2 * against(leading.seat) <= people.size - Number(people.has(leading.seat))) return null;
  const due = votes.length === people.size ? at : Math.max(at, ends - ANNOUNCE_GRACE_MS);
  return { at: due, events: [{ type: 'accused', by: leading.by, seat: leading.seat }] };
}

/** A team that runs out of time short of its goal can still win by a vote. This comes just before the clock would call dawn. */
function council({ header: { night, march }, referee, people }: MarchState): TimedEvents<MarchAct> | null {
  if (night === undefined || referee.turncoat === null || people.size === 0) return null;
  if (referee.forts.slice(0, march.goals[1]).every((fort) => fort.referee.orders.size > 0)) return null;
  return { at: night.at - 1, events: [{ type: 'council' }, { type: 'dawn', ends: night.at + COUNCIL_MS }] };
}

function isHalted({ referee }: MarchState): boolean {
  const isSplit = ({ chosen }: { chosen: readonly Pair[] }): boolean =>
    chosen.some(({ value }) => value !== chosen[0]?.value);
  if (!referee.forts.some((fort) => isSplit(fort.referee))) return false;
  const forts = referee.forts.map(({ referee: own }) => ({
    isSplit: isSplit(own),
    ordered: [...own.messages.letters.values()].flatMap((letter) => (letter.kind === 'announce' ? letter.value : [])),
  }));
  return armyHaltAt(forts) !== null;
}

export function nextValleyEvents(state: MarchState): TimedEvents<MarchAct> | null {
  const [reaction] = state.arrived.letters.flatMap((id) => reactionTo(state, id) ?? []);
  if (reaction !== undefined) return { at: state.at, events: [reaction] };
  return planned(state).sort((a, b) => a.at - b.at)[0] ?? null;
}

/** The next raid, the next flood and the turncoat's defection, if they haven't happened yet. */
function planned(state: MarchState): TimedEvents<MarchAct>[] {
  const {
    header: { raids, floods, turncoat },
    referee,
  } = state;
  const coming: TimedEvents<MarchAct>[] = [];
  const raid = raids.find(({ seat }) => !referee.messages.sinceRaid.has(seat));
  if (raid) coming.push({ at: raid.at, events: [{ type: 'crashed', seat: raid.seat, due: raid.until }] });
  const flood = floods.find(({ seat, until }) => (viewAt(state, seat).flood?.until ?? 0) < until);
  if (flood) coming.push({ at: flood.at, events: [{ type: 'flooded', seat: flood.seat, until: flood.until }] });
  if (turncoat && referee.turncoat === null && !viewAt(state, turncoat.seat).accusation?.guilty) {
    coming.push({ at: turncoat.at, events: [{ type: 'turned', seat: turncoat.seat }] });
  }
  return coming;
}

/**
 * The automatic reaction to a delivered letter. An army obeys the first announcement that reaches it. A late letter of
 * the vanguard is delivered with tonight's letter of the other phase, because the order of the general's answers then
 * matters.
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
