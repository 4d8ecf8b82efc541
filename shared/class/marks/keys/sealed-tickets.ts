/**
 * Keeps the keys of an instructor's questions in an exit ticket from students, together with the marks that would reveal them.
 * Everybody gets the same questions, so one set of answers under a made-up name would otherwise give the whole class 100.
 */
import type { Outlined } from '#shared/engine/game/outline.ts';
import { isOwnAnswer } from '../../evidence/evidence.ts';
import type { Marks } from '../../evidence/mark-pair.ts';
import type { Section } from '../../base/sections.ts';
import { sittingOf, sittingsOf } from '../../meetings/sittings.ts';
import { markedWork } from '../../meetings/participation/turnout.ts';
import type { Register } from '../../people/records/records.ts';
import { sectionsIn } from '../../people/sections.ts';
import { meetingMarks } from '../../meetings/sitting-marks.ts';
import type { MarksState } from '../types.ts';

/** Whether a meeting's keys still wait for the class. `meeting` is its number in the gradebook. */
export function isTicketSealed(state: MarksState, register: Register, meeting: number): boolean {
  return state.ticketKeys?.[meeting] === 'sealed' && !hasEverySectionMet(state, sectionsIn(state, register), meeting);
}

export function sealedMeetings(state: MarksState, register: Register): readonly number[] {
  return Object.keys(state.ticketKeys ?? {})
    .map(Number)
    .filter((meeting) => isTicketSealed(state, register, meeting));
}

/** A sitting counts only once it has ended. Students can still answer in the wrap-up, and Back reopens the ticket. */
function hasEverySectionMet(state: MarksState, sections: readonly Section[], meeting: number): boolean {
  const { term } = state;
  const hasTicket = (sitting: number): boolean => sitting in term.ticketSizes;
  const held = sittingsOf(state, meeting).filter(
    (sitting) => (term.ended[sitting - 1] ?? term).began !== null || hasTicket(sitting),
  );
  if (held.includes(state.meeting)) return false;
  const isFor = (section: Section | null, sitting: number): boolean => sittingOf(state, sitting).section === section;
  // The whole class may have met without the ticket, which its sections then take one by one.
  if (held.some((sitting) => isFor(null, sitting) && hasTicket(sitting))) return true;
  return sections.every((section) => held.some((sitting) => isFor(section, sitting)));
}

/** A student's marks in a sitting whose ticket is sealed. They are the same whichever of the instructor's options were picked. */
export function sealedMarks(protocols: Outlined, state: MarksState, sitting: number, who: string): Marks {
  const work = markedWork(state, { meeting: sitting }, who);
  const evidence = work.evidence.map((one) => (isOwnAnswer(one) ? { ...one, concept: null, right: false } : one));
  return { ...meetingMarks(protocols, state, sitting, { ...work, evidence }), understanding: 0, sealed: true };
}
