/** A function per message: `m.hill({ army: 2 })` formats `Hill {army}`. generated/messages.js exports it with types. */
import { formatMessage, type Params } from '#shared/messages/format.ts';
import { catalogues } from './catalogues.ts';
import { isolated } from './direction.ts';
import { language } from './language.svelte.ts';
import { terms } from './terms.svelte.ts';

type Message = (params?: Params) => string | undefined;

/** Parameters may be a model's getters, which a copy would lose. */
function withIsolatedTexts(params: Params): Params {
  function get(_: Params, name: string): Params[string] | undefined {
    const value = params[name];
    return typeof value === 'string' ? isolated(value) : value;
  }
  return new Proxy<Params>({}, { has: (_, name) => name in params, get });
}

const message =
  (key: string): Message =>
  (params) => {
    const { locale } = language;
    const compiled = terms.wording(locale)?.messages[key] ?? catalogues[locale]?.[key];
    if (compiled !== undefined) return formatMessage(compiled, locale, params && withIsolatedTexts(params));
    console.error(`No message ${key} in ${locale}`);
    return undefined;
  };

export const m = new Proxy<Record<string, Message>>(
  {},
  {
    has: (_, key) => key in (catalogues[language.locale] ?? {}),
    get: (made, key) => (made[String(key)] ??= message(String(key))),
  },
);
