/**
 * What the vanguard left behind. Its officers sat in tonight's seats yesterday and kept every rule, so their ballots are
 * ordinary events at the start of each fort's record. No acceptance reached them, so nobody knows what is chosen.
 */
import { Dice } from '#shared/engine/game/dice.ts';
import { acceptorsOf, proposerOf, proposersOf, quorumOf, type Acceptor } from '#shared/engine/game/seats.ts';
import { toReply } from '../answer.ts';
import type { Request } from '../letters.ts';
import { EMPTY_NOTEBOOK, type Notebook } from '../notebook.ts';
import { type MarchAct } from './events.ts';
import { atFort, fortNumbers, fortOwner, type MarchHeader } from './header.ts';
import { TIMES } from './nights.ts';
import type { NightId } from './outline.ts';
import { vanguardId } from '../forts.ts';

/** A prepare or, with a `value`, an accept. The letters to `late` generals are still on the road. */
interface Sending {
  readonly n: number;
  readonly value?: string;
  readonly to: readonly Acceptor[];
  readonly late?: readonly Acceptor[];
}

interface Ground {
  /** In random order. */
  readonly generals: readonly Acceptor[];
  readonly quorum: number;
  /** Numbers below and above the one that the fort's officer will try first. */
  readonly low: number;
  readonly high: number;
  /** Times that no officer wishes for. */
  readonly one: string;
  readonly other: string;
}

type VanguardScript = (ground: Ground) => readonly Sending[];

const nothing: VanguardScript = () => [];

/** Each general holds a vote under a different number. All but one are for the same time, which proves nothing. */
const conflict: VanguardScript = ({ generals, quorum, one, other }) =>
  generals.flatMap((general, i) => [
    { n: i + 1, to: generals.toSpliced(i === 1 ? 0 : 1, 1).slice(0, quorum) },
    { n: i + 1, value: i === 1 ? other : one, to: [general] },
  ]);

/** Every promise reports the same time. */
const reported: VanguardScript = (ground) => conflict({ ...ground, other: ground.one });

/** A time is chosen already, so a careless move can split the fort. */
const chosen: VanguardScript = ({ generals, quorum, low, one }) => [
  { n: low, to: generals.slice(0, quorum) },
  { n: low, value: one, to: generals.slice(0, quorum) },
];

/** Like `chosen`, and a majority must also refuse the officer's first number. */
const outbid: VanguardScript = (ground) => [
  ...chosen(ground),
  { n: ground.high, to: ground.generals.slice(-ground.quorum) },
];

/** Every general must refuse the officer's first number. One has a vote to report. */
const outbidEverywhere: VanguardScript = ({ generals, high, one }) => [
  { n: high, to: generals },
  { n: high, value: one, to: generals.slice(0, 1) },
];

/**
 * One vote short. A general who takes the late proposal before the new prepare gets the time chosen,
 * and the reports then prove it, which saves the officer a round.
 */
const almostChosen: VanguardScript = ({ generals, quorum, low, one }) => [
  { n: low, to: generals.slice(0, quorum) },
  { n: low, value: one, to: generals.slice(0, quorum - 1), late: generals.slice(quorum - 1) },
];

/** Each night's vanguard scripts for the forts after the officers' first ones. Any other fort starts empty. */
const BEYOND: Readonly<Record<NightId, readonly VanguardScript[]>> = {
  first: [],
  road: [almostChosen, conflict, outbid, outbid, outbid, outbidEverywhere, outbidEverywhere],
  storm: [conflict, outbid, outbidEverywhere],
  raids: [conflict, conflict, chosen],
  turncoat: [conflict, chosen, outbidEverywhere],
};

/** The leftover at each fort. Each officer's first fort always has a vote to report, because a player may be new on any night. */
function leftoversOn({ armies, march }: MarchHeader, dice: Dice): readonly VanguardScript[] {
  const others = fortNumbers(march)
    .slice(armies)
    .map((_, i) => BEYOND[march.night][i] ?? nothing);
  return [...proposersOf(armies).map(() => (march.night === 'first' ? reported : conflict)), ...dice.shuffled(others)];
}

export function vanguardEvents(header: MarchHeader): readonly MarchAct[] {
  const { armies, road, march, wishes } = header;
  const dice = new Dice(`${road} ${march.night} vanguard`);
  return leftoversOn(header, dice).flatMap((leftover, i) => {
    const fort = i + 1;
    const wished = Object.values(atFort(wishes, fort));
    const [one, other] = dice.shuffled(TIMES.filter((time) => !wished.includes(time))) as [string, string];
    const low = dice.pick([1, 2, 3].filter((n) => proposerOf(n) !== fortOwner(header, fort)));
    const generals = dice.shuffled(acceptorsOf(armies));
    const ground = {
      generals,
      quorum: quorumOf(armies),
      low,
      high: low + (2 + ((fort + low) % 3)) * armies,
      one,
      other,
    };
    return play(fort, armies, leftover(ground));
  });
}

function play(fort: number, armies: number, sendings: readonly Sending[]): readonly MarchAct[] {
  const notebooks = new Map<Acceptor, Notebook>();
  let count = 0;
  const nextId = (): string => vanguardId(fort, (count += 1));

  function grant(request: Request): readonly MarchAct[] {
    const { id: re, to: by, n } = request;
    const isVote = request.kind === 'accept';
    const accepted = isVote ? { n, value: request.value } : (notebooks.get(by) ?? EMPTY_NOTEBOOK).accepted;
    const reply = toReply(isVote ? { kind: 'accepted' } : { kind: 'promise', accepted }, request, nextId());
    const notebook = { promised: n, accepted };
    notebooks.set(by, notebook);
    return [
      { type: 'delivered', letter: re, copy: 1 },
      { type: 'answered', by, re, notebook, reply },
      departure(reply.id, 0, isVote ? 'capture' : 'arrive'),
      { type: isVote ? 'captured' : 'delivered', letter: reply.id, copy: 1 },
    ];
  }

  return sendings.flatMap(({ n, value, to: answering, late = [] }) => {
    const from = proposerOf(((n - 1) % armies) + 1);
    const content = value === undefined ? ({ kind: 'prepare', n } as const) : ({ kind: 'accept', n, value } as const);
    const letters = [...answering, ...late].map((to): Request => ({ id: nextId(), from, to, ...content }));
    return [
      ...letters.map((letter): MarchAct => ({ type: 'sent', letter })),
      ...letters.map(({ id, to }) => departure(id, late.includes(to) ? null : 0, 'arrive')),
      ...letters.slice(0, answering.length).flatMap(grant),
    ];
  });
}

function departure(letter: string, due: number | null, fate: 'arrive' | 'capture'): MarchAct {
  return { type: 'departed', letter, copy: 1, due, fate, until: null };
}
