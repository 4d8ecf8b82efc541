/** npm run backup -- FILE: writes all games to one file, even while the server runs. DATA names their folder. */
import { backUp } from '../server/store/backup.ts';
import { argumentsOf, end } from './backup-arguments.ts';

const { folder, file } = argumentsOf('backup');
const fault = await backUp(folder, file);
if (fault !== null) end(1, fault);
console.log(`All games are in ${file}. It holds names, too: keep it as safe as the server.`);
