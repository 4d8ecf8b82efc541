/** What today's marking scheme changes, and that a script can still name the earlier one. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { cellOf } from '#shared/class/marks/gradebook.ts';
import { BattleClass } from '../../../../support/battle-class.ts';
import { accepted, DAY, entry, TermClass } from '../../../../support/term-class.ts';

const TODAY = { scheme: 2 };
const EARLIER = { scheme: 1 };
const answers = (right, wrong = 0) => [...Array(right).fill(true), ...Array(wrong).fill(false)];
const question = { text: 'Is it chosen?', options: ['Yes', 'No'], answer: 0 };
const step = (kind) => ({ kind, minutes: 6, ...(kind === 'vote' && { question }) });

async function classWith(...kinds) {
  const term = await TermClass.open();
  onTestFinished(() => term.close());
  await term.teach({ type: 'set-steps', steps: ['arrive', ...kinds, 'end'].map(step) });
  return term;
}

/** Leaves a step after a minute. */
async function next(term, asked = {}) {
  const from = (await term.desk()).agenda.at;
  term.now += 60_000;
  await term.teach({ type: 'go', from, to: from + 1, ...asked });
}

/** `given`: each student's token, or null for a new one, and their answers. */
async function ticket(term, asked, ...given) {
  await next(term, asked);
  for (const [i, [token, own]] of given.entries()) await term.ticket(token ?? (await term.attend(`Student ${i}`)), own);
  await next(term, asked);
}

async function participation(term) {
  const book = await term.book();
  return book.rows.map((row) => cellOf(book, row, 0, 'participation').grade);
}

describe('blank answers', () => {
  test.each([
    [{}, [38, 17, 46, 'incomplete']],
    [EARLIER, ['incomplete', 17, 33, 'incomplete']],
  ])(
    'under the marking scheme %j, partly answered exit tickets of eight questions get the marks %j',
    async (asked, marks) => {
      const term = await classWith('ticket');
      await ticket(term, asked, ...[answers(3), answers(3, 5), answers(4, 1), []].map((own) => [null, own]));
      const grades = async () => (await term.table()).map(([, grade]) => grade);
      expect(await grades()).toEqual(marks);
      await term.nextMeeting();
      await term.restart();
      expect(await grades()).toEqual(marks);
    },
  );

  test.each([
    [{}, 28],
    [TODAY, 28],
    [EARLIER, 4],
  ])(
    'under the marking scheme %j, a homework with 7 right and 18 blank answers gets the mark %i',
    async (asked, mark) => {
      const term = await classWith();
      const task = { kind: 'questions', concepts: ['promising', 'accepting'], count: 25 };
      await term.teach({ type: 'save-draft', homework: { task, title: null, until: null } });
      await term.teach({ type: 'assign', task, title: null, until: term.now + DAY, draft: 1, ...asked });
      await term.homework(1, { name: 'Ann' }, answers(7));
      term.now += 2 * DAY;
      expect(await term.table()).toEqual([['Ann', mark]]);
    },
  );

  test('homework whose answer keys are hidden still tells the student which marking scheme applies', async () => {
    const term = await classWith();
    const task = { kind: 'own', questions: [question], sealed: true };
    await term.teach({ type: 'assign', task, title: null, until: null, ...TODAY });
    const { token } = accepted(await term.begin(1, { name: 'Ann' }));
    const { worksheet } = await term.phone.request('worksheet', { code: term.code, assignment: 1, token });
    expect(worksheet.quiz).toMatchObject({ right: null, scheme: 2 });
  });

  test.each([
    [answers(3), answers(1, 3), 0],
    [answers(3), answers(2), 25],
    [answers(3), [], 38],
    [answers(4), answers(8), 50],
  ])(
    'exit ticket answers %j, followed by %j when the meeting is held again, get the mark %i',
    async (first, second, mark) => {
      const term = await classWith('ticket');
      const ann = await term.attend('Ann');
      await ticket(term, TODAY, [ann, first]);
      await term.hold(1, null);
      await term.enter(ann);
      await ticket(term, TODAY, [ann, second]);
      expect(await term.table()).toEqual([['Ann', mark]]);
    },
  );
});

describe('a meeting’s marking scheme', () => {
  test.each([
    [EARLIER, TODAY, 'incomplete'],
    [TODAY, EARLIER, 38],
  ])('stays %j, as the meeting began, when a later section asks for %j', async (first, second, mark) => {
    const term = await classWith('ticket');
    await term.upload([entry('Ann'), entry('Bo')]);
    await next(term, first);
    await term.ticket(await term.attend('Ann'), answers(3));
    await next(term, second);
    await term.hold(1, null);
    await term.teach({ type: 'set-steps', steps: ['arrive', 'ticket', 'end'].map(step) });
    await next(term, second);
    await term.ticket(await term.attend('Bo'), answers(3));
    await next(term, second);
    expect((await term.table()).map(([, grade]) => grade)).toEqual([mark, mark]);
  });

  test('isn’t set by looking through the agenda, nor passed on to the next meeting', async () => {
    const term = await classWith('ticket');
    await next(term, TODAY);
    await term.teach({ type: 'go', from: 1, to: 0, ...TODAY });
    const ann = await term.attend('Ann');
    await ticket(term, EARLIER, [ann, answers(3)]);
    for (const asked of [TODAY, EARLIER]) {
      await term.nextMeeting();
      await ticket(term, asked, [ann, answers(3)]);
    }
    expect(await term.table()).toEqual([['Ann', 'incomplete', 60, 'incomplete']]);
  });
});

test.each([
  [TODAY, 1],
  [EARLIER, 0],
])(
  'under the marking scheme %j, %i students may finish a brief exit ticket’s first question during the wrap-up',
  async (asked, finishing) => {
    const term = await classWith('ticket');
    const ann = await term.attend('Ann');
    await next(term, asked);
    await term.study(ann, { type: 'pose' });
    await term.teach({ type: 'go', from: 1, to: 2 });
    expect((await term.desk()).ticket.finishing).toBe(finishing);
    expect((await term.enter(ann)).quiz === null).toBe(finishing === 0);
  },
);

describe('a latecomer', () => {
  /** Ann votes and leaves, Bo comes for the ticket, and Cy looks in at the wrap-up. */
  async function meeting(asked) {
    const term = await classWith('warm-up', 'vote', 'ticket');
    const ann = await term.attend('Ann');
    await next(term, asked);
    await term.enter(ann);
    await next(term);
    await term.study(ann, { type: 'vote', discussion: 1, option: 'a' });
    await next(term);
    const bo = await term.attend('Bo');
    await term.ticket(bo, answers(1));
    return { term, bo };
  }
  const excuse = async (term, activity) =>
    term.records({ type: 'excuse', record: await term.recordOf('Bo'), meeting: 1, activity, on: true });

  test('is not marked for missed activities under the earlier marking scheme', async () => {
    const { term } = await meeting(EARLIER);
    await next(term);
    expect(await participation(term)).toEqual([33, 100]);
  });

  test('is marked as missing the activities that counted, and can be excused before and after the meeting ends', async () => {
    const { term, bo } = await meeting(TODAY);
    expect((await term.desk()).students[1].struggle).toBeUndefined();
    await next(term);
    expect((await term.enter(bo)).marks.participation).toBe(33);
    await term.attend('Cy');
    expect(await participation(term)).toEqual([33, 33, null]);
    await excuse(term, 'warm-up');
    await term.nextMeeting();
    await term.restart();
    expect([await participation(term), (await term.table())[2]]).toEqual([
      [33, 50, null],
      ['Cy', 'unassigned'],
    ]);
    await excuse(term, 'vote 1');
    expect(await participation(term)).toEqual([33, 100, null]);
  });

  test('is not marked as missing an activity that is excluded in the wrap-up', async () => {
    const { term } = await meeting(TODAY);
    await next(term);
    await term.teach({ type: 'count-activity', activity: 'warm-up', on: false });
    expect(await participation(term)).toEqual([50, 50]);
  });

  test.each([
    [{}, ['play false', 'ticket true']],
    [{ optional: true }, ['ticket true']],
    [{ kind: 'missions' }, ['game false', 'ticket true']],
  ])('who arrives after a games step with %j is marked on the activities %j', async (games, activities) => {
    const live = await BattleClass.open('late', games);
    await live.arrive(3);
    await live.teach({ type: 'go', from: 0, to: 1, ...TODAY });
    await live.pass(100);
    await live.teach({ type: 'go', from: 1, to: 3 });
    const [late] = await live.arrive(1);
    await live.pass(20);
    expect(await live.activitiesOf(late)).toEqual(activities);
  });
});

describe('a student who has left before the start', () => {
  async function started(asked) {
    const live = await BattleClass.open('left');
    const [, gone] = await live.arrive(2);
    live.disconnect(gone);
    await live.pass(120);
    await live.teach({ type: 'go', from: 0, to: 1, ...asked });
    return { live, gone };
  }

  test('is present and seated under the earlier marking scheme', async () => {
    const { live, gone } = await started(EARLIER);
    expect(live.placeOf(gone)).toMatchObject({ role: 'player' });
  });

  test('is absent, also in the term’s attendance', async () => {
    const { live } = await started(TODAY);
    expect(live.desk.view.absent).toMatchObject([{ student: 's2' }]);
    await live.teach({ type: 'next-meeting', from: 1 });
    const { students } = (await live.desk.ask('meeting', { meeting: 1 })).meeting;
    expect(students.map(({ present }) => present)).toEqual([true, false]);
  });

  test('is seated on connecting again, and stays present after that', async () => {
    const { live, gone } = await started(TODAY);
    live.connect(gone);
    await live.pass(3);
    expect(live.placeOf(gone)).toMatchObject({ role: 'player' });
    live.disconnect(gone);
    await live.teach({ type: 'go', from: 1, to: 2, ...TODAY });
    expect(live.desk.view.absent).toEqual([]);
  });
});
