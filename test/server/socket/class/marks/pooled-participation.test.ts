/** A merged student's participation in a meeting is whatever she did under either name. */
import { describe, expect, test } from 'vitest';
import { MARKING_SCHEME } from '#shared/class/evidence/mark-pair.ts';
import { SHORTEST_ACTIVITY_MS } from '#shared/class/meetings/participation/counting.ts';
import { BattleClass } from '../../../../support/battle-class.ts';
import { deviceClass } from '../../../../support/device-class.ts';
import { accepted } from '../../../../support/term-class.ts';
import { newToken } from '#server/system/random-ids.ts';

const ANA = 'Ana García';
const BEN = 'Ben Okafor';
const VOTE = { kind: 'vote', question: { text: 'Which?', options: ['This', 'That'], answer: 0 } };
const STEPS = [{ kind: 'arrive' }, VOTE, VOTE, { kind: 'ticket' }, { kind: 'end' }].map((one) => ({
  minutes: 3,
  ...one,
}));
const ALL_RIGHT = Array(5).fill(true);
const scope = { meeting: 1 };

/** A meeting with two votes and an exit ticket. */
async function meeting() {
  const scene = await deviceClass();
  const { term } = scene;
  await term.teach({ type: 'set-steps', steps: STEPS });
  async function next() {
    term.now += 2 * SHORTEST_ACTIVITY_MS;
    const { at } = (await term.desk()).agenda;
    await term.teach({ type: 'go', from: at, to: at + 1, scheme: MARKING_SCHEME });
  }
  async function vote(token) {
    const { discussion } = await term.enter(token);
    await term.study(token, { type: 'vote', discussion: discussion.number, option: 'a' });
  }
  /** Goes through the meeting, in which Ben does everything. Each argument is the browser that does that activity for Ana, if any. */
  async function hold(firstVote, secondVote, ticket) {
    const ben = await term.attend(BEN);
    for (const token of [firstVote, secondVote]) {
      await next();
      for (const voter of token ? [ben, token] : [ben]) await vote(voter);
    }
    await next();
    for (const token of ticket ? [ben, ticket] : [ben]) await term.ticket(token, ALL_RIGHT);
    await next();
  }
  /** Ana's marks, once the gradebook, `marks` and `evidence` are seen to agree on them. */
  async function agreedMarks() {
    const { participation, understanding } = (await term.book()).rows[0].marks[0];
    const { marks, counted } = accepted(await term.instructor.request('marks', { scope }));
    const shown = accepted(await term.instructor.request('evidence', { scope, who: 'r1' }));
    expect({ marks: marks[counted.r1], evidence: shown.marks }).toMatchObject({
      marks: { participation, understanding },
      evidence: { participation, understanding },
    });
    const counting = shown.activities.filter(({ excused }) => !excused);
    expect(Math.round((100 * counting.filter(({ done }) => done).length) / counting.length)).toBe(participation);
    return { participation, understanding };
  }
  const excuse = (activity, on = true) =>
    term.instructor.request('records', { command: { type: 'excuse', record: 'r1', meeting: 1, activity, on } });
  const merge = async () => term.records({ type: 'merge', from: await term.recordOf('Annie'), into: 'r1' });
  return { ...scene, merge, next, vote, hold, agreedMarks, excuse };
}

const FULL = { participation: 100, understanding: 100 };

test('a student who votes under one name and does the exit ticket under another has taken part in everything, also once it is shelved', async () => {
  const { term, merge, hold, agreedMarks, reopenFromSnapshot } = await meeting();
  const phone = await term.attend(ANA);
  await hold(phone, phone, await term.attend('Annie'));
  await merge();
  expect(await agreedMarks()).toEqual(FULL);
  const [row] = (await term.ownTerm(phone)).rows;
  const { marks } = accepted(await term.phone.request('evidence', { scope, who: row.record }));
  expect([term.phone.desk.marks, row.marks[0], marks]).toMatchObject([FULL, FULL, FULL]);
  await term.nextMeeting();
  await term.nextMeeting();
  await reopenFromSnapshot();
  expect(await agreedMarks()).toEqual(FULL);
  const { students } = accepted(await term.instructor.request('meeting', scope)).meeting;
  expect(students.map(({ name, tookPart }) => [name, tookPart])).toEqual([
    [ANA, true],
    [BEN, true],
  ]);
});

test('an idle name that is merged into a student lowers nothing, even if it was there for more of the meeting', async () => {
  const { term, merge, next, vote, agreedMarks } = await meeting();
  await term.attend('Annie');
  const ben = await term.attend(BEN);
  await next();
  await vote(ben);
  await next();
  const late = await term.attend(ANA);
  for (const token of [ben, late]) await vote(token);
  await next();
  for (const token of [ben, late]) await term.ticket(token, ALL_RIGHT);
  await next();
  const before = await agreedMarks();
  await merge();
  expect(await agreedMarks()).toEqual(before);
});

test.each(['is under way', 'is shelved'])(
  'an activity that she missed under both names can be excused, and one that she did under either cannot, when the meeting %s',
  async (when) => {
    const { term, merge, hold, agreedMarks, excuse, reopenFromSnapshot } = await meeting();
    const phone = await term.attend(ANA);
    const laptop = await term.attend('Annie');
    await hold(phone, null, laptop);
    await merge();
    if (when === 'is shelved') {
      await term.nextMeeting();
      await reopenFromSnapshot();
    }
    expect(await agreedMarks()).toMatchObject({ participation: 67 });
    for (const done of ['vote 1', 'ticket']) expect(await excuse(done)).toMatchObject({ code: 'changed-meanwhile' });
    accepted(await excuse('vote 2'));
    expect(await agreedMarks()).toEqual(FULL);
    await term.nextMeeting();
    await reopenFromSnapshot();
    expect(await agreedMarks()).toEqual(FULL);
    accepted(await excuse('vote 2', false));
    expect(await agreedMarks()).toMatchObject({ participation: 67 });
  },
);

describe('in a meeting with two sittings', () => {
  async function twoSittings() {
    const scene = await meeting();
    const { term } = scene;
    for (const section of ['A', 'B']) await term.teach({ type: 'add-section', section });
    async function sitting(section, ...browsers) {
      await term.hold(1, section);
      await term.teach({ type: 'set-steps', steps: STEPS });
      for (const token of browsers) if (token) await term.enter(token);
      await scene.hold(...browsers);
    }
    return { ...scene, sitting };
  }

  test('the names that a student used in one sitting are pooled, also from a snapshot', async () => {
    const { term, merge, sitting, agreedMarks, reopenFromSnapshot } = await twoSittings();
    await sitting('A', null, null, null);
    const { token: phone } = await term.browserOf({ name: ANA });
    const { token: laptop } = await term.browserOf({ name: 'Annie' });
    await sitting('B', phone, laptop, laptop);
    await merge();
    expect(await agreedMarks()).toEqual(FULL);
    await term.hold(2, 'A');
    await reopenFromSnapshot();
    expect(await agreedMarks()).toEqual(FULL);
  });

  test('a student who comes to both, under two names, has the marks that she would have under one', async () => {
    async function marksUnder(names) {
      const { term, merge, sitting, agreedMarks } = await twoSittings();
      const phone = await term.attend(ANA);
      await sitting('A', phone, phone, null);
      const second = names === 1 ? phone : await term.attend('Annie');
      await sitting('B', null, second, second);
      await term.hold(2, 'A');
      if (names === 2) await merge();
      return agreedMarks();
    }
    expect(await marksUnder(2)).toEqual(await marksUnder(1));
  });
});

describe('in games', () => {
  /** A meeting of two games. The first student plays the first on her phone, and the second on a laptop, under another name, if she has one. */
  async function participation(hasLaptop: boolean) {
    const live = await BattleClass.open('pooled');
    const game = { kind: 'play', lesson: null };
    const steps = [{ kind: 'arrive' }, game, game, { kind: 'end' }].map((one) => ({ minutes: null, ...one }));
    await live.teach({ type: 'set-steps', steps });
    const [phone] = await live.arrive(6);
    await live.next();
    await live.pass(60);
    live.disconnect(phone);
    if (hasLaptop) {
      const laptop = { ...phone, student: 's7', name: 'Annie', token: newToken(), received: [] };
      live.people.push(laptop);
      live.connect(laptop);
    }
    await live.pass(2);
    await live.next();
    await live.pass(60);
    await live.next();
    await live.pass(5);
    if (hasLaptop) await live.desk.ask('records', { command: { type: 'merge', from: 'rs7', into: 'rs1' } });
    async function marks() {
      const { gradebook } = await live.desk.ask('gradebook', {});
      const shown = await live.desk.ask('evidence', { scope, who: 'rs1' });
      return [gradebook.rows[0].marks[0].participation, shown.marks.participation];
    }
    const inMeeting = await marks();
    await live.teach({ type: 'next-meeting', from: 1 });
    await live.restart();
    return [...inMeeting, ...(await marks())];
  }

  test('a game under a name that is merged into her stands in for the one that a student’s dead phone has missed', async () => {
    expect([await participation(false), await participation(true)]).toEqual([Array(4).fill(50), Array(4).fill(100)]);
  });
});
