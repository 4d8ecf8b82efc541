/** Finds references in a lesson to seats that don't exist, impossible addressees, and moments that can never occur. */
import type { LetterMatch, ReleaseTrigger } from '#shared/engine/game/network.ts';
import { armyOf, isAcceptor, isProposer, type Seat } from '#shared/engine/game/seats.ts';
import type { LessonFault } from '#shared/learning/lessons/fault.ts';

/** `armies` is null where the lesson does not say how many. */
export function seatFaults(seat: Seat, path: string, armies: number | null): readonly LessonFault[] {
  if (armies === null || armyOf(seat) <= armies) return [];
  return [{ path, code: 'no-such-seat', params: { seat, armies } }];
}

export function routeFaults(match: LetterMatch, path: string, armies: number | null): readonly LessonFault[] {
  const { from, to, kind } = match;
  const faults: LessonFault[] = [
    ...(from === undefined ? [] : seatFaults(from, `${path}.from`, armies)),
    ...(to === undefined ? [] : seatFaults(to, `${path}.to`, armies)),
  ];
  if (!goes(match)) {
    faults.push({ path, code: 'wrong-way', params: { kind: kind ?? '?', from: from ?? '?', to: to ?? '?' } });
  }
  return faults;
}

function goes({ from, to, kind, n }: LetterMatch): boolean {
  switch (kind) {
    case 'prepare':
    case 'accept':
      return (from === undefined || isProposer(from)) && (to === undefined || isAcceptor(to));
    case 'promise':
    case 'accepted':
    case 'reject':
      return (from === undefined || isAcceptor(from)) && (to === undefined || isProposer(to));
    case 'announce':
      return n === undefined && (from === undefined || from !== to);
    default:
      return from === undefined || from !== to;
  }
}

export function untilFaults(moment: ReleaseTrigger, path: string, armies: number | null): readonly LessonFault[] {
  const { type, kind } = moment;
  const faults = routeFaults(moment, path, armies);
  if (type !== 'answered' || kind === undefined || kind === 'prepare' || kind === 'accept') return faults;
  return [...faults, { path: `${path}.type`, code: 'never-happens', params: { type, kind } }];
}
