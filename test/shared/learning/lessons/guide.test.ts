/** The guide to lessons and the reference of their format keep up with the code. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { ALL_LESSONS } from '../../../support/built-in-lessons.ts';
import { chapterOfLesson } from '#shared/learning/course/course.ts';
import { DEFINITIONS } from '#shared/learning/lessons/lesson.ts';
import { FIXED_QUESTION_KINDS } from '#shared/protocols/paxos/lessons/scripts/format.ts';
import type { SceneLesson } from '#shared/protocols/paxos/lessons/lesson.ts';
import { isAsExpected } from '#shared/learning/lessons/expectation.ts';
import { dryRun } from '#shared/protocols/paxos/lessons/files/dry-run.ts';
import { lessonResultOf } from '#shared/learning/lessons/result.ts';
import { markScene } from '#shared/learning/lessons/scene-questions.ts';
import { TOPICS } from '#shared/protocols/paxos/questions/concepts.ts';
import { TURN_GOALS } from '#shared/protocols/paxos/play/scene/scene.ts';
import { BOT_FLAWS } from '#shared/protocols/paxos/lessons/scripts/script.ts';
import { playLesson } from '../../../support/lesson-play.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { parseLesson } from '#shared/protocols/paxos/lessons/files/parse.ts';

const root = path.join(import.meta.dirname, '../../../..');
const guide = readFileSync(path.join(root, 'docs/instructors/lessons.md'), 'utf8');
const reference = readFileSync(path.join(root, 'docs/reference/lesson-files.md'), 'utf8');
const example = /```json\n([\s\S]*?)```/.exec(reference)?.[1] ?? '';

function exampleLesson(): SceneLesson {
  const checked = parseLesson(example);
  if (!checked.ok || !('scene' in checked.lesson)) throw new Error(JSON.stringify(checked));
  return checked.lesson;
}

test('the lesson guide’s example has no warnings, and a student reaches every goal from each seat', () => {
  const lesson = exampleLesson();
  expect(dryRun(lesson)).toEqual([]);
  for (const person of lesson.seats.filter((seat) => seat !== 'red')) {
    for (let seed = 1; seed <= 5; seed += 1) {
      const { play, verdict } = playLesson(lesson, seed, { person });
      expect(isAsExpected(paxos, lesson.expect, verdict)).toBe(true);
      expect(lessonResultOf(paxos, lesson, person, verdict, play, markScene(paxos, play, person)).goals).toEqual([
        true,
        true,
        true,
      ]);
    }
  }
});

test('the guide gives the title and id of each built-in lesson that the course doesn’t list', () => {
  const named = [...guide.matchAll(/"([^"]+)" \(`([\w-]+)`\)/g)].map(([, title, id]) => [title, id]);
  const unlisted = ALL_LESSONS.filter(({ id }) => chapterOfLesson(id) === null);
  expect(named).toEqual(unlisted.map(({ title, id }) => [title.en, id]));
});

test('the lesson format reference lists every field of the example lesson', () => {
  const fields = reference.split('\n## Fields\n')[1]?.split('\n## ')[0] ?? '';
  const rows = [...fields.matchAll(/^\| (`[^|]*) \|/gm)].flatMap(([, cell = '']) => cell.match(/[\w-]+/g) ?? []);
  expect(rows).toEqual(expect.arrayContaining(Object.keys(exampleLesson())));
});

test('the lesson format reference names every step type, topic, bot flaw, question kind and definition', () => {
  const named = [...TURN_GOALS, ...TOPICS, ...BOT_FLAWS, ...FIXED_QUESTION_KINDS, ...DEFINITIONS];
  expect(named.filter((name) => !reference.includes(`\`${name}\``))).toEqual([]);
});
