export const FILE_TYPES = {
  csv: 'text/csv;charset=utf-8',
  record: 'application/jsonl',
  zip: 'application/zip',
} as const;

/** Makes a file name safe. A record supplies its own name, which may contain any characters. */
export function safeName(name: string): string {
  return name.replaceAll(/[^\p{L}\p{N}._-]+/gu, '_').slice(-80);
}

/** A file name that ends in the user's own date, so that one week's export isn't taken for another's. */
export function datedName(stem: string, extension: string): string {
  const day = new Date();
  const date = [day.getFullYear(), day.getMonth() + 1, day.getDate()].map((part) => String(part).padStart(2, '0'));
  return `${stem}-${date.join('-')}.${extension}`;
}

/** Keeps the object URL valid this long, because a busy browser may read the content late. */
const READ_MS = 60_000;

export function saveFile(name: string, content: BlobPart, type: string): void {
  const url = URL.createObjectURL(new Blob([content], { type }));
  const link = document.createElement('a');
  link.href = url;
  link.download = safeName(name);
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), READ_MS);
}

export function saveText(name: string, text: string): void {
  saveFile(name, `${text}\n`, 'application/json');
}
