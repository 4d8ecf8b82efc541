/**
 * node tools/run.mjs SCRIPT.ts [ARGUMENT…]
 *
 * Runs a TypeScript file in this very process, so that its exit code and the flags given to node are its own, after
 * installing the packages where they are missing or stale.
 */
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { nodeTrouble } from '../server/system/node-version.mjs';
import { install } from './install.mjs';

const trouble = nodeTrouble(process.versions.node);
if (trouble !== null) {
  console.error(trouble);
  process.exit(1);
}

const [, , script, ...rest] = process.argv;
if (script === undefined) {
  console.error('Which script? Try: npm start, npm test, npm run verify');
  process.exit(2);
}

install();
await import('./typescript-loader.mjs');

const file = path.resolve(script);
process.argv = [process.execPath, file, ...rest];
await import(pathToFileURL(file).href);
