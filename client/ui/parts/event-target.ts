/** Context key for the function that jumps to an event. Without that context, an event reference is plain text. */
import { getContext, setContext } from 'svelte';
import { m } from '#messages';

const KEY = Symbol('go to an event');

export type GoToEvent = (seq: number) => void;

export function provideGoToEvent(goTo: GoToEvent): void {
  setContext(KEY, goTo);
}

export function useGoToEvent(): GoToEvent | null {
  return getContext<GoToEvent | undefined>(KEY) ?? null;
}

const MOMENT = Symbol('the name of a moment');

/** Sets how events are named, for a page that numbers a game's moves. Other pages use the record's event numbers. */
export function provideEventNamer(name: (seq: number) => string): void {
  setContext(MOMENT, name);
}

export function useEventNamer(): (seq: number) => string {
  return getContext<((seq: number) => string) | undefined>(MOMENT) ?? ((seq) => m.at_event({ seq }));
}
