import { siteCommand } from '../server/commands/site.ts';
import { buildIfStale } from './build.ts';
import { runAsScript } from './npm-script.ts';

await buildIfStale();
await runAsScript('site', siteCommand);
