/** The options that give a student's program more time. */
import { PATIENCE, type Patience } from '../programs/program.ts';
import { positiveNumber } from './command.ts';

export const PATIENCE_OPTIONS = { startup: { type: 'string' }, 'per-line': { type: 'string' } } as const;

export const PATIENCE_HELP = `  --startup SECONDS    The time for the first answer after each start (default: ${PATIENCE.first / 1000})
  --per-line SECONDS   The time for every later answer (default: ${PATIENCE.later / 1000})`;

type Values = { readonly [Name in keyof typeof PATIENCE_OPTIONS]?: string };

export function patienceOf(values: Values): Patience {
  const milliseconds = (name: keyof Values, usual: number): number => {
    const seconds = positiveNumber(`--${name}`, values[name]);
    return seconds === undefined ? usual : Math.ceil(seconds * 1000);
  };
  return {
    ...PATIENCE,
    first: milliseconds('startup', PATIENCE.first),
    later: milliseconds('per-line', PATIENCE.later),
  };
}
