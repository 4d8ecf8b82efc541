/** What the steps of a term share: the server, the tokens that it has given out, and the facts for the model. */
import type { Line } from '../../../tools/bench/support/in-process-server.ts';
import { skip, type ClassServer } from './class-server.ts';
import { termAfter, type Deed, type Fact, type Term, type Timed } from './history.ts';

/** It is longer than an activity's minimum time, and than the wait after a wrong answer. */
export const A_WHILE = 50_000;

export class Driver {
  readonly server: ClassServer;
  /** Null stands for the whole class. */
  readonly sections: readonly (string | null)[];
  readonly facts: Timed<Fact>[] = [];
  readonly tokens = new Map<string, string>();
  /** The latest pseudonym of each device. */
  readonly pseudonyms = new Map<string, string>();
  readonly assignments = new Map<string, number>();
  /** How many sittings have ended. */
  sittings = 0;
  /** The position in the agenda. The sitting has begun once it is above 0. */
  position = 0;

  constructor(server: ClassServer, sections: readonly (string | null)[]) {
    this.server = server;
    this.sections = sections;
  }

  get term(): Term {
    return termAfter(this.facts);
  }

  get sitting(): { meeting: number; column: string; section: string | null } {
    const { sittings, sections } = this;
    const meeting = 1 + Math.floor(sittings / sections.length);
    return { meeting, column: `meeting_${meeting}`, section: sections[sittings % sections.length] };
  }

  note(fact: Fact): void {
    this.facts.push({ ...fact, at: this.server.now });
  }

  did(deed: Deed): void {
    this.pseudonyms.set(deed.device, deed.who);
    this.note({ type: 'did', ...deed });
  }

  /** Sends a student's request, which may be refused. */
  ask(name: string, payload: object, line: Line = this.server.connect()) {
    return this.server.attempt(line, name, { code: this.server.code, ...payload });
  }

  /** Sends a command about student records, which may be refused. */
  async rule(command: object): Promise<void> {
    await this.server.attempt(await this.server.desk(), 'records', { command });
  }

  tokenOf(device: string): string {
    return this.tokens.get(device) ?? skip();
  }

  columnOf(homework: string): string {
    return `homework_${this.assignments.get(homework) ?? skip()}`;
  }

  async recordOf(name: string): Promise<string> {
    const { rows } = await this.server.book();
    return rows.find((row) => row.name === name)?.record ?? skip();
  }

  /** The server gives out "Ana (2)" again once that student has been merged away, but the model tells students apart by name. */
  needsNewName(): void {
    if (this.term.students.entries().some(([name, { mergedInto }]) => mergedInto && name.endsWith(')'))) skip();
  }

  /** The name that the server has just given to a new student. */
  async newName(): Promise<string> {
    const { students } = this.term;
    const { rows } = await this.server.book();
    return rows.find(({ name }) => !students.has(name))?.name ?? 'a new student';
  }
}
