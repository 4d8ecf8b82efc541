/** Generates nights as the march's first edition did, so that an older client gets the same road from the same seed. */
import type { Dice } from '../../engine/game/dice.ts';
import { acceptorsOf, proposersOf, type Seat } from '../../engine/game/seats.ts';
import { fortNumbers, RAID_MS, type MarchHeader } from '../../protocols/paxos/march/header.ts';
import type { EditionParameters } from '../../protocols/paxos/march/nights.ts';
import { outbidEverywhere, almostChosen, type VanguardScript } from '../../protocols/paxos/march/vanguard.ts';

const SHORT = { goals: [4, 8], length: 180_000 } as const;
const LONG = { ...SHORT, goals: [6, 10] } as const;

export const FIRST_EDITION: EditionParameters = {
  nights: { road: SHORT, storm: LONG, raids: LONG, turncoat: SHORT },
  storm: { capture: 0.04, copy: 0.1, hiding: [6000, 14_000] },
  floods: { rounds: 4, length: 30_000 },
  raids: (armies, dice) =>
    dice.shuffled<Seat>([...proposersOf(armies), ...acceptorsOf(armies)]).map((seat, i, all) => {
      const at = 20_000 + Math.round((i * 130_000) / all.length) + dice.below(6000);
      return { seat, at, until: at + RAID_MS };
    }),
  turnsAt: (secret) => 25_000 + secret.below(20_000),
};

const conflict: VanguardScript = ({ generals, quorum, one, other }) => [
  { n: 1, to: generals.slice(0, quorum) },
  { n: 1, value: one, to: generals.slice(0, 1), late: generals.slice(1, 2) },
  { n: 2, to: generals.slice(1, quorum + 1) },
  { n: 2, value: other, to: generals.slice(1, 2), late: generals.slice(0, 1) },
  { n: 3, to: generals.toSpliced(1, 1).slice(0, quorum) },
  { n: 3, value: one, to: generals.slice(2, 3) },
];

const outbid: VanguardScript = ({ generals, quorum, low, high, one }) => [
  { n: low, to: generals.slice(0, quorum) },
  { n: low, value: one, to: generals.slice(0, quorum), late: generals.slice(-1) },
  { n: high, to: generals.slice(-quorum) },
];

const rival: VanguardScript = ({ generals, high }) => [{ n: high, to: generals.slice(0, 1), late: generals.slice(1) }];

/** The vanguard has been at every fort, and has left letters on the road to most of them. */
export function leftoversOn({ armies, march }: MarchHeader, dice: Dice): readonly VanguardScript[] {
  const others = [
    ...dice.shuffled([almostChosen, outbid, rival]),
    ...dice.shuffled([outbid, outbid, rival, outbidEverywhere, outbidEverywhere, conflict]),
  ];
  const conflicts = proposersOf(armies).map((_, i) => dice.pick([i + 1, i + 1 + armies]));
  return fortNumbers(march).map((fort) => (conflicts.includes(fort) ? conflict : (others.shift() ?? almostChosen)));
}
