/** What today's page asks of a class, and a program gets only by asking for it too. */
import type { ClassCommand } from '#shared/class/whole/types.ts';
import type { ClassView } from '#shared/wire/class-view.ts';

/** Adds the fields that every command of its kind gets, whichever control sends it. */
export function withPageFields(command: ClassCommand, view: ClassView | null): ClassCommand {
  if (command.type === 'go') return { ...command, tracksRules: true };
  const isUnbegun = view?.role === 'instructor' && view.agenda.elapsed === null;
  const starts = command.type === 'hold-meeting' && command.section !== undefined;
  return starts && isUnbegun ? { ...command, unbegun: true } : command;
}
