import { decodeJsonFile } from '#shared/files/file-kind.ts';
import { sizeFault, type FileKind, type FileText } from '#shared/files/text-file.ts';

/** The text of a chosen JSON file, or pasted text under the same size limit. Rejects if the browser can't read the file. */
export async function readText(content: Blob | string, kind: FileKind): Promise<FileText> {
  const flaw = sizeFault(kind, typeof content === 'string' ? content.length : content.size);
  if (flaw !== null) return { ok: false, flaw };
  if (typeof content === 'string') return { ok: true, text: content.replace(/^\uFEFF/, '') };
  return decodeJsonFile(new Uint8Array(await content.arrayBuffer()));
}
