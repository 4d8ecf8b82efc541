import { grade } from '../server/commands/grade.ts';
import { runAsScript } from './npm-script.ts';

await runAsScript('grade', grade);
