/** What a room records about a finished battle. `judge/battle.ts` says who won it. */
import { isVersus } from '#shared/engine/game/mode.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { BattleResult, VersusResult } from '#shared/engine/room/battle-set.ts';
import { analyseGame } from '../account/ballots.ts';
import { featsIn, TEACHING_FEATS } from '../account/feats.ts';
import { winnerOf } from '../judge/battle.ts';
import { judgeRecord } from '../judge/judge.ts';
import type { GameEvent } from '../play/events.ts';
import type { GameHeader } from '../play/header.ts';
import type { GameState } from '../play/state.ts';
import { knowledgeOf } from '../referee.ts';
import { sessionIndexOf } from '../replay/session-index.ts';

export function versusResultOf(state: GameState): VersusResult | null {
  return isVersus(state.header) ? { winner: winnerOf(state) } : null;
}

/** The result of a battle in a set. One that has no winner uses up nobody's turn. */
export function resultOf(state: GameState, events: readonly GameEvent[]): BattleResult<Seat> | null {
  const { ambush } = state.header;
  if (ambush?.trick === undefined) return null;
  const { trick, hero, few, set } = ambush;
  const winner = winnerOf(state);
  const parts = winner === null ? {} : { hero: hero ? [hero] : [], few, ...momentsIn(state, events) };
  return { trick, ...(set && { set }), winner, parts };
}

/** Teaching moments aren't counted in a battle this long. A usual one has a few hundred events. */
export const MAX_EVENTS = 1000;

export const notesMoments = ({ drawn, standingOrders }: GameHeader): boolean => drawn ?? standingOrders ?? false;

/** For each teaching moment, the seats that met it. `obeyed` lists those that correctly obeyed an announcement. */
function momentsIn({ header, referee }: GameState, events: readonly GameEvent[]): Record<string, readonly Seat[]> {
  if (!notesMoments(header) || events.length >= MAX_EVENTS) return {};
  const record = { header, events };
  const verdict = judgeRecord(record);
  const feats = featsIn(analyseGame(sessionIndexOf(record), verdict));
  const obeyed = events.flatMap((event) => {
    if (event.type !== 'ordered' || event.value === null || verdict.violations.some(({ seq }) => seq === event.seq))
      return [];
    return knowledgeOf(referee, event.by).told.has(event.value) ? [event.by] : [];
  });
  const seatsWith = (moment: string) => [...new Set(feats.flatMap(({ type, seat }) => (type === moment ? seat : [])))];
  const moments = [...TEACHING_FEATS.officer, ...TEACHING_FEATS.general].map(
    (moment) => [moment, seatsWith(moment)] as const,
  );
  return { ...Object.fromEntries(moments), obeyed: [...new Set(obeyed)] };
}
