import { gradeCommand } from '../server/commands/grade.ts';
import { runAsScript } from './npm-script.ts';

await runAsScript('grade', gradeCommand);
