import type { Setting } from '#shared/engine/game/header.ts';
import { seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { readFortNote } from '#shared/protocols/paxos/play/fort-game.ts';
import { m } from '#messages';
import type { SeenEvents } from '#client/replay/viewer/replay-part.ts';
import words from '../words/words.ts';

/**
 * Names the seats that are the vanguard's, in a fort of the march. They all are until the players sit down. After that, a
 * player still takes a seat for the vanguard's while its latest letter to them is one that the vanguard wrote.
 */
export function standIns(header: Setting, { log, events, find }: SeenEvents, seq: number): ReadonlyMap<Seat, string> {
  if (readFortNote(header) === null) return new Map();
  const handover = words.vanguard?.end(events) ?? 0;
  const read = (log === null ? [] : events)
    .filter((event) => event.seq <= seq)
    .map((event) => find(event.type === 'delivered' ? event.letter : event.type === 'answered' ? event.re : ''));

  function isVanguards(seat: Seat): boolean {
    if (handover > 0 && seq <= handover) return true;
    const letter = read.findLast((one) => one?.from === seat);
    return !!letter && words.vanguard?.wrote(letter) === true;
  }

  const seats = seatsOf(header.armies).filter(isVanguards);
  return new Map(seats.map((seat) => [seat, m.fort_vanguard_name()]));
}
