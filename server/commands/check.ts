/** The `check` command. docs/reference/programs.md describes what it plays and what it prints. */
import path from 'node:path';
import type { CheckReport } from '#shared/learning/lab/check.ts';
import { cut, listed } from '#shared/learning/lab/phrases.ts';
import {
  areasOf,
  noScores,
  type Role,
  type SavedGame,
  type AreaScores,
  type Trial,
} from '#shared/learning/lab/role.ts';
import { LABS, LAB_ROLES } from '#shared/protocols/labs.ts';
import { writeGradescope } from '../programs/gradescope.ts';
import { missingProgramFile } from '../programs/grading/command-words.ts';
import { ProgramRun } from '../programs/program-run.ts';
import { ProgramError } from '../programs/program.ts';
import { TimeLimit } from '../programs/time-limit.ts';
import { positiveNumber, shellQuote, UsageError, type CliCommand } from './command.ts';
import { TIMEOUT_HELP, TIMEOUT_OPTIONS, timeoutsFrom } from './patience.ts';
import { readSavedGame, writeSavedGame } from './saved-games.ts';

const DEFAULT_SEED = '1';

const LEFTOVER = `
The program seems to keep something from an earlier game: a new process plays the game below correctly.
Look for a global or static variable that init doesn't clear, before you follow the advice below.
`;

const CUT_SHORT = `"Not fully tested" means that a failure which is charged elsewhere cut some of those games short.
They may show another bug once that failure is fixed.`;

const NAMES = LAB_ROLES.map(({ name }) => name);

const options = {
  stage: { type: 'string' },
  seed: { type: 'string' },
  replay: { type: 'string' },
  json: { type: 'boolean' },
  open: { type: 'boolean' },
  verbose: { type: 'boolean' },
  ...TIMEOUT_OPTIONS,
  gradescope: { type: 'string' },
  'time-limit': { type: 'string' },
} as const;

interface Summary {
  passed: boolean;
  games: number;
  rules: readonly string[];
  record: string | null;
  error?: string;
  /** The saved game that ends in that error. */
  errorRecord?: string;
  seed: string;
  role: string;
  /** The saved game, if only that was played. */
  replay?: string;
  /** The stage, if only that was checked. */
  stage?: string;
  remarks: readonly { id: string; text: string }[];
}

/** An error that ends the check because the program broke down, together with the game that leads to it. */
class BrokenGame extends ProgramError {
  readonly record: string;
  /** Where it is saved, and how to use that file. */
  readonly directions: string;

  constructor(message: string, record: string, directions = '') {
    super(message);
    this.record = record;
    this.directions = directions;
  }
}

interface Session {
  readonly role: Role;
  readonly run: ProgramRun;
  readonly summary: Summary;
  readonly cwd: string;
  readonly opens: boolean;
  /** Prints a text that also belongs in Gradescope's feedback. */
  readonly say: (text: string) => void;
  /** The command line that checks the same program again, with these options. */
  readonly commandWith: (...words: string[]) => string;
}

export const checkCommand: CliCommand<typeof options> = {
  usage: `${NAMES.join('|')} [--stage STAGE] [--seed SEED] [--replay FILE] [--open] [--json] [--verbose] [--startup SECONDS] [--per-line SECONDS] -- COMMAND`,
  help: ({ name }) => `Tests your own Paxos acceptor, Paxos proposer or Raft server against a referee. It works offline.
The program reads one JSON object per line on stdin, and answers each with one line on stdout.

  ${name} acceptor -- python3 acceptor.py
  ${name} raft -- python3 raft.py

Options:
  --stage STAGE        Check only one stage. This gives no scores
${LABS.map(({ roles }) => `${' '.repeat(25)}${roles.map((role) => role.name).join(', ')}: ${areasOf(roles[0]).join(', ')}`).join('\n')}
  --seed SEED          Play other random games. The same seed repeats a run (default: ${DEFAULT_SEED})
  --replay FILE        Play only the failed game that an earlier check has saved. This gives no scores
  --open               Show the replay of a failed game in the browser
  --json               End with one line of JSON, for autograders
  --verbose            Show every line that the program reads and writes, and all of its stderr
  --gradescope FILE    Write the scores to Gradescope's results.json. Other roles' scores in that file are kept
  --time-limit SECONDS
                       Stop after this long, and keep the scores that are established (default: no limit)
${TIMEOUT_HELP}
  -h, --help           Show this help

Exit code: 0 if it passed, 1 if it broke a rule or made no progress, 2 if it crashed or gave an invalid answer.`,
  options,
  programAt: () => 1,
  async run(values, [named, ...command], { name, cwd }) {
    const { seed = DEFAULT_SEED, json, open, verbose, ...more } = values;
    const role = LAB_ROLES.find((one) => one.name === named);
    if (role === undefined) throw new UsageError(`Name the role first: ${listed(NAMES, 'or')}.`);
    if (!command[0]) throw new UsageError('Give the command that runs your program after --.');
    const replay = more.replay === undefined ? null : path.resolve(cwd, more.replay);
    if (replay !== null && more.gradescope !== undefined) {
      throw new UsageError("--replay plays one game and gives no scores, so it doesn't go with --gradescope.");
    }
    const stage = more.stage?.toLowerCase();
    if (stage !== undefined && !areasOf(role).includes(stage)) {
      throw new UsageError(`"${more.stage}" is not a stage. Name ${listed(areasOf(role), 'or')}.`);
    }
    if (stage !== undefined && (replay !== null || more.gradescope !== undefined)) {
      throw new UsageError(
        '--stage plays its own games and gives no scores, so it goes with neither --replay nor --gradescope.',
      );
    }
    const saved = replay === null ? null : readSavedGame(replay, role, LAB_ROLES);

    const summary: Summary = {
      passed: false,
      games: 0,
      rules: [],
      record: null,
      seed,
      role: role.name,
      remarks: [],
      ...(replay !== null && { replay }),
      ...(stage !== undefined && { stage }),
    };
    const timeLimit = positiveNumber('--time-limit', more['time-limit']);
    const report = reporter(more.gradescope, role, cwd);
    // If this process is killed, Gradescope still finds a valid file.
    report(noScores(role), 'The check was stopped before it had finished.');
    let feedback = '';
    const say = (text: string): void => {
      feedback += `${text}\n`;
      console.log(text);
    };
    const patience = timeoutsFrom(more);
    const absent = missingProgramFile(command, cwd);
    const search = absent === undefined ? null : await import('../programs/grading/misplaced-program.ts');
    // Search for a misplaced program only on Gradescope, where the command is the instructor's and a student can't correct it.
    const location = more.gradescope === undefined ? null : await search?.relocateProgram(role, command, cwd);
    const launch = location?.launch ?? { command, cwd };
    if (location?.launch) say(location.note);
    const run = new ProgramRun({
      role,
      ...launch,
      isVerbose: verbose === true,
      patience,
      timeLimit: new TimeLimit(timeLimit),
    });
    const kept = (['seed', 'startup', 'per-line'] as const).flatMap((option) =>
      values[option] === undefined ? [] : [`--${option}`, values[option]],
    );
    const commandWith = (...words: string[]): string =>
      [name, ...[role.name, ...kept, ...words, '--', ...command].map(shellQuote)].join(' ');
    const session: Session = { role, run, summary, cwd, opens: open === true, say, commandWith };
    try {
      await (saved === null ? checkAll(session) : replayOne(session, saved));
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      summary.error ??= error.message;
      const advice = location?.note ?? (run.games === 0 ? search?.nearbyFilesAdvice(command, cwd) : undefined);
      feedback = [advice, error.message, run.log].filter(Boolean).join('\n').trimEnd();
      if (!(error instanceof BrokenGame)) throw new ProgramError(feedback);
      process.exitCode = 2;
      console.error([advice, error.message, error.directions, run.log].filter(Boolean).join('\n').trimEnd());
      if (session.opens) await show(error.record);
    } finally {
      const { error, ...rest } = summary;
      const scores = saved === null && stage === undefined ? run.scores : null;
      if (json) console.log(JSON.stringify({ ...rest, games: run.games, scores, error }));
      report(run.scores, feedback, run.cutShort);
    }
  },
};

async function checkAll(session: Session): Promise<void> {
  const { role, run, summary, cwd, opens, say } = session;
  const { seed, stage } = summary;
  const checked = await run.check(seed, stage);
  const { games, failed, remarks, longer, isLeftover } = checked;
  summary.remarks = [...remarks].map((id) => ({ id, text: role.explainRemark(id) }));
  summary.passed = failed === null;
  const progress = scoreLines(role, checked, stage);
  if (failed === null) {
    if (stage === undefined) say(`Passed ${games} games with seed ${seed}.\n\n${progress}`);
    else
      say(
        `${progress}\n\nPlayed ${games} games with seed ${seed}. Only the whole check gives scores, and it may find more:\n  ${session.commandWith()}`,
      );
    if (run.log !== '') console.log('The program wrote to stderr. Add --verbose to see it.');
    return;
  }
  if (checked.error !== undefined) {
    summary.error = checked.error;
    const message = [progress, checked.error, role.explainBreakdown(failed)].join('\n\n');
    if (failed.exchanges.length === 0) throw new ProgramError(message);
    const record = role.save(failed, `${role.name}-error`, null);
    summary.errorRecord = writeSavedGame(record, `${role.name}-error`, cwd);
    throw new BrokenGame(message, record, `\n${directionsTo(summary.errorRecord, session, checked)}`);
  }
  process.exitCode = 1;
  summary.rules = role.brokenRules(failed);
  const name = `${role.name}-${summary.rules.join('-') || 'stalled'}`;
  const record = role.save(failed, name, longer);
  summary.record = writeSavedGame(record, name, cwd);
  say(`${progress}\n`);
  say(`Failed with seed ${seed}.\n${isLeftover ? LEFTOVER : ''}\n${explanation(role, failed, longer)}${run.log}`);
  console.log(directionsTo(summary.record, session, checked));
  if (opens) await show(record);
}

function directionsTo(
  saved: string,
  { cwd, opens, summary, commandWith }: Session,
  { failures, failed, isLeftover }: CheckReport & { readonly isLeftover: boolean },
): string {
  const [stage] = [...failures].find(([, trial]) => trial === failed) ?? [];
  const file = path.dirname(saved) === cwd ? path.basename(saved) : saved;
  return [
    `The game is saved in ${saved}`,
    ...(opens ? [] : ['Add --open to watch its replay in the browser.']),
    ...(stage === undefined || stage === summary.stage ? [] : [`Add --stage ${stage} to check only that stage.`]),
    // Don't suggest --replay for a game that fails only after an earlier one. Played alone, it would pass without any correction.
    ...(isLeftover ? [] : [`To try a correction on this game alone:\n  ${commandWith('--replay', file)}`]),
  ].join('\n');
}

async function replayOne({ role, run, summary, opens, say, commandWith }: Session, saved: SavedGame): Promise<void> {
  const { trial, error, longer } = await run.replay(saved);
  if (error !== undefined) {
    summary.error = error;
    if (trial.exchanges.length === 0) throw new ProgramError(error);
    throw new BrokenGame(`${error}\n\n${role.explainBreakdown(trial)}`, role.save(trial, `${role.name}-replay`, null));
  }
  summary.passed = !trial.hasFailed;
  if (trial.hasFailed) {
    process.exitCode = 1;
    summary.rules = role.brokenRules(trial);
    summary.record = summary.replay ?? null;
    say(`The saved game still fails.\n\n${explanation(role, trial, longer)}${run.log}`.trimEnd());
  } else {
    const skipped = saved.steps.length - trial.steps.length;
    say('The saved game now passes.');
    if (skipped > 0)
      say(`The program acts differently, so ${skipped} of the ${saved.steps.length} steps no longer applied.`);
    say(`One game gives no scores. Run the whole check next:\n  ${commandWith()}`);
  }
  if (opens) await show(role.save(trial, `${role.name}-replay`, longer));
}

const explanation = (role: Role, failed: Trial, longer: Trial | null): string =>
  `${role.explainFailure(failed, longer).trimEnd()}\n`;

const show = async (record: string): Promise<void> => (await import('../programs/show-replay.ts')).showReplay(record);

const reporter =
  (file: string | undefined, role: Role, cwd: string) =>
  (scores: AreaScores, feedback: string, cutShort?: ReadonlySet<string>): void => {
    try {
      if (file !== undefined) writeGradescope(path.resolve(cwd, file), role, scores, feedback, cutShort);
    } catch (error) {
      throw new UsageError(`Cannot write the file for --gradescope: ${(error as Error).message}`);
    }
  };

function scoreLines(
  role: Role,
  { failures, scores, cutShort, remarks, interruption }: CheckReport,
  stage?: string,
): string {
  const isPartly = (area: string): boolean => (stage ?? area) === area && scores[area] === 1 && cutShort.has(area);
  const shown = Object.entries(role.areas).filter(([area]) => (stage ?? area) === area || failures.has(area));
  const lines = shown.map(([area, title]) => {
    const trial = failures.get(area);
    const cause = trial && (trial.breakdown?.reason.replace(/\.( .*)?$/, '') ?? role.brokenRules(trial).join(', '));
    const failure = trial && `failed (${cut(cause || 'no progress', 90)})`;
    const otherwise = isPartly(area)
      ? `${stage === undefined ? 'point kept' : 'no failure'}, but not fully tested`
      : scores[area] === 1
        ? 'passed'
        : 'not established';
    return `  ${title.padEnd(23)}${failure ?? otherwise}`;
  });
  const partly = [...cutShort].some(isPartly) ? [CUT_SHORT] : [];
  const stopped =
    interruption === undefined ? [] : [`A later game stopped the check: ${interruption.message.split('\n', 1).join()}`];
  const untold =
    failures.size > 1 ? ['Only the first failure is explained. Fix it and check again to see the next.'] : [];
  const points = Object.values(scores).filter(Boolean).length;
  return [
    stage === undefined ? `Scores: ${points} of ${shown.length}` : 'One stage:',
    ...lines,
    ...partly,
    ...stopped,
    ...untold,
    ...[...remarks].map((id) => role.explainRemark(id)),
  ].join('\n');
}
