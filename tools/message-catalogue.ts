/** Reads the message files, for the build and the tests. Their folders mirror those of client/. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { visit } from 'jsonc-parser';
import { inVocabulary, type Vocabulary } from '#shared/messages/marks.ts';
import { PROTOCOL_TERMS, TERMS, type Terms } from '#shared/messages/terms.ts';

const MESSAGES = path.join(import.meta.dirname, '../shared/messages');

export type Language = 'en' | 'zh';
export type LessonText = Readonly<Record<Language, string>>;
type Messages = Readonly<Record<string, string>>;

/** The files of this name, each with the terms that apply in its folder. */
function filesNamed(name: string, root: string): readonly { readonly file: string; readonly terms: Terms }[] {
  return readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((file) => path.basename(file) === name)
    .sort()
    .map((file) => {
      const [layer, protocol = ''] = file.split(path.sep);
      return {
        file: path.join(root, file),
        terms: { ...TERMS, ...(layer === 'protocols' && PROTOCOL_TERMS[protocol]) },
      };
    });
}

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
export function readMessages(language: Language, vocabulary: Vocabulary = 'story', root = MESSAGES): Messages {
  const messages: Record<string, string> = {};
  const homes = new Map<string, string>();
  for (const { file, terms } of filesNamed(`${language}.json`, root)) {
    const twin = path.join(path.dirname(file), language === 'en' ? 'zh.json' : 'en.json');
    const translated = new Map(entriesIn(twin));
    for (const [key, message] of entriesIn(file)) {
      if (homes.has(key)) throw new Error(`The message "${key}" is in ${homes.get(key)}, and again in ${file}.`);
      if (!translated.has(key)) throw new Error(`The message "${key}" is missing from ${twin}.`);
      homes.set(key, file);
      messages[key] = inVocabulary(vocabulary, message, terms);
    }
  }
  return messages;
}

/**
 * The texts of built-in lessons that have a textbook wording. Lessons are exported and stored, so they can't hold marks
 * themselves, and lesson-texts.json has a marked copy of each such text. Throws if a copy matches none of the current texts.
 */
export function readLessonTexts(
  current: readonly LessonText[],
  root = MESSAGES,
): readonly Readonly<Record<Vocabulary, LessonText>>[] {
  return filesNamed('lesson-texts.json', root).flatMap(({ file, terms }) =>
    (JSON.parse(readFileSync(file, 'utf8')) as readonly LessonText[]).map(({ en, zh }) => {
      const read = (vocabulary: Vocabulary): LessonText => ({
        en: inVocabulary(vocabulary, en, terms),
        zh: inVocabulary(vocabulary, zh, terms),
      });
      const story = read('story');
      if (!current.some((text) => text.en === story.en && text.zh === story.zh)) {
        throw new Error(`No lesson has this text any more. Update it in ${file}:\n${en}\n${zh}`);
      }
      return { story, textbook: read('textbook') };
    }),
  );
}
