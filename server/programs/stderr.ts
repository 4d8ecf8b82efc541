/** Keeps and shows what a program wrote to stderr, and finds the error's message in it. */

const LOG_LENGTH = 100_000;
const SHOWN_LINES = 20;
const LONGEST_LINE = 1000;

/** Where runtimes put the message, most specific first. It is often far above the last line. */
const MESSAGES = [
  // Python, whose traceback ends with the exception
  /^ {2}File ".*\n(?: .*\n)*(\S.*)/gm,
  // Rust, whose message follows the position
  /^thread '.*' .*panicked at .*:\n(.+)/gm,
  // Go, Java, .NET and PHP
  /^((?:panic|fatal error): .+|Exception in thread .+|Unhandled exception\. .+|(?:PHP )?(?:Fatal|Parse) error: .+)/gm,
  // JavaScript
  /^((?:Uncaught )?(?:\w+\.)*\w*(?:Error|Exception)(?: \[\w+\])?(?:: .*)?)$/gm,
  // Ruby
  /^(\S+:\d+:in .+ \([\w:]+\))$/gm,
  // What JavaScript has thrown, if that is no Error
  /^ *\^+\n+(\S.*)\n[^]*^Node\.js v/gm,
];
const COMPILER_ERROR = /^.*\b(error(\[\w+\]| \w+\d)?: |undefined reference).*/m;
const TRAILER = /^(\s|Node\.js v|exit status \d|g?make.*\*\*\*|npm (error|ERR!)|[}\]]?$)/;

/** The line that best says why a program has failed, or an empty string. */
export function errorMessageIn(stderr: string): string {
  const text = stderr.replaceAll('\r\n', '\n');
  const thrown = MESSAGES.map((pattern) => [...text.matchAll(pattern)].at(-1)?.[1]).find(Boolean);
  const lines = text.trimEnd().split('\n');
  const last = lines.findLast((line) => !TRAILER.test(line)) ?? lines.at(-1) ?? '';
  return (thrown ?? COMPILER_ERROR.exec(text)?.[0] ?? last).trim();
}

/** The end of stderr under a heading, or nothing. The error's message is kept even if a long trace follows it. */
export function stderrExcerpt(stderr: string, name = '', most = SHOWN_LINES): string {
  if (stderr === '') return '';
  const all = stderr
    .trimEnd()
    .split('\n')
    .map((line) => line.slice(0, LONGEST_LINE));
  const message = errorMessageIn(all.join('\n'));
  const at = all.findLastIndex((line) => line.trim() === message);
  const isCutOff = at !== -1 && at < all.length - most;
  const lines = [...(isCutOff ? [...all.slice(Math.max(0, at - 1), at + 1), '…'] : []), ...all.slice(-most)];
  const whose = name === '' ? "The program's stderr" : `The stderr of ${name}`;
  return `\n${whose} ends with:\n${lines.map((line) => `  ${line}\n`).join('')}`;
}

/** The reverse of `stderrExcerpt`, for a text that ends with its result. */
export function stderrInExcerpt(text: string): string {
  const shown = /\nThe (?:program's stderr|stderr of .+) ends with:\n([^]*)/.exec(text)?.[1] ?? '';
  return shown.replaceAll(/^ {2}/gm, '');
}

export class StderrTails {
  readonly #texts = new Map<string, string>();

  add(name: string, text: string): void {
    const all = (this.#texts.get(name) ?? '') + text;
    // Cutting copies the text, so it isn't done for every line.
    this.#texts.set(name, all.length > 2 * LOG_LENGTH ? all.slice(-LOG_LENGTH) : all);
  }

  of(name: string): string {
    return (this.#texts.get(name) ?? '').slice(-LOG_LENGTH);
  }

  clear(): void {
    this.#texts.clear();
  }

  /** Shows all logs. They share one limit on lines, so that they don't push the failure off the screen. */
  show(): string {
    const names = [...this.#texts.keys()].sort();
    return names.map((name) => stderrExcerpt(this.of(name), name, Math.ceil(SHOWN_LINES / names.length))).join('');
  }
}

/** Writes to our own stderr, with the name of the process, if it has one, before each line. */
export function verboseWriter(): (name: string, text: string) => void {
  /** The process whose line has no newline yet. */
  let unfinished: string | null = null;
  return (name, text) => {
    const label = name === '' ? '' : `[${name}] `;
    const start = unfinished === name ? '' : unfinished === null ? label : `\n${label}`;
    process.stderr.write(start + text.replaceAll(/\n(?!$)/g, `\n${label}`));
    unfinished = text.endsWith('\n') ? null : name;
  };
}
