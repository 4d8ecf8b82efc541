/** A program's setup: the command, scripts and build files that start it. */
import { hash } from 'node:crypto';
import path from 'node:path';
import { commandTokens, isManifest, shellLineOf } from './command-words.ts';
import { callsIn, isWorkingInterpreter } from './diagnose.ts';
import type { LaunchSpec } from './find-program.ts';
import { readSourceText, type WorkingCopy } from './working-copy.ts';

/** A digest that is equal for programs that are started alike. Null if the command is just a working interpreter and a file. */
export function setupOf(copy: WorkingCopy, { command }: LaunchSpec, wrapper: readonly string[]): string | null {
  const line = shellLineOf(command);
  const [interpreter = '', ...operands] = line === undefined ? command : commandTokens([line]);
  if (operands.length === 1 && isWorkingInterpreter(interpreter, wrapper)) return null;
  const recipes = copy.levels.flat().flatMap((file) => {
    const source = readSourceText(path.join(copy.root, file));
    return isManifest(file) ? source : (callsIn(file, source) ?? []);
  });
  return hash('sha256', JSON.stringify([command, recipes.sort()]));
}
