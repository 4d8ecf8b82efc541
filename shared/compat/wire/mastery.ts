/**
 * A client before wire version 11 doesn't know a homework's `inARow`. It sees `count` questions, so that is what its own
 * homework and its copies have. A draft whose questions it leaves alone goes on until it is mastered.
 */
import type { ClassCommand, ClassState } from '../../class/model/class.ts';
import type { HomeworkDraft, Task } from '../../class/model/homework.ts';
import { draftIn, masteryCount } from '../../class/state/assignments.ts';
import { MASTERY_SINCE } from './versions.ts';
import { changedAt, isRaw, type Raw } from './raw-request.ts';

type QuestionsTask = Extract<Task, { kind: 'questions' }>;

/** Release 0.9.0 wrote `inARow` at the end of the title, as in `Week 1 [3✓]`. Programs may have saved such material. */
const MARKED_TITLE = /^(.*?) ?\[([2-5])✓\]$/;

function questionsIn(homework: HomeworkDraft | undefined): QuestionsTask | undefined {
  return homework && 'task' in homework && homework.task.kind === 'questions' ? homework.task : undefined;
}

function withoutMastery<One extends HomeworkDraft>(homework: One): One {
  const task = questionsIn(homework);
  return task ? { ...homework, task: { kind: task.kind, concepts: task.concepts, count: task.count } } : homework;
}

/** An older release refuses material that has `inARow`. */
export function draftForVersion(draft: HomeworkDraft, version: number): HomeworkDraft {
  return version < MASTERY_SINCE ? withoutMastery(draft) : draft;
}

/** Takes the mark off the titles in a request that has yet to be validated. Added material gets its `inARow` back. */
export function withoutTitleMarks(request: unknown, version: number): unknown {
  const material = changedAt(request, ['command', 'material', 'homework'], (draft) => unmarked(draft, true));
  if (version >= MASTERY_SINCE) return material;
  const paths = [['command'], ['command', 'homework']];
  return paths.reduce((raw, path) => changedAt(raw, path, (homework) => unmarked(homework, false)), material);
}

function unmarked(homework: Raw, restores: boolean): Raw {
  const { title, task } = homework;
  const [, own = '', inARow] = MARKED_TITLE.exec(typeof title === 'string' ? title.slice(0, 500) : '') ?? [];
  if (inARow === undefined || !isRaw(task)) return homework;
  const isMastery = restores && task['kind'] === 'questions';
  return { ...homework, title: own === '' ? null : own, task: isMastery ? { ...task, inARow: Number(inARow) } : task };
}

/** Decides whether the homework in an older client's command has `inARow`. */
export function withKeptMastery(state: ClassState, command: ClassCommand, version: number): ClassCommand {
  if (version >= MASTERY_SINCE) return command;
  if (command.type === 'save-draft')
    return { ...command, homework: basedOn(questionsIn(draftIn(state, command.replaces)), command.homework) };
  if (command.type !== 'assign') return command;
  const draft = questionsIn(draftIn(state, command.draft));
  const concepts = questionsIn(command)?.concepts ?? [];
  // Questions on other concepts are the client's own homework, even if there are as many of them.
  const isOwn = draft !== undefined && draft.concepts.toSorted().join() !== concepts.toSorted().join();
  return isOwn ? withoutMastery(command) : basedOn(draft, command);
}

/** Without a draft, the client may be sending back an `inARow` that it has read elsewhere, along with the page's `count`. */
function basedOn<One extends HomeworkDraft>(draft: QuestionsTask | undefined, sent: One): One {
  const task = questionsIn(sent);
  if (task === undefined) return sent;
  const { count, inARow } = draft ?? { ...task, count: masteryCount(task.concepts, task.inARow ?? 0) };
  return inARow !== undefined && task.count === count ? { ...sent, task: { ...task, inARow } } : withoutMastery(sent);
}
