/** Carries out changes to the gradebook's uploaded columns. As with any edit of the records, the log is written first. */
import { uploadColumnId, type ColumnId } from '#shared/class/base/columns.ts';
import type { Authorship } from '#shared/class/people/team.ts';
import { isRegisterFull } from '#shared/class/people/records/stored-records.ts';
import { isStaleUpload, withoutColumn, withUpload, type UploadCommand } from '#shared/class/marks/uploaded-marks.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { MarksLog } from './types.ts';

export class GradebookUploads {
  readonly #log: MarksLog;
  readonly #personalData: PersonalData;

  constructor(log: MarksLog, personalData: PersonalData) {
    this.#log = log;
    this.#personalData = personalData;
  }

  async run(
    command: UploadCommand,
    author: Authorship,
  ): Promise<{ readonly ok: true; readonly column: ColumnId } | Refused> {
    const { uploads = [] } = this.#log.decided.gradebook;
    const column = command.type === 'add' ? uploadColumnId(uploads.length + 1) : command.column;
    const done = { ok: true, column } as const;
    if (command.type === 'set') return (await this.#log.record({ ...command, type: 'set-upload' })) ?? done;
    return (await (command.type === 'drop' ? this.#drop(column) : this.#store(column, command, author))) ?? done;
  }

  async #drop(column: ColumnId): Promise<Refused | null> {
    const refusal = await this.#log.record({ type: 'set-upload', column, changes: { gone: true } });
    if (refusal === null) await this.#personalData.change((register) => withoutColumn(register, column));
    return refusal;
  }

  /** Stores all the marks or none. */
  async #store(
    column: ColumnId,
    command: Extract<UploadCommand, { marks: unknown }>,
    author: Authorship,
  ): Promise<Refused | null> {
    const { marks, outOf } = command;
    const scale = outOf === undefined ? {} : { outOf };
    if (isRegisterFull(this.#personalData.register)) return refused('log-full');
    if (isStaleUpload(this.#personalData.register, column, marks)) return refused('changed-meanwhile');
    const from = this.#log.decided.gradebook.uploads?.find(({ id }) => id === column)?.outOf ?? 100;
    const refusal = await this.#log.record(
      command.type === 'add'
        ? { type: 'add-upload', title: command.title, ...scale }
        : { type: 'set-upload', column, changes: scale },
    );
    if (refusal !== null) return refusal;
    let isStored = false as boolean;
    await this.#personalData.change((register) => {
      // Check again, because other edits may have run during the write to the log.
      isStored = !isStaleUpload(register, column, marks);
      return isStored ? withUpload(register, column, from, command, author) : register;
    });
    if (isStored) return null;
    if (from !== (outOf ?? from)) await this.#log.record({ type: 'set-upload', column, changes: { outOf: from } });
    return refused('changed-meanwhile');
  }
}
