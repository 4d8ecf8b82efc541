/** Shows what a program wrote to stderr, and finds the error's message in it. */

const HEADING = "The program's stderr ends with:";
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
export function showStderr(stderr: string): string {
  if (stderr === '') return '';
  const all = stderr
    .trimEnd()
    .split('\n')
    .map((line) => line.slice(0, LONGEST_LINE));
  const message = errorMessageIn(all.join('\n'));
  const at = all.findLastIndex((line) => line.trim() === message);
  const isCutOff = at !== -1 && at < all.length - SHOWN_LINES;
  const lines = [...(isCutOff ? [...all.slice(Math.max(0, at - 1), at + 1), '…'] : []), ...all.slice(-SHOWN_LINES)];
  return `\n${HEADING}\n${lines.map((line) => `  ${line}\n`).join('')}`;
}

/** The reverse of `showStderr`, for a text that ends with its result. */
export function stderrShownIn(text: string): string {
  const start = text.indexOf(`\n${HEADING}\n`);
  return start === -1 ? '' : text.slice(start + HEADING.length + 2).replaceAll(/^ {2}/gm, '');
}
