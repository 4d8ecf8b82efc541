/** The notes that the step's page shows in full. The agenda's bar doesn't repeat them. */
import { SvelteSet } from 'svelte/reactivity';

const cards = new SvelteSet<Element>();

export const areNotesOnPage = (): boolean => cards.size > 0;

/** Attach it to a card of notes. */
export function countAsOpenNotes(card: Element): () => void {
  cards.add(card);
  return () => cards.delete(card);
}
