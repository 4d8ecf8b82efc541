/** How an entry looks: the name and the landmark of the place that it orders, and the colour of its term. */
import { m } from '#messages';
import type { EntryView } from './view.ts';

export function placeName({ place, name }: Pick<EntryView, 'place' | 'name'>): string {
  if (name !== undefined) return name;
  if (place === null) return m.raft_board_no_op();
  const names = m.raft_board_places().split(' ');
  return `${names[place % names.length]}${place < names.length ? '' : Math.floor(place / names.length) + 1}`;
}

/** Line drawings in a square of 24, in the order of the names. */
const LANDMARKS = [
  'M9.5 14L8 22h8l-1.5-8M12 22v-3M5 2l14 14l2-2.5l-5-4.5M19 2L5 16l-2-2.5L8 9M5 2l2.5-1.5L12 5l4.5-4.5L19 2',
  'M2 15q2.5-2.5 5 0t5 0t5 0t5 0M2 20q2.5-2.5 5 0t5 0t5 0t5 0M3 10a2.5 3 0 0 1 5 0zM9.5 8a2.5 3 0 0 1 5 0zM16 10a2.5 3 0 0 1 5 0z',
  'M1 19L6.5 5L12 16l5.5-9L23 19M4.5 10l2 2l2-2.5M12 16q-3 3 0 4t-1 3',
  'M2 16c0-5 8-3 11-4s9 0 9 4s-6 5-10 5s-10-1-10-5zM8 17q2-2 4 0t4 0M6 12V4M9 12l1-6M4 12L2.5 7',
  'M2 12l8-8l8 8M4 10v10h12M8 20v-6h4v6M16 20V7a2.5 2.5 0 0 1 5 0v13z',
  'M2 21L12 7l10 14zM8.5 12l2 3l2-2l3.5 1M12 7V1l5 2l-5 2',
  'M1 20l3-10l6-6l7 2l4 6l2 8zM8 20v-3a4 5 0 0 1 8 0v3',
  'M12 7v14M8 10h8M4 14c0 9 16 9 16 0M2 16l2-2l3 1M22 16l-2-2l-3 1M12 7a2.3 2.3 0 1 1 .1 0',
];

export function landmarkOf({ place }: Pick<EntryView, 'place'>): string | undefined {
  return place === null ? undefined : LANDMARKS[place % LANDMARKS.length];
}

/** Bright under dark ink in both themes. Red, gold and violet mean other things. */
const COLOURS = ['#86c8f4', '#b4dc6c', '#f6a6d2', '#5ed6c6', '#ffb380', '#bcc4d2'];
const BEFORE_ANY_TERM = '#e3d6b8';

/** Colours repeat, so a term's number always stands on its colour. */
export const termColour = (term: number): string => COLOURS[(term - 1) % COLOURS.length] ?? BEFORE_ANY_TERM;
