/**
 * Each seat's progress in the lesson's script, as a fold of the game's log. A seat that acts out of turn continues
 * after that act. So a person may leave the script without getting stuck.
 */
import type { Letter } from '../../letters.ts';
import type { Notebook } from '../../notebook.ts';
import { armyOf, type Seat } from '#shared/engine/game/seats.ts';
import type { NotebookChange } from '../../play/commands.ts';
import { letterSentBy, type GameEvent } from '../../play/events.ts';
import type { ScriptCue, CueAction, SeatScript, LessonScript } from './script.ts';
import { matchesUntil, lettersMoved } from '#shared/engine/game/state.ts';
import { matchesLetter } from '#shared/engine/game/network.ts';

export interface Part {
  readonly plan: SeatScript;
  readonly cues: readonly ScriptCue[];
  /** The number of cues that are done or skipped. */
  done: number;
  /** By scripted act: how many of the events that it waits for have happened. */
  readonly met: number[];
  /** By scripted act: who has received its letter. */
  readonly reached: Set<Seat>[];
  /** The game time at which any player left the script. Null while nobody has. */
  astray: number | null;
}

export type ProgressBySeat = ReadonlyMap<Seat, Part>;

type Find = (id: string) => Letter | null;

export function newProgressBySeat(stage: LessonScript): ProgressBySeat {
  const parts = new Map<Seat, Part>();
  for (const [seat, plan] of Object.entries(stage)) {
    const cues = plan.cues ?? [];
    const met = cues.map(() => 0);
    const reached = cues.map(() => new Set<Seat>());
    parts.set(seat as Seat, { plan, cues, done: 0, met, reached, astray: null });
  }
  return parts;
}

/** Advances the parts in place. `find` knows every letter of the game up to this event, its own included. */
export function advanceScripts(parts: ProgressBySeat, event: GameEvent, find: Find): void {
  if (parts.size === 0) return;
  const moved = lettersMoved(event, find);
  const fits = new Map([...parts].map(([seat, part]) => [seat, cueOf(part, seat, event, find)]));
  const strays = [...parts].some(([seat, part]) => leavesScript(part, seat, event, fits.get(seat) ?? null));
  for (const [seat, part] of parts) {
    if (strays) part.astray ??= event.at;
    part.cues.forEach(({ when }, i) => {
      if (when !== null) part.met[i] = (part.met[i] ?? 0) + moved.filter((one) => matchesUntil(when, one)).length;
    });
    const fit = fits.get(seat);
    if (fit?.done === true) part.done = fit.i + 1;
  }
}

/** The scripted act that an event belongs to, and whether the event completes it. */
interface Fit {
  readonly i: number;
  readonly done: boolean;
}

/** An event belongs to the first open act of the script that it fits. */
function cueOf(part: Part, seat: Seat, event: GameEvent, find: Find): Fit | null {
  for (let i = part.done; i < part.cues.length; i += 1) {
    const cue = part.cues[i];
    const done = cue === undefined ? null : doneBy(cue.do, event, seat, part.reached[i] ?? new Set(), find);
    if (done !== null) return { i, done };
  }
  return null;
}

/**
 * Called before the event is applied. An officer leaves the script with a proposal that is neither due nor a
 * repetition. A general leaves it with an answer of another kind.
 */
function leavesScript(part: Part, seat: Seat, event: GameEvent, fit: Fit | null): boolean {
  if (isScriptOver(part)) return false;
  if (event.type === 'answered' && event.by === seat) {
    const action = fit === null ? null : part.cues[fit.i]?.do;
    return action?.type === 'answer' && action.reply?.kind !== event.reply?.kind;
  }
  const letter = letterSentBy(event);
  if (letter?.from !== seat || (letter.kind !== 'prepare' && letter.kind !== 'accept')) return false;
  return !part.cues.some(({ do: action }, i) => {
    const mayBeSaid = i < part.done || (i === part.done && hasCome(part, i));
    return mayBeSaid && 'to' in action && says(action, letter);
  });
}

/** The act that is due for this seat. Null if it has to wait, or if its script is over. */
export function dueCue(part: Part): ScriptCue | null {
  return hasCome(part, part.done) ? (part.cues[part.done] ?? null) : null;
}

function hasCome({ cues, met }: Part, i: number): boolean {
  const when = cues[i]?.when;
  if (when === undefined) return false;
  return when === null || (met[i] ?? 0) >= (when.times ?? 1);
}

export function isScriptOver({ cues, done }: Part): boolean {
  return done >= cues.length;
}

export interface AnswerCue {
  readonly action: Extract<CueAction, { type: 'answer' }>;
  /** True if the answer is due. Until then the letter stays unanswered. */
  readonly due: boolean;
}

export function answerCue(part: Part, letter: Letter): AnswerCue | null {
  for (let i = part.done; i < part.cues.length; i += 1) {
    const action = part.cues[i]?.do;
    if (action?.type === 'answer' && matchesLetter(action.letter, letter)) return { action, due: hasCome(part, i) };
  }
  return null;
}

/** True if the event completes the scripted act, false if it is only part of it, and null if unrelated. */
function doneBy(action: CueAction, event: GameEvent, seat: Seat, reached: Set<Seat>, find: Find): boolean | null {
  switch (action.type) {
    case 'prepare':
    case 'accept':
    case 'announce': {
      const letter = letterSentBy(event);
      if (letter === null || letter.from !== seat || !isLetterOf(action, letter)) return null;
      reached.add(letter.to);
      return action.to.every((to) => reached.has(to));
    }
    case 'claim':
      return (
        (event.type === 'claimed' && event.by === seat && event.n === action.n && event.value === action.value) || null
      );
    case 'order':
      return (event.type === 'ordered' && event.army === armyOf(seat) && event.value === action.value) || null;
    case 'write':
      return (event.type === 'wrote' && event.by === seat && holds(event.notebook, action.entry)) || null;
    case 'answer': {
      if (event.type !== 'answered' || event.by !== seat) return null;
      const letter = find(event.re);
      return (letter !== null && matchesLetter(action.letter, letter)) || null;
    }
  }
}

type Letters = Extract<CueAction, { to: unknown }>;

function isLetterOf(action: Letters, letter: Letter): boolean {
  return action.to.some((to) => to === letter.to) && says(action, letter);
}

/** Whether the letter's content matches the scripted act. Ignores the addressee. */
function says(action: Letters, letter: Letter): boolean {
  switch (action.type) {
    case 'prepare':
      return letter.kind === 'prepare' && letter.n === action.n;
    case 'accept':
      return letter.kind === 'accept' && letter.n === action.n && letter.value === action.value;
    case 'announce':
      return letter.kind === 'announce' && letter.value === action.value;
  }
}

function holds(notebook: Notebook, { promised, accepted }: NotebookChange): boolean {
  const pair = notebook.accepted;
  return (
    (promised === undefined || promised === notebook.promised) &&
    (accepted === undefined || (accepted?.n === pair?.n && accepted?.value === pair?.value))
  );
}
