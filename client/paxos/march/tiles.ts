/** A fort as it really stands. That is a global fact, so it is never on a player's screen during a night. */
import type { FortStatus } from '../../../shared/paxos/march/referee.ts';
import { m } from '../../i18n/generated/messages.js';
import type { Tile } from './Road.svelte';

const LOOKS = { taken: 'fallen', split: 'lost', routed: 'lost', chosen: 'chosen', open: 'standing' } as const;

export function tileOf(name: string, status: FortStatus, army = 0): Tile {
  const label = {
    taken: m.fort_taken,
    split: m.fort_split,
    routed: m.fort_routed,
    chosen: m.fort_chosen,
    open: m.fort_open,
  }[status]();
  return { name, note: label, label, look: LOOKS[status], army };
}
