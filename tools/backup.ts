import { backupCommand } from '../server/commands/backup.ts';
import { runAsScript } from './npm-script.ts';

await runAsScript('backup', backupCommand);
