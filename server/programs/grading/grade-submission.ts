/** Grades one submission in a temporary copy, and saves its feedback. */
import { copyFile, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { NO_SCORES, type Scores } from '../../../shared/paxos/programs/check.ts';
import type { Role } from '../../../shared/paxos/programs/games.ts';
import { cut } from '../../../shared/paxos/programs/lines.ts';
import { timeLimitWords } from '../time-limit.ts';
import { runCheck, type Ended } from './run-check.ts';
import { copySubmission, findProgram, notUnpacked, type Entry, type Launch, type Obstacle } from './submissions.ts';

/** A check stops itself at its limit. It is killed if it hasn't explained its result this much later. */
const OVERTIME_SECONDS = 20;
const LONGEST_REASON = 240;

export interface Plan {
  /** The roles to grade, each with its command, or with null to look for its file. */
  readonly commands: ReadonlyMap<Role, readonly string[] | null>;
  readonly seed: string;
  /** In seconds, for all roles together. */
  readonly timeLimit: number;
  /** Further options for `check`. */
  readonly passedOn: readonly string[];
}

export interface Mark {
  readonly role: Role;
  readonly status: 'passed' | 'failed' | 'error' | 'timeout' | 'ungraded' | Obstacle['status'];
  /** Null if a person has to step in, so that an LMS doesn't import a zero. */
  readonly scores: Scores | null;
  readonly reason: string;
  readonly rules?: readonly string[];
  readonly remarks?: readonly string[];
  /** The saved files. */
  readonly feedback?: string;
  readonly record?: string;
}

/** What is needed of the line that `check --json` prints. */
interface Summary {
  readonly passed: boolean;
  readonly rules: readonly string[];
  readonly record: string | null;
  readonly error?: string;
  readonly remarks: readonly { readonly id: string }[];
  readonly scores: Scores;
}

export const ungraded = (role: Role, reason: string): Mark => ({ role, status: 'ungraded', scores: null, reason });

const obstructed = (role: Role, obstacle: Obstacle): Mark => ({
  role,
  ...obstacle,
  scores: obstacle.status === 'missing' ? NO_SCORES : null,
});

/** Returns a mark for each role, whatever goes wrong. Those that are returned after `stop` has fired mean nothing. */
export async function gradeSubmission(
  submission: Entry,
  plan: Plan,
  saveIn: string,
  stop: AbortSignal,
): Promise<Mark[]> {
  const roles = [...plan.commands.keys()];
  if (!submission.isFolder) return roles.map((role) => obstructed(role, notUnpacked(submission.name)));
  const marks: Mark[] = [];
  let scratch: string | undefined;
  try {
    scratch = await mkdtemp(path.join(tmpdir(), 'three-armies-grade-'));
    const copy = path.join(scratch, 'submission');
    await copySubmission(submission.location, copy, stop);
    // Both are found before either runs, because a program may write files.
    const programs = [...plan.commands].map(([role, command]) => ({ role, found: findProgram(copy, role, command) }));
    await rm(saveIn, { recursive: true, force: true });
    const began = performance.now();
    for (const [i, { role, found }] of programs.entries()) {
      // A slow acceptor can't use up the proposer's share, but a quick one leaves it more.
      const left = plan.timeLimit - (performance.now() - began) / 1000;
      const seconds = Math.max(left / (roles.length - i), plan.timeLimit / roles.length);
      marks.push(
        'status' in found ? obstructed(role, found) : await gradeRole(role, found, { plan, seconds, saveIn, stop }),
      );
    }
  } catch (error) {
    marks.push(...roles.slice(marks.length).map((role) => ungraded(role, (error as Error).message)));
  } finally {
    // A program can make its files impossible to delete.
    if (scratch !== undefined)
      await rm(scratch, { recursive: true, force: true, maxRetries: 2 }).catch(() => undefined);
  }
  return marks;
}

async function gradeRole(
  role: Role,
  { cwd, command }: Launch,
  { plan, seconds, saveIn, stop }: { plan: Plan; seconds: number; saveIn: string; stop: AbortSignal },
): Promise<Mark> {
  const limit = Math.ceil(seconds);
  const overdue = AbortSignal.timeout((limit + OVERTIME_SECONDS) * 1000);
  const args = [role, '--json', `--seed=${plan.seed}`, `--time-limit=${limit}`, ...plan.passedOn, '--', ...command];
  const ended = await runCheck(args, cwd, AbortSignal.any([stop, overdue]));
  stop.throwIfAborted();

  const { summary, text } = read(ended);
  await mkdir(saveIn, { recursive: true });
  const feedback = path.join(saveIn, `${role}.txt`);
  const late = timeLimitWords(limit);
  if (summary === null) {
    const reason = overdue.aborted ? late : 'The check ended without a result.';
    await writeFile(feedback, `${reason}\n${text}\n`);
    if (overdue.aborted) return { role, status: 'timeout', scores: NO_SCORES, reason, feedback };
    return { ...ungraded(role, reason), feedback };
  }

  const { passed, rules, scores, error } = summary;
  const record = path.join(saveIn, `${role}.jsonl`);
  if (summary.record !== null) await copyFile(summary.record, record);
  await writeFile(feedback, `${summary.record === null ? text : text.replace(summary.record, `${role}.jsonl`)}\n`);
  // An error has a heading, the indented input and answer, and then what was expected.
  const lines = (error ?? text).split('\n').filter((line) => /^(?!Failed with seed )\S/.test(line));
  // If the program has exited, its stderr usually ends with the exception.
  const exception = /^The program exited[^]*stderr ends with:\n[^]*?([^\n]*)$/.exec(text.trimEnd())?.[1]?.trim();
  const parts = error === undefined ? [lines[0]] : [lines[0], exception ?? lines[1]];
  const cause = cut(parts.join(' ').trim(), LONGEST_REASON);
  const isLate = !passed && (error === late || text.includes(`stopped the check: ${late}`));
  return {
    ...{ role, scores, rules, feedback, remarks: summary.remarks.map(({ id }) => id) },
    status: passed ? 'passed' : isLate ? 'timeout' : error === undefined ? 'failed' : 'error',
    reason: passed ? '' : cause,
    ...(summary.record !== null && { record }),
  };
}

/** Separates the last line from the feedback, and drops the lines that only make sense at a terminal. */
function read({ stdout, stderr }: Ended): { summary: Summary | null; text: string } {
  const lines = stdout.trimEnd().split('\n');
  let summary: Summary | null = null;
  try {
    summary = JSON.parse(lines.at(-1) ?? '') as Summary;
    lines.pop();
  } catch {
    // The check was killed.
  }
  const text = [...lines, ...stderr.split('\n')].filter((line) => !/^(Played \d+ of |Add --open )/.test(line));
  return { summary, text: text.join('\n').trim() };
}
