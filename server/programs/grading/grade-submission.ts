import { mkdtemp, readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import { cut } from '#shared/learning/lab/phrases.ts';
import { noScores, type Role, type AreaScores } from '#shared/learning/lab/role.ts';
import { errorMessageIn, stderrInExcerpt } from '../stderr.ts';
import { timeLimitWords } from '../time-limit.ts';
import { diagnoseFailure, isBeforeFirstAnswer } from './diagnose.ts';
import type { Entry } from './download.ts';
import { findProgram, type LaunchSpec, type Obstacle } from './find-program.ts';
import type { Submission } from './layouts.ts';
import { runCheck, type CheckOutput } from './run-check.ts';
import type { Sandbox } from './sandbox.ts';
import { setupOf } from './setups.ts';
import { makeWorkingCopy, type WorkingCopy } from './working-copy.ts';

/** A check stops itself at its limit. It is killed if it hasn't explained its result this much later. */
const OVERTIME_SECONDS = 20;
const LONGEST_REASON = 240;

export interface GradeOptions {
  /** The roles to grade, each with its command, or with null to look for its file. */
  readonly commands: ReadonlyMap<Role, readonly string[] | null>;
  readonly seed: string;
  /** In seconds, for all roles together. */
  readonly timeLimit: number;
  readonly passedOn: readonly string[];
  /** Null with --no-sandbox. */
  readonly sandbox: Sandbox | null;
}

/** What the checks of one submission share. */
interface Grading {
  readonly copy: WorkingCopy;
  /** The words that put a command into the submission's sandbox. */
  readonly wrapper: readonly string[];
  readonly plan: GradeOptions;
  readonly stop: AbortSignal;
}

export interface ProgramMark {
  readonly role: Role;
  readonly status: 'passed' | 'failed' | 'error' | 'timeout' | Obstacle['status'];
  /** Null if a person has to step in, so that an LMS doesn't import a zero. */
  readonly scores: AreaScores | null;
  readonly reason: string;
  /** Whether the program got as far as a valid answer. Absent if it has no scores from a check. */
  readonly hasAnswered?: boolean;
  /** See `setupOf`. Absent if it has no scores from a check. */
  readonly setup?: string | null;
  /** Which file was used, if that isn't obvious. The reason and the feedback have it too. */
  readonly note?: string;
  readonly rules?: readonly string[];
  readonly remarks?: readonly string[];
  /** The text for the student, and the record of the failed game. */
  readonly feedback?: string;
  readonly record?: string;
}

interface Summary {
  readonly passed: boolean;
  readonly games: number;
  readonly rules: readonly string[];
  readonly record: string | null;
  readonly errorRecord?: string;
  readonly error?: string;
  readonly remarks: readonly { readonly id: string }[];
  readonly scores: AreaScores;
}

export const ungraded = (role: Role, reason: string): ProgramMark => ({
  role,
  status: 'ungraded',
  scores: null,
  reason,
});

const obstructed = (role: Role, obstacle: Obstacle): ProgramMark => ({
  role,
  ...obstacle,
  scores: obstacle.status === 'missing' ? noScores(role) : null,
});

/** Ignores failure, because a program can make its files impossible to delete. */
export const tryRemoveFolder = (folder: string): Promise<void> =>
  rm(folder, { recursive: true, force: true, maxRetries: 2 }).catch(() => undefined);

/** Returns a mark for each role, whatever goes wrong. Those that are returned after `stop` has fired mean nothing. */
export async function gradeSubmission(
  { parts }: Submission<Entry>,
  plan: GradeOptions,
  scratch: string,
  stop: AbortSignal,
): Promise<ProgramMark[]> {
  const roles = [...plan.commands.keys()];
  if (parts.length === 0) return roles.map((role) => ungraded(role, 'The download lists it, but lacks its folder.'));
  const damage = parts.find(({ entry }) => entry.damage !== undefined)?.entry.damage;
  if (damage !== undefined) {
    const reason = `${damage}. Download this submission again, or unpack it yourself.`;
    return roles.map((role) => obstructed(role, { status: 'unopened', reason }));
  }
  const marks: ProgramMark[] = [];
  let folder: string | undefined;
  try {
    folder = await mkdtemp(path.join(scratch, 'run-'));
    const commands = [...plan.commands.values()].flat().join(' ');
    const copy = await makeWorkingCopy(parts, path.join(folder, 'submission'), commands, stop);
    // Find every role's program before running any, because a program may write files.
    const programs = [...plan.commands].map(([role, command]) => ({ role, found: findProgram(copy, role, command) }));
    const wrapper = (await plan.sandbox?.around(copy.root, folder)) ?? [];
    const began = performance.now();
    for (const [i, { role, found }] of programs.entries()) {
      // A slow acceptor can't use up the proposer's share, but a quick one leaves it more.
      const left = plan.timeLimit - (performance.now() - began) / 1000;
      const seconds = Math.max(left / (roles.length - i), plan.timeLimit / roles.length);
      marks.push(
        'status' in found
          ? obstructed(role, found)
          : noted(await gradeRole(role, found, seconds, { copy, wrapper, plan, stop }), found),
      );
    }
  } catch (error) {
    const reason = `This machine could not run it (${(error as Error).message}). Correct that, and grade again.`;
    marks.push(...roles.slice(marks.length).map((role) => ungraded(role, reason)));
  } finally {
    if (folder !== undefined) await tryRemoveFolder(folder);
  }
  return marks;
}

function noted(mark: ProgramMark, { note }: LaunchSpec): ProgramMark {
  if (!note) return mark;
  const reason = `${mark.reason.replace(/[^.?…]$/, '$&.')} ${note}`.trim();
  return { ...mark, note, reason, feedback: `${mark.feedback ?? ''}\n${note}\n` };
}

async function gradeRole(
  role: Role,
  launch: LaunchSpec,
  seconds: number,
  { copy, wrapper, plan, stop }: Grading,
): Promise<ProgramMark> {
  const limit = Math.ceil(seconds);
  const overdue = AbortSignal.timeout((limit + OVERTIME_SECONDS) * 1000);
  const options = ['--json', `--seed=${plan.seed}`, `--time-limit=${limit}`, ...plan.passedOn];
  const args = [role.name, ...options, '--', ...launch.command];
  const ended = await runCheck(args, launch.cwd, wrapper, AbortSignal.any([stop, overdue]));
  stop.throwIfAborted();

  const { summary, text } = read(ended, copy.root);
  const late = timeLimitWords(limit);
  if (summary === null || !hasVerdict(summary)) {
    const cause = overdue.aborted ? late : errorMessageIn(ended.stderr);
    const reason = `The check ended without a result. ${cause}`.trim();
    return { ...ungraded(role, cut(reason, LONGEST_REASON)), feedback: `${reason}\n${text}\n` };
  }

  const { passed, rules, scores, error } = summary;
  const record = summary.errorRecord ?? summary.record;
  const stderr = stderrInExcerpt(text);
  const hasPlayed = summary.games > 0;
  const obstacle =
    error === undefined ? null : diagnoseFailure({ copy, wrapper, role, launch, error, stderr, hasPlayed });
  if (obstacle !== null) {
    const unsaved = text.replace(/^The game is saved in .*\n*/m, '');
    return { ...obstructed(role, obstacle), feedback: `${obstacle.reason}\n\n${unsaved}\n` };
  }

  // An error has a heading, the indented input and answer, and then what was expected.
  const lines = (error ?? text.replace(/^[^]*?^Failed with seed .*/m, ''))
    .split('\n')
    .filter((line) => /^\S/.test(line));
  const exception = /^The program (exited|was ended)/.test(error ?? '') ? errorMessageIn(stderr) : '';
  const ignored = lines.find((line) => line.startsWith('Ignored the unknown'));
  const parts = error === undefined ? [lines[0], ignored] : [lines[0], exception || lines[1]];
  const isLate = error === undefined ? text.includes(`stopped the check: ${late}`) : error === late;
  return {
    hasAnswered: hasPlayed || error === undefined || !(isLate || isBeforeFirstAnswer(error)),
    setup: setupOf(copy, launch, wrapper),
    role,
    scores,
    rules,
    remarks: summary.remarks.map(({ id }) => id),
    status: passed ? 'passed' : isLate ? 'timeout' : error === undefined ? 'failed' : 'error',
    reason: passed ? '' : cut(parts.join(' ').trim(), LONGEST_REASON),
    feedback: `${text.replace(/(?<=^The game is saved in ).*/m, `${role.name}.jsonl`)}\n`,
    ...(record !== null && { record: await readFile(record, 'utf8') }),
  };
}

/** Whether the check judged the program. A check that itself fails, as on a full disk, still prints a summary. */
const hasVerdict = ({ passed, error, record }: Summary): boolean => passed || error !== undefined || record !== null;

/** Separates the last line from the feedback, and drops what only makes sense at a terminal or in the temporary copy. */
function read({ stdout, stderr }: CheckOutput, root: string): { summary: Summary | null; text: string } {
  const lines = stdout.trimEnd().split('\n');
  let summary: Summary | null = null;
  try {
    summary = JSON.parse(lines.at(-1) ?? '') as Summary;
    lines.pop();
  } catch {
    // The check was killed.
  }
  const text = [...lines, ...stderr.split('\n')].filter((line) => !/^Played \d+ of /.test(line));
  return {
    summary,
    text: text
      .join('\n')
      .replace(/^Add --open .*\n?(Add --stage .*\n?)?(To try a correction .*\n.*)?/m, '')
      .replaceAll(root + path.sep, '')
      .trim(),
  };
}
