/** Lays out the lanes: the first officer to write is on top, then the generals, then other officers. */
import { isProposer, type Seat } from '../game/seats.ts';
import { campOf, type SpaceTime } from './space-time.ts';

export interface Lane {
  readonly seat: Seat;
  readonly army: number;
  readonly kind: 'officer' | 'general';
  /** The seat has sent no letter and was sent none. Its lane is thin and close to its neighbour. */
  readonly silent: boolean;
  /** The position on the axis across time. */
  readonly at: number;
}

type Row = Omit<Lane, 'at'>;

function rowsOf(state: SpaceTime): readonly Row[] {
  const { outline, armies, first, active } = state;
  const rows = outline.seats(armies).map((seat): Row => {
    const kind = isProposer(seat) ? 'officer' : 'general';
    return { seat, army: campOf(state, seat), kind, silent: !active.has(seat) };
  });
  const officers = rows.filter(({ kind }) => kind === 'officer');
  const above = officers.find(({ seat }) => seat === first) ?? officers[0];
  const below = officers.filter((row) => row !== above);
  return [
    ...(above === undefined ? [] : [above]),
    ...rows.filter(({ kind }) => kind === 'general'),
    ...below.filter(({ silent }) => !silent),
    ...below.filter(({ silent }) => silent),
  ];
}

export interface Spacing {
  readonly start: number;
  readonly gap: number;
  /** The gap before the lane of a silent officer. */
  readonly silentGap: number;
}

export function lanesOf(state: SpaceTime, { start, gap, silentGap }: Spacing): readonly Lane[] {
  let at = start - gap;
  return rowsOf(state).map((row, i) => {
    at += i > 0 && row.kind === 'officer' && row.silent ? silentGap : gap;
    return { ...row, at };
  });
}
