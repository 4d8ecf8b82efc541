/** Finds the first protocol event in which two games with the same beginning differ. Ignores other events. */
import type { GameEvent } from '../../../../../shared/protocols/paxos/play/events.ts';
import { isProtocolEvent } from '../../../../../shared/protocols/paxos/play/record.ts';
import type { Letter } from '../../../../../shared/protocols/paxos/letters.ts';
import type { SessionIndex } from '../../../../../shared/protocols/paxos/replay/session-index.ts';

export interface Side {
  readonly event: GameEvent;
  readonly find: (id: string) => Letter | null;
}

/** A side is null if that game has no more events. The result is null if the games never differ. */
export function firstDifference(one: SessionIndex, other: SessionIndex): readonly [Side | null, Side | null] | null {
  const [these, those] = [sidesOf(one), sidesOf(other)];
  for (let i = 0; i < Math.max(these.length, those.length); i += 1) {
    const [a, b] = [these[i] ?? null, those[i] ?? null];
    if (a === null || b === null || gist(a) !== gist(b)) return [a, b];
  }
  return null;
}

function sidesOf({ events, drawing }: SessionIndex): readonly Side[] {
  const find = (id: string): Letter | null => drawing.posted.get(id)?.letter ?? null;
  return events.filter(isProtocolEvent).map((event) => ({ event, find }));
}

/** The event's content without seqs, times and ids. A new game gives its letters new ids. */
function gist({ event, find }: Side): string {
  const letter = 'letter' in event && typeof event.letter === 'string' ? find(event.letter) : undefined;
  return JSON.stringify(letter === undefined ? event : { ...event, letter }, (key, value: unknown) =>
    ['seq', 'at', 'copy', 'id', 're', 'evidence'].includes(key) ? undefined : value,
  );
}
