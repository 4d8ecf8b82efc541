/** Records under strain: work between a merge and its undo, simultaneous requests, and a server that stops halfway. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import type { ClassEvent } from '#shared/class/whole/types.ts';
import { evolveClass, NO_CLASS } from '#shared/class/whole/class.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { eventually } from '../../../support/eventually.ts';
import { accepted, entry, TermClass } from '../../../support/term-class.ts';

const ALL = [true, true, true, true, true];
const NONE = ALL.map(() => false);

let term: TermClass;
let robert: string;
beforeEach(async () => {
  term = await TermClass.open();
  await term.upload([entry('Robert Lee', '001')]);
  robert = await term.recordOf('Robert Lee');
});
afterEach(() => term.close());

async function mergeBob(): Promise<string> {
  const from = await term.recordOf('Bob');
  await term.records({ type: 'merge', from, into: robert });
  return from;
}

const assignLesson = () => term.teach({ type: 'assign', lesson: oneOfficer.id, own: false, title: null, until: null });
const signIn = (link: string) => term.phone.request('signIn', { code: term.code, link });
const enterRoom = ({ code, token }: { code: string; token: string }) =>
  term.phone.request('enter', { code, token, session: null, have: 0 });

describe('a merged student', () => {
  test('has one exit ticket on the devices with proof', async () => {
    const first = await term.attend('Robert Lee');
    const second = await term.attend('Bob');
    await mergeBob();
    await term.records({ type: 'approve', who: 's1' });
    await term.step('ticket');
    await term.ticket(second, NONE);
    await term.study(second, { type: 'leave' });
    await term.ticket(first, ALL);
    expect([await term.table(), (await term.desk()).flagged]).toEqual([[['Robert Lee', 0]], undefined]);
  });

  test('can take a second exit ticket on a device without proof, which is flagged and does not count', async () => {
    const first = await term.attend('Robert Lee');
    const second = await term.attend('Bob');
    await mergeBob();
    await term.step('ticket');
    await term.ticket(second, NONE);
    await term.ticket(first, ALL);
    expect([await term.table(), (await term.desk()).flagged]).toMatchObject([
      [['Robert Lee', 0]],
      [{ column: 'meeting_1' }],
    ]);
  });

  test('keeps the longer of two unfinished worksheets', async () => {
    await term.assign();
    await term.homework(1, { name: 'Robert Lee' }, [false]);
    await term.homework(1, { name: 'Bob' }, [true, true]);
    await mergeBob();
    await term.records({ type: 'approve', who: 'p1' });
    await term.homework(1, { name: 'Robert Lee' }, [true]);
    expect(await term.table()).toEqual([['Robert Lee', 100]]);
  });

  test('gets back the homework that their device began when the merge is undone', async () => {
    await term.assign();
    await term.assign();
    await term.homework(1, { name: 'Robert Lee' }, ALL);
    const as = await term.attend('Bob');
    const record = await mergeBob();
    await term.homework(2, { as }, ALL);
    await term.records({ type: 'unmerge', record });
    expect(await term.table()).toEqual([
      ['Robert Lee', 100, 'pending'],
      ['Bob', 'pending', 100],
    ]);
  });
});

describe('a personal link', () => {
  test("shows the roster's name on homework, and makes nobody present", async () => {
    const link = await term.linkOf(robert);
    await term.study(await term.attend('Bob'), { type: 'leave' });
    await mergeBob();
    await term.assign();
    accepted(await signIn(link));
    const card = await term.phone.request('assignment', { code: term.code, assignment: 1, as: link });
    expect(card).toMatchObject({ assignment: { name: 'Robert Lee' } });
    expect(await term.desk()).toMatchObject({ students: [], absent: [{ record: robert }] });
    await term.enter(link);
    await eventually(async () => (await term.desk()).students.length === 1, 'the arrival');
  });

  test('revokes the homework attempts that were begun with it when it is replaced', async () => {
    await assignLesson();
    const wish = { code: term.code, assignment: 1, role: 'P1', token: newToken() } as const;
    const attempt = accepted(await term.phone.request('attempt', { ...wish, as: await term.linkOf(robert) }));
    accepted(await enterRoom(attempt));
    await term.records({ type: 'replace-link', record: robert });
    await eventually(async () => !(await enterRoom(attempt)).ok, 'the revocation');
    await term.restart();
    expect(await enterRoom(attempt)).toMatchObject({ code: 'bad-token' });
    expect(await term.phone.request('attemptEvidence', { code: term.code, token: wish.token })).toMatchObject({
      code: 'bad-token',
    });
  });

  test.each(['replace-link', 'delete'] as const)(
    'grants no lasting access if it is used while a %s command is being stored',
    async (type) => {
      await term.assign();
      const link = await term.linkOf(robert);
      const sheet = { code: term.code, assignment: 1, token: newToken() };
      const late: Promise<unknown>[] = [];
      for (const method of ['setName', 'setNames'] as const) {
        const write = term.store[method].bind(term.store) as (...given: unknown[]) => Promise<void>;
        vi.spyOn(term.store, method).mockImplementation(async (...given: unknown[]) => {
          if (late.length === 0) {
            late.push(signIn(link), term.phone.request('beginWorksheet', { ...sheet, as: link }));
            await eventually(async () => (await term.desk()).assignments[0]?.attempts === 1, 'the worksheet');
          }
          return write(...given);
        });
      }
      // A server binds the store's methods when it starts.
      await term.restart();
      await term.records({ type, record: robert });
      expect(await Promise.all(late)).toHaveLength(2);
      await term.restart();
      expect(await term.phone.enterClass(term.code, link)).toMatchObject({ code: 'bad-token' });
      expect(await term.phone.request('worksheet', sheet)).toMatchObject({ code: 'bad-token' });
      expect(await term.records()).toHaveLength(type === 'delete' ? 0 : 1);
    },
  );
});

describe.each([1, 2])('when store write %i of a student’s new name was lost', (lost) => {
  test.each(['attend', 'attempt'] as const)(
    'a retried %s request stays in the same student record',
    async (request) => {
      await assignLesson();
      const said = { code: term.code, name: 'Robert Lee', token: newToken() };
      const send = () =>
        request === 'attend'
          ? term.phone.request('attend', said)
          : term.phone.request('attempt', { ...said, assignment: 1, role: 'P1', returning: false });
      accepted(await send());
      await term.store.setNames(`class/${term.code}`, new Map());
      if (lost === 1) {
        const rows = [...(await term.store.names(`roster/${term.code}`))];
        const earlier = rows.map(([row, text]) => [row, text.replace(/"[sp]1"/, '')] as const);
        await term.store.setNames(`roster/${term.code}`, new Map(earlier));
      }
      await term.restart();
      accepted(await send());
      expect(await term.records()).toMatchObject([{ record: robert, aliases: [{ name: 'Robert Lee' }] }]);
    },
  );
});

test('deleting a student removes their pause answers, votes and warm-up', () => {
  const both = <Value>(value: Value) => new Map(['s1', 's2'].map((student) => [student, value]));
  const before = {
    ...NO_CLASS,
    asks: [{ asked: both({}), guesses: both({}) }],
    discussions: [{ first: both('a'), second: both('b'), origin: { students: ['s1', 's2'] } }],
    warmUp: { solutions: both([]), shown: { student: 's1', moves: [] } },
  } as unknown as typeof NO_CLASS;
  const { deleted, ...after } = evolveClass(PROTOCOLS, before, { type: 'deleted', who: ['s1'] } satisfies ClassEvent);
  const text = JSON.stringify(after, (_, value: unknown) => (value instanceof Map ? [...value] : value));
  expect([[...deleted], text.match(/"s1"/g), text.match(/"s2"/g)?.length]).toEqual([['s1'], null, 6]);
});
