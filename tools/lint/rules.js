/** What both linters hold: ESLint reads components, Oxlint everything else, in a twentieth of the time. */
import { builtinModules } from 'node:module';
import js from '@eslint/js';
import ts from 'typescript-eslint';

/** @typedef {import('eslint').Linter.RulesRecord} Rules */

/** @type {Rules} */
export const RULES = {
  ...js.configs.recommended.rules,
  ...Object.fromEntries(ts.configs.recommendedTypeChecked.flatMap(({ rules = {} }) => Object.entries(rules))),
  eqeqeq: 'error',
  'no-console': 'off',
  'prefer-const': 'error',
  'plain/statements': 'error',
  '@typescript-eslint/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
  '@typescript-eslint/no-floating-promises': 'error',
  '@typescript-eslint/no-explicit-any': 'error',
  '@typescript-eslint/no-non-null-assertion': 'error',
  '@typescript-eslint/no-unnecessary-condition': 'error',
  '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_' }],
  '@typescript-eslint/restrict-template-expressions': ['error', { allowNumber: true, allowBoolean: true }],
};

/** Whatever depends on the moment, the machine or the page. The core gets time and chance as arguments. */
const IMPURE = [
  'Date',
  'performance',
  'Intl',
  'crypto',
  'console',
  'fetch',
  'WebSocket',
  'XMLHttpRequest',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'clearTimeout',
  'clearInterval',
  'clearImmediate',
  'queueMicrotask',
  'requestAnimationFrame',
  'requestIdleCallback',
  'process',
  'Buffer',
  'require',
  'module',
  '__dirname',
  '__filename',
  'global',
  'globalThis',
  'window',
  'self',
  'document',
  'navigator',
  'location',
  'localStorage',
  'sessionStorage',
].map((name) => ({ name, message: 'The core is pure: take it as an argument.' }));

const IMPURE_PROPERTIES = [
  { object: 'Math', property: 'random', message: 'The core is pure: take the random source as an argument.' },
  { property: 'localeCompare', message: "Its order depends on the machine's language: compare with < and >." },
  { property: 'toLocaleString', message: "Its text depends on the machine's language." },
];

/**
 * What the oldest supported browsers lack. The compiler keeps the language at ES2023, but its DOM types are the newest,
 * so those APIs are listed here.
 */
const TOO_NEW = [
  ...[
    'showPopover',
    'hidePopover',
    'togglePopover',
    'showPicker',
    'requestSubmit',
    'requestClose',
    'checkVisibility',
    'startViewTransition',
    'computedStyleMap',
    'adoptedStyleSheets',
    'moveBefore',
    'setHTMLUnsafe',
    'roundRect',
    'canParse',
    'userActivation',
    'requestIdleCallback',
    'Segmenter',
    'registerProperty',
  ].map((property) => ({ property })),
  ...['URL.parse', 'AbortSignal.any', 'AbortSignal.timeout', 'Response.json'].map((name) => {
    const [object, property] = name.split('.');
    return { object, property };
  }),
].map((api) => ({ ...api, message: 'Older browsers lack it: see client/platform/browser/older-browsers.ts.' }));

const TOO_NEW_GLOBALS = [
  'requestIdleCallback',
  'scheduler',
  'CompressionStream',
  'DecompressionStream',
  'CloseWatcher',
].map((name) => ({ name, message: 'Older browsers lack it: see client/platform/browser/older-browsers.ts.' }));

const NODE = {
  regex: `^(node:.*|${builtinModules.filter((name) => !name.startsWith('_')).join('|')})(/|$)`,
  message: 'Not here: this code also runs in a browser.',
};

/** A page that read the verdict's own lists would decide for itself what a mistake is, or who is to blame. */
const UNDIAGNOSED = ['violations', 'blame'].map((property) => ({
  property,
  message: 'Read the diagnosis in the game’s account instead.',
}));

/**
 * What the core and the page may use of their platform. layers.js says what they may import of each other.
 * @type {{ files: string[], rules: Rules }[]}
 */
export const FENCES = [
  {
    files: ['shared/**'],
    rules: {
      'no-restricted-globals': ['error', ...IMPURE],
      'no-restricted-properties': ['error', ...IMPURE_PROPERTIES],
    },
  },
  {
    files: ['client/**'],
    rules: {
      'no-restricted-properties': ['error', ...TOO_NEW, ...UNDIAGNOSED],
      'no-restricted-globals': ['error', ...TOO_NEW_GLOBALS],
    },
  },
  { files: ['shared/**', 'client/**'], rules: { 'no-restricted-imports': ['error', { patterns: [NODE] }] } },
];
