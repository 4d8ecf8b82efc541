/** What all commands share: argument parsing, --help, and how an error is reported. */
import path from 'node:path';
import { parseArgs, type ParseArgsConfig } from 'node:util';
import { ProgramError } from '../programs/program.ts';

/** How a command was started: as the installed `three-armies`, or by an npm script in a clone. */
export interface Invocation {
  /** The command as its user types it, such as "three-armies backup". */
  readonly name: string;
  readonly args: readonly string[];
  /** The folder that relative paths in the arguments start from. */
  readonly cwd: string;
  /** The data folder, if neither --data nor DATA names one. */
  readonly defaultData: string;
  /** The folder for the static site, if the arguments name none. */
  readonly defaultSite: string;
}

type Options = NonNullable<ParseArgsConfig['options']>;
type Values<O extends Options> = { readonly [Name in keyof O]?: O[Name]['type'] extends 'string' ? string : true };

export interface CliCommand<O extends Options = Options> {
  readonly usage: string;
  readonly help: (invocation: Invocation) => string;
  readonly options: O;
  /** If it runs a program: the index of the operand that begins the program's command, when no `--` says so. */
  readonly programAt?: (operands: readonly string[], cwd: string) => number | undefined;
  run(values: Values<O>, operands: readonly string[], invocation: Invocation): Promise<void> | void;
}

/** An expected failure. Its message is printed without a stack trace, and the exit code is 1. */
export class CommandError extends Error {}

/** Wrong arguments. The usage line follows the message, and the exit code is 2. */
export class UsageError extends CommandError {}

export function positiveNumber(option: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (/^\d{1,6}(\.\d+)?$/.test(text) && Number(text) > 0) return Number(text);
  throw new UsageError(`${option} needs a number above 0 and below a million, not "${text}".`);
}

/** The folder that a server would use, unless `--data` names another. */
export function dataFolder(option: string | undefined, { cwd, defaultData }: Invocation): string {
  const folder = option ?? process.env['DATA'] ?? defaultData;
  const source = option === undefined ? 'DATA' : '--data';
  if (folder.trim() === '') throw new CommandError(`${source} is empty. Name the folder that stores the games.`);
  if (folder === ':memory:') throw new CommandError(`${source} is ":memory:", which stores nothing. Name a folder.`);
  // A relative DATA starts from the process's own folder, as it does for the server.
  return option === undefined ? path.resolve(folder) : path.resolve(cwd, folder);
}

/** Replaces control characters, so that somebody else's text can't control the operator's terminal. */
export const printable = (text: string): string => text.replaceAll(/[\p{Cc}\p{Bidi_Control}]/gu, ' ');

/** Quotes a word for the user's shell, if it needs that. */
export function shellQuote(word: string): string {
  if (process.platform === 'win32') return /^[\w.:\\-]+$/.test(word) ? word : `"${word}"`;
  return /^[\w./-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;
}

/** The arguments before `--`. Whatever follows it belongs to another program. */
const ownOf = (args: readonly string[]): readonly string[] =>
  args.includes('--') ? args.slice(0, args.indexOf('--')) : args;

/** Node's strict mode would do these checks, but its messages are written for programmers. */
function parse<O extends Options>(options: O, args: readonly string[]): { values: Values<O>; operands: string[] } {
  const { values, positionals, tokens } = parseArgs({ args: [...args], options, strict: false, tokens: true });
  for (const token of tokens) {
    if (token.kind !== 'option') continue;
    if (!Object.hasOwn(options, token.name)) throw new UsageError(`Unknown option "${token.rawName}".`);
    const takesValue = options[token.name]?.type === 'string';
    const hasValue = token.value !== undefined && (token.inlineValue || !token.value.startsWith('--'));
    if (takesValue !== hasValue) throw new UsageError(`${token.rawName} ${takesValue ? 'needs a' : 'takes no'} value.`);
  }
  return { values, operands: positionals };
}

/**
 * PowerShell drops the first `--` on its way to a command that npm has installed. Our own options may follow the program's
 * name, so the `--` is put back only if an option there can't be ours. Everything from that name on is then the program's.
 */
function withSeparator({ options, programAt }: CliCommand, { args, cwd }: Invocation): readonly string[] {
  const { positionals, tokens } = parseArgs({ args: [...ownOf(args)], options, strict: false, tokens: true });
  const start = tokens.filter(({ kind }) => kind === 'positional')[programAt?.(positionals, cwd) ?? -1]?.index;
  if (start === undefined) return args;
  const foreign = tokens.find(
    (token) => token.index > start && token.kind === 'option' && !Object.hasOwn(options, token.name),
  );
  if (foreign === undefined) return args;
  // Say so, because the unknown option may be a misspelling of one of ours.
  console.error(`Taking all of this as the program's command: ${args.slice(start).map(shellQuote).join(' ')}`);
  return args.toSpliced(start, 0, '--');
}

export async function runCommand(command: CliCommand, invocation: Invocation): Promise<void> {
  const { name } = invocation;
  const usage = `usage: ${name} ${command.usage}`;
  const own = ownOf(invocation.args);
  if (own.includes('--help') || own.includes('-h')) return console.log(`${usage}\n\n${command.help(invocation)}`);
  try {
    const args = withSeparator(command, invocation);
    const { values, operands } = parse(command.options, args);
    await command.run(values, operands, { ...invocation, args });
  } catch (error) {
    if (!(error instanceof CommandError || error instanceof ProgramError)) throw error;
    const isUsage = error instanceof UsageError;
    console.error(isUsage ? `${error.message}\n${usage}\nRun "${name} --help" for details.` : error.message);
    process.exitCode = isUsage || error instanceof ProgramError ? 2 : 1;
  }
}
