import { passwordCommand } from '../server/commands/password.ts';
import { runAsScript } from './npm-script.ts';

await runAsScript('password', passwordCommand);
