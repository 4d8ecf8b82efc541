/** Exports a lesson as a file that others can import. */
import { saveText } from '../../browser/save-file.ts';
import { idIn } from './own-lessons.svelte.ts';

/** The file holds the text as written, without trailing whitespace. */
export function exportLesson(text: string): void {
  saveText(`${idIn(text) ?? 'lesson'}.lesson.json`, text.trimEnd());
}
