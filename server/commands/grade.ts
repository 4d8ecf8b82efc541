/** The `grade` command. docs/instructors/grading.md describes it. */
import { existsSync, mkdtempSync, realpathSync, statSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import path from 'node:path';
import type { Lab, Role } from '#shared/learning/lab/role.ts';
import { labOf, LABS, LAB_ROLES } from '#shared/protocols/labs.ts';
import { ArchiveError } from '../programs/grading/archive-members.ts';
import { withSlashes } from '../programs/grading/command-words.ts';
import { openDownload, type Entry } from '../programs/grading/download.ts';
import type { Merged } from '../programs/grading/edits.ts';
import { tryRemoveFolder, gradeSubmission, ungraded, type GradeOptions } from '../programs/grading/grade-submission.ts';
import {
  maxScoreOf,
  oneLine,
  reasonOf,
  statusOf,
  totalScoreOf,
  type GradeRecord,
} from '../programs/grading/grades-csv.ts';
import type { ExportLayout } from '../programs/grading/layouts.ts';
import { GradesWriter } from '../programs/grading/output.ts';
import { Sandbox, SandboxError } from '../programs/grading/sandbox.ts';
import { withoutUnprovenScores } from '../programs/grading/unproven-scores.ts';
import { CommandError, positiveNumber, UsageError, type CliCommand } from './command.ts';
import { TIMEOUT_HELP, TIMEOUT_OPTIONS, timeoutsFrom } from './patience.ts';

const DEFAULT_OUT = 'grades.csv';
const DEFAULT_SEED = '1';
const DEFAULT_SECONDS = 300;
/** Half the cores, because a job is several processes, and a program must answer in time. */
const DEFAULT_JOBS = Math.ceil(availableParallelism() / 2);
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
const SHELL = process.platform === 'win32' ? ['cmd', '/d', '/c'] : ['/bin/sh', '-c'];

const options = {
  out: { type: 'string' },
  ...Object.fromEntries(LAB_ROLES.map(({ name }) => [name, { type: 'string' } as const])),
  seed: { type: 'string' },
  jobs: { type: 'string' },
  'time-limit': { type: 'string' },
  'no-sandbox': { type: 'boolean' },
  ...TIMEOUT_OPTIONS,
} as const;

export const gradeCommand: CliCommand<typeof options> = {
  usage: `[${LAB_ROLES.map(({ name }) => name).join('|')}] DOWNLOAD [OPTION...] [-- COMMAND]`,
  help: ({
    name,
  }) => `Checks every submission, and writes the scores as CSV. What you have typed into that file is kept.
DOWNLOAD is a zip file from Moodle, Canvas or Gradescope, packed or unpacked, or a folder with a subfolder for each student.
It finds acceptor.py, acceptor.mjs, acceptor.js or an executable named acceptor, and likewise the proposer.
For the Raft lab, put "raft" first. It then finds raft.py, raft.mjs and so on.

  ${name} submissions.zip
  ${name} submissions --acceptor "ruby acceptor.rb" --proposer "ruby proposer.rb"
  ${name} acceptor submissions -- python3 acceptor.py
  ${name} raft submissions.zip --out raft.csv

Each submission runs in a sandbox, which needs Linux and bubblewrap. It sees its own copy, the system's programs and public
settings, your interpreters and compilers, and any full path in the command. For other systems, docs/instructors/grading.md has a
container recipe.

Options:
  --out FILE           The CSV file (default: ${DEFAULT_OUT}). Feedback goes beside it, as in grades-feedback/
  --acceptor COMMAND   The shell command that runs the acceptor, in a temporary copy of each submission
  --proposer COMMAND   The same for the proposer
  --raft COMMAND       The same for the Raft server
  --seed SEED          Selects the random games, which are the same for everyone (default: ${DEFAULT_SEED})
  --jobs NUMBER        How many submissions run at once (default: half the cores, here ${DEFAULT_JOBS})
  --time-limit SECONDS For each submission. Scores that are established by then are kept (default: ${DEFAULT_SECONDS})
  --no-sandbox         Give submissions all the rights of your account. Only for a container or a throwaway machine
${TIMEOUT_HELP}
  -h, --help           Show this help

Exit code: 0 once every submission has its row, whatever the scores, and 1 after Ctrl+C, which keeps the finished rows.`,
  options,
  programAt,
  async run(values, operands, { cwd, args }) {
    const command = args.includes('--')
      ? args.slice(args.indexOf('--') + 1)
      : operands.slice(programAt(operands, cwd) ?? Infinity);
    const own = operands.slice(0, operands.length - command.length);
    const only = own.length > 1 ? LAB_ROLES.find(({ name }) => name === own[0]) : undefined;
    const [folder, ...surplus] = only === undefined ? own : own.slice(1);
    if (!folder || surplus.length > 0) throw new UsageError('Name one zip file or folder with the submissions.');
    if (args.includes('--') && (only === undefined || !command[0])) {
      throw new UsageError("With --, name a role and the download before it, and that role's command after it.");
    }
    const lab = only === undefined ? LABS[0] : labOf(only);
    const { 'no-sandbox': isUnconfined, ...texts } = values;
    const lines: Readonly<Record<string, string | undefined>> = texts;
    const foreign = LAB_ROLES.find((role) => labOf(role) !== lab && role.name in lines)?.name;
    if (foreign !== undefined) {
      throw new UsageError(`--${foreign} belongs to another lab. To grade that, put "${foreign}" before the download.`);
    }
    const commands = new Map<Role, readonly string[] | null>();
    for (const role of lab.roles) {
      const line = lines[role.name];
      const isGraded = only === undefined || only === role;
      if (line !== undefined && (!isGraded || command.length > 0 || line.trim() === '')) {
        throw new UsageError(`--${role.name} needs a command, and goes with neither the other role nor --.`);
      }
      const words = line === undefined ? command : [...SHELL, line];
      if (isGraded) commands.set(role, words.length > 0 ? words.map(withSlashes) : null);
    }
    const { first, later } = timeoutsFrom(values);
    const settings = {
      commands,
      seed: values.seed ?? DEFAULT_SEED,
      timeLimit: positiveNumber('--time-limit', values['time-limit']) ?? DEFAULT_SECONDS,
      passedOn: [`--startup=${first / 1000}`, `--per-line=${later / 1000}`],
    };
    const jobs = Math.ceil(positiveNumber('--jobs', values.jobs) ?? DEFAULT_JOBS);
    if (values.out === '') throw new UsageError('--out needs the name of a file.');
    const out = path.resolve(cwd, values.out ?? DEFAULT_OUT);
    await withScratch(async (scratch, stop) => {
      const download = path.resolve(cwd, folder);
      const layout = await submissionsIn(download, lab, out, scratch, stop);
      const downloads = statSync(download).isDirectory() ? download : path.dirname(real(download));
      const sandbox = isUnconfined ? null : sandboxFor(commands, [cwd, downloads, path.dirname(out)], scratch);
      await gradeAll(layout, lab, { plan: { ...settings, sandbox }, jobs, out, scratch, stop });
    });
  },
};

/** The program's command starts after the role and the download. A second download, as from a wildcard, isn't taken for it. */
function programAt([role, , word]: readonly string[], cwd: string): number | undefined {
  if (!word || !LAB_ROLES.some(({ name }) => name === role)) return undefined;
  const file = path.resolve(cwd, word);
  return /\.(zip|csv)$/i.test(word) || (existsSync(file) && statSync(file).isDirectory()) ? undefined : 2;
}

function sandboxFor(commands: GradeOptions['commands'], privateFolders: readonly string[], scratch: string): Sandbox {
  const words = [...commands.values()].flatMap((command) => command ?? []);
  try {
    return new Sandbox(words, privateFolders, scratch);
  } catch (error) {
    if (!(error instanceof SandboxError)) throw error;
    throw new CommandError(
      `Cannot run the submissions in a sandbox: ${error.message}
Without a sandbox, they could read and change your files. If you can't have one here, use the recipe under "In a container" in docs/instructors/grading.md, or add --no-sandbox on a machine that you can throw away.`,
    );
  }
}

/** Runs the task with a temporary folder, and with a signal that fires on Ctrl+C. */
async function withScratch(task: (scratch: string, stop: AbortSignal) => Promise<void>): Promise<void> {
  let scratch;
  try {
    scratch = realpathSync(mkdtempSync(path.join(tmpdir(), 'three-armies-grade-')));
  } catch (error) {
    throw new CommandError(`Cannot create a temporary folder: ${(error as Error).message}. Set TMPDIR to another.`);
  }
  const stop = new AbortController();
  const interrupt = (): void => stop.abort();
  for (const signal of SIGNALS) process.on(signal, interrupt);
  // A closed terminal or pipe must not end this process before its children.
  process.stderr.on('error', () => undefined);
  try {
    await task(scratch, stop.signal);
  } finally {
    await tryRemoveFolder(scratch);
    for (const signal of SIGNALS) process.off(signal, interrupt);
  }
}

async function submissionsIn(
  download: string,
  lab: Lab,
  out: string,
  scratch: string,
  stop: AbortSignal,
): Promise<ExportLayout<Entry>> {
  const layout = await openDownload(download, lab, scratch, stop).catch((error: unknown) => {
    if (stop.aborted) throw new CommandError('Interrupted.');
    const { code, message } = error as NodeJS.ErrnoException;
    const cause = error instanceof ArchiveError ? `it ${message}. Download it again, or unpack it yourself.` : message;
    throw new CommandError(
      `Cannot read ${download}: ${code === 'ENOENT' ? 'there is no such file or folder.' : cause}`,
    );
  });
  if (layout.submissions.length === 0) {
    throw new CommandError(
      `${download} has no submissions. Name a download from Moodle, Canvas or Gradescope, or a folder with a subfolder or an archive for each student.`,
    );
  }
  const isOutput = ({ location }: Entry): boolean => location.toString().startsWith(out.replace(/csv$/i, ''));
  const strays = layout.strays.filter((entry) => !isOutput(entry)).map(({ name }) => oneLine(name));
  if (strays.length > 0) console.error(`Skipping files that are in no submission's folder: ${strays.join(', ')}`);
  return layout;
}

/** Resolves the links in a path whose end may not exist yet. */
const real = (file: string): string =>
  existsSync(file) ? realpathSync(file) : path.join(real(path.dirname(file)), path.basename(file));

async function gradeAll(
  { system, submissions }: ExportLayout<Entry>,
  lab: Lab,
  {
    plan,
    jobs,
    out,
    scratch,
    stop,
  }: { plan: GradeOptions; jobs: number; out: string; scratch: string; stop: AbortSignal },
): Promise<void> {
  const roles = [...plan.commands.keys()];
  const waiting = roles.map((role) => ungraded(role, 'The run had not got this far.'));
  const results = submissions.map((submission): GradeRecord => ({ submission, marks: waiting }));
  let output: GradesWriter;
  try {
    const holdsOut = ({ entry }: { entry: Entry }): boolean =>
      real(out).startsWith(real(entry.location.toString()) + path.sep);
    const owner = submissions.find(({ parts }) => parts.some(holdsOut));
    if (owner !== undefined) throw new Error(`it is inside the submission "${oneLine(owner.name)}"`);
    output = new GradesWriter(out, lab, roles, plan.seed);
    output.save(results);
  } catch (error) {
    throw new CommandError(`Cannot write ${out}: ${(error as Error).message}. Name another file with --out.`);
  }

  const count = `${results.length} ${results.length === 1 ? 'submission' : 'submissions'}`;
  const source = system === null ? '' : ` from ${system}`;
  const warning = plan.sandbox === null ? ' They are not sandboxed.' : '';
  console.error(`Grading ${count}${source} with seed ${plan.seed}, ${jobs} at a time.${warning}`);
  const queue = submissions.entries();
  let done = 0;
  const work = async (): Promise<void> => {
    for (const [i, submission] of queue) {
      const began = performance.now();
      const marks = await gradeSubmission(submission, plan, scratch, stop);
      if (stop.aborted) return;
      results[i] = withSavedFeedback({ submission, marks }, output);
      const soFar = withoutUnprovenScores(results);
      const result = soFar[i] ?? results[i];
      done += 1;
      const total = totalScoreOf(result);
      const seconds = Math.round((performance.now() - began) / 1000);
      const outcome = total === null ? `. ${reasonOf(result)}` : `, ${total} of ${maxScoreOf(result)} (${seconds} s)`;
      console.error(oneLine(`[${done}/${results.length}] ${submission.name}: ${statusOf(result)}${outcome}`));
      try {
        output.save(soFar);
      } catch {
        // A spreadsheet on Windows locks the file while it is open. The last attempt reports that.
      }
    }
  };
  await Promise.all(Array.from({ length: Math.min(jobs, results.length) }, work));

  const final = withoutUnprovenScores(results).map((result, i) =>
    result === results[i] ? result : withSavedFeedback(result, output),
  );
  const table = finish(output, final);
  if (stop.aborted) throw new CommandError(`Interrupted. ${out} has the scores of ${done} of ${results.length}.`);
  summarise(output, final, table);
  for (const line of notesOn(final, system)) console.log(oneLine(line));
}

/** What a marker should know about rows that do have a total. */
function notesOn(results: readonly GradeRecord[], system: ExportLayout<Entry>['system']): string[] {
  const section = (heading: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [heading, ...lines.map((line) => `  ${line}`)];
  const choices = results.flatMap(({ submission, marks }) =>
    marks.flatMap(({ note }) => (note === undefined ? [] : `${submission.name}: ${note}`)),
  );
  const remarks = new Set(
    results.flatMap(({ marks }) =>
      marks.flatMap(({ role, remarks: ids = [] }) => ids.map((id) => role.explainRemark(id))),
    ),
  );
  // A group can have any name, so the note doesn't depend on recognising one.
  const id = system === 'Canvas' ? "one member's ID" : "the group's number";
  const groups = `If this is a group assignment, each group has one row, with ${id}: ${system}'s download lists no members. Add a row with the name, id, total and max of each member who has none.`;
  return [
    ...section('Programs with another name, or with several versions:', choices),
    ...section('The "remarks" cost no points:', [...remarks].sort()),
    ...(system === 'Canvas' || system === 'Moodle' ? [groups] : []),
  ];
}

function withSavedFeedback(result: GradeRecord, output: GradesWriter): GradeRecord {
  try {
    output.saveFeedback(result);
    return result;
  } catch (error) {
    const reason = `Cannot save the feedback (${(error as Error).message}). Correct that, and grade again.`;
    return { ...result, marks: result.marks.map(({ role }) => ungraded(role, reason)) };
  }
}

/** Saves the table for the last time, and names the copies that the run has made. */
function finish(output: GradesWriter, results: readonly GradeRecord[]): Merged {
  try {
    return output.save(results);
  } catch (error) {
    let advice;
    try {
      advice = `The scores of this run are in ${output.saveElsewhere(results)}`;
    } catch {
      advice = 'Name another file with --out.';
    }
    throw new CommandError(`Cannot write ${output.file}: ${(error as Error).message}. ${advice}`);
  } finally {
    for (const copy of output.backups) console.log(`Saved a copy of an earlier file as ${oneLine(copy)}`);
  }
}

function summarise(
  { file, feedback }: GradesWriter,
  results: readonly GradeRecord[],
  { rows, unmatched }: Merged,
): void {
  const statuses = results.map(statusOf);
  const counts = [...new Set(statuses)].map((status) => `${statuses.filter((one) => one === status).length} ${status}`);
  console.log(`Wrote ${file}: ${counts.join(', ')}.\nThe feedback is in ${feedback}`);
  for (const row of rows) {
    const { submission, name, id, email, total, edited = '', computed_total: computed } = row;
    const detail = id || email || submission;
    const who = oneLine(
      name && detail && name !== detail ? `${name} (${detail})` : name || detail || 'a row without a name',
    );
    if (unmatched.includes(row)) {
      console.log(
        `Warning: the edited row of ${who} matches no submission, and was kept. If that student has another row, move your edits there and delete this one.`,
      );
    } else if (edited.split(' ').includes('total')) {
      console.log(`Kept the typed total of ${who}: ${oneLine(total || 'blank')} (computed: ${computed || 'blank'}).`);
    }
  }
  const blank = rows.filter((row) => row['total'] === '' && !unmatched.includes(row)).length;
  if (blank > 0) console.log(`Rows without a total: ${blank}. Their "reason" says what to do.`);
  for (const role of LAB_ROLES) {
    const checked = results.flatMap(({ marks }) => marks.filter((mark) => mark.role === role && 'hasAnswered' in mark));
    if (checked.length > 0 && checked.every(({ hasAnswered }) => !hasAnswered)) {
      console.log(
        `Warning: every ${role.title ?? role.name} that ran failed before its first answer. Try your command on a correct solution before you use these scores.`,
      );
    }
  }
}
