import { beforeEach, expect, test } from 'vitest';
import {
  ClassPresence,
  INSTRUCTOR,
  type ClassSubscriber,
  type ClassViewerId,
} from '#shared/host/class/base/presence.ts';
import type { Clock } from '#shared/host/base/clock.ts';
import type { ClassView } from '#shared/wire/class-view.ts';
import { fakeClock, type FakeClock } from '../../../../../tools/bench/support/fake-clock.ts';

let clock: FakeClock;
let hall: ClassPresence;
/** Timers that may still ring. */
let waiting: Set<number>;
/** Where the desk was last shown that Ann (s1) and Bob (s2) are. */
let shown: readonly string[];

beforeEach(() => {
  clock = fakeClock();
  waiting = new Set();
  shown = [];
  hall = new ClassPresence(counted(clock), () => {
    const where = ['s1', 's2'].map((student) => hall.whereabouts(student).is);
    return { where } as unknown as ClassView;
  });
});

function counted(inner: Clock): Clock {
  let last = 0;
  return {
    ...inner,
    after: (milliseconds, ring) => {
      const id = (last += 1);
      waiting.add(id);
      const stop = inner.after(milliseconds, () => {
        waiting.delete(id);
        ring();
      });
      return () => {
        waiting.delete(id);
        stop();
      };
    },
  };
}

function attendant(who: ClassViewerId): ClassSubscriber {
  const nothing = () => undefined;
  const show = (view: ClassView): void => {
    if (who === INSTRUCTOR) shown = (view as unknown as { where: string[] }).where;
  };
  return { who, atServer: true, show, nudge: nothing, led: nothing, followers: nothing, out: nothing };
}

test('the dashboard shows a student as gone after five minutes away, without any other event', () => {
  const ann = attendant('s1');
  for (const one of [attendant(INSTRUCTOR), ann, attendant('s2')]) hall.enter(one);
  clock.advance(600_000);
  hall.leave(ann);
  clock.advance(299_000);
  expect(shown).toEqual(['away', 'here']);
  clock.advance(2000);
  expect(shown).toEqual(['gone', 'here']);
});

test('a student who has not connected since the class was loaded is gone after five minutes', () => {
  hall.enter(attendant(INSTRUCTOR));
  clock.advance(299_000);
  expect(shown).toEqual(['away', 'away']);
  clock.advance(2000);
  expect(shown).toEqual(['gone', 'gone']);
});

test('a student who returns in time is not gone, and no timer runs while nobody is away', () => {
  const ann = attendant('s1');
  for (const one of [attendant(INSTRUCTOR), ann, attendant('s2')]) hall.enter(one);
  hall.leave(ann);
  clock.advance(200_000);
  hall.enter(ann);
  clock.advance(200_000);
  expect(shown).toEqual(['here', 'here']);
  expect(waiting.size).toBe(0);
});

test('an unloaded class leaves no timer running', () => {
  const ann = attendant('s1');
  hall.enter(ann);
  hall.close();
  hall.leave(ann);
  expect(waiting.size).toBe(0);
});

test.each([
  [0, 80],
  [5, 150],
  [100, 400],
])('after a class view update that took %i ms to build, the next update waits %i ms', (took, gap) => {
  let updates = 0;
  const slow = new ClassPresence(clock, () => {
    clock.jump(took);
    return { update: (updates += 1) } as unknown as ClassView;
  });
  slow.enter({ ...attendant('s1'), show: () => undefined });
  clock.advance(80);
  clock.jump(took);
  slow.changed();
  clock.advance(gap - 1);
  expect(updates).toBe(1);
  clock.advance(1);
  expect(updates).toBe(2);
});
