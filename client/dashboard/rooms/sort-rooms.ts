/** Sorts, filters and counts rooms for the board. */
import { severityOf } from '../../../shared/protocols.ts';
import type { Seat } from '../../../shared/game/seats.ts';
import type { RoomSummary } from './room-summary.ts';

export interface Away {
  readonly seat: Seat;
  readonly seconds: number;
}

/** When each seat's player went away, in milliseconds on the page's own clock. */
export type GoneSince = readonly (readonly [seat: Seat, since: number])[];

/** A seat that was already away keeps its time. A player who returns and leaves again gets a new time. */
export function goneSince(before: GoneSince, away: readonly Seat[], sinceNow: (seat: Seat) => number): GoneSince {
  return away.map((seat) => before.find(([one]) => one === seat) ?? [seat, sinceNow(seat)]);
}

export function awayNow(gone: GoneSince, at: number): readonly Away[] {
  return gone.map(([seat, since]) => ({ seat, seconds: Math.floor((at - since) / 1000) }));
}

/** The board's data about one room. */
export interface SortableRoom {
  /** Counts from 1, in order of opening. */
  readonly number: number;
  readonly code: string;
  /** Null until the room is entered. */
  readonly summary: RoomSummary | null;
  readonly away: readonly Away[];
}

/** After a player is away this many seconds, the instructor is offered a bot for the seat. */
export const OFFER_S = 120;

export const SORTS = ['number', 'attention', 'outcome'] as const;
export type Sort = (typeof SORTS)[number];

export const FILTERS = ['all', 'attention', 'playing', 'chosen', 'undecided', 'stuck', 'broken', 'away'] as const;
export type Filter = (typeof FILTERS)[number];

function isOn({ summary }: SortableRoom): boolean {
  return summary?.phase === 'playing' || summary?.phase === 'paused';
}

/** The away seats for which a bot is offered. Seats with nothing more to do in the lesson are excluded. */
export function offered(standing: SortableRoom): readonly Away[] {
  const resting = standing.summary?.resting ?? [];
  return isOn(standing)
    ? standing.away.filter(({ seat, seconds }) => seconds >= OFFER_S && !resting.includes(seat))
    : [];
}

const CALM = 9;

/** How urgently the room needs attention; 0 is most urgent. */
function urgency(standing: SortableRoom): number {
  const { summary } = standing;
  if (summary === null || !isOn(standing)) return CALM;
  if (summary.outcome?.kind === 'broken') return 0;
  if (offered(standing).length > 0) return 1;
  if (summary.outcome?.kind === 'stuck') return 2;
  if (summary.idle.length > 0) return 3;
  return summary.slips.some(({ rule }) => severityOf(rule) === 'unsafe') ? 4 : CALM;
}

const OUTCOMES = ['broken', 'stuck', 'undecided', 'chosen'] as const;

export function passes(standing: SortableRoom, filter: Filter): boolean {
  switch (filter) {
    case 'all':
      return true;
    case 'attention':
      return urgency(standing) < CALM;
    case 'playing':
      return isOn(standing);
    case 'away':
      return standing.away.length > 0;
    case 'chosen':
    case 'undecided':
    case 'stuck':
    case 'broken':
      return standing.summary?.outcome?.kind === filter;
  }
}

/** The number of rooms that pass each filter. For `away`, the number of players. */
export function counts(all: readonly SortableRoom[]): Readonly<Record<Filter, number>> {
  const of = (filter: Filter) => all.filter((one) => passes(one, filter)).length;
  return {
    ...{ all: of('all'), attention: of('attention'), playing: of('playing') },
    ...{ chosen: of('chosen'), undecided: of('undecided'), stuck: of('stuck'), broken: of('broken') },
    away: all.reduce((sum, { away }) => sum + away.length, 0),
  };
}

/** Ties are sorted by room number. */
export function sorted<One extends SortableRoom>(all: readonly One[], by: Sort): readonly One[] {
  const rank = (one: SortableRoom): number => {
    if (by === 'number') return 0;
    if (by === 'attention') return urgency(one);
    const kind = one.summary?.outcome?.kind;
    return kind === undefined ? OUTCOMES.length : OUTCOMES.indexOf(kind);
  };
  return [...all].sort((a, b) => rank(a) - rank(b) || a.number - b.number);
}
