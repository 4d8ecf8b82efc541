/** The decisions in a game of Paxos that a class can discuss. */
import { isRain } from '#shared/engine/game/events.ts';
import { isMistake } from '#shared/engine/game/verdict.ts';
import type { Diagnosis } from '#shared/engine/replay/diagnosis.ts';
import type { GameEvent } from '../play/events.ts';
import type { GameHeader } from '../play/header.ts';
import { evolve, newGame } from '../play/game.ts';
import { isProtocolEvent, type SessionRecord } from '../play/record.ts';
import type { Verdict } from '../judge/verdict.ts';
import { generalIn, officerIn, type Referee } from '../referee.ts';
import { ruleCauseOf, severityOf, type RuleId } from '../rules.ts';
import { questionBeforeMove, type QuestionedMove, type QuestionedTurn } from '../questions/from-game.ts';
import { sessionIndexOf } from '../replay/session-index.ts';
import { accountOf } from '../account/account.ts';
import { analyseGame } from '../account/ballots.ts';
import { dawnSummaryOf } from '../account/dawn.ts';
import type { Table } from '../table/table.ts';
import type { DiscussionSource, MoveInGame } from '#shared/class/evidence/teaching.ts';

export const paxosDiscussion: DiscussionSource<QuestionedMove, GameEvent, GameHeader, Verdict> = {
  turnsIn,
  diagnosisOf: (record, verdict) => diagnosisOf(record as SessionRecord, verdict),
  pointsIn: (record, verdict) => accountOf(verdict, sessionIndexOf(record as SessionRecord)).points,
  tableIn: (record, verdict) => tableIn(record as SessionRecord, verdict),
  isMistake: (rule) => isToDiscuss(rule as RuleId),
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

/** Indexing a record is costly, and the diagnosis needs it only to trace a split, a failed attack or a guess. */
function diagnosisOf(record: SessionRecord, verdict: Verdict): Diagnosis {
  const { outcome, chosen, battle, violations } = verdict;
  const won = battle.value === chosen[0]?.value ? battle.value : null;
  const needsRecord =
    outcome === 'broken' ||
    battle.armies.some(({ value }) => value !== null && value !== won) ||
    violations.some(({ severity }) => severity === 'belief');
  return accountOf(verdict, needsRecord ? sessionIndexOf(record) : null);
}

function turnsIn(header: GameHeader, events: readonly GameEvent[]): readonly MoveInGame<QuestionedMove>[] {
  const state = newGame(header);
  const turns: MoveInGame<QuestionedMove>[] = [];
  const letters = new Set<string>();
  for (const event of events) {
    const turn = turnOf(event);
    const letter = event.type === 'sent' ? JSON.stringify({ ...event.letter, id: null, to: null }) : null;
    const isRepeat = letter !== null && letters.has(letter);
    if (turn !== null)
      turns.push({ ...turn, seq: event.seq - 1, interest: interestOf(state.referee, event), isRepeat });
    if (letter !== null) letters.add(letter);
    evolve(state, event);
  }
  return turns;
}

/** A mistake that the player couldn't have known of makes no fair question. */
function isToDiscuss(rule: RuleId): boolean {
  return isMistake({ severity: severityOf(rule) }) && ruleCauseOf(rule) !== 'hidden';
}

function turnOf(event: GameEvent): Pick<QuestionedTurn, 'seat' | 'move'> | null {
  if (!isProtocolEvent(event) || isRain(event)) return null;
  if (event.type === 'answered') return { seat: event.by, move: { type: 'answer', re: event.re } };
  if (event.type === 'wrote') return { seat: event.by, move: { type: 'write' } };
  if (event.type === 'claimed') return { seat: event.by, move: { type: 'claim', n: event.n, value: event.value } };
  if (event.type === 'ordered') return { seat: event.by, move: { type: 'order' } };
  if (event.type !== 'sent') return null;
  const { letter } = event;
  return {
    seat: letter.from,
    move: letter.kind === 'accept' ? { type: 'accept', n: letter.n, value: letter.value } : { type: letter.kind },
  };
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
