/** Who has asked for the instructor in this sitting, and whom the teaching team has dealt with. Neither affects a mark. */
import { withEntry, without, withoutEntry } from '../base/collections.ts';
import { done, refuse } from '../base/decision.ts';
import { workIn } from '../evidence/evidence.ts';
import type { MeetingsPart, HelpDeclaration } from './types.ts';

export const helpPart: MeetingsPart<HelpDeclaration> = {
  state: { hands: new Map(), dealtWith: new Map() },
  commands: {
    'deal-with'({ students, portfolio, meeting }, { student, game }) {
      if (!students.has(student)) return refuse('unknown-student');
      const attempts = workIn(portfolio, { meeting }).get(student)?.evidence.length ?? 0;
      return done({ type: 'dealt-with', student, attempts, ...(game && { game }) });
    },
  },
  studentCommands: {
    'raise-hand'({ hands, students }, { on }, { by: student, now }) {
      if (!students.has(student)) return refuse('not-offered');
      if (hands.has(student) === on) return done();
      return done(on ? { type: 'hand-raised', student, at: now } : { type: 'hand-lowered', student });
    },
  },
  events: {
    'hand-raised': ({ hands }, { student, at }) => ({ hands: withEntry(hands, student, at) }),
    'hand-lowered': ({ hands }, { student }) => ({ hands: withoutEntry(hands, student) }),
    'dealt-with': ({ hands, dealtWith }, { student, attempts, game }) => ({
      hands: withoutEntry(hands, student),
      dealtWith: withEntry(dealtWith, student, { attempts, ...(game && { game }) }),
    }),
  },
  follows: {
    'meeting-ended': () => ({ hands: new Map(), dealtWith: new Map() }),
    deleted: ({ hands, dealtWith }, { who }) => ({ hands: without(hands, who), dealtWith: without(dealtWith, who) }),
  },
};
