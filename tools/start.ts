/**
 * npm start: builds what is stale, then serves.
 *
 * npm sends signals to its shell alone. So in package.json the shell gives its place to Node, with `exec`. Windows has no
 * `exec`, and runs what stands behind `||`.
 */
import { pathToFileURL } from 'node:url';
import { BUILT_SERVER, buildIfStale } from './build.ts';
import { unregister } from './typescript-loader.mjs';

process.env['NODE_ENV'] ??= 'production';
await buildIfStale();
// The built server is plain JavaScript. The loader would only make its start slow.
await unregister();
await import(pathToFileURL(BUILT_SERVER).href);
