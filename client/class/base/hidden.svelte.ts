/** What the dashboard hides while the class can see its screen. It lasts through a reload. */
import { tabStorage } from '../../platform/browser/storage.ts';

type Secret = 'names' | 'outcomes';

const recalled = (what: Secret): boolean => tabStorage.recall(what) === 'hidden';

export const hidden = $state({ names: recalled('names'), outcomes: recalled('outcomes') });

export function setHiddenOnScreen(what: Secret, on: boolean): void {
  hidden[what] = on;
  tabStorage.remember(what, on ? 'hidden' : 'shown');
}
