/**
 * A program that never answers may be broken, or its toolchain may be, and no error message tells the two apart. So its score
 * stands only if its setup (the command, scripts and build files that start it) is known to work on this machine.
 */
import type { ProgramMark } from './grade-submission.ts';
import type { GradeRecord } from './grades-csv.ts';

const DOUBT =
  'The fault may lie with this machine or the command, because no submission with the same command, scripts and build files has answered. Read the feedback, and either correct the fault and grade again, or type the total.';

/** Blanks the scores of each program that never answered, unless another with its setup did. Other records are returned as they are. */
export function withoutUnprovenScores(results: readonly GradeRecord[]): GradeRecord[] {
  const answered = results.flatMap(({ marks }) => marks.filter(({ hasAnswered }) => hasAnswered));
  const proven = new Set(answered.map(({ setup }) => setup));
  const isUnproven = ({ setup }: ProgramMark): boolean => typeof setup === 'string' && !proven.has(setup);
  return results.map((result) =>
    result.marks.some(isUnproven)
      ? { ...result, marks: result.marks.map((mark) => (isUnproven(mark) ? doubted(mark) : mark)) }
      : result,
  );
}

const doubted = ({ role, reason, feedback = '', note }: ProgramMark): ProgramMark => ({
  role,
  status: 'ungraded',
  scores: null,
  reason: `${DOUBT} ${reason}`,
  feedback: `${DOUBT}\n\n${feedback.replace(/^The game is saved in .*\n*/m, '')}`,
  ...(note !== undefined && { note }),
});
