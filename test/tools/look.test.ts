/** The type scale and the breakpoints, as CONTRIBUTING.md lists them under Look. */
import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';

const FOLDERS = [
  ...['styles', 'parts', 'board'].map((folder) => `client/ui/${folder}`),
  'client/class/rooms',
  ...['seat', 'dawn'].map((folder) => `client/game/${folder}`),
  ...['boards', 'desk', 'judge'].map((folder) => `client/protocols/paxos/${folder}`),
];

const BREAKPOINTS = ['max-width: 36rem', 'min-width: 62rem', 'max-height: 500px', 'min-width: 1800px'];
const SCALE = 'client/ui/styles/tokens.css';
/** Safari on a phone zooms in on a field whose text is smaller. */
const FIELD_SIZE = 'max(16px, var(--text-2))';

const found = (text, pattern) => [...text.matchAll(pattern)].map(([match]) => match.trim());

/** A `font` shorthand counts only up to its line height. */
const otherSizes = (text) =>
  found(text.replaceAll(FIELD_SIZE, ''), /(?:\bfont|font-size|--text-\d)(?::|=["{])[^;/">]*\d(?:px|rem|pt)\b/g);

const otherBreakpoints = (text) =>
  found(text, /@media[^{]*|(?:MediaQuery|matchMedia)\(.*/g)
    .flatMap((query) => found(query, /[^()'"`]*(?:width|height)[^()'"`]*/g))
    .filter((condition) => !BREAKPOINTS.includes(condition));

test.each(FOLDERS)('%s uses only the type scale and the four breakpoints', (folder) => {
  const files = globSync(`${folder}/**/*.{css,svelte,ts}`);
  expect(files).not.toEqual([]);
  const faults = files.flatMap((file) => {
    const text = readFileSync(file, 'utf8');
    return [...(file === SCALE ? [] : otherSizes(text)), ...otherBreakpoints(text)].map((fault) => `${file}: ${fault}`);
  });
  expect(faults).toEqual([]);
});
