/** Formats a compiled ICU message. Shared by the page and the command line. */
/* eslint-disable no-restricted-globals -- Each call names its locale, so nothing depends on the machine's. */
import format, { type CompiledMessage, type FormatOptions } from 'icu-minify/format';

export type Params = Readonly<Record<string, string | number>>;

/** Intl objects are slow to construct, so each is cached by its arguments. */
function cached<Args extends unknown[], Made>(make: (...args: Args) => Made): (...args: Args) => Made {
  const made: Record<string, Made> = {};
  return (...args) => (made[JSON.stringify(args)] ??= make(...args));
}

const formatters: FormatOptions['formatters'] = {
  getDateTimeFormat: cached((locale, options) => new Intl.DateTimeFormat(locale, options)),
  getNumberFormat: cached((locale, options) => new Intl.NumberFormat(locale, options)),
  getPluralRules: cached((locale, options) => new Intl.PluralRules(locale, options)),
};

/** Our messages have no rich-text tags, so the result is always a string. */
export const formatMessage = (message: CompiledMessage, locale: string, params?: Params): string =>
  format(message, locale, params, { formatters }) as string;
