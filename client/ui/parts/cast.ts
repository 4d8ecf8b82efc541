/** Lets components name seats as the game on screen does, without each being told its protocol and its players. */
import { getContext, setContext } from 'svelte';
import { protocolIn, type Named } from '#shared/engine/game/protocol-id.ts';
import { isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import { offeredProtocols } from '../../protocol.ts';
import { namedCast, type NamedCast, type Names } from '../words/named-cast.ts';

const CAST = Symbol('cast');

function castGetter(named: () => Named, names?: () => Names): () => NamedCast {
  const protocols = offeredProtocols();
  return () => namedCast(protocolIn(protocols, named()).cast, names?.());
}

/** Without `names`, descendants show no player names, as a position from another game requires. */
export function provideCast(named: () => Named, names?: () => Names): void {
  setContext(CAST, castGetter(named, names));
}

/** Call it during component initialisation. It follows a change of protocol or of players, and defaults to Paxos. */
export function useCast(): NamedCast {
  const current = getContext<(() => NamedCast) | undefined>(CAST) ?? castGetter(() => ({}));
  return new Proxy({} as NamedCast, { get: (_, key: keyof NamedCast) => current()[key] });
}

const OWN_SEAT = Symbol('the reader’s seat');

/** For a replay: the seat in which its reader played. */
export function provideOwnSeat(seat: () => Seat | null): void {
  setContext(OWN_SEAT, seat);
}

export const useOwnSeat = (): (() => Seat | null) =>
  getContext<(() => Seat | null) | undefined>(OWN_SEAT) ?? (() => null);

const VIEWER = Symbol('the seat whose screen this is');

export function provideViewer(seat: () => Seat): void {
  setContext(VIEWER, seat);
}

/**
 * Returns whether a seat is drawn without its army's emblem. An army's officer and general share one, so on a general's
 * screen only generals wear it. Otherwise the general would take their own army's officer for themselves.
 */
export function useIsPlain(): (seat: Seat) => boolean {
  const viewer = getContext<(() => Seat) | undefined>(VIEWER);
  return (seat) => viewer !== undefined && isAcceptor(viewer()) && !isAcceptor(seat);
}
