import { chapterOfLesson, type Chapter, type Item, type Track } from '#shared/learning/course/course.ts';
import { lessonOutlineOf } from '#shared/learning/course/lesson-outlines.ts';
import type { Path } from '#shared/learning/course/paths.ts';
import { m } from '#messages';
import { localized } from './lesson-texts.ts';
import { messageFor, puzzleTitle } from './by-id.ts';

const TRACK_WORDS = {
  paxos: { title: m.protocol_paxos, about: m.course_about_paxos, end: m.course_end_paxos },
  raft: { title: m.term_raft, about: m.course_about_raft, end: m.course_end_raft },
  'two-phase-commit': { title: m.course_chapter_commit, about: m.course_about_commit, end: m.course_end_commit },
};

const KIND_NAMES = {
  lesson: m.course_kind_lesson,
  puzzle: m.course_kind_puzzle,
  page: m.course_kind_page,
  workshop: m.course_kind_challenge,
  sandbox: m.course_kind_sandbox,
};

export function itemKindWords({ kind }: Item): string {
  return KIND_NAMES[kind]();
}

export const pageTitle = (id: Exclude<Item, { kind: 'lesson' | 'puzzle' }>['id']): string =>
  messageFor(`course_item_${id}`);

export function itemTitle(item: Item): string {
  if (item.kind === 'lesson') return localized(lessonOutlineOf(item.id).title);
  return item.kind === 'puzzle' ? puzzleTitle(item.id) : pageTitle(item.id);
}

export const trackTitle = ({ id }: Track): string => TRACK_WORDS[id].title();

/** What a student will do on a track, or has done by its end. */
export const trackWords = ({ id }: Track, part: 'about' | 'end'): string => TRACK_WORDS[id][part]();

export const chapterTitle = ({ id }: Chapter): string => messageFor(`course_chapter_${id}`);

/** What a header calls a path, with the most useful name first. */
export function pathNames(path: Path): readonly string[] {
  if (!('chapter' in path)) return [path.kind === 'core' ? trackTitle(path.track) : m.course_story()];
  return [m.course_extras(), chapterTitle(path.chapter)];
}

export function finishedWords(path: Path): string {
  if (path.kind === 'core') return m.course_complete({ track: trackTitle(path.track) });
  if (!('chapter' in path)) return m.course_finished_story();
  const title = chapterTitle(path.chapter);
  return path.kind === 'extras' ? m.course_finished_extras({ title }) : m.course_finished_chapter({ title });
}

export function lessonChapterTitle(id: string): string {
  const chapter = chapterOfLesson(id);
  return chapter === null ? '' : chapterTitle(chapter);
}
