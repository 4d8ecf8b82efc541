/**
 * The fences bite. Each file here is bad on purpose; a tool that stays silent about one of them is not watching, and
 * silence would otherwise look like health.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, symlinkSync, writeFileSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';

const ROOT = path.join(import.meta.dirname, '../..');

/** A project with our rules, and nothing in it but bad code. It lies inside the repository's ignored results folder. */
const yard = path.join(ROOT, 'test-results', 'fences');
let place = '';
/** What Oxlint says, a line each: file, rule, message and help. */
let complaints: readonly string[] = [];

interface Diagnostic {
  readonly filename: string;
  readonly code: string;
  readonly message: string;
  readonly help?: string;
}

const about = (file: string): string => complaints.filter((line) => line.startsWith(file)).join('\n');

const FOLDERS = ['client', 'server', 'shared'];
const CONFIGS = [
  'package.json',
  'tsconfig.json',
  'tsconfig.base.json',
  'tools/lint/rules.js',
  'tools/lint/plain-statements.js',
  'eslint.config.js',
  'oxlint.config.js',
  'shared/tsconfig.json',
  'client/tsconfig.json',
  'client/svelte.config.js',
];

beforeAll(() => {
  mkdirSync(yard, { recursive: true });
  place = mkdtempSync(path.join(yard, 'yard-'));
  for (const file of CONFIGS) cpSync(path.join(ROOT, file), path.join(place, file));
  symlinkSync(path.join(ROOT, 'node_modules'), path.join(place, 'node_modules'));
  cpSync(path.join(import.meta.dirname, 'bad'), place, { recursive: true });
  writeFileSync(path.join(place, 'client', 'env.d.ts'), 'export {};\n');
  // The yard lies in a folder that Git ignores.
  const { text } = output(
    'oxlint/bin/oxlint',
    '--config=oxlint.config.js',
    '--no-ignore=vcs',
    '--format=json',
    ...FOLDERS,
  );
  const { diagnostics } = JSON.parse(text) as { diagnostics: readonly Diagnostic[] };
  complaints = diagnostics.map((one) => `${one.filename} ${one.code}: ${one.message} ${one.help ?? ''}`);
});

afterAll(() => {
  rmSync(place, { recursive: true, force: true });
});

function output(tool: string, ...args: readonly string[]): { readonly text: string; readonly status: number | null } {
  const run = spawnSync(process.execPath, [path.join(ROOT, 'node_modules', tool), ...args], {
    cwd: place,
    encoding: 'utf8',
  });
  return { text: run.stdout + run.stderr, status: run.status };
}

describe('oxlint keeps the core pure', () => {
  test.each([
    ['Date', 'shared/uses-clock.ts', "Unexpected use of 'Date'"],
    ['Math.random', 'shared/uses-chance.ts', "'Math.random' is restricted"],
    ['timers', 'shared/uses-timer.ts', "Unexpected use of 'setTimeout'"],
    ['the page', 'shared/uses-page.ts', "Unexpected use of 'document'"],
    ['console', 'shared/uses-timer.ts', "Unexpected use of 'console'"],
    ['node modules', 'shared/uses-node.ts', 'also runs in a browser'],
  ])('rejects the use of %s in shared/', (_, file, complaint) => {
    expect(about(file)).toContain(complaint);
  });
});

describe('oxlint reports APIs that older browsers lack', () => {
  test.each([
    ['methods that they lack', 'client/too-new.ts', 'Older browsers lack it'],
    ['globals that they lack', 'client/too-new-global.ts', 'Older browsers lack it'],
  ])('%s', (_, file, complaint) => {
    expect(about(file)).toContain(complaint);
  });
});

test('oxlint keeps pages from reading a verdict’s violations', () => {
  expect(about('client/undiagnosed.ts')).toContain('Read the diagnosis');
});

test('eslint rejects Node imports, and links without the base path, in Svelte components', () => {
  const { text } = output('eslint/bin/eslint.js', 'client/UsesNode.svelte', 'client/BareLinks.svelte');
  expect(text).toContain('also runs in a browser');
  expect([...text.matchAll(/(\d+):\d+.*under a path/g)].map(([, line]) => Number(line))).toEqual([1, 2, 3, 4]);
});

test('both linters reject packed statements, and allow a swap', () => {
  const kinds = ['Declare each variable', 'Assign each variable', 'contents of this literal', 'and then return'];
  const { text } = output('eslint/bin/eslint.js', 'client/Packed.svelte');
  for (const complaint of [about('server/packed.ts'), text]) {
    expect(kinds.map((kind) => complaint.split(kind).length - 1)).toEqual([1, 1, 2, 1]);
  }
});

describe('oxlint applies type-aware rules', () => {
  test.each(['switch-exhaustiveness-check', 'no-floating-promises', 'no-explicit-any'])('%s', (rule) => {
    expect(about('server/careless.ts')).toContain(`typescript(${rule})`);
  });
});

test('tsc rejects DOM globals and Node modules in shared/', () => {
  const { text, status } = output('@typescript/native/bin/tsc', '-p', 'shared');
  expect(status).not.toBe(0);
  expect(text).toMatch(/uses-page\.ts.*Cannot find name 'document'/);
  expect(text).toMatch(/uses-node\.ts.*'node:fs'/);
});

test('svelte-check reports a type error in a component', () => {
  const { text, status } = output(
    'svelte-check/bin/svelte-check',
    '--tsconfig',
    'client/tsconfig.json',
    '--output',
    'machine',
  );
  expect(status).not.toBe(0);
  expect(text).toMatch(/ERROR .*Careless\.svelte.*not assignable to type 'number'/);
});
