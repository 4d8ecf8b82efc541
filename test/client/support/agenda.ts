import { AGENDAS, type AgendaView, type MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import { shownSteps } from '#shared/class/meetings/agenda/shown-agenda.ts';

export function agenda(
  rest: Partial<Omit<AgendaView, 'steps'>> = {},
  steps: readonly MeetingStep[] = AGENDAS[50],
): AgendaView {
  const start = {
    at: 0,
    slide: 0,
    beat: 0,
    elapsed: null,
    held: null,
    nightsHeld: false,
    games: 'none',
    previous: null,
  } as const;
  return { ...start, finished: [], gamesAt: null, steps: shownSteps(steps), ...rest };
}

/** The prepared agenda at its nights. */
export const PLAYING = agenda({ at: 3, elapsed: 0, games: 'on' });
