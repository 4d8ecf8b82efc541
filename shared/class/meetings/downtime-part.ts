/** The times in which the server didn't run, or its clock was wrong. They don't count towards a step's length. */
import type { MeetingsPart, DowntimeDeclaration } from './types.ts';
import { finalAt, type ClockGap } from '../base/clock-gaps.ts';

export const downtimePart: MeetingsPart<DowntimeDeclaration> = {
  state: {},
  events: {
    'server-stopped': ({ standstills = [] }, { at }) => ({ standstills: [...standstills, { from: at, to: null }] }),
    'server-resumed': ({ standstills = [] }, { at }) => ({
      standstills: standstills.map(({ from, to }) => ({ from, to: to ?? at })),
    }),
    'clock-jumped'({ standstills, clockGaps = [] }, { gaps }) {
      // A clock that was ahead has left a standstill that ends in the future. No step would last any time until then.
      const end = gaps.findLast(({ corrects }) => corrects)?.to;
      const shortened =
        end !== undefined && standstills?.map(({ from, to }) => ({ from, to: to && Math.min(to, end) }));
      return { clockGaps: gaps.reduce(withGap, clockGaps), ...(shortened && { standstills: shortened }) };
    },
  },
  follows: { 'meeting-ended': ({ standstills }) => (standstills ? { standstills: undefined } : {}) },
};

function withGap(gaps: readonly ClockGap[], gap: ClockGap): readonly ClockGap[] {
  const { wrong = gap, actual: { from, to } = gap } = gap.corrects ?? {};
  return [...gaps.filter((one) => one.id < wrong.id && finalAt(one) > from), { id: gap.id, from, to }];
}
