import { judgeCommand } from '../server/commands/judge.ts';
import { runAsScript } from './npm-script.ts';

await runAsScript('judge', judgeCommand);
