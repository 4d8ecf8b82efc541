/** The advertised minutes rest on stored counts. If this fails, run `npm run bench -- course --write`. */
import { PHONE, walkCourse } from '../../tools/bench/support/course-walk.ts';
import { CORE_PATH_EFFORT } from '#shared/learning/course/core-counts.ts';
import { expect, test } from './fixtures.ts';

test.use(PHONE);

test('the core path’s presses, words and seconds of animation match the counts behind its time estimate', async ({
  page,
}) => {
  for (const [id, visit] of await walkCourse(page, '/')) {
    for (const count of ['presses', 'words', 'filmSeconds'] as const) {
      const stored = CORE_PATH_EFFORT[id]?.[count] ?? 0;
      const message = `${id} has ${visit[count]} ${count}, and ${stored} are stored`;
      // Seconds are rounded, so even a small count may be one out.
      expect.soft(Math.abs(visit[count] - stored), message).toBeLessThanOrEqual(Math.max(1, stored / 10));
    }
  }
});
