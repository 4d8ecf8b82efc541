/** The decisions in a game of Paxos that a class can discuss. */
import { isRain } from '#shared/engine/game/events.ts';
import { isMistake } from '#shared/engine/game/verdict.ts';
import type { Finding } from '../finding.ts';
import type { GameEvent } from '../play/events.ts';
import type { GameHeader } from '../play/header.ts';
import { evolve, newGame } from '../play/game.ts';
import { isProtocolEvent, type SessionRecord } from '../play/record.ts';
import { battleOutcomeOf, isStopped } from '../judge/battle.ts';
import { judgeRecord } from '../judge/judge.ts';
import type { Verdict } from '../judge/verdict.ts';
import { findingsOnAct, generalIn, officerIn, type Referee } from '../referee.ts';
import { ruleCauseOf, severityOf, type RuleId } from '../rules.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { questionBeforeMove, type QuestionedMove, type QuestionedTurn } from '../questions/from-game.ts';
import { sessionIndexOf } from '../replay/session-index.ts';
import { accountOf } from '../account/account.ts';
import { analyseGame } from '../account/ballots.ts';
import { dawnSummaryOf } from '../account/dawn.ts';
import type { Table } from '../table/table.ts';
import type { DiscussionSource, MoveInGame, AgreementFailure } from '#shared/class/teaching-part.ts';

interface PlayedGame {
  readonly header: GameHeader;
  readonly events: readonly GameEvent[];
}

export const paxosDiscussion: DiscussionSource<QuestionedMove, GameEvent, GameHeader, Verdict> = {
  turnsIn,
  upsetIn,
  pointsIn: (record, verdict) => accountOf(verdict, sessionIndexOf(record as SessionRecord)).points,
  tableIn: (record, verdict) => tableIn(record as SessionRecord, verdict),
  isMistake: (rule) => isToDiscuss({ rule: rule as RuleId, severity: severityOf(rule as RuleId) }),
  questionBefore: (header, before, turn, seed) => questionBeforeMove(header, before, turn as QuestionedTurn, seed),
  questionLike: (header, before, turn, seed) => questionBeforeMove(header, before, turn as QuestionedTurn, seed, true),
  fallbacks: ['choosing', 'knowing', 'chosen', 'accepting', 'majorities', 'reporting'],
};

/** Limits the table of rounds, which goes into the class's log and to every phone. A player can start any number of rounds. */
const MAX_ROUNDS = 30;

function tableIn(record: SessionRecord, verdict: Verdict): Table | undefined {
  const index = sessionIndexOf(record);
  const { table } = dawnSummaryOf(analyseGame(index, verdict), accountOf(verdict, index));
  return table.length > MAX_ROUNDS ? undefined : table;
}

function turnsIn(header: GameHeader, events: readonly GameEvent[]): readonly MoveInGame<QuestionedMove>[] {
  const state = newGame(header);
  const bySeq = new Map<number, MoveInGame<QuestionedMove>>();
  const broadcasts = new Set<string>();
  for (const event of events) {
    const turn = turnOf(state.referee, event);
    // A letter to several seats is one decision.
    const broadcast = event.type === 'sent' ? JSON.stringify(turn) : String(event.seq);
    if (turn !== null && !broadcasts.has(broadcast)) {
      broadcasts.add(broadcast);
      bySeq.set(event.seq, { ...turn, seq: event.seq - 1, interest: interestOf(state.referee, event) });
    }
    evolve(state, event);
  }

  const { armies } = battleOutcomeOf(state.referee);
  for (const { army, value, justified } of armies) {
    const seq = state.referee.orders.get(army)?.seq ?? 0;
    const order = bySeq.get(seq);
    const isOnlyArmy = value !== null && armies.filter((other) => other.value === value).length === 1;
    const isAlone = isOnlyArmy && isLoneAttack({ header, events }, justified);
    if (order === undefined || (justified && !isAlone)) continue;
    const interest = isAlone && !justified ? 6 : 2;
    bySeq.set(seq, { ...order, rule: justified ? null : 'X1', interest, ...(isAlone && { alone: true }) });
  }
  return [...bySeq.values()];
}

function upsetIn(header: GameHeader, events: readonly GameEvent[], verdict: Verdict): AgreementFailure | null {
  const { failure } = accountOf(verdict, sessionIndexOf({ header, events }));
  if (failure === null) return null;
  const causes = failure.causes.map(({ seq, by, rule, world }) => ({
    seq,
    seat: by as Seat,
    rule: world ? null : rule,
  }));
  if (failure.kind === 'split') return { kind: 'split', causes };
  return { kind: 'alone', causes: causes.length > 0 ? causes : [{ seq: failure.seq, seat: failure.seat, rule: null }] };
}

/**
 * Whether an order that no other army shares is worth discussing as a lone attack. Nobody attacks in a stopped battle.
 * In any other game that was cut short, a justified order stands alone only because the others had no time for theirs.
 */
function isLoneAttack(record: PlayedGame, isJustified: boolean): boolean {
  if (isJustified && wasCutShort(record)) return false;
  return !isStopped(record, judgeRecord(record));
}

/** The game ended before every army had its order, and before its time was up. */
function wasCutShort({ header, events }: PlayedGame): boolean {
  const ordered = new Set(events.flatMap((event) => (event.type === 'ordered' ? event.army : [])));
  const lastOrders = events.find((event) => event.type === 'dawn');
  const ends = lastOrders?.ends ?? header.campaign?.ends ?? header.redLimits?.ends ?? Infinity;
  return ordered.size < header.armies && (events.at(-1)?.at ?? 0) < ends;
}

/** A mistake that the player couldn't have known of makes no fair question. */
function isToDiscuss(finding: Pick<Finding, 'rule' | 'severity'>): boolean {
  return isMistake(finding) && ruleCauseOf(finding.rule) !== 'hidden';
}

function turnOf(referee: Referee, event: GameEvent): QuestionedTurn | null {
  if (!isProtocolEvent(event) || isRain(event)) return null;
  const by = (seat: Seat, move: QuestionedMove): QuestionedTurn => {
    const mistake = findingsOnAct(referee, event).find((one) => one.root && isToDiscuss(one));
    return { seat, move, rule: mistake?.rule ?? null };
  };
  if (event.type === 'answered') return by(event.by, { type: 'answer', re: event.re });
  if (event.type === 'wrote') return by(event.by, { type: 'write' });
  if (event.type === 'claimed') return by(event.by, { type: 'claim', n: event.n, value: event.value });
  if (event.type === 'ordered') return by(event.by, { type: 'order' });
  if (event.type !== 'sent') return null;
  const { letter } = event;
  return by(
    letter.from,
    letter.kind === 'accept' ? { type: 'accept', n: letter.n, value: letter.value } : { type: letter.kind },
  );
}

/** A decision is interesting if an earlier proposal has a bearing on it. */
function interestOf(referee: Referee, event: GameEvent): number {
  if (event.type === 'sent' && event.letter.kind === 'accept') {
    const reports = officerIn(referee, event.letter.from).proposer.promises.get(event.letter.n)?.values() ?? [];
    const values = new Set([...reports].flatMap((report) => report?.value ?? []));
    return values.size === 0 ? 1 : 3 + Math.min(2, values.size);
  }
  if (event.type !== 'answered') return event.type === 'claimed' ? 1 : 0;
  if (event.reply?.kind === 'reject') return 3;
  return generalIn(referee, event.by).acceptor.accepted === null ? 0 : 3;
}
