/** The sums that `evidence` sends with a student's marks. Those of earlier releases are in test/compat/marks.test.ts. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { expectSumsToGiveMarks } from '../../../../support/shown-sums.ts';
import { accepted, TermClass } from '../../../../support/term-class.ts';

let term: TermClass;
beforeEach(async () => {
  term = await TermClass.open();
});
afterEach(() => term.close());

const evidenceOf = async (asked) => accepted(await term.instructor.request('evidence', asked));

test('the sum is that of the work which counts, after a merge, an override, an excuse and later meetings', async () => {
  await term.step('ticket');
  await term.ticket(await term.attend('Rob'), [true]);
  await term.ticket(await term.attend('Robert'), [true, false, true, false, true]);
  await term.ticket(await term.attend('Ann'), [false, false, false, false, true]);
  await term.attend('Idle');
  for (let left = 3; left > 0; left -= 1) await term.nextMeeting();
  await term.assign();
  await term.homework(1, { name: 'Ann' }, [true, false, true]);
  const task = { kind: 'questions', concepts: ['promising', 'accepting'], count: 4, inARow: 2 };
  await term.teach({ type: 'assign', task, title: null, until: null });
  await term.homework(2, { name: 'Ann' }, [true, true, true]);
  await term.records({ type: 'merge', from: 'rs2', into: 'rs1', counts: [{ column: 'meeting_1', who: 's2' }] });
  const adjust = async (name, adjustment) =>
    term.records({ type: 'adjust', record: await term.recordOf(name), columns: ['meeting_1'], adjustment });
  await adjust('Ann', { understanding: 50 });
  await adjust('Idle', { excused: true });
  await term.restart();

  const kinds = await expectSumsToGiveMarks(await term.book(), evidenceOf);
  expect(kinds).toEqual(expect.arrayContaining(['answers', 'mastery', 'activities']));
  const { sums } = await evidenceOf({ scope: { meeting: 1 }, who: await term.recordOf('Rob') });
  expect(sums).toMatchObject([{ kind: 'answers', right: 3, wrong: 2 }]);
});
