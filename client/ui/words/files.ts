import type { FileFault } from '../../../shared/files/text-file.ts';
import { m } from '../../platform/i18n/generated/messages.js';

/** Why a file was refused. Null: the browser could not read it. */
export function fileFaultWords(fault: FileFault | null): string {
  if (fault === null) return m.file_unread();
  return fault.code === 'not-utf8' ? m.file_not_utf8({ line: fault.line }) : m.file_too_large(fault.params);
}
