import { restore } from '../server/commands/backup.ts';
import { runAsScript } from './npm-script.ts';

await runAsScript('restore', restore);
