/** The files in which `check` saves a failed game, and from which --replay plays it again. */
import { hash } from 'node:crypto';
import { mkdtempSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { decodeFile, sizeFault } from '#shared/files/text-file.ts';
import type { Role, SavedGame } from '#shared/learning/lab/role.ts';
import { UsageError } from './command.ts';

/** The name depends on the content, so parallel runs in one folder don't overwrite each other's records. */
export function writeSavedGame(record: string, name: string, cwd: string): string {
  const file = `${name}-${hash('sha256', record).slice(0, 6)}.jsonl`;
  const writeIn = (folder: string): string => {
    writeFileSync(path.join(folder, file), record);
    return path.join(folder, file);
  };
  try {
    return writeIn(cwd);
  } catch {
    // Autograders often mount a submission read-only.
    return writeIn(mkdtempSync(path.join(tmpdir(), 'three-armies-')));
  }
}

/** `roles`: all the roles for which the file may have been saved. */
export function readSavedGame(file: string, role: Role, roles: readonly Role[]): SavedGame {
  const refusal = (cause: string): UsageError => new UsageError(`Cannot replay ${file}: ${cause}`);
  let text: string;
  try {
    text = textOf(file);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    throw refusal(code === 'ENOENT' ? 'there is no such file.' : message);
  }
  const saved = role.load(text);
  if (saved !== null) return saved;
  const owner = roles.find((other) => other.load(text) !== null);
  if (owner !== undefined) throw refusal(`it was saved by "check ${owner.name}", not by "check ${role.name}".`);
  throw refusal(
    'it is damaged, or is not a failed game that this version of the checker has saved. Run the check without --replay to save a new one.',
  );
}

/** Empty if the file isn't text. */
function textOf(file: string): string {
  const stats = statSync(file);
  if (!stats.isFile()) throw new Error('it is not a file. Name the .jsonl file that a failed check has saved.');
  if (sizeFault('record', stats.size) !== null) throw new Error('it is too large to be a saved game.');
  const decoded = decodeFile(readFileSync(file));
  return decoded.ok ? decoded.text : '';
}
