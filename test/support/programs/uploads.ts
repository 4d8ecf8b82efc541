/** Folders and zip files as students and LMSs make them. */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { zipSync } from 'fflate';
import { openDownload } from '#server/programs/grading/download.ts';
import { makeWorkingCopy } from '#server/programs/grading/working-copy.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { paxosLab } from '#shared/protocols/paxos/programs/lab.ts';

export const NEVER = new AbortController().signal;

/** A name that ends in a slash is an empty folder. No file is executable, as after unpacking a zip. */
export function folderWith(files) {
  const folder = temporaryFolder();
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(path.join(folder, name.replace(/[^/]*$/, '')), { recursive: true });
    if (!name.endsWith('/')) writeFileSync(path.join(folder, name), content);
  }
  return folder;
}

/** Nothing is compressed, so a test can patch the bytes. `{ link }` stands for a symbolic link. */
export function zipOf(files) {
  const entryOf = (content) =>
    typeof content.link === 'string'
      ? [Buffer.from(content.link), { os: 3, attrs: 0o120777 << 16 }]
      : Buffer.from(content);
  const entries = Object.entries(files).map(([name, content]) => [name, entryOf(content)]);
  return Buffer.from(zipSync(Object.fromEntries(entries), { level: 0 }));
}

export const open = (download, lab = paxosLab) => openDownload(download, lab, temporaryFolder(), NEVER);

export const copyOf = ({ parts }, command = null) =>
  makeWorkingCopy(parts, path.join(temporaryFolder(), 'submission'), command?.join(' ') ?? '', NEVER);

/** The working copy of one student's files. */
export function uploaded(files, command = null) {
  const entry = { name: 'ann', location: Buffer.from(folderWith(files)), isFolder: true };
  return copyOf({ parts: [{ entry, path: '' }] }, command);
}
