/** How `grade` has a `check` start the program in a sandbox, while the check itself stays outside and out of its reach. */
import { constants } from 'node:os';

/** Holds the words to put before the program's command, as JSON. */
export const WRAPPER_VARIABLE = 'THREE_ARMIES_WRAPPER';

export const wrapperWords = (): string[] => JSON.parse(process.env[WRAPPER_VARIABLE] ?? '[]') as string[];

/** The signal that ended a wrapped program. The wrapper reports it as an exit code of 128 plus its number. */
export function signalBehind(code: number | null): string | undefined {
  if (wrapperWords().length === 0) return undefined;
  return Object.entries(constants.signals).find(([, number]) => code === 128 + number)?.[0];
}
