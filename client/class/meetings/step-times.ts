import type { AgendaView, MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';

type Timed = Pick<AgendaView, 'at' | 'elapsed'> & { readonly steps: readonly Pick<MeetingStep, 'minutes'>[] };

const MINUTE_MS = 60_000;

/** Milliseconds left in the step, negative if overdue. Null if it is untimed or the class has not begun. */
export function stepTimeLeft({ steps, at, elapsed }: Timed, since: number): number | null {
  const minutes = steps[at]?.minutes ?? null;
  return minutes === null || elapsed === null ? null : minutes * MINUTE_MS - elapsed - since;
}

/**
 * Each step's start time, in milliseconds since 1970. Future steps follow one another and never start before now. Null
 * for past steps, and after a step without a duration. `since`: the time since `agenda` arrived.
 */
export function stepStartTimes(agenda: Timed, since: number, now: number): readonly (number | null)[] {
  const { steps, at, elapsed } = agenda;
  let next: number | null = elapsed === null ? now : now - elapsed - since;
  return steps.map(({ minutes }, i) => {
    if (i < at) return null;
    const begins = next;
    next = begins === null || minutes === null ? null : Math.max(now, begins + minutes * MINUTE_MS);
    return begins;
  });
}

/** Formats as m:ss, rounded up like a countdown. */
export function formatMinutes(milliseconds: number): string {
  const seconds = Math.ceil(milliseconds / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
