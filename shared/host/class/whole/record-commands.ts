/** Carries out the teaching team's commands about a student's record, which reach into every subject. */
import { peopleIn } from '#shared/class/homework/attempts.ts';
import type { InternalClassCommand } from '#shared/class/whole/types.ts';
import { withoutWaitingFor } from '#shared/class/people/records/accounts.ts';
import { changesTo } from '#shared/class/people/records/adjustments.ts';
import { withAccountsLeftOut } from '#shared/class/people/roster/left-out.ts';
import { isStudent } from '#shared/class/people/students.ts';
import {
  recordMarkChange,
  recordOf,
  withRecords,
  type RecordCommand,
  type Register,
  type StudentRecord,
} from '#shared/class/people/records/records.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { Authorship } from '#shared/class/people/team.ts';
import { homeworkColumnId } from '#shared/class/base/columns.ts';
import { EVERY_COLUMN } from '#shared/class/people/records/mark-history.ts';
import { unmergeRecord } from '#shared/class/people/records/merges.ts';
import type { MarkAdjustments } from '../marks/adjustments.ts';
import type { WholeLog } from './log.ts';
import type { WhoseWork } from '../marks/whose-work.ts';
import type { Enrolment, Edit } from '../people/enrolment.ts';

interface Parts {
  readonly log: WholeLog;
  readonly personalData: PersonalData;
  readonly enrolment: Enrolment<InternalClassCommand>;
  readonly adjustments: MarkAdjustments;
  readonly whoseWork: WhoseWork;
  /** Gives a seat to students who joined while the class was locked. */
  readonly letIn: (students: readonly string[]) => Promise<Refused | null>;
}

export class RecordCommands {
  readonly #log: WholeLog;
  readonly #personalData: PersonalData;
  readonly #enrolment: Enrolment<InternalClassCommand>;
  readonly #adjustments: MarkAdjustments;
  readonly #whoseWork: WhoseWork;
  readonly #letIn: Parts['letIn'];

  constructor({ log, personalData, enrolment, adjustments, whoseWork, letIn }: Parts) {
    this.#log = log;
    this.#personalData = personalData;
    this.#enrolment = enrolment;
    this.#adjustments = adjustments;
    this.#whoseWork = whoseWork;
    this.#letIn = letIn;
  }

  run(command: RecordCommand, newLink: () => string, author: Authorship): Promise<Refused | null> {
    switch (command.type) {
      case 'let-in':
        return this.#letIn(command.students);
      case 'merge':
        return this.#whoseWork.merge(command, author);
      case 'settle':
        return this.#whoseWork.choose(command, author);
      default:
        return this.#runOnRecord(command, newLink, author);
    }
  }

  async #runOnRecord(
    command: Exclude<RecordCommand, { type: 'let-in' | 'merge' | 'settle' }>,
    newLink: () => string,
    author: Authorship,
  ): Promise<Refused | null> {
    const record = this.#personalData.recordOf(command.record);
    if (record === null) return refused('unknown-student');
    const { id, pseudonyms } = record;
    const change = (edit: (register: Register, current: StudentRecord) => Register, ...first: InternalClassCommand[]) =>
      this.#enrolment.edit(
        (register) => {
          const current = recordOf(register, id);
          return current === null ? register : edit(register, current);
        },
        ...first,
      );
    switch (command.type) {
      case 'adjust': {
        const cells = command.columns.map((column) => ({ column, changes: changesTo(command.adjustment) }));
        return this.#adjustments.adjust(id, cells, author);
      }
      case 'edit':
        return this.#adjustments.adjust(id, command.cells, author);
      case 'excuse':
        return this.#adjustments.excuse(record, command, author);
      case 'restart':
        // A stale page must not delete the work of the student into whom this record has since been merged.
        if (id !== command.record) return refused('changed-meanwhile');
        return change(
          (register) =>
            recordMarkChange(register, id, homeworkColumnId(command.assignment), { ...author, action: 'restart' }),
          { type: 'homework-restarted', assignment: command.assignment, people: pseudonyms },
        );
      case 'keep':
        return change((register) => register, { type: 'deletion-declined', students: pseudonyms });
      case 'restored':
        return change((register, { parts }) =>
          withRecords(
            register,
            parts.map((part) => ({ ...part, damaged: undefined })),
          ),
        );
      case 'unmerge':
        return change((register) =>
          recordMarkChange(unmergeRecord(register, command.record), id, EVERY_COLUMN, {
            ...author,
            action: 'separate',
          }),
        );
      case 'replace-link':
        return this.#enrolment.replaceLink(id, newLink());
      case 'delete':
        // A stale page must not delete the student into whom this record has since been merged.
        return id === command.record ? this.#delete(record) : refused('unknown-student');
    }
  }

  async #delete({ id: own, parts, pseudonyms }: StudentRecord): Promise<Refused | null> {
    const all = new Set(pseudonyms);
    const edit: Edit = (register) => {
      // A pseudonym may have been added while the deletion was being stored.
      const now = recordOf(register, own);
      for (const who of now?.id === own ? now.pseudonyms : []) all.add(who);
      const gone = now?.id === own ? now.parts : parts;
      const ids = gone.map(({ id }) => id);
      return withRecords(withAccountsLeftOut(withoutWaitingFor(register, own), gone), [], ids);
    };
    const refusal = await this.#enrolment.edit(edit, { type: 'deleted', who: pseudonyms });
    if (refusal !== null) return refusal;
    // The student may have arrived or begun homework while the deletion was being stored.
    const { decided } = this.#log;
    const people = peopleIn(decided);
    const late = [...all].filter((who) => people.has(who) || isStudent(decided, who));
    await this.#personalData.forget([...all]);
    return late.length === 0 ? null : this.#log.record({ type: 'deleted', who: late });
  }
}
