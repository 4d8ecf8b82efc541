/** Records under strain: work between a merge and its undo, and simultaneous requests. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import type { ClassEvent } from '#shared/class/whole/types.ts';
import { evolveClass, NO_CLASS } from '#shared/class/whole/class.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { eventually } from '../../../../support/eventually.ts';
import { accepted, entry, TermClass } from '../../../../support/term-class.ts';

const ALL = [true, true, true, true, true];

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
const enterRoom = ({ code, token }: { code: string; token: string }) =>
  term.phone.request('enter', { code, token, session: null, have: 0 });

test('undoing a merge gives each student the homework that they had, and leaves later work with the one who stayed', async () => {
  await term.assign();
  await term.assign();
  const as = await term.attend('Robert Lee');
  await term.homework(1, { name: 'Bob' }, ALL);
  const record = await mergeBob();
  await term.homework(2, { as }, ALL);
  await term.records({ type: 'unmerge', record });
  expect(await term.table()).toEqual([
    ['Robert Lee', 'pending', 100],
    ['Bob', 100, 'pending'],
  ]);
});

describe('a personal link', () => {
  test("shows the roster's name on homework, and makes nobody present", async () => {
    await term.study(await term.attend('Bob'), { type: 'leave' });
    await mergeBob();
    await term.assign();
    const token = await term.signIn(robert);
    const card = await term.phone.request('assignment', { code: term.code, assignment: 1, as: token });
    expect(card).toMatchObject({ assignment: { name: 'Robert Lee' } });
    expect(await term.desk()).toMatchObject({ students: [], absent: [{ record: robert }] });
    await term.enter(token);
    await eventually(async () => (await term.desk()).students.length === 1, 'the arrival');
  });

  test('revokes the homework attempts that were begun with it when it is replaced', async () => {
    await assignLesson();
    const wish = { code: term.code, assignment: 1, role: 'P1', token: await term.signIn(robert) } as const;
    const attempt = accepted(await term.phone.request('attempt', wish));
    accepted(await enterRoom(attempt));
    await term.records({ type: 'replace-link', record: robert });
    await term.phone.until(() => term.phone.socket.disconnected, 'the room to close');
    await term.restart();
    expect(await enterRoom(attempt)).toMatchObject({ code: 'bad-token' });
    expect(
      await term.phone.request('attemptEvidence', { code: term.code, token: wish.token, room: attempt.code }),
    ).toMatchObject({
      code: 'bad-token',
    });
  });

  test.each(['replace-link', 'delete'] as const)(
    'grants no lasting access if it is used while a %s command is being stored',
    async (type) => {
      await term.assign();
      const by = { kind: 'link', secret: await term.linkOf(robert) };
      const tokens = [await term.signIn(robert), newToken()];
      const { code } = term;
      const late: Promise<unknown>[] = [];
      for (const method of ['setName', 'setNames'] as const) {
        const write = term.store[method].bind(term.store) as (...given: unknown[]) => Promise<void>;
        vi.spyOn(term.store, method).mockImplementation(async (...given: unknown[]) => {
          if (late.length === 0) {
            late.push(term.phone.request('signIn', { code, token: tokens[1], by }), term.begin(1, { as: tokens[0] }));
            // Both have got as far as they can once a later request is answered.
            await term.phone.request('look', { code });
            await term.desk();
          }
          return write(...given);
        });
      }
      // A server binds the store's methods when it starts.
      await term.restart();
      await term.records({ type, record: robert });
      expect(await Promise.all(late)).toHaveLength(2);
      await term.restart();
      for (const token of tokens) {
        expect(await term.phone.enterClass(code, token)).toMatchObject({ code: 'bad-token' });
        expect(await term.phone.request('worksheet', { code, assignment: 1, token })).toMatchObject({
          code: 'bad-token',
        });
      }
      expect(await term.records()).toHaveLength(type === 'delete' ? 0 : 1);
    },
  );
});

test('deleting a student removes their pause answers, votes and warm-up', () => {
  const both = <Value>(value: Value) => new Map(['s1', 's2'].map((student) => [student, value]));
  const before = {
    ...NO_CLASS,
    polls: [{ asked: both({}), guesses: both({}) }],
    discussions: [{ first: both('a'), second: both('b'), origin: { students: ['s1', 's2'] } }],
    warmUp: { solutions: both([]), shown: { student: 's1', moves: [] } },
  } as unknown as typeof NO_CLASS;
  const { deleted, ...after } = evolveClass(PROTOCOLS, before, { type: 'deleted', who: ['s1'] } satisfies ClassEvent);
  const text = JSON.stringify(after, (_, value: unknown) => (value instanceof Map ? [...value] : value));
  expect([[...deleted], text.match(/"s1"/g), text.match(/"s2"/g)?.length]).toEqual([['s1'], null, 6]);
});
