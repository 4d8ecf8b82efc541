/** Fills a form's draft with a command, replacing the previous content. */
import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
import type { PlayerView } from '../../../shared/paxos/play/view.ts';
import type { FormDrafts } from '../../letters/form-drafts.svelte.ts';
import { entryTexts, sheetOf } from './answer-sheet.ts';
import { sheetFor } from './compose-sheet.ts';

/** The name under which a command's draft is stored. */
export function draftOf(command: PlayerCommand): string {
  switch (command.type) {
    case 'prepare':
    case 'accept':
    case 'claim':
      return 'compose';
    case 'answer':
      return `answer ${command.re}`;
    case 'announce':
    case 'order':
    case 'write':
      return command.type;
  }
}

export function writeOut(drafts: FormDrafts, view: PlayerView, command: PlayerCommand): void {
  const name = draftOf(command);
  switch (command.type) {
    case 'prepare':
    case 'accept':
    case 'claim':
      drafts.write(name, { ...sheetFor(command) });
      break;
    case 'answer':
      drafts.write(name, { ...sheetOf(view, command) });
      break;
    case 'write':
      drafts.write(name, { ...entryTexts(view, command.entry) });
      break;
    case 'order':
      drafts.write(name, { choice: command.value === null ? 'hold' : 'attack', time: command.value ?? '' });
      break;
    case 'announce':
      drafts.write(name, { time: command.value, to: command.to.join(' ') });
      drafts.write('compose', { kind: 'announce' });
  }
}
