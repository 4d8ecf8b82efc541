import { recoverCommand } from '../server/commands/recover.ts';
import { runAsScript } from './npm-script.ts';

await runAsScript('recover', recoverCommand);
