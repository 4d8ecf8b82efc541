/** Shows an event in the diagram. Links to events anywhere on the page use this. */
import { tick } from 'svelte';
import { prefersReducedMotion } from 'svelte/motion';
import type { Playhead } from './playhead.svelte.ts';

/** The id of the diagram's container. */
export const STAGE = 'stage';

export async function showThere(head: Playhead, seq: number): Promise<void> {
  head.pause();
  head.seek(seq);
  await showCursor();
}

export async function showCursor(): Promise<void> {
  await tick();
  const cursor = document.getElementById(STAGE)?.querySelector('.cursor');
  cursor?.scrollIntoView({ block: 'center', behavior: prefersReducedMotion.current ? 'instant' : 'smooth' });
}
