/** What both linters hold: ESLint reads components, Oxlint everything else, in a twentieth of the time. */
import { existsSync, readdirSync } from 'node:fs';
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
  ...['Date', 'performance', 'Intl', 'crypto', 'console', 'fetch', 'WebSocket', 'XMLHttpRequest'],
  ...['setTimeout', 'setInterval', 'setImmediate', 'clearTimeout', 'clearInterval', 'clearImmediate'],
  ...['queueMicrotask', 'requestAnimationFrame', 'requestIdleCallback'],
  ...['process', 'Buffer', 'require', 'module', '__dirname', '__filename', 'global'],
  ...['globalThis', 'window', 'self', 'document', 'navigator', 'location', 'localStorage', 'sessionStorage'],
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
    ...[
      'showPopover',
      'hidePopover',
      'togglePopover',
      'showPicker',
      'requestSubmit',
      'requestClose',
      'checkVisibility',
    ],
    ...['startViewTransition', 'computedStyleMap', 'adoptedStyleSheets', 'moveBefore', 'setHTMLUnsafe', 'roundRect'],
    ...['canParse', 'userActivation', 'requestIdleCallback', 'Segmenter', 'registerProperty'],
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

const TESTS = { regex: '(^|/)test/', message: 'Nothing imports test/.' };
const NODE = {
  regex: `^(node:.*|${builtinModules.filter((name) => !name.startsWith('_')).join('|')})(/|$)`,
  message: 'Not here: this code also runs in a browser.',
};
const PAGES = {
  regex: '^\\.\\.?/(.*/)?pages/',
  message: 'Pages compose the parts. Only main.ts and App.svelte import them.',
};

/**
 * A layer names what it must not see.
 * @param {readonly string[]} folders
 */
const never = (folders, where = '') => ({
  regex: `^(\\.\\.?/)+(${folders.join('|')})/`,
  message: `Against the direction of imports${where}: ARCHITECTURE.md has it.`,
});

/** A protocol is a folder of shared/ with an index.ts, and its namesake in client/. */
const PROTOCOLS = readdirSync(new URL('shared', import.meta.url)).filter((name) =>
  existsSync(new URL(`shared/${name}/index.ts`, import.meta.url)),
);

/** @param {readonly string[]} protocols */
const noProtocol = (protocols = PROTOCOLS) => ({
  regex: `^(\\.\\.?/)+((shared|client)/)?(${protocols.join('|')})/`,
  message: 'Only an entry point reaches a protocol, through a registry. Elsewhere, take it as an argument.',
});

/** The only files outside Paxos's folders that may import it, besides the registries. ARCHITECTURE.md says why. */
const KNOW_PAXOS = {
  server: ['server/commands/check.ts', 'server/commands/grade.ts', 'server/programs/**'],
  client: ['client/pages/pages.ts', 'client/pages/CoursePage.svelte', 'client/pages/GlossaryPage.svelte'],
};

/**
 * @param {...{ regex: string, message: string }} patterns
 * @returns {Rules}
 */
const fence = (...patterns) => ({ 'no-restricted-imports': ['error', { patterns: [TESTS, ...patterns] }] });

/** The folders of the client, from what is on the disk: a new one is outside of all floors. */
const CLIENT = readdirSync(new URL('client', import.meta.url), { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name);

/**
 * Low folders of the client, and what each of them may see of the others.
 * @type {Record<string, readonly string[]>}
 */
const CLIENT_FLOORS = {
  browser: [],
  i18n: ['browser'],
  net: ['browser'],
  words: ['browser', 'i18n', 'net'],
  parts: ['browser', 'i18n', 'net', 'words'],
};

/**
 * Folders of shared/, and what each of them may see of the others.
 * @type {Record<string, readonly string[]>}
 */
const SHARED_LAYERS = {
  files: [],
  game: ['files'],
  judge: ['files', 'game'],
  diagram: ['game'],
  questions: ['game'],
  puzzles: ['game'],
  room: ['game'],
  replay: ['game', 'judge', 'diagram'],
  course: ['game', 'puzzles'],
  lessons: ['game', 'questions', 'judge', 'room', 'course'],
  class: ['files', 'game', 'questions', 'puzzles', 'judge', 'room', 'course', 'lessons'],
  wire: ['game', 'questions', 'puzzles', 'judge', 'room', 'lessons', 'class'],
  simulation: ['game', 'room', 'questions', 'puzzles', 'class', 'wire'],
  host: ['files', 'game', 'questions', 'puzzles', 'judge', 'replay', 'room', 'lessons', 'class', 'wire'],
};

const OUTSIDE = ['server', 'client', 'tools', 'bench'];
const NOT_FOR_CLIENT = never(['server', 'tools', 'bench']);

/**
 * @param {readonly string[]} all
 * @param {string} folder
 * @param {readonly string[]} below
 */
const others = (all, folder, below) => all.filter((other) => other !== folder && !below.includes(other));

/**
 * Who may import what. test/tools proves that each fence bites.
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
      'no-restricted-properties': ['error', ...TOO_NEW],
      'no-restricted-globals': ['error', ...TOO_NEW_GLOBALS],
    },
  },
  ...Object.entries(SHARED_LAYERS).map(([folder, below]) => ({
    files: [`shared/${folder}/**`],
    rules: fence(NODE, noProtocol(), never([...others(Object.keys(SHARED_LAYERS), folder, below), ...OUTSIDE])),
  })),
  { files: ['server/**'], rules: fence(noProtocol(), never(['client', 'tools', 'bench'])) },
  {
    files: KNOW_PAXOS.server,
    rules: fence(noProtocol(others(PROTOCOLS, 'paxos', [])), never(['client', 'tools', 'bench'])),
  },
  { files: ['client/**'], rules: fence(NODE, PAGES, noProtocol(), NOT_FOR_CLIENT) },
  {
    files: ['client/main.ts', 'client/App.svelte', 'client/pages/**'],
    rules: fence(NODE, noProtocol(), NOT_FOR_CLIENT),
  },
  ...Object.entries(CLIENT_FLOORS).map(([folder, below]) => ({
    files: [`client/${folder}/**`],
    rules: fence(NODE, noProtocol(), never(others(CLIENT, folder, below), ' in the client'), NOT_FOR_CLIENT),
  })),
  { files: KNOW_PAXOS.client, rules: fence(NODE, noProtocol(others(PROTOCOLS, 'paxos', [])), NOT_FOR_CLIENT) },
  {
    files: [
      'client/protocols/registry.ts',
      'client/platform/net/solo/alone-host.worker.ts',
      'client/replay/judge/judge.worker.ts',
    ],
    rules: fence(NODE, PAGES, NOT_FOR_CLIENT),
  },
  ...PROTOCOLS.flatMap((protocol) => {
    const rivals = noProtocol(others(PROTOCOLS, protocol, []));
    return [
      { files: [`shared/${protocol}/**`], rules: fence(NODE, rivals, never(['host', ...OUTSIDE])) },
      { files: [`client/${protocol}/**`], rules: fence(NODE, PAGES, rivals, NOT_FOR_CLIENT) },
    ];
  }),
  // The past may know the protocols. test/tools/compat-edges.test.ts lists who may import it.
  { files: ['shared/compat/**'], rules: fence(NODE, never(OUTSIDE)) },
  { files: ['client/compat/**'], rules: fence(NODE, PAGES, NOT_FOR_CLIENT) },
  { files: ['tools/**', 'bench/**'], rules: fence() },
];
