/**
 * node tools/run.mjs SCRIPT.ts [ARGUMENT…]
 *
 * Installs missing or stale packages, then runs a TypeScript file in this same process. So the script sets the exit
 * code, and node's flags apply to it.
 */
import module from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { nodeVersionError } from '../server/system/node-version.mjs';
import { install } from './install.mjs';

const trouble = nodeVersionError(process.versions.node);
if (trouble !== null) {
  console.error(trouble);
  process.exit(1);
}

if (!process.features.typescript) {
  console.error(
    'This Node cannot run TypeScript: it was built without type stripping, or NODE_OPTIONS turns that off.' +
      ' Install Node from https://nodejs.org, or remove that option.',
  );
  process.exit(1);
}

const [, , script, ...rest] = process.argv;
if (script === undefined) {
  console.error('Which script? Try: npm start, npm test, npm run verify');
  process.exit(2);
}

// npm passes SIGTERM only to the shell that it has started, and Debian's `sh` then exits without passing it on.
// A process that npm didn't start may well outlive its parent, as with nohup.
if (process.env['npm_lifecycle_script']?.includes('tools/run.mjs')) stopWithParent();

await install();
// Node then strips each file's types only once.
module.enableCompileCache();

const file = path.resolve(script);
// npm, Yarn and Bun drop the `--` in `npm start -- --port 8080`, but pnpm passes it on.
process.argv = [process.execPath, file, ...(rest[0] === '--' ? rest.slice(1) : rest)];
await import(pathToFileURL(file).href);

function stopWithParent() {
  const parent = process.ppid;
  const timer = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(timer);
    process.kill(process.pid, 'SIGTERM');
  }, 200).unref();
}
