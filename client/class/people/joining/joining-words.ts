import type { JoiningRule } from '#shared/class/base/people.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { m } from '#messages';

export function joiningName(rule: JoiningRule): string {
  return { anybody: m.joining_anybody, roster: m.joining_roster, nobody: m.joining_nobody, 'no-pin': m.joining_no_pin }[
    rule
  ]();
}

/** The class takes only the roster's names, and has no roster. */
export function lacksRoster({ joining, roster }: Pick<DashboardView, 'joining' | 'roster'>): boolean {
  return joining === 'roster' && roster.length === 0;
}
