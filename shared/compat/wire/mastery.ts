/** A client before wire version 11 doesn't know a homework's `inARow`, and must not lose it by writing back. */
import type { ClassCommand, ClassState } from '../../class/model/class.ts';
import type { HomeworkDraft } from '../../class/model/homework.ts';
import { draftIn } from '../../class/state/assignments.ts';
import { MASTERY_SINCE } from '../../wire/wire.ts';
import { isRaw, type Raw } from './raw-request.ts';

const PACKED = /^(.*?) ?\[(\d)✓\]$/;

/** An older release refuses material that has `inARow`, so it is encoded at the end of the title: `Week 1 [3✓]`. */
export function withPackedMastery(draft: HomeworkDraft, version: number): HomeworkDraft {
  if (version >= MASTERY_SINCE || !('task' in draft) || draft.task.kind !== 'questions') return draft;
  const { inARow, ...task } = draft.task;
  return inARow === undefined ? draft : { ...draft, task, title: `${draft.title ?? ''} [${inARow}✓]`.trim() };
}

export function withUnpackedMastery(draft: Raw): Raw {
  const { title, task } = draft;
  const [, own = '', inARow] = PACKED.exec(typeof title === 'string' ? title.slice(0, 500) : '') ?? [];
  if (inARow === undefined || !isRaw(task) || task['kind'] !== 'questions') return draft;
  return { ...draft, title: own === '' ? null : own, task: { ...task, inARow: Number(inARow) } };
}

/** Questions that replace a draft, or assign it, keep its `inARow`. */
export function withKeptMastery(state: ClassState, command: ClassCommand, version: number): ClassCommand {
  function kept<One extends HomeworkDraft>(sent: One, id: number | undefined): One {
    const stored = version < MASTERY_SINCE ? draftIn(state, id) : undefined;
    const inARow = stored && 'task' in stored && stored.task.kind === 'questions' ? stored.task.inARow : undefined;
    const isKept = inARow !== undefined && 'task' in sent && sent.task.kind === 'questions';
    return isKept ? { ...sent, task: { ...sent.task, inARow } } : sent;
  }
  if (command.type === 'save-draft') return { ...command, homework: kept(command.homework, command.replaces) };
  return command.type === 'assign' ? kept(command, command.draft) : command;
}
