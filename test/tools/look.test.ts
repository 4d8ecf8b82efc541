/** The type scale and the breakpoints, as CONTRIBUTING.md lists them under Look, and the CSS that older browsers lack. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const BREAKPOINTS = ['max-width: 36rem', 'min-width: 62rem', 'max-height: 500px', 'min-width: 1800px'];
/** The scale itself, and the diagram, whose text is sized in the units of its SVG. */
const OWN_SIZES = ['client/ui/styles/tokens.css', 'client/ui/diagram/diagram.css'];
const OWN_BREAKPOINTS = { 'client/replay/viewer/layout.svelte.ts': ['max-height: 52rem'] };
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

test('every screen uses only the type scale and the four breakpoints', () => {
  const files = globSync('client/**/*.{css,svelte,ts}', { exclude: ['**/generated/**'] });
  expect(files).not.toEqual([]);
  const faults = files.flatMap((file) => {
    const text = readFileSync(file, 'utf8');
    return [
      ...(OWN_SIZES.includes(file) ? [] : otherSizes(text)),
      ...otherBreakpoints(text).filter((condition) => !OWN_BREAKPOINTS[file]?.includes(condition)),
    ].map((fault) => `${file}: ${fault}`);
  });
  expect(faults).toEqual([]);
});

/** A block ends at the first closing brace with its own indentation. */
const CONTAINER_GUARD = /^( *)@supports \(width: 1cqi\) \{$[^]*?^\1\}/gm;

test.each([
  ['a container unit outside @supports', (text) => found(text.replaceAll(CONTAINER_GUARD, ''), /.*\dcq[a-z]+\b.*/g)],
  ['subgrid in a shorthand, which is then dropped whole', (text) => found(text, /grid(?:-template)?:.*subgrid.*/g)],
])('no style has %s, for the sake of Safari 15', (_, faultsIn) => {
  const faults = globSync('client/**/*.{css,svelte}').flatMap((file) =>
    faultsIn(readFileSync(file, 'utf8')).map((fault) => `${file}: ${fault}`),
  );
  expect(faults).toEqual([]);
});
