/** npm run restore -- FILE: replaces the current games with those of a backup. DATA names their folder. */
import { restore } from '../server/store/backup.ts';
import { argumentsOf, end } from './backup-arguments.ts';

const { folder, file } = argumentsOf('restore');
const restored = restore(folder, file);
if (typeof restored === 'string') end(1, restored);
console.log(`The games of ${file} are back.`);
if (restored.before !== null) {
  console.log(`Those from before are in ${restored.before}. Delete it once you do not need it.`);
}
