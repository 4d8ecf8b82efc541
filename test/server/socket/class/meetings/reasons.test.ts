/** The lines that students write with their second vote. */
import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { backUp, restoreBackup } from '#server/store/backup.ts';
import { databaseFileIn } from '#server/store/open-data-folder.ts';
import { openPostgres } from '#server/store/open-postgres.ts';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import { newToken } from '#server/system/random-ids.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { classStream, reasonsStream } from '#shared/host/base/stream-names.ts';
import { isInstalled } from '../../../../../tools/programs.ts';
import { BattleClass } from '../../../../support/battle-class.ts';
import { eventually } from '../../../../support/eventually.ts';
import { LiveInstructor } from '../../../../support/live-class.ts';
import { PATIENCE_MS } from '../../../../support/patience.ts';
import { newDatabase } from '../../../../support/postgres.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';
import { accepted, entry, TermClass } from '../../../../support/term-class.ts';

const QUESTION = { text: 'Which?', options: ['This', 'That'], answer: 1 };
const planWith = (fields) => [
  { id: 'a', kind: 'arrive', minutes: 1 },
  { id: 'v', kind: 'vote', minutes: 3, question: QUESTION, ...fields },
  { id: 'e', kind: 'end', minutes: 1 },
];
const ADA = 'Because majorities overlap';
const BO = 'Because my neighbour said so';

/** A class at the second vote, in which everybody has voted for `a`. Student `s1` is Ada, and `s2` is Bo. */
async function secondVote({ store, fields = { reasons: true }, names = ['Ada', 'Bo'], roster } = {}) {
  const term = await TermClass.open(store);
  onTestFinished(() => term.close());
  if (roster) await term.upload(roster);
  await term.teach({ type: 'set-steps', steps: planWith(fields) });
  const tokens = [];
  for (const name of names) tokens.push(await term.attend(name));
  await term.teach({ type: 'go', from: 0, to: 1 });
  const advance = (stage) => term.teach({ type: 'advance-discussion', discussion: 1, stage });
  const vote = (token, option) => term.study(token, { type: 'vote', discussion: 1, option });
  await advance('talk');
  await advance('second-vote');
  for (const token of tokens) await vote(token, 'a');
  return {
    term,
    tokens,
    advance,
    vote,
    say: async (token, text) => {
      await term.enter(token);
      return term.phone.request('reason', { discussion: 1, text });
    },
    show: (student, line, by = term.instructor) => by.request('showReason', { discussion: 1, student, line }),
    list: async (by = term.instructor) => accepted(await by.request('discussion', {})).reasons,
    shown: async () => (await term.desk()).discussion.reasons?.shown,
    stored: async () => [...(await term.store.names(reasonsStream(term.code))).values()].join(),
  };
}

/** The same class after Ada and Bo have given their reasons, with Ada's on the projector. */
async function withReasons(options) {
  const live = await secondVote(options);
  accepted(await live.say(live.tokens[0], ADA));
  accepted(await live.say(live.tokens[1], BO));
  accepted(await live.show('s1', { option: 'a', text: ADA }));
  return live;
}

const pastReasons = async (term, by = term.instructor) =>
  accepted(await by.request('meeting', { meeting: 1 })).meeting.votes[0]?.reasons;

describe('after its vote, a reason', () => {
  test('can be read with the meeting’s votes, under its student’s last option, even from a snapshot', async () => {
    const { term, tokens, vote, advance } = await withReasons();
    await vote(tokens[1], 'b');
    await advance('revealed');
    await term.teach({ type: 'go', from: 1, to: 2 });
    const expected = [
      { name: 'Ada', option: 'a', text: ADA },
      { name: 'Bo', option: 'b', text: BO },
    ];
    expect(await pastReasons(term)).toMatchObject(expected);
    await term.teach({ type: 'next-meeting', from: 1 });
    await term.teach({
      type: 'set-steps',
      steps: Array(11)
        .fill({ kind: 'arrive', minutes: 1, notes: 'x'.repeat(3000) })
        .map((step, i) => ({ ...step, kind: i ? 'brief' : 'arrive' })),
    });
    await term.desk();
    await term.restart();
    expect((await term.store.names(`snapshot/${term.code}`)).size).toBeGreaterThan(0);
    expect(await pastReasons(term)).toMatchObject(expected);
  });

  test('can still be withdrawn, even after the meeting', async () => {
    const { term, tokens, say, stored } = await withReasons();
    await term.teach({ type: 'next-meeting', from: 1 });
    accepted(await say(tokens[0], ''));
    expect(await stored()).not.toContain(ADA);
    expect(await pastReasons(term)).toMatchObject([{ text: BO }]);
  });

  test('stays when its student leaves the class, but is taken off the projector', async () => {
    const { term, tokens, shown } = await withReasons();
    await term.study(tokens[0], { type: 'leave' });
    expect(await shown()).toEqual([]);
    await term.teach({ type: 'next-meeting', from: 1 });
    expect(await pastReasons(term)).toHaveLength(2);
  });
});

describe('writing a reason', () => {
  test('is off by default, and can be turned on for one question', async () => {
    const { term, tokens, say, list } = await secondVote({ fields: {} });
    expect((await term.enter(tokens[0])).discussion).not.toHaveProperty('reason');
    expect(await say(tokens[0], ADA)).toMatchObject({ code: 'reasons-closed' });
    await term.teach({ type: 'take-reasons', discussion: 1, on: true });
    accepted(await say(tokens[0], ADA));
    expect(await list()).toEqual([{ student: 's1', option: 'a', text: ADA, isShown: false }]);
  });

  test('can be turned off for one question of a step that has it, which clears the projector', async () => {
    const { term, tokens, say, shown } = await withReasons();
    await term.teach({ type: 'take-reasons', discussion: 1, on: false });
    expect(await shown()).toBeUndefined();
    expect(await say(tokens[0], 'More')).toMatchObject({ code: 'reasons-closed' });
  });

  test('needs a second vote, and ends with that round, although a repeated request still succeeds', async () => {
    const { term, tokens, say, advance } = await withReasons();
    expect(await say(await term.attend('Late'), 'Mine')).toMatchObject({ code: 'not-voted' });
    await advance('revealed');
    expect(await say(tokens[0], 'Now I know')).toMatchObject({ code: 'reasons-closed' });
    expect(await say(tokens[0], ADA)).toEqual({ ok: true });
  });

  test('replaces the earlier one, which follows a changed vote', async () => {
    const { term, tokens, say, vote, list } = await withReasons();
    const { changes } = (await term.desk()).discussion.reasons;
    accepted(await say(tokens[1], 'On second\nthoughts'));
    await vote(tokens[1], 'b');
    expect((await list()).slice(1)).toEqual([
      { student: 's2', option: 'b', text: 'On second thoughts', isShown: false },
    ]);
    expect((await term.desk()).discussion.reasons.changes).not.toBe(changes);
  });

  test('is slowed down for a student who floods, and for nobody else', async () => {
    const { term, tokens, say } = await secondVote();
    await term.enter(tokens[0]);
    const flood = Array.from({ length: 40 }, (_, i) => term.phone.request('reason', { discussion: 1, text: `${i}` }));
    expect((await Promise.all(flood)).map(({ code }) => code)).toContain('too-fast');
    accepted(await say(tokens[1], BO));
  });

  test('is done by simulated students too, so that a rehearsal has some', async () => {
    const live = await BattleClass.open('reasons');
    await live.teach({ type: 'set-steps', steps: planWith({ reasons: true }) });
    await live.arrive(2);
    await live.next();
    for (const stage of ['talk', 'second-vote']) await live.teach({ type: 'advance-discussion', discussion: 1, stage });
    await live.pass(30);
    expect((await live.desk.ask('discussion', {})).reasons).toHaveLength(2);
  });
});

describe('the projector', () => {
  test('gets only the picked line and its option, and no key', async () => {
    const { term } = await withReasons();
    const view = await term.desk();
    expect(view.discussion.reasons.shown).toEqual([{ option: 'a', text: ADA }]);
    expect(JSON.stringify(view)).not.toContain(BO);
    expect(JSON.stringify(view.discussion)).not.toContain('"key"');
  });

  test('keeps a picked line when its student changes it or their vote, until the new one is picked', async () => {
    const { tokens, say, vote, show, shown, list } = await withReasons();
    await say(tokens[0], 'Something rude');
    await vote(tokens[0], 'b');
    expect(await shown()).toEqual([{ option: 'a', text: ADA }]);
    expect((await list()).filter(({ student }) => student === 's1')).toEqual([
      { student: 's1', option: 'a', text: ADA, isShown: true, isOutdated: true },
      { student: 's1', option: 'b', text: 'Something rude', isShown: false },
    ]);
    accepted(await show('s1', { option: 'b', text: 'Something rude' }));
    expect(await shown()).toEqual([{ option: 'b', text: 'Something rude' }]);
  });

  test('gets no line that has changed since the instructor read it', async () => {
    const { tokens, say, show } = await withReasons();
    await say(tokens[1], 'Something rude');
    expect(await show('s2', { option: 'a', text: BO })).toMatchObject({ code: 'reason-changed' });
  });

  test('loses a line that its student withdraws', async () => {
    const { tokens, say, shown, stored } = await withReasons();
    accepted(await say(tokens[0], ''));
    expect(await shown()).toEqual([]);
    expect(await stored()).not.toContain(ADA);
  });

  test('takes a fifth line only after another has been taken down', async () => {
    const { tokens, say, show } = await secondVote({ names: ['A', 'B', 'C', 'D', 'E'] });
    const line = { option: 'a', text: ADA };
    for (const token of tokens) await say(token, ADA);
    for (const student of ['s1', 's2', 's3', 's4']) accepted(await show(student, line));
    expect(await show('s5', line)).toMatchObject({ code: 'too-many-reasons', params: { most: 4 } });
    accepted(await show('s1', null));
    accepted(await show('s5', line));
  });
});

test('a reason is in no other student’s view, no log, no cache and no class file', async () => {
  const memory = memoryStore(Date.now);
  const elsewhere = [];
  const store = {
    ...memory,
    setName(stream, member, name) {
      if (!stream.startsWith('reasons/')) elsewhere.push(name);
      return memory.setName(stream, member, name);
    },
  };
  const { term, tokens, advance } = await withReasons({ store });
  await advance('revealed');
  const view = await term.enter(tokens[1]);
  expect(view.discussion.reason).toBe(BO);
  expect(JSON.stringify(view)).not.toContain(ADA);
  const material = await term.instructor.request('material', { part: 0 });
  const log = await store.read(classStream(term.code));
  expect(JSON.stringify([log, material, elsewhere, term.logged])).not.toContain('Because');
});

test('an assistant reads and picks only the reasons of their own sections', async () => {
  const roster = [
    { ...entry('Ada'), section: 'Mon' },
    { ...entry('Bo'), section: 'Tue' },
  ];
  const { term, list, show } = await withReasons({ roster });
  await term.teach({ type: 'label-sitting', sitting: 1, section: 'Mon' });
  async function assistantOf(section) {
    const token = newToken();
    const command = { type: 'invite', token, name: section, role: 'assistant', sections: [section] };
    accepted(await term.instructor.request('team', { command }));
    const one = Object.assign(new LiveInstructor(term.origin, section), { code: term.code });
    onTestFinished(() => one.close());
    await one.enterClass(token);
    return one;
  }
  const monday = await assistantOf('Mon');
  expect((await list(monday)).map(({ text }) => text)).toEqual([ADA]);
  expect(await show('s2', { option: 'a', text: BO }, monday)).toMatchObject({ code: 'other-section' });
  const tuesday = await assistantOf('Tue');
  expect(await tuesday.request('discussion', {})).toMatchObject({ code: 'other-section' });
  expect(JSON.stringify(tuesday.desk)).not.toContain('Because');
});

describe('a reason is erased, and leaves the projector, when its student', () => {
  test.each([
    ['is removed', ({ term }) => term.teach({ type: 'remove', student: 's1' })],
    ['has their name deleted', ({ term }) => term.instructor.request('nameStudent', { student: 's1', name: null })],
    [
      'is merged into a record that is then deleted',
      async ({ term }) => {
        await term.records({ type: 'merge', from: 'rs1', into: 'rs3' });
        await term.records({ type: 'delete', record: 'rs3' });
      },
    ],
  ])('%s', async (_, act) => {
    const live = await withReasons({ names: ['Ada', 'Bo', 'Ada again'] });
    await act(live);
    expect(await live.shown()).toEqual([]);
    await eventually(async () => !(await live.stored()).includes(ADA), 'the erasure');
    expect(await live.stored()).toContain(BO);
  });

  test('was deleted just before the store failed and the server stopped', async () => {
    const memory = memoryStore(Date.now);
    const store = { ...memory };
    const { term, stored, list } = await withReasons({ store });
    store.setNames = () => Promise.reject(new Error('The disk is full.'));
    await term.teach({ type: 'remove', student: 's1' });
    expect((await list()).map(({ text }) => text)).toEqual([BO]);
    await term.restart(() => Promise.resolve(memory));
    await eventually(async () => !(await stored()).includes(ADA), 'the erasure');
  });
});

/** Each gives a function that opens the same database every time. */
const DATABASES = {
  memory() {
    const store = memoryStore(Date.now);
    return () => Promise.resolve(store);
  },
  SQLite() {
    const file = databaseFileIn(temporaryFolder());
    return () => Promise.resolve(sqliteStore(file, Date.now));
  },
  async PostgreSQL() {
    const address = await newDatabase();
    return () => openPostgres(address, { warn: () => undefined }, { databaseMs: PATIENCE_MS });
  },
};

for (const [kind, create] of Object.entries(DATABASES))
  describe.runIf(kind !== 'PostgreSQL' || isInstalled(kind))(`reasons in ${kind}`, () => {
    test('outlast a restart with their picks, and are erased with a student, but not with the sitting', async () => {
      const open = await create();
      const { term, tokens, shown, stored } = await withReasons({ store: await open() });
      await term.restart(open);
      expect(await shown()).toEqual([{ option: 'a', text: ADA }]);
      expect((await term.enter(tokens[1])).discussion.reason).toBe(BO);
      await term.records({ type: 'delete', record: 'rs1' });
      await eventually(async () => !(await stored()).includes(ADA), 'the student’s reason to go');
      expect(await stored()).toContain(BO);
      await term.teach({ type: 'next-meeting', from: 1 });
      await term.restart(open);
      expect(await pastReasons(term)).toEqual([{ student: 's2', name: 'Bo', option: 'a', text: BO }]);
    });

    test('are erased with their class', async () => {
      const open = await create();
      const { term, stored } = await withReasons({ store: await open() });
      accepted(await term.instructor.request('deleteClass', { code: term.code }));
      expect(await stored()).toBe('');
    });
  });

test('reasons and their picks come back from a backup', async () => {
  const from = temporaryFolder();
  const to = temporaryFolder();
  const file = path.join(temporaryFolder(), 'backup.db');
  const { term, list } = await withReasons({ store: sqliteStore(databaseFileIn(from), Date.now) });
  const before = await list();
  expect(await backUp(from, file)).toBeNull();
  restoreBackup(to, file);
  await term.restart(() => Promise.resolve(sqliteStore(databaseFileIn(to), Date.now)));
  expect(await list()).toEqual(before);
});
