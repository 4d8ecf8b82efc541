import { playCommand } from '../server/commands/play.ts';
import { runAsScript } from './npm-script.ts';

await runAsScript('play', playCommand);
