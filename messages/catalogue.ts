/** Reads the message files, for the build and the tests. Their folders mirror those of client/. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { visit } from 'jsonc-parser';

export type Language = 'en' | 'zh';
export type Messages = Readonly<Record<string, string>>;

/** A file's entries, including any repeated key, which JSON.parse would hide. */
function entriesIn(file: string): readonly (readonly [key: string, message: string])[] {
  if (!existsSync(file)) return [];
  const entries: [string, string][] = [];
  visit(readFileSync(file, 'utf8'), {
    onLiteralValue: (value, _offset, _length, _line, _column, keys) =>
      void entries.push([keys().join(), String(value)]),
    onError(_code, _offset, _length, line) {
      throw new Error(`${file}:${line + 1} is not valid JSON.`);
    },
  });
  return entries;
}

/** Every message in one language. Throws if a key is defined twice, or if a folder has it in only one language. */
export function readMessages(language: Language, root = import.meta.dirname): Messages {
  const files = readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((file) => path.basename(file) === `${language}.json`)
    .map((file) => path.join(root, file));
  const messages: Record<string, string> = {};
  const homes = new Map<string, string>();
  for (const file of files.sort()) {
    const twin = path.join(path.dirname(file), language === 'en' ? 'zh.json' : 'en.json');
    const translated = new Map(entriesIn(twin));
    for (const [key, message] of entriesIn(file)) {
      if (homes.has(key)) throw new Error(`The message "${key}" is in ${homes.get(key)}, and again in ${file}.`);
      if (!translated.has(key)) throw new Error(`The message "${key}" is missing from ${twin}.`);
      homes.set(key, file);
      messages[key] = message;
    }
  }
  return messages;
}
