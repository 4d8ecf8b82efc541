/** npm's `prepare` script. It builds the package, unless the user has asked to install a clone without the build tools. */
import { realpathSync } from 'node:fs';
import path from 'node:path';
import { hasAllPackages } from './install.mjs';

const {
  NODE_ENV,
  // Set by install.mjs. The script that called it builds afterwards if it needs to, as a stage of its own.
  THREE_ARMIES_INSTALLING,
  npm_command: command = '',
  npm_config_global: global,
  npm_config_local_prefix: project,
} = process.env;
// npm sets NODE_ENV for its scripts whenever it omits the development packages.
const omitsDev = NODE_ENV === 'production' && !hasAllPackages();
// Packing, or installing this folder into another project or globally, needs the build in any case.
const isOwnInstall =
  ['ci', 'install', 'update'].includes(command) &&
  global !== 'true' &&
  project !== undefined &&
  realpathSync(project) === path.dirname(import.meta.dirname);

if (omitsDev && isOwnInstall) {
  console.error(
    'Three Armies was not built, because the build needs the development packages that you omitted. `npm start` and' +
      ' `npm run build` install them. To run without them, install the package that `npm pack` makes.',
  );
} else if (THREE_ARMIES_INSTALLING === undefined) {
  process.argv[2] = path.join(import.meta.dirname, 'build.ts');
  await import('./run.mjs');
}
