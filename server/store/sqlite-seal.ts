/**
 * A seal says that a database was closed in order, that no damage had been seen, and that nothing has written to it since. The
 * next start can then skip the check of the whole file. It is a small file beside the database, and is blank while that is open.
 */
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { PRIVATE_FILE } from '../system/private-files.ts';

const sealOf = (file: string): string => `${file}.seal`;

/** A program can set a file's modification time back, but not its change time. */
function stampOf(file: string): string {
  const { size, mtimeNs, ctimeNs } = statSync(file, { bigint: true });
  return `${size} ${mtimeNs} ${ctimeNs}`;
}

export function isSealed(file: string): boolean {
  return existsSync(sealOf(file)) && readFileSync(sealOf(file), 'utf8') === stampOf(file);
}

/** Call this before the first write, so that a crash leaves the file unsealed. */
export function openSeal(file: string): void {
  writeFileSync(sealOf(file), '', PRIVATE_FILE);
}

/** Makes the next start check the file, even if the server that has it open now stops in order. */
export function breakSeal(file: string): void {
  rmSync(sealOf(file), { force: true });
}

export function closeSeal(file: string): void {
  try {
    writeFileSync(sealOf(file), stampOf(file), { flag: 'r+' });
  } catch {
    // The seal was broken, or the disk is full. Either way, the next start checks the file.
  }
}
