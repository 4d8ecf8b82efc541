import type { FileFault } from '#shared/files/text-file.ts';
import { m } from '#messages';

/** Why a file was refused. Null: the browser could not read it. `unknownWords` says which kind of file was expected. */
export function fileFaultWords(fault: FileFault | null, unknownWords: () => string): string {
  if (fault === null) return m.file_unread();
  if (fault.code === 'unknown-file') return unknownWords();
  if (fault.code === 'other-file') return m.flaw_other_file(fault.params);
  return fault.code === 'not-utf8' ? m.file_not_utf8({ line: fault.line }) : m.file_too_large(fault.params);
}
