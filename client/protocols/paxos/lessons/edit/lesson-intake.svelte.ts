/** Imports lesson files. A file with faults is not imported. If the id already exists, the user decides what to do. */
import { wrongKindFault } from '#shared/files/file-kind.ts';
import type { FileFault } from '#shared/files/text-file.ts';
import { parseLesson } from '#shared/protocols/paxos/lessons/files/parse.ts';
import type { LessonFault } from '#shared/learning/lessons/fault.ts';
import { readText } from '#client/platform/browser/read-file.ts';
import { withFreeId } from './new-lesson.ts';
import type { OwnLessons } from '#client/learning/lessons/own-lessons.svelte.ts';

export interface LessonFile {
  readonly name: string;
  readonly content: Blob | string;
}

export type ImportOutcome =
  | { readonly state: 'kept'; readonly key: string }
  | { readonly state: 'faulty'; readonly text: string; readonly faults: readonly LessonFault[] }
  | { readonly state: 'known'; readonly text: string; readonly id: string }
  /** It was refused for this fault, or the browser could not read it. */
  | { readonly state: 'failed'; readonly fault: FileFault | null };

export interface ImportedFile {
  readonly number: number;
  readonly name: string;
  readonly fate: ImportOutcome;
}

export class LessonImporter {
  brought = $state.raw<readonly ImportedFile[]>([]);
  readonly #own: OwnLessons;
  #last = 0;

  constructor(own: OwnLessons) {
    this.#own = own;
  }

  async take(submissions: readonly LessonFile[]): Promise<void> {
    const brought: ImportedFile[] = [];
    for (const { name, content } of submissions) {
      const file = await readText(content, 'lesson').catch(() => null);
      const fate: ImportOutcome = file?.ok ? this.#fateOf(file.text) : { state: 'failed', fault: file?.flaw ?? null };
      this.#last += 1;
      brought.push({ number: this.#last, name, fate });
    }
    this.brought = brought;
  }

  replace({ number, fate }: ImportedFile): void {
    if (fate.state !== 'known') return;
    const key = this.#own.withId(fate.id)?.key ?? this.#own.add(fate.text);
    this.#own.change(key, fate.text);
    this.#settle(number, { state: 'kept', key });
  }

  /** Keeps the stored lesson, and adds the imported one under a free id. */
  keepBoth({ number, fate }: ImportedFile): void {
    if (fate.state !== 'known') return;
    this.#settle(number, { state: 'kept', key: this.#own.add(withFreeId(fate.text, this.#own)) });
  }

  /** Stores a faulty file as a draft, and returns its key. */
  mend({ number, fate }: ImportedFile): string | null {
    if (fate.state !== 'faulty') return null;
    const key = this.#own.add(fate.text);
    this.#settle(number, { state: 'kept', key });
    return key;
  }

  #fateOf(text: string): ImportOutcome {
    const checked = parseLesson(text);
    if (!checked.ok) {
      const fault = wrongKindFault(text, ['lesson']);
      // A lesson that was written by hand may lack its format, and can be mended in the editor.
      const isDraft = fault === null || (fault.code === 'unknown-file' && text.trimStart().startsWith('{'));
      return isDraft ? { state: 'faulty', text, faults: checked.faults } : { state: 'failed', fault };
    }
    const { id } = checked.lesson;
    const here = this.#own.withId(id);
    if (here === null) return { state: 'kept', key: this.#own.add(text) };
    return here.text === text ? { state: 'kept', key: here.key } : { state: 'known', text, id };
  }

  #settle(number: number, fate: ImportOutcome): void {
    this.brought = this.brought.map((one) => (one.number === number ? { ...one, fate } : one));
  }
}
