/** The game as it would have gone without its mistakes, played to the end (SPEC.md, "The corrected game"). */
import { acceptorsOf, armyOf, proposersOf, type Proposer } from '#shared/engine/game/seats.ts';
import { correctGame, seqsOf, type CorrectedGame, type Diagnosis } from '#shared/engine/replay/diagnosis.ts';
import { judgeRecord } from '../judge/judge.ts';
import { firstKnownAt } from '../knowledge.ts';
import { numberAbove } from '../own-numbers.ts';
import { wantedTimeOf } from '../play/header.ts';
import type { SessionRecord } from '../play/record.ts';
import { valueSent } from '../proposer-state.ts';
import { knowledgeOf, officerIn } from '../referee.ts';
import { repairedGame } from '../replay/repaired-game.ts';
import { highestReported } from '../safe-values.ts';
import { SETTINGS } from '../settings.ts';
import { announce, beliefOf, collect, lineFrom, play, type Line } from './line.ts';
import type { Mistake } from './mistakes.ts';

/** Corrects the failure's causes and the move that is `asked` about, and then whatever else would lose the game. */
export function correctedGameOf(
  played: SessionRecord,
  diagnosis: Diagnosis<Mistake>,
  asked?: Mistake,
): CorrectedGame<Mistake, SessionRecord> | null {
  return correctGame(diagnosis, asked, (moves) => gameWithout(played, moves), isSound);
}

function isSound(record: SessionRecord): boolean {
  const { outcome, chosen, battle } = judgeRecord(record);
  return outcome === 'consensus' && battle.armies.every(({ value }) => value === null || value === chosen[0]?.value);
}

/** The milliseconds between the events that are added, so that a diagram has room for them. */
const PACE = 400;

/** Corrects only these moves. A battle ends as soon as its armies disagree, so correct players then finish the game. */
export function gameWithout(played: SessionRecord, moves: readonly Mistake[]): SessionRecord {
  const { header } = played;
  const past = repairedGame(played, seqsOf(moves)).events.filter(({ type }) => type !== 'ended');
  const line = lineFrom({ header, events: [...past, ...recoveries(past)] });
  const prover = findProof(line, played);
  // A scene that ended before any order has no battle.
  const isFought = header['scene'] === undefined || played.events.some(({ type }) => type === 'ordered');
  if (prover !== undefined && isFought) orderAttack(line, prover);
  play(line, { type: 'ended' });
  const added = line.events.slice(past.length).map((event, i) => ({ ...event, at: event.at + PACE * (i + 1) }));
  return { header, events: [...past, ...added] };
}

/** Brings back the seats that a raid has left down. */
function recoveries(past: SessionRecord['events']): SessionRecord['events'] {
  const { seq = 0, at = 0 } = past.at(-1) ?? {};
  const raids = past.filter(({ type }) => type === 'crashed' || type === 'recovered');
  return [...new Map(raids.map((event) => ['seat' in event && event.seat, event])).values()]
    .filter(({ type }) => type === 'crashed')
    .map((raid, i) => ({ type: 'recovered', seq: seq + i + 1, at, seat: 'seat' in raid && raid.seat }));
}

/** An officer with proof. If there is none, the highest round is finished, and failing that a new one. */
function findProof(line: Line, { header }: SessionRecord): Proposer | undefined {
  const { referee } = line;
  const prover = () => proposersOf(header.armies).find((one) => knowledgeOf(referee, one).known.size > 0);
  const highest = [...referee.owners.keys()].reduce((a, b) => Math.max(a, b), 0);
  const officer = referee.owners.get(highest) ?? 'P1';
  const wish = wantedTimeOf(header, officer) ?? SETTINGS.wishes.default[0];
  for (const n of [highest, numberAbove(officer, referee.settings, highest)])
    if (n > 0 && prover() === undefined) finishRound(line, officer, n, wish);
  return prover();
}

function finishRound(line: Line, officer: Proposer, n: number, wish: string): void {
  const { referee } = line;
  const { proposer } = officerIn(referee, officer);
  const generals = acceptorsOf(referee.settings.armies);
  const reports = () => proposer.promises.get(n) ?? new Map<number, null>();
  for (const general of generals)
    if (valueSent(proposer, n) === null && reports().size < referee.quorum && !reports().has(armyOf(general)))
      collect(line, officer, [general], n);
  if (reports().size < referee.quorum) return;
  collect(line, officer, generals, n, valueSent(proposer, n) ?? highestReported(reports())[0] ?? wish);
}

/** The officer with proof tells every army that hasn't been ordered to attack, and each gives its order. */
function orderAttack(line: Line, prover: Proposer): void {
  const { referee } = line;
  const value = firstKnownAt(knowledgeOf(referee, prover).known)?.value ?? '';
  for (const by of proposersOf(referee.settings.armies).filter((one) => !referee.orders.get(armyOf(one))?.value)) {
    if (beliefOf(line, by) !== value) announce(line, prover, by, value);
    play(line, { type: 'ordered', army: armyOf(by), by, value });
  }
}
