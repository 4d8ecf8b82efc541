/** What the steps and the checks of a term share: the server, the model, and what ties the two together. */
import { expect } from 'vitest';
import type { Line } from '../../../tools/bench/support/in-process-server.ts';
import { newToken } from '#server/system/random-ids.ts';
import { prngOf, type Prng } from '../../support/prng.ts';
import type { ClassServer } from './class-server.ts';
import type { Course } from './course.ts';
import { AGENDA } from './material.ts';
import { Model, type Column, type Student, type Work } from './model.ts';

/** It is longer than an activity's minimum time, and than the wait after a wrong answer. */
export const A_WHILE = 50_000;

/** Ends a step that has nothing to act on. */
export class Skipped extends Error {}

export function skip(): never {
  throw new Skipped();
}

export class Term {
  readonly server: ClassServer;
  readonly model: Model;
  readonly records = new Map<Student, string>();
  /** The token of every browser so far, whether it is signed in or not. */
  readonly tokens: string[] = [];
  /** Every personal link that has been handed out. */
  readonly links = new Set<string>();
  /** The rooms in which students have played, with the work that each attempt belongs to. */
  readonly rooms = new Map<string, Work | undefined>();
  /** The connections that the last check has left open, by token. */
  readonly lines = new Map<string, Line>();
  /** What each student's browsers showed at that check. */
  views = new Map<Student, object>();
  /** What has happened, in words, and the kinds of thing among it. */
  readonly story: string[] = [];
  readonly covered = new Set<string>();
  /** Each step has its own, so that leaving out one step changes the others little. */
  random: Prng = prngOf(0);
  /** A vote can be changed, so it is handed in only when its step ends. */
  readonly votes: Work[] = [];
  course?: Course;
  /** The position in the agenda. The meeting has begun once it is above 0. */
  position = 0;
  #pins = 0;

  constructor(server: ClassServer) {
    this.server = server;
    this.model = new Model(() => server.now);
  }

  get activity(): string {
    return AGENDA[this.position].kind;
  }

  get meeting(): Column | undefined {
    return this.model.columns.find(({ kind, ends }) => kind === 'meeting' && ends === Infinity);
  }

  get homework(): Column[] {
    return this.model.columns.filter(({ id }) => id.startsWith('homework'));
  }

  any<T>(choices: Iterable<T>): T {
    return this.random.pickFrom([...choices]) ?? skip();
  }

  studentWith = ({ record }: { record: string }): Student =>
    this.model.students.find((one) => this.records.get(one) === record);

  newBrowser(): string {
    this.tokens.push(newToken());
    return this.tokens.at(-1);
  }

  newPin(): string {
    this.#pins += 1;
    return String(730_194 + 37 * this.#pins);
  }

  /** Adds to the story. Students and tokens are told by their records and numbers. */
  tell(kind: string, ...details: unknown[]): void {
    const inWords = (one): string => {
      if (this.tokens.includes(one)) return `browser ${this.tokens.indexOf(one)}`;
      return one?.parts ? `${one.name} [${this.records.get(one) ?? 'new'}]` : (one?.id ?? JSON.stringify(one));
    };
    this.covered.add(kind);
    this.story.push(`${kind}: ${details.map(inWords).join(', ')}`);
  }

  /** Sends a request of a student's browser, which may be refused. */
  ask(name: string, token: string, payload: object = {}, line: Line = this.server.connect()) {
    return line.ask(name, { code: this.server.code, token, ...payload });
  }

  /** Learns the record of each new student, and returns the gradebook. */
  async matchRows() {
    const book = await this.server.book();
    for (const student of this.model.students.filter((one) => !this.records.has(one))) {
      const isNew = ({ record, name }): boolean =>
        name.replace(/ \(\d+\)$/, '') === student.name && !this.records.values().some((one) => one === record);
      const row = book.rows.find(isNew) ?? expect.fail(`${student.name} has no row`);
      this.records.set(student, row.record);
    }
    return book;
  }
}

export const numberOf = ({ id }: Column): number => Number(id.split('_')[1]);
