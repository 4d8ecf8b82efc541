/** Whether the table and the replay show the line of pseudocode being carried out. The browser remembers the choice. */
import { recall, remember } from './storage.ts';

let shown = $state(recall('pseudocode') === 'shown');

export const pseudocode = {
  get shown(): boolean {
    return shown;
  },
  set shown(wanted: boolean) {
    shown = wanted;
    remember('pseudocode', wanted ? 'shown' : 'hidden');
  },
};
