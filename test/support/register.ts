/** Registers for tests of the pure rules about students. A token or a PIN here is its own hash. */
import { recordOf, withRecords, type Register, type StoredRecord } from '#shared/class/people/records/records.ts';
import { storedPin } from '#shared/class/people/sign-in/pin.ts';

export const hash = (text: string): string => text;
export const pin = (digits: string) => storedPin(digits, 'salt', hash);

export function registerOf(...parts: readonly Partial<StoredRecord>[]): Register {
  const stored = parts.map((part, i) => ({ id: `r${i + 1}`, pseudonyms: [], ...part }));
  return withRecords({ stored: new Map(), numbered: parts.length }, stored);
}

/** The fields of a student on the roster. */
export const listed = (name: string, line = 0) => ({ entry: { name, id: null, email: null, username: null }, line });

export const browsers = (...tokens: readonly string[]) => tokens.map((token) => ({ token }));

/** The tokens that are signed in as a student. */
export const tokensOf = (register: Register, id: string) =>
  recordOf(register, id).parts.flatMap((part) => part.browsers?.map(({ token }) => token) ?? []);
