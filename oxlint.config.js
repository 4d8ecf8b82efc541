import { defineConfig } from 'oxlint';
import { FENCES, RULES } from './tools/lint/rules.js';

/** Oxlint has these as one with the rules of ESLint that they extend. */
const ONE = ['no-array-constructor', 'no-unused-expressions', 'no-unused-vars'];
/** @param {import('eslint').Linter.RulesRecord} rules */
const named = (rules) =>
  Object.fromEntries(
    Object.entries(rules)
      // Octal numbers are refused in modules anyway, and so that rule is not there.
      .filter(([name, rule]) => rule !== 'off' && name !== 'no-octal' && !ONE.includes(name))
      .map(([name, rule]) => {
        const own = name.replace('@typescript-eslint/', '');
        return [ONE.includes(own) || own === name ? own : `typescript/${own}`, rule];
      }),
  );

/** Tests need no type annotations, so they may use values of type `any`. */
const UNTYPED = /** @type {const} */ ({
  'typescript/no-unsafe-argument': 'off',
  'typescript/no-unsafe-assignment': 'off',
  'typescript/no-unsafe-call': 'off',
  'typescript/no-unsafe-member-access': 'off',
  'typescript/no-unsafe-return': 'off',
});

const UNWATCHED = {
  name: '@playwright/test',
  importNames: ['test', 'default'],
  message: 'Import test from fixtures.ts, which watches every page for errors.',
};

export default defineConfig({
  plugins: ['eslint', 'typescript'],
  jsPlugins: ['./tools/lint/plain-statements.js'],
  categories: { correctness: 'off' },
  options: { typeAware: true, reportUnusedDisableDirectives: 'error' },
  // What is in public/ and site/ goes to the browser as it is, and the starters to students: plain scripts that no build and no type check sees.
  ignorePatterns: [
    'client/public/',
    'client/platform/site/',
    'examples/starters/',
    'client/platform/i18n/generated/',
    'dist/',
    'test/tools/bad/',
    'test-results/',
    'playwright-report/',
    'coverage/',
    '**/*.svelte',
    '**/*.svelte.ts',
  ],
  rules: named(RULES),
  overrides: [
    ...FENCES.map(({ files, rules }) => ({ files, rules: named(rules) })),
    // No compiler reads the tests, and the slow ones rarely run, so the linter looks for missing imports.
    {
      files: ['test/**'],
      env: { builtin: true, node: true, browser: true },
      rules: { ...UNTYPED, 'no-undef': 'error' },
    },
    {
      files: ['test/e2e/*.spec.ts'],
      // That one drives its browsers by WebDriver, and watches them itself.
      excludeFiles: ['test/e2e/other-browsers.spec.ts'],
      rules: { 'no-restricted-imports': ['error', { paths: [UNWATCHED] }] },
    },
  ],
});
