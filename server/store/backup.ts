/** Backs up all games of a folder to one file, and restores them. Failures are returned as error messages. */
import { chmodSync, copyFileSync, existsSync, renameSync, rmSync } from 'node:fs';
import path from 'node:path';
import { backup } from 'node:sqlite';
import { isDamagedRecord } from '#shared/class/people/records/stored-records.ts';
import { isCache } from '#shared/host/base/stream-names.ts';
import { BEYOND_REPAIR } from './correct-row.ts';
import { lockForCommand } from './folder-lock.ts';
import { databaseFileIn } from './open-data-folder.ts';
import { isIntactRow, isIntactHead, type Head, type StreamRow } from './row-checksum.ts';
import { connect, connectToRead, pragma, query } from './sqlite.ts';
import { SCHEMA_VERSION } from './sqlite-file.ts';
import { checkedNames } from './sqlite-names.ts';
import { createPrivateFile, PRIVATE_FILE } from '../system/private-files.ts';
import { wallDate } from '../system/system-clock.ts';
import { noteRestore } from './heartbeat-file.ts';

/** Copies all pages in one step. Otherwise, a running server's writes would restart the backup after each step. */
const ALL_PAGES = 0x7fffffff;

/** Returns null on success. A server may keep running in the folder. */
export async function backUp(folder: string, file: string): Promise<string | null> {
  const source = databaseFileIn(folder);
  if (existsSync(file)) return `${file} already exists. Choose another name for the backup file.`;
  if (!existsSync(source))
    return `There are no games in ${folder}. If they are stored elsewhere, name the folder with --data.`;
  const part = `${file}.part`;
  try {
    rmSync(part, { force: true });
    createPrivateFile(part);
    await copyDatabase(source, part);
    renameSync(part, file);
    return null;
  } catch (error) {
    rmSync(part, { force: true });
    return `The backup could not be written to ${file}: ${(error as Error).message}`;
  }
}

async function copyDatabase(source: string, target: string): Promise<void> {
  using db = connectToRead(source);
  await backup(db, target, { rate: ALL_PAGES });
  using copy = connect(target);
  // Turns off WAL mode, so that opening the backup needs no second file.
  copy.exec('PRAGMA journal_mode = DELETE');
}

/** The streams with damaged rows in a backup. A server corrects those in `correctable` when it opens the file. */
export function damageIn(file: string): Readonly<Record<'correctable' | 'lost', readonly string[]>> | 'structure' {
  const correctable = new Set<string>();
  const lost = new Set<string>();
  using db = connect(file, { readOnly: true });
  try {
    if (pragma(db, 'quick_check(1)') !== 'ok') return 'structure';
    for (const row of query<StreamRow>(db, 'SELECT * FROM log').iterate())
      if (!isIntactRow({ ...row, sum: row.sum ?? null })) lost.add(String(row.stream));
    for (const head of query<Head>(db, 'SELECT * FROM heads').iterate())
      if (!isIntactHead(head)) correctable.add(String(head.stream));
    for (const { row, wasDamaged } of checkedNames(db)) {
      if (row.sum === BEYOND_REPAIR && !isCache(row.stream)) lost.add(row.stream);
      else if (wasDamaged) correctable.add(row.stream);
      else if (row.stream.startsWith('roster/') && isDamagedRecord(row.name)) lost.add(row.stream);
    }
    return { correctable: [...correctable], lost: [...lost] };
  } catch {
    return 'structure';
  }
}

export interface RestoreResult {
  /** The path of the file with the previous games. Null if there were none. */
  readonly before: string | null;
}

export function restoreBackup(folder: string, file: string): RestoreResult | string {
  const fault = faultIn(file);
  if (fault !== null) return `${file} ${fault}`;
  try {
    const lock = lockForCommand(databaseFileIn(folder));
    if (!lock.ok) return `A server is using ${folder} (${lock.holder}). Stop it first.`;
    try {
      noteRestore(folder);
      return { before: replace(databaseFileIn(folder), file) };
    } finally {
      lock.release();
    }
  } catch (error) {
    return `The games could not be restored to ${folder}: ${(error as Error).message}`;
  }
}

/** Keeps the previous games in a separate file, so nothing is lost. */
function replace(target: string, file: string): string | null {
  const copy = `${target}.part`;
  copyFileSync(file, copy);
  // The copy has the backup's mode, which may be read-only, or readable by anyone.
  chmodSync(copy, PRIVATE_FILE.mode);
  const before = unusedNameBeside(target);
  const had = existsSync(target);
  if (had) renameSync(target, before);
  // The write-ahead log may hold data that a killed server had not yet moved into the main file.
  if (existsSync(`${target}-wal`)) renameSync(`${target}-wal`, `${before}-wal`);
  rmSync(`${target}-shm`, { force: true });
  renameSync(copy, target);
  return had ? before : null;
}

/** The time has a resolution of one second, so a counter tells apart restores that follow each other closely. */
function unusedNameBeside(target: string): string {
  const { dir, name, ext } = path.parse(target);
  const stem = path.join(dir, `${name}-before-${wallDate().replaceAll(/[ :]/g, '-')}`);
  let file = stem + ext;
  for (let count = 2; existsSync(file); count += 1) file = `${stem}-${count}${ext}`;
  return file;
}

function faultIn(file: string): string | null {
  if (!existsSync(file)) return 'does not exist.';
  try {
    using db = connect(file, { readOnly: true });
    const version = Number(pragma(db, 'user_version'));
    const isOurs = db.prepare(`SELECT 1 FROM sqlite_schema WHERE name = 'heads'`).get() !== undefined;
    if (!isOurs || version === 0) return 'is not a Three Armies backup.';
    if (version > SCHEMA_VERSION) return 'was written by a newer version of Three Armies. Upgrade first.';
    return pragma(db, 'quick_check(1)') === 'ok' ? null : 'is damaged.';
  } catch {
    return 'is not a Three Armies backup, or it is damaged.';
  }
}
