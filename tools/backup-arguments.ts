/** Reads the arguments of `npm run backup` and `npm run restore`: one file, and the games' folder from DATA. */
import path from 'node:path';
import { configFrom } from '../server/config.ts';
import { ROOT } from './command.ts';

/** PostgreSQL has better tools of its own. */
const OF_DATABASE = {
  backup: 'The games are in PostgreSQL. Back them up with: pg_dump --format=custom --file=FILE "$DATABASE_URL"',
  restore:
    'The games are in PostgreSQL. Put them back with: pg_restore --clean --if-exists --dbname="$DATABASE_URL" FILE',
};

/** Exits with a message if the arguments are missing or invalid. */
export function argumentsOf(name: 'backup' | 'restore'): { readonly folder: string; readonly file: string } {
  const [file, ...more] = process.argv.slice(2);
  if (file === undefined || more.length > 0 || file.startsWith('-')) end(2, `usage: npm run ${name} -- FILE`);
  try {
    const { data: folder, database } = configFrom(process.env, ROOT);
    if (database !== null) end(1, OF_DATABASE[name]);
    // npm runs scripts in the package's folder. The file's path is relative to the user's working directory.
    return { folder, file: path.resolve(process.env['INIT_CWD'] ?? '.', file) };
  } catch (error) {
    return end(1, (error as Error).message);
  }
}

export function end(code: number, sentence: string): never {
  console.error(sentence);
  process.exit(code);
}
