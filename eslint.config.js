/** Components alone: Oxlint, which reads all the rest, does not know the types in them. */
import { defineConfig } from 'eslint/config';
import globals from 'globals';
import ts from 'typescript-eslint';
import svelteConfig from './client/svelte.config.js';
import { FENCES, RULES } from './tools/lint/rules.js';
import plain from './tools/lint/plain-statements.js';

// Makes the parser treat components as TypeScript from the start. Otherwise it rebuilds its program for each one.
process.env['SVELTE_ESLINT_PARSER_EXPERIMENTAL_TS_SYS_HOOK'] = '1';
const { default: svelte } = await import('eslint-plugin-svelte');

const COMPONENTS = ['**/*.svelte', '**/*.svelte.ts'];

/** An `href` is a fragment, a full URL or a call of `withBase`. Anything else would break on a server under a path. */
const BARE_HREF = {
  selector: `:matches(SvelteAttribute, SvelteShorthandAttribute)[key.name='href']:not(${[
    '[value.0.value=/^(#|https:)/]',
    "[value.0.expression.callee.name='withBase']",
    // SVG's <use> points at a symbol in the page.
    "[parent.parent.name.name='use']",
  ].join()})`,
  message: "The server may stand under a path: write href={withBase('/lessons')}.",
};

export default defineConfig(
  { ignores: ['**/*.js', '**/*.mjs', '**/*.ts', '!**/*.svelte.ts', 'dist/', 'test/tools/bad/', 'test-results/'] },
  ...svelte.configs.recommended,
  {
    files: COMPONENTS,
    plugins: { '@typescript-eslint': ts.plugin, plain },
    languageOptions: {
      globals: globals.browser,
      parserOptions: {
        parser: ts.parser,
        svelteConfig,
        projectService: true,
        tsconfigRootDir: import.meta.dirname,
        extraFileExtensions: ['.svelte'],
      },
    },
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    // Props are taken with let in Svelte, though they are never assigned.
    rules: {
      ...RULES,
      'prefer-const': 'off',
      'svelte/prefer-const': 'error',
      'no-restricted-syntax': ['error', BARE_HREF],
    },
  },
  ...FENCES,
);
