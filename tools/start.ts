/**
 * npm start: builds if the build is stale, then starts the server.
 *
 * npm sends signals only to its shell. So package.json uses `exec` to replace the shell with Node. Windows has no
 * `exec` and runs the command after `||`.
 */
import { pathToFileURL } from 'node:url';
import { BUILT_SERVER, buildIfStale } from './build.ts';
import { unregister } from './typescript-loader.mjs';

process.env['NODE_ENV'] ??= 'production';
await buildIfStale();
// The built server is plain JavaScript. The loader would only make its start slow.
await unregister();
await import(pathToFileURL(BUILT_SERVER).href);
