import { isOwn, type PosedClassQuestion } from '#shared/class/base/questions.ts';
import type { DiscussionStage, Origin } from '#shared/class/meetings/discussion/discussion.ts';
import type { DiscussionView } from '#shared/class/meetings/discussion/discussion-views.ts';
import type { DashboardView, Student } from '#shared/wire/class-view.ts';
import { m } from '#messages';
import { ruleWords } from './by-id.ts';
import { onlineStudents } from './identities.ts';

const ALPHABETS = ['ABCDEF', 'PQRSTU', 'JKLMNO'] as const;
/** A capital on its own, as in "server B". "A" doesn't count where it begins a sentence, as an article would. */
const NAME = /\b[B-Z]\b|\bA\b(?! [a-z\d])|[a-z,] A\b/g;

/**
 * An option's letter, by which students can name it when they talk. The letters avoid the `names` of things in the
 * position, and those in an instructor's text. An instructor's options aren't searched, because they may refer to each
 * other.
 */
export function optionLetter(question: PosedClassQuestion, option: string, names: readonly string[] = []): string {
  const { options } = question;
  const taken = isOwn(question) ? (question.text.match(NAME) ?? []).map((found) => found.slice(-1)) : names;
  const free = ALPHABETS.find((letters) => !taken.some((name) => letters.slice(0, options.length).includes(name)));
  return (free ?? '123456').charAt(options.findIndex(({ id }) => id === option));
}

export function sourceWords({ question, played }: Pick<DiscussionView, 'question' | 'played'>): string {
  if (isOwn(question)) return m.own_question_source();
  return played ? m.discuss_played() : m.discuss_generated();
}

export function stageWords(stage: DiscussionStage): string {
  return {
    'first-vote': m.discuss_stage_first,
    talk: m.discuss_stage_talk,
    'second-vote': m.discuss_stage_second,
    revealed: m.discuss_stage_revealed,
  }[stage]();
}

/** How many of the students who are present have voted in the latest round. */
export function votedWords(discussion: DashboardView['discussion'], students: DashboardView['students']): string {
  const count = (discussion?.stage === 'second-vote' ? discussion.voted.second : discussion?.voted.first) ?? 0;
  return m.discuss_voted({ count, all: Math.max(count, onlineStudents(students).length) });
}

function namesWords(students: readonly Student[], view: DashboardView): string {
  const nameOf = (student: Student) => view.students.find((one) => one.student === student)?.name ?? m.room_nameless();
  return students.map(nameOf).join(m.list_comma());
}

/** Names the students who made the move. This is for the dashboard only. */
export function moverWords({ students }: Origin, view: DashboardView): string {
  return students.length === 0 ? '' : m.discuss_whose({ names: namesWords(students, view) });
}

/** What happened in the game. It gives the answer away. */
export function originWords({ what, rule, similar }: Pick<Origin, 'what' | 'rule' | 'similar'>): string {
  if (rule === null) return what === 'alone' ? m.discuss_what_alone() : m.discuss_what_correct();
  const facts = { rule: ruleWords(rule) };
  if (similar) return m.discuss_what_similar(facts);
  if (what === 'slow') return m.discuss_what_slow(facts);
  if (what === 'stopped') return m.discuss_what_stopped(facts);
  return what === 'staged' ? m.discuss_what_staged(facts) : m.discuss_what_broken(facts);
}
