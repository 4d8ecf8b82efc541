/** A function for each sentence: `m.hill({ army: 2 })` fills in `Hill {army}`, in the page's language. */
import { language, type Locale } from './language.svelte.ts';

type Message = (params?: Readonly<Record<string, unknown>>) => string | undefined;
type Catalogues = Readonly<Record<Locale, Readonly<Record<string, string>>>>;

/** The catalogues may grow. A part may get a sentence's function before the sentence is loaded, and call it later. */
export function messagesOf(known: Catalogues): Readonly<Record<string, Message>> {
  const message =
    (key: string): Message =>
    (params) => {
      const text = known[language.locale][key];
      if (text === undefined) console.error(`No sentence ${key} in ${language.locale}`);
      return text?.replace(/\{(\w+)\}/g, (_, name: string) => String(params?.[name]));
    };
  return new Proxy<Record<string, Message>>(
    {},
    {
      has: (_, key) => key in known[language.locale],
      get: (made, key) => (made[String(key)] ??= message(String(key))),
    },
  );
}
