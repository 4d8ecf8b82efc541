/** The list of records that were submitted to the judge, newest first. */
import type { RecordError } from '../../../shared/engine/game/record-error.ts';
import type { Extent, Judged } from '../../../shared/engine/judge/judge.ts';
import type { Verdict } from '../../../shared/engine/game/verdict.ts';

export type Finding =
  | { readonly state: 'judging' }
  | {
      readonly state: 'judged';
      readonly verdict: Verdict;
      readonly extent: Extent;
      /** The record's id in the library. */
      readonly kept: string;
    }
  | { readonly state: 'flawed'; readonly flaw: RecordError }
  | { readonly state: 'failed' };

export interface Case {
  readonly id: number;
  readonly name: string;
  readonly content: JudgedFile['content'];
  readonly finding: Finding;
}

export interface JudgedFile {
  readonly name: string;
  /** The worker reads the file, so that a large one does not freeze the page. */
  readonly content: Blob | string;
}

export type JudgeElsewhere = (content: Blob | string) => Promise<Judged>;

/** Stores a judged file. Resolves to its id. */
export type Keep = (one: JudgedFile, judged: Extract<Judged, { ok: true }>) => Promise<string>;

export class JudgedFiles {
  cases = $state.raw<readonly Case[]>([]);
  readonly #judge: JudgeElsewhere;
  #lastId = 0;

  constructor(judge: JudgeElsewhere) {
    this.#judge = judge;
  }

  /** Adds all files to the list at once, in order, then judges them one by one. */
  async submit(submissions: readonly JudgedFile[], keep: Keep): Promise<readonly Case[]> {
    const laid = submissions.map(({ name, content }) => {
      this.#lastId += 1;
      return { id: this.#lastId, name, content };
    });
    this.cases = [...laid.map((one): Case => ({ ...one, finding: { state: 'judging' } })), ...this.cases];
    const done: Case[] = [];
    for (const { id, name, content } of laid) {
      const decided: Case = { id, name, content, finding: await this.#find({ name, content }, keep) };
      this.cases = this.cases.map((one) => (one.id === id ? decided : one));
      done.push(decided);
    }
    return done;
  }

  putAway(id: number): void {
    this.cases = this.cases.filter((one) => one.id !== id);
  }

  clear(): void {
    this.cases = [];
  }

  async #find(one: JudgedFile, keep: Keep): Promise<Finding> {
    try {
      const judged = await this.#judge(one.content);
      if (!judged.ok) return { state: 'flawed', flaw: judged.flaw };
      const { verdict, extent } = judged;
      return { state: 'judged', verdict, extent, kept: await keep(one, judged) };
    } catch {
      return { state: 'failed' };
    }
  }
}
