import { starterCommand } from '../server/commands/starter.ts';
import { runAsScript } from './npm-script.ts';

await runAsScript('starter', starterCommand);
