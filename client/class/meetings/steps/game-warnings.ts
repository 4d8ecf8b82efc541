import { m } from '#messages';
import type { StepContext } from './step-views.ts';

type AtGames = StepContext<'battles'> | StepContext<'missions'> | StepContext<'play'>;

export function gamesUnderWay({ model, view }: AtGames): number {
  if (view.agenda.games !== 'on') return 0;
  return view.rooms.filter((code) => model.rooms.get(code)?.view?.phase === 'playing').length;
}

export const gameWarnings = {
  nextWarning: (at: AtGames): string => (gamesUnderWay(at) > 0 ? m.plan_next_cuts({ count: gamesUnderWay(at) }) : ''),
  backWarning: (at: AtGames): string => (gamesUnderWay(at) > 0 ? m.plan_back_pauses() : ''),
  returnWarning: m.plan_back_ended,
};
