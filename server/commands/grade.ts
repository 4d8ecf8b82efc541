/** The `grade` command. docs/grading.md describes it. */
import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, renameSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { ROLES, type Role } from '../../shared/paxos/programs/games.ts';
import { gradeSubmission, ungraded, type Plan } from '../programs/grading/grade-submission.ts';
import {
  gradesCsv,
  isGradesCsv,
  maximumOf,
  oneLine,
  statusOf,
  totalOf,
  type Row,
} from '../programs/grading/grades-csv.ts';
import { FEEDBACK_MARK, findSubmissions, type Entry } from '../programs/grading/submissions.ts';
import { CommandError, positiveNumber, UsageError, type Command } from './command.ts';
import { PATIENCE_HELP, PATIENCE_OPTIONS, patienceOf } from './patience.ts';

const DEFAULT_OUT = 'grades.csv';
const DEFAULT_SEED = '1';
const DEFAULT_SECONDS = 300;
/** A job is two processes, and a program must answer in time, so the machine is not filled. */
const DEFAULT_JOBS = Math.ceil(availableParallelism() / 2);
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
const SHELL = process.platform === 'win32' ? ['cmd', '/d', '/c'] : ['/bin/sh', '-c'];

const options = {
  out: { type: 'string' },
  acceptor: { type: 'string' },
  proposer: { type: 'string' },
  seed: { type: 'string' },
  jobs: { type: 'string' },
  'time-limit': { type: 'string' },
  ...PATIENCE_OPTIONS,
} as const;

export const grade: Command<typeof options> = {
  usage: '[acceptor|proposer] FOLDER [OPTION...] [-- COMMAND]',
  help: ({ name }) => `Checks every submission in FOLDER, one subfolder each, and writes the scores as CSV.
It finds acceptor.py, acceptor.mjs, acceptor.js or an executable named acceptor, and likewise the proposer.

  ${name} submissions
  ${name} submissions --acceptor "ruby acceptor.rb" --proposer "ruby proposer.rb"
  ${name} acceptor submissions -- python3 acceptor.py

Submissions are NOT sandboxed: they run with all the rights of your account. docs/grading.md has a recipe for a container.

Options:
  --out FILE           The CSV file (default: ${DEFAULT_OUT}). Feedback goes beside it, as in grades-feedback/
  --acceptor COMMAND   The shell command that runs the acceptor, in a temporary copy of each submission
  --proposer COMMAND   The same for the proposer
  --seed SEED          Selects the random games, which are the same for everyone (default: ${DEFAULT_SEED})
  --jobs NUMBER        How many submissions run at once (default: half the cores, here ${DEFAULT_JOBS})
  --time-limit SECONDS For each submission. Scores that are established by then are kept (default: ${DEFAULT_SECONDS})
${PATIENCE_HELP}
  -h, --help           Show this help

Exit code: 0 once every submission has its row, whatever the scores, and 1 after Ctrl+C, which keeps the finished rows.`,
  options,
  async run(values, operands, { cwd, args }) {
    const command = args.includes('--') ? args.slice(args.indexOf('--') + 1) : [];
    const own = operands.slice(0, operands.length - command.length);
    const only = own.length > 1 ? ROLES.find((role) => role === own[0]) : undefined;
    const [folder, ...surplus] = only === undefined ? own : own.slice(1);
    if (!folder || surplus.length > 0) throw new UsageError('Name one folder, with a subfolder for each submission.');
    if (args.includes('--') && (only === undefined || !command[0])) {
      throw new UsageError("With --, name a role and the folder before it, and that role's command after it.");
    }
    const commands = new Map<Role, readonly string[] | null>();
    for (const role of ROLES) {
      const line = values[role];
      const isGraded = only === undefined || only === role;
      if (line !== undefined && (!isGraded || command.length > 0 || line.trim() === '')) {
        throw new UsageError(`--${role} needs a command, and goes with neither the other role nor --.`);
      }
      if (isGraded) commands.set(role, line === undefined ? (command.length > 0 ? command : null) : [...SHELL, line]);
    }
    const { first, later } = patienceOf(values);
    const plan: Plan = {
      commands,
      seed: values.seed ?? DEFAULT_SEED,
      timeLimit: positiveNumber('--time-limit', values['time-limit']) ?? DEFAULT_SECONDS,
      passedOn: [`--startup=${first / 1000}`, `--per-line=${later / 1000}`],
    };
    const jobs = Math.ceil(positiveNumber('--jobs', values.jobs) ?? DEFAULT_JOBS);
    if (values.out === '') throw new UsageError('--out needs the name of a file.');
    const out = path.resolve(cwd, values.out ?? DEFAULT_OUT);
    await gradeAll(submissionsIn(path.resolve(cwd, folder), out), plan, jobs, out);
  },
};

function submissionsIn(folder: string, out: string): readonly Entry[] {
  let found;
  try {
    found = findSubmissions(Buffer.from(folder));
  } catch (error) {
    const { code = '', message } = error as NodeJS.ErrnoException;
    const advice: Readonly<Record<string, string>> = {
      ENOENT: 'there is no such folder.',
      ENOTDIR: 'it is a file. If it is an archive, unpack it first.',
    };
    throw new CommandError(`Cannot read ${folder}: ${advice[code] ?? message}`);
  }
  if (found.submissions.length === 0) {
    throw new CommandError(`${folder} has no submissions. Put each student's files in a subfolder of their own.`);
  }
  const strays = found.strays.filter(({ location }) => location.toString() !== out).map(({ name }) => oneLine(name));
  if (strays.length > 0) console.error(`Skipping files that are in no submission's folder: ${strays.join(', ')}`);
  return found.submissions;
}

/** Resolves the links in a path whose end may not exist yet. */
const real = (file: string): string =>
  existsSync(file) ? realpathSync(file) : path.join(real(path.dirname(file)), path.basename(file));

/** Creates the folder for the feedback. Only what an earlier run has written may be replaced. */
function prepareOutput(out: string, submissions: readonly Entry[]): string {
  const feedback = `${out.replace(/\.csv$/i, '')}-feedback`;
  const owner = submissions.find(({ location }) => real(out).startsWith(real(location.toString()) + path.sep));
  if (owner !== undefined) throw new Error(`it is inside the submission "${oneLine(owner.name)}"`);
  const earlier = existsSync(out) ? readFileSync(out, 'utf8') : '';
  if (earlier !== '' && !isGradesCsv(earlier)) throw new Error('it already exists, and is not from this command');
  mkdirSync(feedback, { recursive: true });
  const files = readdirSync(feedback);
  if (files.length > 0 && !files.includes(FEEDBACK_MARK)) throw new Error(`${feedback} contains other files`);
  writeFileSync(path.join(feedback, FEEDBACK_MARK), '');
  return feedback;
}

async function gradeAll(submissions: readonly Entry[], plan: Plan, jobs: number, out: string): Promise<void> {
  const roles = [...plan.commands.keys()];
  const waiting = roles.map((role) => ungraded(role, 'The run had not got this far.'));
  const rows = submissions.map(({ name }): Row => ({ name, marks: waiting }));
  const writing = <Result>(write: () => Result): Result => {
    try {
      return write();
    } catch (error) {
      throw new CommandError(`Cannot write ${out}: ${(error as Error).message}. Name another file with --out.`);
    }
  };
  const feedback = writing(() => prepareOutput(out, submissions));
  // Renaming means that the file is whole at every moment.
  const save = (): void => {
    const draft = path.join(feedback, '.draft.csv');
    writeFileSync(draft, gradesCsv(rows, roles, plan.seed, path.dirname(out)));
    renameSync(draft, out);
  };
  writing(save);

  const stop = new AbortController();
  const interrupt = (): void => stop.abort();
  for (const signal of SIGNALS) process.on(signal, interrupt);
  // A closed terminal or pipe must not end this process before its children.
  process.stderr.on('error', () => undefined);
  console.error(
    `Grading ${rows.length} ${rows.length === 1 ? 'submission' : 'submissions'} with seed ${plan.seed}, ${jobs} at a time. They are not sandboxed.`,
  );
  const queue = submissions.entries();
  let done = 0;
  const work = async (): Promise<void> => {
    for (const [i, submission] of queue) {
      const { name } = submission;
      const began = performance.now();
      const marks = await gradeSubmission(submission, plan, path.join(feedback, name), stop.signal);
      if (stop.signal.aborted) return;
      const row = { name, marks };
      rows[i] = row;
      done += 1;
      const total = totalOf(row);
      const score = total === null ? '' : `, ${total} of ${maximumOf(row)}`;
      const seconds = Math.round((performance.now() - began) / 1000);
      console.error(`[${done}/${rows.length}] ${oneLine(name)}: ${statusOf(row)}${score} (${seconds} s)`);
      try {
        save();
      } catch {
        // A spreadsheet on Windows locks the file while it is open. The last attempt reports that.
      }
    }
  };
  await Promise.all(Array.from({ length: Math.min(jobs, rows.length) }, work));
  for (const signal of SIGNALS) process.off(signal, interrupt);
  writing(save);

  if (stop.signal.aborted) throw new CommandError(`Interrupted. ${out} has the scores of ${done} of ${rows.length}.`);
  const statuses = rows.map(statusOf);
  const counts = [...new Set(statuses)].map((status) => `${statuses.filter((one) => one === status).length} ${status}`);
  console.log(`Wrote ${out}: ${counts.join(', ')}.\nThe feedback is in ${feedback}`);
  const blank = rows.filter((row) => totalOf(row) === null).length;
  if (blank > 0) console.log(`Rows without a total: ${blank}. Their "reason" says what to do.`);
}
