/** The account of a night. It composes the ordinary accounts of its forts, and adds only what lies between them. */
import { seatsOf } from '../../game/seats.ts';
import { partiesIn, type Account, type Move } from '../../replay/account.ts';
import type { SessionIndex } from '../../replay/session-index.ts';
import * as Paxos from '../account/account.ts';
import { gameOf } from '../account/ballots.ts';
import { sessionIndexOf } from '../replay/session-index.ts';
import { deedsAt, type NightDeed } from './deeds.ts';
import type { MarchEvent } from './events.ts';
import { atFort, ownerOf } from './header.ts';
import { starsOf, type MarchVerdict } from './judge.ts';
import { eventsAt, fortRecords, type NightRecord } from './record.ts';
import type { FortStatus } from './referee.ts';

export interface FortAccount {
  readonly number: number;
  readonly status: FortStatus;
  /** It counts the fort's own events. */
  readonly account: Paxos.Account;
  /** The night's number for each of the fort's events that broke a rule. */
  readonly seqs: ReadonlyMap<number, number>;
  /** The order that took the fort. Null if it stands. */
  readonly taker: Move | null;
}

export interface Treason extends Move {
  readonly at: number;
  readonly catches: number;
  /** The team missed its second goal. */
  readonly won: boolean;
}

/** Its moves have the night's numbers, or 0 if only the record would tell. It has deeds even if the armies fell short. */
export interface NightAccount extends Account, Pick<MarchVerdict, 'night' | 'goals' | 'taken' | 'banners' | 'stopped'> {
  readonly forts: readonly FortAccount[];
  /** The fort at which the army stopped. Null if it took them all. */
  readonly gap: number | null;
  /** The forts that were taken beyond the gap. */
  readonly wasted: readonly number[];
  /** The armies with the most banners. */
  readonly leaders: readonly number[];
  /** The order that won the race for the citadel, if the army got that far. */
  readonly citadel: Move | null;
  readonly treason: Treason | null;
  readonly accusation: { readonly by: Move; readonly of: Move; readonly isRight: boolean } | null;
  readonly deeds: readonly NightDeed[];
}

/** `index` is null for a reader who may not have the record. */
export function accountOf(verdict: MarchVerdict, index: SessionIndex | null): NightAccount {
  const { outcome, night, goals, taken, banners, stopped } = verdict;
  const record = index && ({ header: index.header, events: index.events } as unknown as NightRecord);
  const events = (record?.events ?? []) as readonly MarchEvent[];
  const indexes = record ? fortRecords(record).map(sessionIndexOf) : [];
  const table = { armies: banners.length, march: { night, forts: verdict.forts.length } };
  const deeds: NightDeed[] = [];
  const forts = verdict.forts.map(({ status, order, verdict: own }, i): FortAccount => {
    const [number, ownIndex = null] = [i + 1, indexes[i]];
    const account = Paxos.accountOf(own, ownIndex);
    const inNight = record ? eventsAt(record, number) : [];
    const done = ownIndex ? deedsAt(gameOf(ownIndex, own), account, ownerOf(table, number), number <= taken) : [];
    deeds.push(...done.map((deed) => ({ ...deed, fort: number, seq: inNight[deed.seq - 1]?.seq ?? 0 })));
    const taker = order && status === 'taken' ? { seat: order.by, seq: firstSeq(inNight, 'ordered') } : null;
    return { number, status, account, seqs: violationSeqs(verdict, number), taker };
  });
  const stars = starsOf(verdict);
  const { treason, accusation } = treasonIn(verdict, events);
  for (const event of events) {
    if (event.type === 'galloped') deeds.push({ type: 'galloped', seat: event.by, seq: event.seq, fort: event.fort });
  }
  if (record && treason?.won) deeds.push({ type: 'betrayed', seat: treason.seat, seq: treason.seq, fort: null });
  if (record && accusation?.isRight) deeds.push({ type: 'unmasked', ...accusation.by, fort: null });

  const gathered = <V extends { readonly seq: number }>(pick: (fort: FortAccount) => readonly V[]): readonly V[] =>
    forts.flatMap((fort) => renumbered(fort, pick(fort))).sort((a, b) => a.seq - b.seq);
  // Nobody in the room made the vanguard's moves.
  const vanguard = record ? seatsOf(table.armies).map((seat) => ({ seat, seq: 0, player: null })) : [];
  return {
    ...{ outcome, night, goals, taken, banners, stopped, stars, forts, deeds, treason, accusation },
    won: stars.agreed,
    gap: taken < forts.length ? taken + 1 : null,
    wasted: forts.slice(taken).flatMap(({ number, status }) => (status === 'taken' ? [number] : [])),
    leaders: banners.flatMap((count, i) => (count > 0 && count === Math.max(...banners) ? [i + 1] : [])),
    citadel: forts.slice(0, taken).find(({ number }) => ownerOf(table, number) === null)?.taker ?? null,
    mistakes: gathered((fort) =>
      fort.account.mistakes.map((one) => ({ ...one, sequels: renumbered(fort, one.sequels) })),
    ),
    safeMoves: gathered(({ account }) => account.safeMoves),
    rain: gathered(({ account }) => account.rain),
    blame: gathered(({ account }) => account.blame),
    catches: forts.flatMap(({ account }) => account.catches),
    seatings: [...vanguard, ...partiesIn(index, []).seatings],
    isCommanded: true,
  };
}

const firstSeq = (events: readonly MarchEvent[], type: MarchEvent['type']): number =>
  events.find((event) => event.type === type)?.seq ?? 0;

const renumbered = <V extends { readonly seq: number }>({ seqs }: FortAccount, faults: readonly V[]): readonly V[] =>
  faults.map((one) => ({ ...one, seq: seqs.get(one.seq) ?? 0 }));

/** The verdict lists each violation under both numberings, so this needs no record. */
function violationSeqs({ forts, violations }: MarchVerdict, fort: number): FortAccount['seqs'] {
  const own = atFort(forts, fort).verdict.violations.toSorted((a, b) => a.seq - b.seq);
  return new Map(violations.filter((one) => one.fort === fort).map(({ seq }, i) => [own[i]?.seq ?? 0, seq]));
}

function treasonIn(verdict: MarchVerdict, events: readonly MarchEvent[]): Pick<NightAccount, 'treason' | 'accusation'> {
  const { turncoat, accusation } = verdict;
  const seq = firstSeq(events, 'accused');
  return {
    treason: turncoat && { ...turncoat, seq: firstSeq(events, 'turned'), won: !starsOf(verdict).together },
    accusation: accusation && {
      by: { seat: accusation.by, seq },
      of: { seat: accusation.seat, seq },
      isRight: accusation.seat === turncoat?.seat,
    },
  };
}
