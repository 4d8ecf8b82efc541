/** After the deadline, only a student with more time can work, in any of her browsers. */
import { describe, expect, test } from 'vitest';
import { deviceClass, RIGHT } from '../../../../support/device-class.ts';
import { assignLesson } from '../../../../support/quick-lesson.ts';
import { DAY } from '../../../../support/term-class.ts';

const ANA = 'Ana García';
const CLOSED = /assignment-closed/;

/** Each assigns homework 3, and returns a function that earns 100 in it. */
const KINDS = {
  async 'a worksheet'({ term }, until) {
    await term.assign(until);
    return (said) => term.homework(3, said, RIGHT);
  },
  async 'a lesson'({ term }, until) {
    const begin = await assignLesson(term, until);
    return async (said) => (await begin(said)).playWell();
  },
};

/** Ana has joined on her phone. The homework's deadline was a day ago. */
async function overdue(kind = 'a worksheet', inTime = async (_) => {}) {
  const scene = await deviceClass();
  const { term, adjust, cellsOf } = scene;
  const phone = await term.attend(ANA);
  const work = await KINDS[kind](scene, term.now + DAY);
  await work({ name: 'Ben Okafor' });
  await inTime(scene);
  term.now += 2 * DAY;
  return {
    ...scene,
    phone,
    work,
    extend: (days) => adjust('r1', 'homework_3', { until: term.now + days * DAY }),
    mark: async () => (await cellsOf(ANA))[2],
  };
}

describe.each(Object.keys(KINDS))('%s after the deadline', (kind) => {
  test('is refused in the student’s first browser, in a new one, and under a new name', async () => {
    const { phone, work, mark } = await overdue(kind);
    for (const said of [{ as: phone }, { name: ANA }, { name: 'Nobody' }])
      await expect(work(said)).rejects.toThrow(CLOSED);
    expect(await mark()).toBe('missing');
  });

  test('counts if a student with an extension does it in a new browser', async () => {
    const { term, work, extend, mark, reopenFromSnapshot } = await overdue(kind);
    await extend(1);
    await work({ name: ANA });
    expect(await mark()).toBe(100);
    term.now += 2 * DAY;
    await reopenFromSnapshot();
    expect(await mark()).toBe(100);
  });

  test('is refused once her extension has run out', async () => {
    const { term, work, extend } = await overdue(kind);
    await extend(1);
    term.now += 2 * DAY;
    await expect(work({ name: ANA })).rejects.toThrow(CLOSED);
  });

  test('opens when the deadline of her own section is moved, but not that of another', async () => {
    const { term, work, mark } = await overdue(kind);
    for (const section of ['Mon', 'Thu']) await term.teach({ type: 'add-section', section });
    await term.teach({ type: 'move-to-section', records: ['r1'], section: 'Mon' });
    const postpone = (section) =>
      term.teach({ type: 'set-section-deadline', assignment: 3, section, until: term.now + DAY });
    await postpone('Thu');
    await expect(work({ name: ANA })).rejects.toThrow(CLOSED);
    await postpone('Mon');
    await work({ name: ANA });
    expect(await mark()).toBe(100);
  });
});

test('a worksheet that was begun in time takes no more answers after the deadline, until she has an extension', async () => {
  const { term, extend, mark } = await overdue('a worksheet', ({ type }) => type(ANA, 3, [true]));
  const goOn = () => term.homework(3, { name: ANA }, [true, true]);
  await expect(goOn()).rejects.toThrow(CLOSED);
  expect(await mark()).toBe(33);
  await extend(1);
  await goOn();
  expect(await mark()).toBe(100);
});
