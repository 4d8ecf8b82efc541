import { restoreBackupCommand } from '../server/commands/backup.ts';
import { runAsScript } from './npm-script.ts';

await runAsScript('restore', restoreBackupCommand);
