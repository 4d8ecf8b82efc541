/** How many views a class sends, and to whom. */
import { describe, expect, test } from 'vitest';
import { fakeClock } from '../../../../../tools/bench/support/fake-clock.ts';
import { ClassPresence, INSTRUCTOR } from '#shared/host/class/base/presence.ts';

/** A class whose students' views have the number of those who wait, and a note from the instructor. */
function openClass() {
  const clock = fakeClock();
  const state = { waiting: 0, note: '' };
  const built = [];
  const views = new Map();
  const presence = new ClassPresence(clock, ({ who }) => {
    built.push(who);
    return who === INSTRUCTOR
      ? { role: 'instructor', students: [], ...state, ...presence.reportOf('s0') }
      : { role: 'student', ...state };
  });
  function enter(who) {
    views.set(who, []);
    presence.enter({ who, show: (view) => views.get(who).push(view) });
  }
  function join(students, gap) {
    for (let i = 0; i < students; i += 1) {
      state.waiting += 1;
      enter(`s${i}`);
      clock.advance(gap);
    }
  }
  enter(INSTRUCTOR);
  const latest = (who) => views.get(who).at(-1);
  return { clock, state, presence, built, views, join, latest };
}

describe('the count of students who wait', () => {
  test.each([20, 75, 1500])('costs views in step with the class, with %i ms between arrivals', (gap) => {
    function sentTo(students) {
      const { clock, views, join } = openClass();
      join(students, gap);
      clock.advance(60_000);
      views.delete(INSTRUCTOR);
      return [...views.values()].flat().length;
    }
    expect(sentTo(400) / sentTo(100)).toBeLessThanOrEqual(5);
  });

  test('is right for everybody within twenty seconds of the last arrival, and at once for the dashboard', () => {
    const { clock, views, join, latest } = openClass();
    join(400, 100);
    expect(latest(INSTRUCTOR).waiting).toBe(400);
    clock.advance(20_100);
    expect(new Set([...views.keys()].map((who) => latest(who).waiting))).toEqual(new Set([400]));
  });

  test('follows each arrival in a small class', () => {
    const { views, join } = openClass();
    join(5, 1000);
    expect(views.get('s0').map(({ waiting }) => waiting)).toEqual([1, 2, 3, 4, 5]);
  });

  test('holds up no other change', () => {
    const { clock, state, presence, join, latest } = openClass();
    join(400, 100);
    expect(latest('s0').waiting).toBeLessThan(400);
    state.note = 'Look up.';
    presence.changed();
    clock.advance(100);
    expect(latest('s0')).toMatchObject({ waiting: 400, note: 'Look up.' });
  });
});

describe('a change in one room', () => {
  test('reaches its players and the dashboard at once, and the rest of a class of 400 within ten seconds', () => {
    const { clock, state, presence, built, join, latest } = openClass();
    join(400, 0);
    clock.advance(60_000);
    built.length = 0;
    state.note = 'Marked.';
    presence.changedFor(['s7']);
    clock.advance(100);
    expect([built, latest('s7').note]).toEqual([[INSTRUCTOR, 's7'], 'Marked.']);
    clock.advance(10_000);
    expect(latest('s8').note).toBe('Marked.');
  });

  test('reaches everybody in a small class at once', () => {
    const { clock, state, presence, join, latest } = openClass();
    join(40, 1000);
    state.note = 'Marked.';
    presence.changedFor(['s7']);
    clock.advance(100);
    expect(latest('s8').note).toBe('Marked.');
  });
});

describe('a student’s report', () => {
  test('reaches the dashboard within a second, and rebuilds no student’s view', () => {
    const { clock, presence, built, join, latest } = openClass();
    join(400, 0);
    clock.advance(60_000);
    built.length = 0;
    presence.noteReport('s0', { stuck: 'G3' });
    clock.advance(1000);
    expect(latest(INSTRUCTOR).stuck).toBe('G3');
    expect(built).toEqual([INSTRUCTOR]);
  });

  test('doesn’t hide a change that comes with it from the students', () => {
    const { clock, state, presence, join, latest } = openClass();
    join(3, 1000);
    presence.noteReport('s0', { stuck: 'G3' });
    state.note = 'Look up.';
    presence.changed();
    clock.advance(100);
    expect([latest('s1').note, latest(INSTRUCTOR).stuck]).toEqual(['Look up.', 'G3']);
  });
});
