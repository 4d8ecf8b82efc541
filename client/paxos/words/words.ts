/** Paxos's short texts, for lists, diagrams and labels. */
import type * as Engine from '../../../shared/game/verdict.ts';
import type { Letter } from '../../../shared/paxos/letters.ts';
import type { Notebook } from '../../../shared/paxos/notebook.ts';
import type { GameEvent } from '../../../shared/paxos/play/events.ts';
import { m } from '../../i18n/generated/messages.js';
import { defineWords, type Cast } from '../../words/protocol-words.ts';
import { cast } from './cast.ts';
import { faceOf, kindWords, letterLabel, notebookWords } from './letters.ts';
import type { Verdict } from '../../../shared/paxos/judge/verdict.ts';
import type { Seat } from '../../../shared/game/seats.ts';

function moveWords(event: GameEvent, { label }: Cast): string | null {
  if (event.type === 'claimed') return m.watch_claimed({ who: label(event.by), n: event.n, value: event.value });
  if (event.type !== 'ordered') return null;
  const who = label(event.by);
  return event.value === null ? m.watch_ordered_hold({ who }) : m.watch_ordered({ who, value: event.value });
}

function knewWords({ knows, told }: Verdict, seat: Seat): string {
  const [known, heard] = [knows[seat], told[seat]];
  if (known) return m.verdict_you_knew({ value: known.value });
  return heard ? m.verdict_you_were_told({ value: heard.value }) : m.verdict_you_never_knew();
}

const MEANINGS: Readonly<Record<Engine.Quadrant, () => string>> = {
  sound: m.meaning_sound,
  stuck: m.meaning_stuck,
  lucky: m.meaning_lucky,
  fatal: m.meaning_fatal,
};

function meaningWords({ quadrant, violations }: Engine.Verdict): string {
  const unsafe = violations.filter(({ severity }) => severity === 'unsafe');
  if (unsafe.length === 0 || unsafe.some(({ world }) => world !== true)) return MEANINGS[quadrant]();
  return quadrant === 'fatal' ? m.meaning_rain_fatal() : m.meaning_rain_lucky();
}

export default defineWords({
  cast,
  letter: (letter) => letterLabel(letter as Letter),
  face: (letter) => faceOf(letter as Letter),
  kind: (letter) => kindWords((letter as Letter).kind),
  notebook: (notebook) => notebookWords(notebook as Notebook),
  move: (event, named) => moveWords(event as GameEvent, named),
  meaning: meaningWords,
  knew: (verdict, seat) => knewWords(verdict as Verdict, seat),
  blames: (verdict, seat) => (verdict as Verdict).blame.some(({ by, world }) => by === seat && world !== true),
});
