import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Role } from '#shared/learning/lab/role.ts';
import { missingProgramFile, withSlashes } from './command-words.ts';
import { findProgram, fileListWords, notFound, plainPath, type LaunchSpec } from './find-program.ts';
import { filesByDepth, makeWorkingCopy } from './working-copy.ts';

/** The folder may be a student's home, so the search for advice stays shallow. */
const DEPTH = 3;

/** Looks for the program as `grade` does, in a copy that lasts as long as this process. The note is for the student. */
export async function relocateProgram(
  role: Role,
  command: readonly string[],
  cwd: string,
): Promise<{ launch?: LaunchSpec; note: string }> {
  const wanted = missingProgramFile(command, cwd) ?? role.name;
  const absence = `There is no ${wanted} at the top of the submission`;
  try {
    const scratch = mkdtempSync(path.join(tmpdir(), 'three-armies-check-'));
    process.on('exit', () => rmSync(scratch, { recursive: true, force: true }));
    if (!path.relative(cwd, scratch).startsWith('..')) throw new Error('this folder holds the temporary one.');
    const parts = [{ entry: { name: '', location: Buffer.from(cwd), isFolder: true }, path: '' }];
    const root = path.join(scratch, 'submission');
    const stop = new AbortController().signal;
    const copy = await makeWorkingCopy(parts, root, command.join(' '), stop);
    const found = findProgram(copy, role, command.map(withSlashes));
    if ('file' in found)
      return { launch: found, note: `${absence}, so the check uses ${copy.names.downloaded(found.file)}.` };
    const { reason } = 'status' in found ? found : notFound(copy, role, wanted);
    // The first sentence says what was found, and the rest is advice for an instructor.
    return {
      note: `${absence}. ${reason.replace(/\. [A-Z].*/, '.')} Submit one ${wanted}, outside any folder or archive.`,
    };
  } catch (error) {
    return { note: `${absence}, and the search for it failed: ${(error as Error).message}` };
  }
}

export function nearbyFilesAdvice(command: readonly string[], cwd: string): string | undefined {
  const wanted = missingProgramFile(command, cwd) ?? '';
  const nameOf = (file: string): string => path.basename(plainPath(file.replaceAll('\\', path.sep)));
  try {
    const files = filesByDepth(cwd, DEPTH).flat();
    const near = files.filter((file) => nameOf(file) === nameOf(wanted));
    return near.length === 0 ? undefined : `There is no ${wanted} in this folder. Did you mean ${fileListWords(near)}?`;
  } catch {
    // A folder can't be read.
    return undefined;
  }
}
