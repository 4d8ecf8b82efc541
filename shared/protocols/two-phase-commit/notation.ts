/** How two-phase commit appears in the space-time diagram: notebook entries, the officer's decision, and doubt. */
import {
  addMark,
  markCommitted,
  markNow,
  setPeriod,
  type LineStyle,
  type MarkPosition,
  type DiagramNotation,
  type SpaceTime,
} from '../../engine/diagram/space-time.ts';
import { isRain } from '../../engine/game/events.ts';
import type { Seat } from '../../engine/game/seats.ts';
import type { JudgedEvent } from './judge.ts';
import type { Decision, LetterKind, NotebookState } from './letters.ts';
import { OFFICER } from './outline.ts';

export type Mark =
  | (MarkPosition & { readonly type: 'entry'; readonly shape: 'page'; readonly value: NotebookState })
  | (MarkPosition & { readonly type: 'decision'; readonly shape: 'diamond'; readonly value: Decision });

const LINES: Readonly<Record<LetterKind, LineStyle>> = {
  prepare: 'thin',
  yes: 'thin',
  no: 'dashed',
  commit: 'thick',
  abort: 'dashed',
  ask: 'dotted',
  unsure: 'dotted',
};

/** The least gap, in milliseconds of the diagram, between a notebook entry's wide mark and the seat's previous mark. */
const ROOM = 5500;

export const notation: DiagramNotation = {
  lines: LINES,
  awaitsAnswer: ({ kind }) => kind === 'prepare' || kind === 'ask',
  earliest(state, { event, move }: JudgedEvent) {
    if (move === null || move.written === null || isRain(event)) return 0;
    return lastMarkOf(state, move.seat) + ROOM;
  },
  draw(state, { event, move }: JudgedEvent) {
    if (move === null || isRain(event)) return;
    const { seat, written, decided, inDoubt } = move;
    const at = markNow(state, event.seq, seat);
    if (written !== null) addMark(state, { ...at, type: 'entry', shape: 'page', value: written });
    if (seat !== OFFICER && (inDoubt || decided !== null)) markCommitted(state, seat);
    if (seat === OFFICER && decided !== null)
      addMark(state, { ...at, type: 'decision', shape: 'diamond', value: decided });
    setPeriod(state, event.seq, seat, 'doubt', inDoubt);
  },
};

/** The time of the seat's last mark. It searches back only as far as a mark could overlap. */
function lastMarkOf({ marks, time }: SpaceTime, seat: Seat): number {
  return marks.findLast((mark) => mark.seat === seat || mark.time <= time - ROOM)?.time ?? -ROOM / 2;
}
