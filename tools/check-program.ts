import { checkCommand } from '../server/commands/check.ts';
import { runAsScript } from './npm-script.ts';

await runAsScript('check-program', checkCommand);
