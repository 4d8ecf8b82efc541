/** Carries out changes to the gradebook's uploaded columns. As with any edit of the records, the log is written first. */
import { uploadColumnId, type ColumnId } from '../../class/base/columns.ts';
import type { Authorship } from '../../class/people/team.ts';
import { isRegisterFull } from '../../class/people/records/stored-records.ts';
import { isStaleUpload, withoutColumn, withUpload, type UploadCommand } from '../../class/marks/uploaded-marks.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import type { ClassLog } from './class-log.ts';
import type { ClassNames } from './class-names.ts';

export class GradebookUploads {
  readonly #log: ClassLog;
  readonly #names: ClassNames;

  constructor(log: ClassLog, names: ClassNames) {
    this.#log = log;
    this.#names = names;
  }

  async run(
    command: UploadCommand,
    author: Authorship,
  ): Promise<{ readonly ok: true; readonly column: ColumnId } | Refused> {
    const { uploads = [] } = this.#log.decided.marking;
    const column = command.type === 'add' ? uploadColumnId(uploads.length + 1) : command.column;
    const done = { ok: true, column } as const;
    if (command.type === 'set') return (await this.#log.record({ ...command, type: 'set-upload' })) ?? done;
    return (await (command.type === 'drop' ? this.#drop(column) : this.#store(column, command, author))) ?? done;
  }

  async #drop(column: ColumnId): Promise<Refused | null> {
    const refusal = await this.#log.record({ type: 'set-upload', column, changes: { gone: true } });
    if (refusal === null) await this.#names.change((register) => withoutColumn(register, column));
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
    if (isRegisterFull(this.#names.register)) return refused('log-full');
    if (isStaleUpload(this.#names.register, column, marks)) return refused('changed-meanwhile');
    const from = this.#log.decided.marking.uploads?.find(({ id }) => id === column)?.outOf ?? 100;
    const refusal = await this.#log.record(
      command.type === 'add'
        ? { type: 'add-upload', title: command.title, ...scale }
        : { type: 'set-upload', column, changes: scale },
    );
    if (refusal !== null) return refusal;
    let isStored = false as boolean;
    await this.#names.change((register) => {
      // Check again, because other edits may have run during the write to the log.
      isStored = !isStaleUpload(register, column, marks);
      return isStored ? withUpload(register, column, from, command, author) : register;
    });
    if (isStored) return null;
    if (from !== (outOf ?? from)) await this.#log.record({ type: 'set-upload', column, changes: { outOf: from } });
    return refused('changed-meanwhile');
  }
}
