import type { GameResult } from '#shared/class/meetings/rooms/game-result.ts';
import type { Share, StepResult, TaughtStep } from '#shared/class/recap/taught-steps.ts';
import type { RuleId } from '#shared/engine/game/verdict.ts';
import { splitInstanceId } from '#shared/engine/judge/instances.ts';
import type { RecapGame, RecapView } from '#shared/wire/recap-view.ts';
import { m } from '#messages';
import { classGameTitle } from '#client/replay/library/class-game-title.ts';
import { ruleWords } from '#client/ui/words/by-id.ts';
import { agendaStepName } from '../../meetings/step-name.ts';
import type { MarkKind } from './recap-state.svelte.ts';
import { roomsOf } from './timeline.ts';

function kindOf(games: readonly RecapGame[]): 'battles' | 'nights' | 'games' {
  if (games.every(({ battle }) => battle !== undefined)) return 'battles';
  return games.every(({ night }) => night !== undefined) ? 'nights' : 'games';
}

export function headlineWords({ games }: Pick<RecapView, 'games'>, hidesOutcomes: boolean): string {
  const all = m.recap_count({ count: games.length, kind: kindOf(games) });
  if (hidesOutcomes) return m.recap_played({ all, rooms: roomsOf(games).length });
  const count = games.filter(({ result }) => result === 'broken').length;
  if (count > 0) return m.recap_broke({ count, all });
  return games.length === 1 ? m.recap_held_once() : m.recap_held({ all });
}

/** With `id`, it names the instance too. */
export function gameWords(game: RecapGame, id = game.session): string {
  return classGameTitle({ ...game, roomNumber: game.room }, splitInstanceId(id).instance);
}

export const resultWords = (result: GameResult): string => m.recap_result({ result });

/** A failure's cause lost the game, unless the other armies won it anyway. */
export function markWords(kind: MarkKind, rule: RuleId, result: GameResult | undefined): string {
  return m.recap_mistake({ kind: kind === 'decisive' && result === 'agreed' ? 'costly' : kind, rule: ruleWords(rule) });
}

export const stepWords = (step: TaughtStep | null): string => step?.title ?? agendaStepName(step?.kind ?? 'play');

export function lengthWords(step: TaughtStep | null): string {
  return step?.lasted ? m.recap_minutes({ minutes: Math.max(1, Math.round(step.lasted / 60_000)) }) : '';
}

/** A step's result as a figure and what it counts. A percentage of a few students would mislead, so they get counts. */
export function stepResultWords(result: StepResult, isSmall: boolean): readonly [figure: string, what: string] {
  const share = ({ count, all }: Share): string =>
    isSmall ? `${count}/${all}` : m.meetings_mean({ mean: Math.round((100 * count) / all) });
  if (result.of === 'puzzle') return [`${result.solved.count}/${result.solved.all}`, m.recap_solved()];
  if (result.of === 'votes') return [result.rounds.map(share).join(' → '), m.recap_right()];
  return [String(result.mean), m.recap_mean(result)];
}
