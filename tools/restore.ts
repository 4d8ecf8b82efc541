import { restoreCommand } from '../server/commands/backup.ts';
import { runAsScript } from './npm-script.ts';

await runAsScript('restore', restoreCommand);
