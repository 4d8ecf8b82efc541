/** Creates the starting text of a custom lesson: a copy of another lesson, or an empty template. */
import { CALM_VALLEY } from '#shared/engine/game/network.ts';
import { chapterOfLesson } from '#shared/learning/course/course.ts';
import { LESSON_FORMAT } from '#shared/learning/lessons/lesson.ts';
import type { Lesson } from '#shared/protocols/paxos/lessons/lesson.ts';
import { lessons } from '#shared/protocols/paxos/lessons/lessons.ts';
import { m } from '#messages';
import { localized } from '#client/ui/words/lesson-texts.ts';
import { writeJson, valueAtPath, withAt } from '#client/learning/lessons/json-text.ts';
import { lessonIdIn, jsonIn, type OwnLesson, type OwnLessons } from '#client/learning/lessons/own-lessons.svelte.ts';

const LONGEST_ID = 40;

const FRAME: Lesson = {
  format: LESSON_FORMAT,
  id: 'lesson',
  title: {},
  idea: {},
  minutes: 5,
  before: [{}],
  after: [{}],
  seats: ['P1'],
  armies: 3,
  acceptRule: 'textbook',
  tent: 'separate',
  level: 'coached',
  valley: { ...CALM_VALLEY, walk: [1000, 2000] },
  wishes: ['06:00', '07:00', '08:00'],
  pace: [600, 1200],
  dawn: 30_000,
  night: null,
  scene: {
    officers: ['P1'],
    steps: [
      { do: 'prepare', by: 'P1' },
      { do: 'accept', by: 'P1' },
      { do: 'announce', by: 'P1' },
    ],
  },
  decisions: [],
  goals: [{ kind: 'consensus' }],
  cards: [{ cites: 'quorum', text: {} }],
  expect: { outcome: ['consensus'] },
};

export function newLessonText(own: OwnLessons, lesson = FRAME): string {
  return withFreeId(writeJson(lesson), own);
}

/** Gives the lesson an unused id. Returns the text unchanged if its id is already free. */
export function withFreeId(text: string, own: OwnLessons): string {
  const id = lessonIdIn(text) ?? FRAME.id;
  const isFree = (one: string): boolean =>
    chapterOfLesson(one) === null && !lessons.builtIn.some(({ id }) => id === one) && own.withId(one) === null;
  let next = id;
  for (let n = 2; !isFree(next); n += 1) next = `${id.slice(0, LONGEST_ID - 1 - String(n).length)}-${n}`;
  return next === id ? text : withAt(text, 'id', next);
}

export function nameOf({ text }: Pick<OwnLesson, 'text'>): string {
  const value = jsonIn(text);
  const given = (path: string): string | undefined => {
    const words = valueAtPath(value, path);
    return typeof words === 'string' && words.trim() !== '' ? words : undefined;
  };
  const en = given('title.en');
  const zh = given('title.zh');
  const title = localized({ ...(en !== undefined && { en }), ...(zh !== undefined && { zh }) });
  return title === '' ? (given('id') ?? m.own_lesson_unnamed()) : title;
}
