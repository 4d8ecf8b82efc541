/** The `check` command. docs/reference/programs.md describes what it plays and what it prints. */
import { createHash } from 'node:crypto';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { writeRecord } from '../../shared/engine/game/record.ts';
import {
  AREAS,
  brokenRules,
  NO_SCORES,
  type Area,
  type Checked,
  type Scores,
} from '../../shared/protocols/paxos/programs/check.ts';
import { explainBreakdown, explainFailure, explainRemark } from '../../shared/protocols/paxos/programs/explain.ts';
import { ROLES, type Role } from '../../shared/protocols/paxos/programs/games.ts';
import { explainHarm } from '../../shared/protocols/paxos/programs/harm.ts';
import { cut } from '../../shared/protocols/paxos/programs/lines.ts';
import { writeGradescope } from '../programs/gradescope.ts';
import { absentProgram } from '../programs/grading/command-words.ts';
import { Run } from '../programs/program-run.ts';
import { ProgramError } from '../programs/program.ts';
import { TimeLimit } from '../programs/time-limit.ts';
import { positiveNumber, UsageError, type Command } from './command.ts';
import { PATIENCE_HELP, PATIENCE_OPTIONS, patienceOf } from './patience.ts';

const DEFAULT_SEED = '1';

const LEFTOVER = `
The program seems to keep something from an earlier game: a new process plays the game below correctly.
Look for a global or static variable that init doesn't clear, before you follow the advice below.
`;

const AREA_NAMES: Readonly<Record<Area, string>> = {
  basic: 'Basic play',
  rivals: 'Rivals',
  network: 'An unreliable network',
  crashes: 'Crashes',
  progress: 'Progress',
};

const options = {
  seed: { type: 'string' },
  json: { type: 'boolean' },
  open: { type: 'boolean' },
  verbose: { type: 'boolean' },
  ...PATIENCE_OPTIONS,
  gradescope: { type: 'string' },
  'time-limit': { type: 'string' },
} as const;

/** The line that --json prints. */
interface Summary {
  passed: boolean;
  games: number;
  rules: readonly string[];
  record: string | null;
  error?: string;
  seed: string;
  role: Role;
  remarks: readonly { id: string; text: string }[];
  scores: Scores;
}

export const check: Command<typeof options> = {
  usage:
    'acceptor|proposer [--seed SEED] [--open] [--json] [--verbose] [--startup SECONDS] [--per-line SECONDS] -- COMMAND',
  help: ({ name }) => `Tests your own Paxos acceptor or proposer against the game's referee. It needs no server.
The program reads one JSON object per line on stdin, and answers each with one line on stdout.

  ${name} acceptor -- python3 acceptor.py

Options:
  --seed SEED          Play other random games. The same seed repeats a run (default: ${DEFAULT_SEED})
  --open               Show the replay of a failed game in the browser
  --json               End with one line of JSON, for autograders
  --verbose            Show every line that the program reads and writes, and all of its stderr
  --gradescope FILE    Write the scores to Gradescope's results.json. The other role's scores in that file are kept
  --time-limit SECONDS
                       Stop after this long, and keep the scores that are established (default: no limit)
${PATIENCE_HELP}
  -h, --help           Show this help

Exit code: 0 if it passed, 1 if it broke a rule or made no progress, 2 if it crashed or gave an invalid answer.`,
  options,
  async run({ seed = DEFAULT_SEED, json, open, verbose, ...more }, [named, ...command], { cwd }) {
    const role = ROLES.find((one) => one === named);
    if (role === undefined) throw new UsageError('Name the role first: acceptor or proposer.');
    if (!command[0]) throw new UsageError('Give the command that runs your program after --.');

    const summary: Summary = {
      passed: false,
      games: 0,
      rules: [],
      record: null,
      seed,
      role,
      remarks: [],
      scores: NO_SCORES,
    };
    const timeLimit = positiveNumber('--time-limit', more['time-limit']);
    const report = reporter(more.gradescope, role, cwd);
    // If this process is killed, Gradescope still finds a valid file.
    report(NO_SCORES, 'The check was stopped before it had finished.');
    let feedback = '';
    const say = (text: string): void => {
      feedback += `${text}\n`;
      console.log(text);
    };
    const patience = patienceOf(more);
    const absent = absentProgram(command, cwd);
    const search = absent === undefined ? null : await import('../programs/grading/misplaced-program.ts');
    // On Gradescope the command is the instructor's, so a student can't correct its path.
    const place = more.gradescope === undefined ? null : await search?.relocate(role, command, cwd);
    const launch = place?.launch ?? { command, cwd };
    if (place?.launch) say(place.note);
    const run = new Run(launch.command, launch.cwd, verbose === true, patience, new TimeLimit(timeLimit));
    try {
      const checked = await run.check(role, seed);
      const { games, failed, remarks, longer, isLeftover } = checked;
      summary.remarks = [...remarks].map((id) => ({ id, text: explainRemark(id) }));
      summary.passed = failed === null;
      if (failed === null) {
        say([`Passed ${games} games with seed ${seed}.`, ...[...remarks].map(explainRemark)].join('\n'));
        if (run.log !== '') console.log('The program wrote to stderr. Add --verbose to see it.');
        return;
      }
      if (checked.error !== undefined) {
        summary.error = checked.error;
        throw new ProgramError([checked.error, explainBreakdown(failed), scoreLines(checked)].join('\n\n'));
      }
      process.exitCode = 1;
      summary.rules = brokenRules(failed);
      const name = `${role}-${summary.rules.join('-') || 'stalled'}`;
      const record = writeRecord((longer ?? failed).record(name));
      summary.record = save(record, name, cwd);
      say(
        `Failed with seed ${seed}.\n${isLeftover ? LEFTOVER : ''}\n${explainFailure(failed)}\n${explainHarm(failed, longer)}${run.log}`,
      );
      say(`${scoreLines(checked)}\n`);
      console.log(`The game is saved in ${summary.record}`);
      if (open) await (await import('../programs/show-replay.ts')).showReplay(record);
      else console.log('Add --open to watch its replay in the browser.');
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      summary.error ??= error.message;
      const advice = place?.note ?? (run.games === 0 ? search?.adviceOn(command, cwd) : undefined);
      feedback = [advice, error.message, run.log].filter(Boolean).join('\n').trimEnd();
      throw new ProgramError(feedback);
    } finally {
      if (json) console.log(JSON.stringify({ ...summary, games: run.games, scores: run.scores }));
      report(run.scores, feedback);
    }
  },
};

const reporter =
  (file: string | undefined, role: Role, cwd: string) =>
  (scores: Scores, feedback: string): void => {
    try {
      if (file !== undefined) writeGradescope(path.resolve(cwd, file), role, scores, feedback);
    } catch (error) {
      throw new UsageError(`Cannot write the file for --gradescope: ${(error as Error).message}`);
    }
  };

function scoreLines({ failures, scores, remarks, interruption }: Checked): string {
  const lines = AREAS.map((area) => {
    const trial = failures.get(area);
    const cause = trial && (trial.breakdown?.reason.replace(/\.( .*)?$/, '') ?? brokenRules(trial).join(', '));
    const failure = trial && `failed (${cut(cause || 'no progress', 90)})`;
    return `  ${AREA_NAMES[area].padEnd(23)}${failure ?? (scores[area] === 1 ? 'passed' : 'not established')}`;
  });
  const stopped =
    interruption === undefined ? [] : [`A later game stopped the check: ${interruption.message.split('\n', 1).join()}`];
  return ['Scores:', ...lines, ...stopped, ...[...remarks].map(explainRemark)].join('\n');
}

/** The name depends on the content, so parallel runs in one folder don't overwrite each other's records. */
function save(record: string, name: string, cwd: string): string {
  const file = `${name}-${createHash('sha256').update(record).digest('hex').slice(0, 6)}.jsonl`;
  const writeIn = (folder: string): string => {
    writeFileSync(path.join(folder, file), record);
    return path.join(folder, file);
  };
  try {
    return writeIn(cwd);
  } catch {
    // Autograders often mount a submission read-only.
    return writeIn(mkdtempSync(path.join(tmpdir(), 'three-armies-')));
  }
}
