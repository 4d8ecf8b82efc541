/** The options that give a student's program more time. */
import { DEFAULT_TIMEOUTS, type AnswerTimeouts } from '../programs/program.ts';
import { positiveNumber } from './command.ts';

export const TIMEOUT_OPTIONS = { startup: { type: 'string' }, 'per-line': { type: 'string' } } as const;

export const TIMEOUT_HELP = `  --startup SECONDS    The time for the first answer after each start (default: ${DEFAULT_TIMEOUTS.first / 1000})
  --per-line SECONDS   The time for every later answer (default: ${DEFAULT_TIMEOUTS.later / 1000})`;

type Values = { readonly [Name in keyof typeof TIMEOUT_OPTIONS]?: string };

export function timeoutsFrom(values: Values): AnswerTimeouts {
  const milliseconds = (name: keyof Values, usual: number): number => {
    const seconds = positiveNumber(`--${name}`, values[name]);
    return seconds === undefined ? usual : Math.ceil(seconds * 1000);
  };
  return {
    ...DEFAULT_TIMEOUTS,
    first: milliseconds('startup', DEFAULT_TIMEOUTS.first),
    later: milliseconds('per-line', DEFAULT_TIMEOUTS.later),
  };
}
