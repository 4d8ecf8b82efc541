/** The password that a server makes for itself, if its operator hasn't said who may start a class. */
import { existsSync } from 'node:fs';
import { randomIds } from '../system/random-ids.ts';
import { isIntactRow, type StreamRow } from './row-checksum.ts';
import { keyIn, storedKey, type KeyStore } from './stored-key.ts';
import { connectToRead, query } from './sqlite.ts';

const STREAM = 'key/class-password';

/** 88 random bits, in characters that are easy to read out and to type. */
const newPassword = (): string => Array.from({ length: 3 }, randomIds.code).join('-').toLowerCase();

export const storedPassword = (store: KeyStore): Promise<string> => storedKey(store, STREAM, newPassword);

/** Reads the password from an SQLite file that a running server may hold. Null unless it is there and intact. */
export function passwordInFile(file: string): string | null {
  if (!existsSync(file)) return null;
  try {
    using db = connectToRead(file);
    const row = query<StreamRow>(db, 'SELECT * FROM log WHERE stream = ? LIMIT 1').get(STREAM);
    return row !== undefined && isIntactRow(row) ? keyIn(row.lines) : null;
  } catch {
    // Opening the file as a store will say what is wrong with it.
    return null;
  }
}
