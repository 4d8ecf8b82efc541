import { expect, onTestFinished, test } from 'vitest';
import { LIMITS } from '#server/limits/limits.ts';
import { writeClassFile } from '#shared/class/material/class-file.ts';
import { MAX_ASSIGNMENTS } from '#shared/class/homework/homework.ts';
import { MAX_LESSONS } from '#shared/class/meetings/lessons-part.ts';
import { MAX_UPLOADS } from '#shared/class/evidence/mark-pair.ts';
import { MAX_MEETINGS } from '#shared/class/meetings/meeting.ts';
import { AGENDA_LIMITS } from '#shared/class/meetings/agenda/agenda.ts';
import { QUESTION_LIMITS } from '#shared/class/base/questions.ts';
import { readPicture } from '#shared/class/base/pictures.ts';
import { PICTURE_LIMITS } from '#shared/files/picture.ts';
import { crossingLesson } from '#shared/protocols/paxos/lessons/ladder/crossing.ts';
import { loadClass, saveClass } from '../../support/class-material.ts';
import { startServer } from '../../support/live-server.ts';
import { png } from '../../support/pictures.ts';
import { isLong } from '../../support/seeds.ts';

const times = (length, make) => Array.from({ length }, (_, i) => make(i));
/** Chinese takes three bytes for each character that the limits count. */
const filled = (start, length) => String(start).padEnd(length, '军');
/** Every item has the largest size in any run. The rate limit makes the full number of them slow, so that is for `--long`. */
const count = (most) => (isLong ? most : 3);

test('a class at every limit loads and saves under the default limits', async () => {
  const files = times(count(LIMITS.classPictureBytes / PICTURE_LIMITS.bytes), (i) =>
    readPicture(Buffer.concat([png(i)], PICTURE_LIMITS.bytes).toString('base64')),
  );
  const meetings = times(count(MAX_MEETINGS), (i) => {
    const slides = times(23, () => filled(`![](picture:${files[i % files.length].id})`, 2000));
    const step = { kind: 'slides', minutes: 5, notes: '', slides };
    const notes = filled('', AGENDA_LIMITS.size - JSON.stringify([step]).length);
    return { topic: `Week ${i}`, protocol: 'paxos', steps: [{ ...step, notes }] };
  });
  const { text, option, options, explanation, inHomework } = QUESTION_LIMITS;
  const questions = times(inHomework, (i) => ({
    text: filled(i, text),
    options: times(options, (n) => filled(n, option)),
    answer: 0,
    explanation: filled(i, explanation),
  }));
  const material = {
    meetings,
    lessons: times(MAX_LESSONS, (i) => ({ ...crossingLesson, id: `ours-${i}` })),
    homework: times(count(MAX_ASSIGNMENTS), () => ({
      title: null,
      until: null,
      task: { kind: 'own', questions, sealed: true },
    })),
    weights: {
      gradeBy: 'participation',
      leftOutMeetings: [meetings.length],
      columns: times(MAX_UPLOADS, (i) => ({ title: filled(i, 60), weight: 2, missingIsZero: false })),
    },
  };
  const file = writeClassFile({ material, pictures: Object.fromEntries(files.map(({ id, data }) => [id, data])) });
  const { origin, close } = await startServer({ limits: LIMITS });
  onTestFinished(close);

  const { owner, refusal } = await loadClass(origin, file);
  expect(refusal).toBeNull();
  // A diff of two such files would never finish.
  expect((await saveClass(origin, owner)) === file).toBe(true);
});
