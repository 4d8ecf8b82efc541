import type { Trick } from '../../../shared/engine/room/battle-set.ts';
import type { RoomCardModel } from '../rooms/room-card-model.svelte.ts';

/** All that the projector says of a room's battles. Its players can see it, and it lists their names. */
export interface WallBattle {
  readonly room: string;
  readonly number: number;
  readonly trick: Trick | undefined;
  /** Null until dawn, when the players learn it too. It never says who erred. */
  readonly outcome: { readonly kind: string; readonly words: string } | null;
}

export function battleOnWall({
  code,
  model,
  summary,
  protocol,
}: Pick<RoomCardModel, 'code' | 'model' | 'summary' | 'protocol'>): readonly WallBattle[] {
  const { view } = model;
  if (!view?.series) return [];
  // The summary lags behind the view, so it may still be that of the battle before.
  const isOver = view.phase === 'over' && summary?.phase === 'over' && summary.session === view.game?.session;
  // Where one person plays with bots, the outcome would say whether that person erred.
  const hasCompany = view.seats.filter(({ member }) => member !== null).length > 1;
  const outcome =
    isOver && hasCompany && summary.outcome !== null
      ? { kind: summary.outcome.kind, words: protocol.dashboard.rooms.outcomeWords(summary) }
      : null;
  return [{ room: code, number: view.series.number, trick: view.set?.trick, outcome }];
}
