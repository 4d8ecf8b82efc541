/** Folds class logs that contain poll and progress sheet events. It wraps the current fold, which preserves their fields. */
import type { ClassEvent } from '../../class/model/class.ts';
import { evolveClass } from '../../class/class.ts';
import type { Outlined } from '../../engine/game/outline.ts';
import type { WireRefusal } from '../../wire/refusal.ts';
import { evolveEarlierWork } from '../grades/earlier-work.ts';
import type { ClassWithPolls, PollEvent } from '../poll/model.ts';
import { evolvePolls, withoutGuessesOf } from '../poll/evolve.ts';
import { evolveSheets, NO_SHEETS, withoutSheetsOf, type ClassWithSheets, type SheetEvent } from '../sheets/sheets.ts';
import type { ClassDecision } from '../../class/model/decision.ts';
import { SLIDES } from '../../class/model/agenda.ts';

export type StoredClass = ClassWithPolls & ClassWithSheets;
export type StoredEvent = ClassEvent | PollEvent | SheetEvent;

export type StoredDecision =
  | { readonly ok: true; readonly events: readonly StoredEvent[] }
  | { readonly ok: false; readonly code: WireRefusal };

export const acceptStored = (...events: StoredEvent[]): StoredDecision => ({ ok: true, events });
export const refuse = (code: WireRefusal): StoredDecision => ({ ok: false, code });

/** Today's host stores any event that it is given, and reads it back through `evolveStored`. */
export const asClassDecision = (decision: StoredDecision): ClassDecision => decision as ClassDecision;
export const asClassEvents = (events: readonly StoredEvent[]): readonly ClassEvent[] => events as readonly ClassEvent[];

export function evolveStored(protocols: Outlined, state: StoredClass, event: StoredEvent): StoredClass {
  const { asks, sheets } = state;
  switch (event.type) {
    case 'frozen':
    case 'guessed':
    case 'closed':
    case 'shown':
    case 'thawed':
      return evolvePolls(state, event);
    case 'collecting':
    case 'handed-in':
    case 'sheets-dropped':
      return { ...state, sheets: evolveSheets(sheets ?? NO_SHEETS, event) };
    case 'attempted':
    case 'worksheet-begun':
      return { ...evolveClass(protocols, state, event), earlierWork: evolveEarlierWork(state, event) };
    case 'stepped': {
      // Older logs don't name the slide. Going back to their briefing returned to its last one.
      const isBackAtBriefing = event.step < state.plan.at && state.plan.steps[event.step]?.kind === 'brief';
      return evolveClass(protocols, state, isBackAtBriefing ? { slide: SLIDES.length - 1, ...event } : event);
    }
    case 'meeting-ended':
      return { ...evolveClass(protocols, state, event), ...(asks && { asks: [] }) };
    case 'deleted':
      return {
        ...evolveClass(protocols, state, event),
        ...(asks && { asks: withoutGuessesOf(asks, event.who) }),
        ...(sheets && { sheets: withoutSheetsOf(sheets, event.who) }),
      };
    default:
      return evolveClass(protocols, state, event);
  }
}
