/** The account of a night. It combines the ordinary accounts of its forts, and adds only what spans several forts. */
import { seatsOf } from '#shared/engine/game/seats.ts';
import type { FortStatus } from '../judge/battle.ts';
import { partiesIn, seatingAt, type Account, type MoveRef } from '#shared/engine/replay/account.ts';
import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
import * as Paxos from '../account/account.ts';
import { analyseGame, type IndexedGame } from '../account/ballots.ts';
import { nearMissAfter, type NearMiss } from '../account/near-miss.ts';
import { sessionIndexOf } from '../replay/session-index.ts';
import { deedsAt, refusesLetter, type NightDeed } from './deeds.ts';
import { nightDiagnosisOf, type NightFailure } from './diagnosis.ts';
import type { MarchEvent } from './events.ts';
import { atFort, hasLongLetters, fortOwner } from './header.ts';
import { starsOf, type MarchVerdict } from './judge.ts';
import { summariseLongLetters, type LongLetterSummary } from './long-letters.ts';
import { TIMES } from './nights.ts';
import { eventsAtFort, fortRecords, type NightRecord } from './record.ts';
import { armyHaltAt, type ArmyHalt } from './referee.ts';
import { treasonReportOf, type TreasonReport } from './treason.ts';

export interface FortAccount {
  readonly number: number;
  readonly status: FortStatus;
  /** Its seqs number the fort's own events, not the night's. */
  readonly account: Paxos.Account;
  /** Maps the fort's seq to the night's. Without the record, it has only the events that broke a rule. */
  readonly seqs: ReadonlyMap<number, number>;
  /** The order that took the fort. Null if it wasn't taken. */
  readonly taker: MoveRef | null;
  /** How an unsafe move that did no harm could have split the fort. */
  readonly nearMiss: NearMiss | null;
}

/** Its moves use the night's seqs, or 0 where that needs the record. It lists deeds even if the armies missed their goal. */
export interface NightAccount extends Account, Pick<MarchVerdict, 'night' | 'goals' | 'taken' | 'stopped' | 'edition'> {
  readonly armies: number;
  readonly failure: NightFailure | null;
  readonly forts: readonly FortAccount[];
  /** The fort at which the army stopped. Null if it took them all. */
  readonly gap: number | null;
  /** The forts that were taken beyond the gap. */
  readonly wasted: readonly number[];
  /** The split fort that ended the night early: its orders conflicted, or else the army had reached it. */
  readonly cutShort: ArmyHalt | null;
  /** The night's rules allow long letters. */
  readonly isLong: boolean;
  /** Null if the night has no long letters, or if the record is unavailable. */
  readonly longLetters: LongLetterSummary | null;
  /** The order that won the race for the citadel, if the army got that far. */
  readonly citadel: MoveRef | null;
  readonly treason: TreasonReport | null;
  readonly deeds: readonly NightDeed[];
  /** Bots made moves, and no person did. Always false without the record. */
  readonly isBotsOnly: boolean;
}

/** `index` is null for a reader who may not have the record. */
export function nightAccountOf(verdict: MarchVerdict, index: SessionIndex | null): NightAccount {
  const { outcome, night, goals, taken, stopped, edition } = verdict;
  const armies = verdict.banners.length;
  const record = index && ({ header: index.header, events: index.events } as unknown as NightRecord);
  const events = (record?.events ?? []) as readonly MarchEvent[];
  const indexes = record ? fortRecords(record).map(sessionIndexOf) : [];
  const games = indexes.map((own, i) => analyseGame(own, atFort(verdict.forts, i + 1).verdict));
  const isLong = edition !== undefined && hasLongLetters(verdict);
  const table = { armies, march: { night, forts: verdict.forts.length } };
  const deeds: NightDeed[] = [];
  const forts = verdict.forts.map(({ status, order, verdict: own }, i): FortAccount => {
    const number = i + 1;
    const game = games[i];
    const account = Paxos.accountOf(own, game?.index ?? null);
    const inNight = record ? eventsAtFort(record, number) : [];
    const done = game ? deedsAt(game, account, fortOwner(table, number)) : [];
    deeds.push(...done.map((deed) => ({ ...deed, fort: number, seq: inNight[deed.seq - 1]?.seq ?? 0 })));
    const taker = order && status === 'taken' ? { seat: order.by, seq: firstSeq(inNight, 'ordered') } : null;
    const nearMiss = game && status !== 'split' ? nearMissIn(game, account) : null;
    const seqs = record ? new Map(inNight.map(({ seq }, nth) => [nth + 1, seq])) : violationSeqs(verdict, number);
    return { number, status, account, seqs, taker, nearMiss };
  });
  const stars = starsOf(verdict);
  const treason = treasonReportOf(verdict, events, games);
  if (record && treason && !stars.together)
    deeds.push({ type: treason.won ? 'betrayed' : 'delayed', seat: treason.seat, seq: treason.seq, fort: null });
  for (const { by, of } of treason?.accusation?.isRight ? treason.votes : []) {
    if (of.seat === treason?.seat) deeds.push({ type: 'unmasked', ...by, fort: null });
  }

  const parties = partiesIn(index, []);
  // The vanguard's moves are attributed to no player.
  const vanguard = record ? seatsOf(table.armies).map((seat) => ({ seat, seq: 0, player: null })) : [];
  return {
    outcome,
    night,
    goals,
    taken,
    armies,
    stopped,
    stars,
    forts,
    treason,
    isLong,
    deeds: deeds.filter(({ type, seq }) => type !== 'refused' || refusesLetter(events, seq)),
    isBotsOnly: isPlayedByBots(events, parties),
    ...(edition && { edition }),
    won: stars.agreed,
    gap: taken < forts.length ? taken + 1 : null,
    wasted: forts.slice(taken).flatMap(({ number, status }) => (status === 'taken' ? [number] : [])),
    cutShort: record && edition ? cutShortIn(record, verdict) : null,
    longLetters: record && isLong ? summariseLongLetters(games, armies) : null,
    citadel: forts.slice(0, taken).find(({ number }) => fortOwner(table, number) === null)?.taker ?? null,
    ...nightDiagnosisOf(verdict, forts),
    catches: forts.flatMap(({ account }) => account.catches),
    seatings: [...vanguard, ...parties.seatings],
    isCommanded: true,
  };
}

/** Whether only bots made moves. The vanguard's moves, which precede all seating, and signals don't count. */
function isPlayedByBots(events: readonly MarchEvent[], parties: Pick<Account, 'seatings'>): boolean {
  const movers = events.flatMap((event) => {
    const letter = event.type === 'sent' ? event.letter : event.type === 'answered' ? event.reply : null;
    return letter === null || letter.kind === 'signal'
      ? []
      : (seatingAt(parties, { seat: letter.from, seq: event.seq }) ?? []);
  });
  return movers.length > 0 && movers.every(({ player }) => player === null);
}

const firstSeq = (events: readonly MarchEvent[], type: MarchEvent['type']): number =>
  events.find((event) => event.type === type)?.seq ?? 0;

/** The verdict lists each violation under both numberings, so this needs no record. */
function violationSeqs({ forts, violations }: MarchVerdict, fort: number): FortAccount['seqs'] {
  const own = atFort(forts, fort).verdict.violations.toSorted((a, b) => a.seq - b.seq);
  return new Map(violations.filter((one) => one.fort === fort).map(({ seq }, i) => [own[i]?.seq ?? 0, seq]));
}

/** Limited because each near miss takes a search. */
const MAX_NEAR_MISSES = 3;

function nearMissIn(game: IndexedGame, { mistakes }: Paxos.Account): NearMiss | null {
  for (const mistake of mistakes.filter(({ severity }) => severity === 'unsafe').slice(0, MAX_NEAR_MISSES)) {
    const found = nearMissAfter(game, mistake, TIMES);
    if (found !== null) return found;
  }
  return null;
}

/** The split fort that ended the night early, if any. Such a dawn coincides with an order or an answer, before the deadline. */
function cutShortIn(record: NightRecord, { forts }: MarchVerdict): ArmyHalt | null {
  const events = record.events as readonly MarchEvent[];
  const dawn = events.find(({ type }) => type === 'dawn');
  if (dawn === undefined || dawn.at >= (record.header.night?.at ?? Infinity)) return null;
  if (!events.some(({ type, at }) => at === dawn.at && (type === 'ordered' || type === 'answered'))) return null;
  const orders = events.filter((event) => event.type === 'ordered').filter(({ seq }) => seq < dawn.seq);
  return armyHaltAt(
    forts.map(({ status }, i) => ({
      isSplit: status === 'split',
      ordered: orders.flatMap(({ fort, value }) => (fort === i + 1 ? (value ?? []) : [])),
    })),
  );
}
