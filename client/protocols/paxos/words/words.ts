/** Paxos's short texts, for lists, diagrams and labels. */
import type { Letter } from '#shared/protocols/paxos/letters.ts';
import { isReplyToVanguard, lastVanguardSeq } from '#shared/protocols/paxos/play/fort-game.ts';
import type { Notebook } from '#shared/protocols/paxos/notebook.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import { m } from '#messages';
import { defineWords, type Cast } from '#client/ui/words/protocol-words.ts';
import { cast } from './cast.ts';
import { letterFaceOf, kindWords, letterLabel, notebookWords } from './letters.ts';
import { fortEventWords } from './forts.ts';
import { isVanguards } from '#shared/protocols/paxos/forts.ts';

function moveWords(event: GameEvent, { label }: Cast): string | null {
  if (event.type === 'claimed') return m.watch_claimed({ who: label(event.by), n: event.n, value: event.value });
  if (event.type !== 'ordered') return null;
  const who = label(event.by);
  return event.value === null ? m.watch_ordered_hold({ who }) : m.watch_ordered({ who, value: event.value });
}

export default defineWords({
  cast,
  letter: (letter) => letterLabel(letter as Letter),
  face: (letter) => letterFaceOf(letter as Letter),
  kind: (letter) => kindWords((letter as Letter).kind),
  notebook: (notebook) => notebookWords(notebook as Notebook),
  retell: (event, named, find) => fortEventWords(event as GameEvent, named, (id) => find(id) as Letter | null),
  vanguard: { end: lastVanguardSeq, wrote: ({ id }) => isVanguards(id), isAddressee: isReplyToVanguard },
  move: (event, named) => moveWords(event as GameEvent, named),
});
