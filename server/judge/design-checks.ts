/** Checks the designs that students hand in. A class hands in the same few, so each is searched only once. */
import type { CheckedCommand, SubmitDesign } from '#shared/class/homework/homework.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';

export type JudgeDesign = (item: string, design: string) => Promise<boolean>;

const MAX_CACHED = 2000;
const MAX_SEARCHES = 16;

export class DesignChecks {
  readonly #judge: JudgeDesign;
  readonly #verdicts = new Map<string, Promise<boolean>>();
  /** Who is waiting for a search. Each may start one at a time, so that nobody can fill the queue alone. */
  readonly #searching = new Set<string>();

  constructor(judge: JudgeDesign) {
    this.#judge = judge;
  }

  async check(who: string, command: SubmitDesign): Promise<CheckedCommand | Refused> {
    const key = `${command.item} ${command.design}`;
    const known = this.#verdicts.get(key);
    if (known !== undefined) return { ...command, passes: await known };
    if (this.#searching.has(who) || this.#searching.size >= MAX_SEARCHES) return refused('too-fast', { seconds: 2 });

    const verdict = this.#judge(command.item, command.design);
    const [oldest = ''] = this.#verdicts.set(key, verdict).keys();
    if (this.#verdicts.size > MAX_CACHED) this.#verdicts.delete(oldest);
    this.#searching.add(who);
    try {
      return { ...command, passes: await verdict };
    } catch (error) {
      // Don't cache the failure: a crashed thread says nothing about the design.
      this.#verdicts.delete(key);
      throw error;
    } finally {
      this.#searching.delete(who);
    }
  }
}
