/**
 * A game that branches off the real one at a wrong move, and goes on by correct moves until an army attacks alone.
 * near-miss.ts plans the rounds. This plays them through to the orders, and asks the judge what came of it.
 */
import { acceptorOf, acceptorsOf, armyOf, proposersOf, type Seat } from '#shared/engine/game/seats.ts';
import { hasVoted } from '../acceptor-state.ts';
import type { ProtocolAct } from '../events.ts';
import { judgeRecord } from '../judge/judge.ts';
import type { Pair } from '../letters.ts';
import { ownNumbers } from '../own-numbers.ts';
import type { SessionRecord } from '../play/record.ts';
import { generalIn } from '../referee.ts';
import { sessionIndexOf } from '../replay/session-index.ts';
import { SETTINGS } from '../settings.ts';
import { analyseGame } from './ballots.ts';
import { announce, beliefOf, collect, giveOrders, lineFrom, play, replyTo, type Line } from './line.ts';
import { nearMissPlans } from './near-miss.ts';
import type { Phase } from './split-search.ts';
import { wantedTimeOf } from '../play/header.ts';

export interface LoneAttack {
  /** This army is the only one to attack at `value`. */
  readonly army: number;
  readonly value: string;
  /** The seq of the wrong move. The events before it are the real game's. */
  readonly from: number;
  readonly record: SessionRecord;
}

const MAX_PLANS = 4;

/** `wrong` is one move, made after `past`. The lone army attacks at one of the `wanted` times, which are in order of preference. */
export function loneAttackAfter(
  past: SessionRecord,
  wrong: readonly ProtocolAct[],
  wanted: readonly string[],
): LoneAttack | null {
  const { header } = past;
  const from = (past.events.at(-1)?.seq ?? 0) + 1;
  const begin = (): Line => {
    const line = lineFrom(past);
    for (const act of wrong) play(line, act);
    return line;
  };
  const [act] = wrong;
  const letter = act?.type === 'sent' ? act.letter : act?.type === 'answered' ? (act.reply ?? undefined) : undefined;
  const news = letter?.kind === 'announce' ? letter : undefined;
  const start = { header, events: begin().events };
  const game = analyseGame(sessionIndexOf(start), judgeRecord(start));
  const times = [
    ...proposersOf(header.armies).flatMap((one) => wantedTimeOf(header, one) ?? []),
    ...SETTINGS.wishes.default,
  ];
  const { plans } = nearMissPlans(game, { seq: from + wrong.length - 1, letter }, times, news?.value);
  for (const steps of plans.slice(0, MAX_PLANS)) {
    const line = begin();
    for (const step of steps) playStep(line, step);
    const seats = news === undefined ? learnBoth(line) : mislead(line, news.from, news.value);
    const [lone] = (news ? [news.value] : wanted).flatMap((time) =>
      seats.filter((one) => beliefOf(line, one) === time),
    );
    const other = seats.find((one) => one !== lone);
    if (lone === undefined || other === undefined || line.referee.orders.has(armyOf(lone))) continue;
    giveOrders(line, lone, other);
    const confirmed = confirm({ header, events: line.events }, from, armyOf(lone));
    if (confirmed !== null) return confirmed;
  }
  return null;
}

/** Null unless the judge finds that this army attacked alone, and that the move at `from` is the last fault and the cause. */
function confirm(record: SessionRecord, from: number, army: number): LoneAttack | null {
  const { violations, blame, battle } = judgeRecord(record);
  const value = battle.armies[army - 1]?.value ?? null;
  const isAlone = battle.armies.every((one) => one.army === army || (one.value !== null && one.value !== value));
  const isCause = violations.at(-1)?.seq === from && blame.every(({ seq }) => seq === from);
  return value !== null && isAlone && isCause ? { army, value, from, record } : null;
}

function playStep(line: Line, { type, proposal: { officer, n, value }, generals }: Phase): void {
  if (type === 'promised') collect(line, officer, generals, n);
  else for (const general of generals) replyTo(line, officer, general, n, value);
}

/**
 * Gives an officer outside the army `except` proof of a chosen pair: its proposer gets the acceptances, or else another
 * officer gets reports in a new round.
 */
function learn(line: Line, { n, value }: Pair, except?: number): readonly Seat[] {
  const { referee } = line;
  const officers = proposersOf(referee.settings.armies).filter((one) => armyOf(one) !== except);
  const aware = (): readonly Seat[] => officers.filter((one) => beliefOf(line, one) === value).slice(0, 1);
  const unaware = officers.filter((one) => beliefOf(line, one) === null);
  const officer = unaware.find((one) => one === referee.owners.get(n)) ?? unaware[0];
  if (aware().length > 0 || officer === undefined) return aware();
  const voters = acceptorsOf(referee.settings.armies).filter((one) =>
    hasVoted(generalIn(referee, one).acceptor, n, value),
  );
  const { first, step } = ownNumbers(officer, referee.settings);
  if (officer === referee.owners.get(n)) collect(line, officer, voters, n, value);
  else collect(line, officer, voters, first + step * Math.ceil(Math.max(...referee.owners.keys()) / step));
  return aware();
}

/** Two officers learn of different chosen times. The lower number goes first, because a new round finds only the higher. */
function learnBoth(line: Line): readonly Seat[] {
  const chosen = line.referee.chosen.toSorted((a, b) => a.n - b.n);
  const lower = chosen[0];
  const higher = chosen.findLast(({ value }) => value !== chosen[0]?.value);
  return lower === undefined || higher === undefined ? [] : [...learn(line, lower), ...learn(line, higher)];
}

/** An unproven announcement reaches only its writer's own general, while another army learns what was really chosen. */
function mislead(line: Line, writer: Seat, value: string): readonly Seat[] {
  const general = acceptorOf(armyOf(writer));
  const chosen = line.referee.chosen.at(-1);
  announce(line, writer, general, value);
  return chosen === undefined ? [] : [general, ...learn(line, chosen, armyOf(writer))];
}
