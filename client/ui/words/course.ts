/** The names of the course's chapters and items, in the reader's language. */
import { chapterOfLesson, type Chapter, type Item, type Track } from '../../../shared/learning/course/course.ts';
import { outlineOf } from '../../../shared/learning/course/lesson-outlines.ts';
import type { Path } from '../../../shared/learning/course/paths.ts';
import { m } from '../../platform/i18n/generated/messages.js';
import { localized } from './lesson-texts.ts';
import { puzzleTitle } from './by-id.ts';

const TRACK_WORDS = {
  paxos: { title: m.protocol_paxos, about: m.course_about_paxos, end: m.course_end_paxos },
  raft: { title: m.term_raft, about: m.course_about_raft, end: m.course_end_raft },
  'two-phase-commit': { title: m.course_chapter_commit, about: m.course_about_commit, end: m.course_end_commit },
};

const CHAPTER_TITLES = {
  choosing: m.course_chapter_choosing,
  promises: m.course_chapter_promises,
  knowing: m.course_chapter_knowing,
  systems: m.course_chapter_systems,
  finale: m.course_chapter_finale,
  leaders: m.course_chapter_leaders,
  logs: m.course_chapter_logs,
  building: m.course_chapter_building,
  commit: m.course_chapter_commit,
};

const PAGE_TITLES = {
  replicas: m.course_item_replicas,
  'who-knows': m.course_item_who_knows,
  sandbox: m.course_item_sandbox,
  workshop: m.course_item_workshop,
  'one-acceptance': m.course_item_one_acceptance,
  'never-raise': m.course_item_never_raise,
  'trust-first': m.course_item_trust_first,
  'raft-workshop': m.course_item_raft_workshop,
  'why-highest': m.course_item_why_highest,
  'replicated-log': m.course_item_replicated_log,
  exam: m.course_item_exam,
  'last-seat': m.course_item_last_seat,
  'quiet-term': m.course_item_quiet_term,
  'two-endings': m.course_item_two_endings,
  'log-repair': m.course_item_log_repair,
  'split-vote': m.course_item_split_vote,
  'raft-paper': m.course_item_raft_and_paxos,
  'side-by-side': m.course_item_side_by_side,
};

const KIND_NAMES = {
  lesson: m.course_kind_lesson,
  puzzle: m.course_kind_puzzle,
  page: m.course_kind_page,
  workshop: m.course_kind_challenge,
  sandbox: m.course_kind_sandbox,
};

export function itemKind({ kind }: Item): string {
  return KIND_NAMES[kind]();
}

export const pageTitle = (id: keyof typeof PAGE_TITLES): string => PAGE_TITLES[id]();

export function itemTitle(item: Item): string {
  if (item.kind === 'lesson') return localized(outlineOf(item.id).title);
  return item.kind === 'puzzle' ? puzzleTitle(item.id) : pageTitle(item.id);
}

export const trackTitle = ({ id }: Track): string => TRACK_WORDS[id].title();

/** What a student will do on a track, or has done by its end. */
export const trackWords = ({ id }: Track, part: 'about' | 'end'): string => TRACK_WORDS[id][part]();

export function chapterTitle({ id }: Chapter): string {
  return CHAPTER_TITLES[id]();
}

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

/** The title of a lesson's chapter. Empty for a lesson that is not in the course. */
export function lessonChapterTitle(id: string): string {
  const chapter = chapterOfLesson(id);
  return chapter === null ? '' : chapterTitle(chapter);
}
