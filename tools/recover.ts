import { recover } from '../server/commands/recover.ts';
import { runAsScript } from './npm-script.ts';

await runAsScript('recover', recover);
