import { describe, expect, test } from 'vitest';
import { COURSE_ITEMS, findItem, TRACKS, type Item } from '#shared/learning/course/course.ts';
import { nextInCourse, positionOnPath } from '#shared/learning/course/paths.ts';

const idsOf = (items: readonly Item[]): string[] => items.map(({ id }) => id);
const doneOf =
  (...done: readonly string[]) =>
  (id: string) =>
    done.includes(id);
const pathOf = (id: string) => idsOf(positionOnPath(findItem(id)).path.items);
const PLACES = TRACKS.flatMap((track) => track.items.map((item) => positionOnPath(item)));
const PATHS = PLACES.filter(({ number }) => number === 1).map(({ path }) => path);
const CORE = pathOf('replicas');
const COMMIT = pathOf('all-or-none');
const coreBefore = (id: string) => CORE.slice(0, CORE.indexOf(id));
const NAMED = PATHS.map((path) => [path.items[0].id, path] as const);

test('every course item is on exactly one path, and placeOnPath gives its position there', () => {
  expect(PATHS.flatMap(({ items }) => idsOf(items)).sort()).toEqual(idsOf(COURSE_ITEMS).sort());
  for (const path of PATHS) {
    const count = path.items.length;
    expect(path.items.map((item) => positionOnPath(item))).toEqual(
      path.items.map((_, at) => ({ path, number: at + 1, count })),
    );
  }
});

describe('the course’s Next button', () => {
  test.each(NAMED)(
    'from any start on the path of %s, visits every item, and only then reports the path as finished',
    (_, path) => {
      const ids = idsOf(path.items);
      for (const [at, start] of ids.entries()) {
        const visited = [start];
        let onward = nextInCourse(start, doneOf(start));
        while (['ahead', 'back'].includes(onward.way)) {
          expect(onward.finished).not.toEqual(path);
          expect(onward.way).toBe(onward.next.id === ids[0] ? 'back' : 'ahead');
          visited.push(onward.next.id);
          onward = nextInCourse(onward.next.id, doneOf(...visited));
        }
        expect(visited).toEqual([...ids.slice(at), ...ids.slice(0, at)]);
        expect(onward.finished).toEqual(path);
      }
    },
  );

  test('reports the two-phase commit track as finished, and then offers Paxos where the student left it', () => {
    const closed = { finished: { kind: 'core', track: { id: 'two-phase-commit' } }, again: null };
    expect(nextInCourse('side-by-side', doneOf(...COMMIT))).toMatchObject({ ...closed, next: { id: 'replicas' } });
    expect(nextInCourse('side-by-side', doneOf(...COMMIT, ...coreBefore('workshop'))).next.id).toBe('workshop');
    expect(nextInCourse('side-by-side', doneOf(...COMMIT, ...CORE, 'last-seat')).next.id).toBe('quiet-term');
    expect(nextInCourse('side-by-side', (id) => findItem(id)?.core === true).next.id).toBe('replicated-log');
    expect(nextInCourse('side-by-side', () => true)).toMatchObject({ ...closed, next: null });
  });

  test('offers Raft’s optional items after Raft’s core path, even if Paxos is unfinished', () => {
    expect(nextInCourse('raft-workshop', doneOf(...pathOf('figure-8')))).toMatchObject({
      finished: { kind: 'core' },
      track: { id: 'raft' },
      next: { core: false },
    });
  });

  test('reports each chapter of the core path as finished at its last item', () => {
    const steps = CORE.map((id) => ({ id, ...nextInCourse(id, doneOf(...coreBefore(id), id)) }));
    expect(steps.flatMap(({ id, finished }) => (finished ? [[id, finished.chapter?.id ?? 'all']] : []))).toEqual([
      ['one-reply', 'choosing'],
      ['argument', 'promises'],
      ['who-knows', 'knowing'],
      ['memory-only', 'systems'],
      ['summary', 'all'],
    ]);
    expect(steps.at(-1).next.id).toBe('replicated-log');
  });

  test('doesn’t call a chapter finished while its last lesson is failed', () => {
    const done = doneOf(...COMMIT.filter((id) => id !== 'same-raid'));
    expect(nextInCourse('same-raid', done).finished).toBeNull();
    expect(nextInCourse('side-by-side', done)).toMatchObject({
      next: { id: 'same-raid' },
      way: 'back',
      finished: null,
    });
  });

  test('never leads to a finished item, or to the one just left', () => {
    for (const { id } of COURSE_ITEMS) {
      for (const gap of COURSE_ITEMS) {
        const { next } = nextInCourse(id, (other) => other !== gap.id && other !== id);
        expect(next, `${id}, ${gap.id}`).toBe(gap.id === id ? null : gap);
      }
    }
  });

  test('lets a student go through a finished chapter again, in order', () => {
    const agains = COMMIT.map((id) => nextInCourse(id, doneOf(...COMMIT)).again?.id);
    expect(agains).toEqual([...COMMIT.slice(1), undefined]);
    expect(nextInCourse('all-or-none', doneOf(...COMMIT.slice(0, 3)))).toMatchObject({
      next: { id: COMMIT[3] },
      again: null,
    });
  });

  test('leads from a scene back to the core path where it is listed, and otherwise to the other scene', () => {
    expect(nextInCourse('one-after-another', doneOf(...coreBefore('first-report'))).next.id).toBe('first-report');
    expect(nextInCourse('crossing', doneOf(...coreBefore('who-knows'))).next.id).toBe('who-knows');
    expect(nextInCourse('one-after-another', doneOf('replicas')).next.id).toBe('crossing');
  });

  test('offers nothing after a lesson that is not part of the course', () => {
    expect(nextInCourse('saboteur', doneOf())).toMatchObject({ next: null, finished: null, again: null });
  });
});
