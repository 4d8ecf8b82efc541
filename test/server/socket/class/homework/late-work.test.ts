/** An unknown device is never told of an extension. So it may work after the deadline, which counts only with one. */
import { describe, expect, test } from 'vitest';
import { deviceClass, RIGHT, WRONG } from '../../../../support/device-class.ts';
import { assignLesson } from '../../../../support/quick-lesson.ts';
import { accepted, DAY } from '../../../../support/term-class.ts';

const ANA = 'Ana García';
const BEN = 'Ben Okafor';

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

/** Ana has joined on her phone. Ben has done the homework, whose deadline was a day ago. */
async function overdue(kind = 'a worksheet', inTime = async (_) => {}) {
  const scene = await deviceClass();
  const { term, adjust, cellsOf } = scene;
  const phone = await term.attend(ANA);
  const until = term.now + DAY;
  const work = await KINDS[kind](scene, until);
  await work({ name: BEN });
  const early = await inTime(scene);
  term.now += 2 * DAY;
  return {
    ...scene,
    phone,
    early,
    until,
    work,
    extend: (days) => adjust('r1', 'homework_3', { until: term.now + days * DAY }),
    mark: async () => (await cellsOf(ANA))[2],
  };
}

describe.each(Object.keys(KINDS))('%s that an unknown device does after the deadline', (kind) => {
  const LAPTOP = { name: ANA, returning: true };

  test('counts if the student had an extension', async () => {
    const { term, work, extend, mark, reopenFromSnapshot } = await overdue(kind);
    await extend(1);
    await work(LAPTOP);
    expect(await mark()).toBe(100);
    term.now += 2 * DAY;
    await reopenFromSnapshot();
    expect(await mark()).toBe(100);
  });

  test('does not count without an extension, and raises no flag', async () => {
    const { term, work, mark, flags, reopenFromSnapshot } = await overdue(kind);
    await work(LAPTOP);
    expect([await mark(), await flags()]).toEqual(['missing', []]);
    await term.nextMeeting();
    await reopenFromSnapshot();
    expect(await mark()).toBe('missing');
    const scope = { assignment: 3 };
    expect(Object.keys(accepted(await term.instructor.request('marks', { scope })).counted)).toEqual(['r2']);
    expect(accepted(await term.instructor.request('evidence', { scope, who: 'r1' })).evidence).toEqual([]);
  });

  test('counts once she is given an extension afterwards, also across a snapshot, and until that is withdrawn', async () => {
    const { term, adjust, work, extend, mark, reopenFromSnapshot } = await overdue(kind);
    await work(LAPTOP);
    await term.nextMeeting();
    await reopenFromSnapshot();
    await extend(1);
    expect(await mark()).toBe(100);
    await adjust('r1', 'homework_3', {});
    expect(await mark()).toBe('missing');
  });

  test('counts once the class’s deadline is moved past it, even if the homework is then closed', async () => {
    const { term, work, mark, until } = await overdue(kind);
    await work(LAPTOP);
    const setTerms = (open, days) =>
      term.teach({ type: 'set-assignment', assignment: 3, open, until: until + days * DAY });
    await setTerms(true, 0.5);
    expect(await mark()).toBe('missing');
    await setTerms(true, 3);
    await setTerms(false, 3);
    expect(await mark()).toBe(100);
  });

  test('counts once the deadline of her own section is moved past it', async () => {
    const { term, work, mark } = await overdue(kind);
    for (const section of ['Mon', 'Thu']) await term.teach({ type: 'add-section', section });
    await term.teach({ type: 'move-to-section', records: ['r1'], section: 'Mon' });
    await work(LAPTOP);
    const postpone = (section) =>
      term.teach({ type: 'set-section-deadline', assignment: 3, section, until: term.now + DAY });
    await postpone('Thu');
    expect(await mark()).toBe('missing');
    await postpone('Mon');
    expect(await mark()).toBe(100);
  });

  test('does not count if her extension had run out', async () => {
    const { term, work, extend, mark } = await overdue(kind);
    await extend(1);
    term.now += 2 * DAY;
    await work(LAPTOP);
    expect(await mark()).toBe('missing');
  });

  test('does not count after the device is paired with her phone, or approved', async () => {
    const { term, phone, work, mark } = await overdue(kind);
    await term.pair(phone, await work(LAPTOP));
    expect(await mark()).toBe('missing');
    await term.records({ type: 'approve', who: 's1' });
    expect(await mark()).toBe('missing');
  });
});

test('a known device, and a name that nobody has used, are refused after the deadline', async () => {
  const { term, phone } = await overdue();
  for (const said of [{ as: phone }, { name: 'Nobody' }])
    expect(await term.begin(3, said)).toMatchObject({ code: 'assignment-closed' });
});

test('only the answers that were given in time count, if an unknown device goes on after the deadline', async () => {
  const { term, early, extend, mark, reopenFromSnapshot } = await overdue('a worksheet', ({ type }) =>
    type(ANA, 3, [true]),
  );
  await term.homework(3, { as: early }, [true, true]);
  expect(await mark()).toBe(33);
  await term.nextMeeting();
  await reopenFromSnapshot();
  expect(await mark()).toBe(33);
  await extend(1);
  expect(await mark()).toBe(100);
});

test('a late try neither displaces nor flags one that was made in time', async () => {
  const { work, mark, flags } = await overdue('a worksheet', ({ type }) => type(ANA, 3, WRONG));
  await work({ name: ANA, returning: true });
  expect([await mark(), await flags()]).toEqual([0, []]);
});

test('a stranger who types a student’s name is sent the same whether or not she has an extension', async () => {
  async function sentToStranger(days) {
    const { term, ask, join, extend, until } = await overdue();
    if (days > 0) await extend(days);
    const { token: as } = await join(ANA);
    const { assignment: card } = await ask('assignment', { assignment: 3, as });
    const token = await term.homework(3, { as }, RIGHT);
    const { deadline } = await ask('worksheet', { assignment: 3, token });
    expect([card, deadline]).toMatchObject([
      { until, open: false, provisional: true },
      { until, open: false },
    ]);
    const { rows, staleIn } = await term.ownTerm(as);
    return { deadline, rows, staleIn, homework: term.phone.desk.homework };
  }
  expect(await sentToStranger(3)).toEqual(await sentToStranger(0));
});
