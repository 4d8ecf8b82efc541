/** npm start: builds if the build is stale, then runs `three-armies serve` with a clone's data folder. */
import { pathToFileURL } from 'node:url';
import { buildIfStale, BUILT_SERVER } from './build.ts';
import { runAsScript } from './npm-script.ts';
import { serveCommand } from '#server/commands/serve.ts';

const command = serveCommand(async () => {
  await buildIfStale();
  await import(pathToFileURL(BUILT_SERVER).href);
});

// npm takes any option before `--` for one of its own, and PowerShell drops the first `--`.
const taken = Object.keys(command.options).filter(
  (name) => name !== 'version' && process.env[`npm_config_${name.replace('-', '_')}`] !== undefined,
);
if (taken.length > 0) {
  console.error(`npm has kept --${taken[0]} for itself. Put -- before the options, as in: npm start -- --port 3001`);
  console.error("In PowerShell, put it in quotes: npm start '--' --port 3001");
  process.exitCode = 2;
} else await runAsScript('start', command, process.argv.slice(2));
