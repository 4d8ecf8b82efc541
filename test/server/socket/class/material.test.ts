import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { hashToken, newToken } from '#server/system/random-ids.ts';
import { writeClassFile } from '#shared/class/material/class-file.ts';
import { NO_MATERIAL } from '#shared/class/material/material.ts';
import { classStream } from '#shared/host/base/stream-names.ts';
import { crossingLesson } from '#shared/protocols/paxos/lessons/ladder/crossing.ts';
import { loadClass, saveClass, uploadTo } from '../../../support/class-material.ts';
import { startServer } from '../../../support/live-server.ts';
import { testPicture } from '../../../support/pictures.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { teamClass } from '../../../support/team-class.ts';
import { accepted, DAY, STEPS } from '../../../support/term-class.ts';

const dot = testPicture(1);
const shown = `![A dot](picture:${dot.id})`;

const text = fc.oneof(
  fc.string({ unit: 'grapheme' }).map((one) => `“共识” ${one}`),
  fc.constantFrom(shown, '$5 and \\$10\r\n'),
);
const question = fc.record(
  { text, options: fc.constant(['Yes', 'No']), answer: fc.nat(1), rich: fc.boolean(), explanation: text },
  { requiredKeys: ['text', 'options', 'answer'] },
);
const some = (item) => fc.array(item, { minLength: 1, maxLength: 4 });
const step = (kind, fields) => fc.record({ kind: fc.constant(kind), minutes: fc.constantFrom(null, 5), ...fields });
const meeting = fc.record({
  protocol: fc.constantFrom('paxos', 'raft', 'two-phase-commit'),
  steps: some(
    fc.oneof(
      step('slides', { slides: some(text), rich: fc.boolean() }),
      step('vote', { question }),
      step('ticket', { questions: some(question), notes: text }),
    ),
  ),
});
const work = fc.oneof(
  fc.record({ task: fc.record({ kind: fc.constant('own'), questions: some(question), sealed: fc.constant(true) }) }),
  fc.constantFrom(
    { lesson: 'ours', own: true },
    { lesson: 'crossing', own: false },
    { task: { kind: 'puzzles', puzzles: ['figure-8'] } },
    { task: { kind: 'course', items: ['workshop'], concepts: ['promising'] } },
  ),
);
const terms = fc.record({
  title: fc.constantFrom(null, '第一周'),
  until: fc.option(fc.integer({ min: 1001 * DAY, max: 1400 * DAY })),
  leftOut: fc.boolean(),
});
const anyTerm = fc.record({
  held: some(meeting),
  prepared: some(meeting),
  assigned: some(fc.tuple(work, terms)),
  drafted: some(fc.tuple(work, terms)),
  dropsLesson: fc.boolean(),
});

async function otherServer(limits = {}) {
  const server = await startServer({ limits });
  onTestFinished(server.close);
  return server.origin;
}

test.each(seedsFrom(1, 100))(
  'save, load and save give the same file, with no personal data (seed %i)',
  async (seed) => {
    const [{ held, prepared, assigned, drafted, dropsLesson }] = await fc.sample(anyTerm, { seed, numRuns: 1 });
    const { term, owner, invite, tokens, room, session } = await teamClass();
    const colleague = await invite('Tamsin', 'marker', ['Mon']);
    accepted(await uploadTo(term.origin, owner, dot.data));
    await term.teach({ type: 'keep-lesson', lesson: { ...crossingLesson, id: 'ours' } });
    await term.teach({ type: 'go', from: 1, to: 2 });
    for (const [i, plan] of held.entries()) {
      await term.teach({ type: 'next-meeting', from: i + 1 });
      await term.teach({ type: 'set-steps', ...plan });
    }
    const meetings = prepared.map((plan, i) => ({ topic: `Topic ${i}`, ...plan }));
    await term.teach({ type: 'add-material', material: { ...NO_MATERIAL, name: '分布式系统', meetings } });
    for (const [what, how] of assigned) await term.teach({ type: 'assign', ...what, ...how });
    for (const [what, how] of drafted) await term.teach({ type: 'save-draft', homework: { ...what, ...how } });
    if (dropsLesson) await term.teach({ type: 'drop-lesson', lesson: 'ours' });
    const column = await term.uploads({ type: 'add', title: 'Lab', outOf: 20, marks: [] });
    await term.uploads({ type: 'set', column, changes: { weight: 2.5, missingIsZero: true } });
    await term.teach({ type: 'count-column', column: 'meeting_1', on: false });
    const saved = await saveClass(term.origin, owner);

    // Nothing that concerns a person changes a byte.
    await term.teach({
      type: 'assign',
      lesson: 'crossing',
      own: false,
      title: 'For Zebulon',
      until: null,
      records: ['r2'],
    });
    await term.teach({ type: 'set-section-deadline', assignment: 1, section: 'Tue', until: 2000 * DAY });
    await term.records({
      type: 'adjust',
      record: 'r1',
      columns: ['homework_1'],
      adjustment: { until: 2001 * DAY, note: 'Ill' },
    });
    await term.uploads({ type: 'update', column, marks: [{ record: 'r1', mark: 55 }] });
    const link = await term.linkOf('r1');
    expect(await saveClass(term.origin, owner)).toBe(saved);
    const log = (await term.store.read(classStream(term.code))).flatMap(({ lines }) => lines).join('');
    const [, roads] = /"roads":"([^"]+)"/.exec(log);
    const secrets = [...tokens, owner.token, colleague.token, link].flatMap((one) => [one, hashToken(one)]);
    for (const secret of [...secrets, roads, term.code, room, session]) expect(saved).not.toContain(secret);
    expect(saved).not.toMatch(/\b(Ada|[Zz]ebulon|Tamsin|Mon|Tue)\b|"[sprt]\d"/);

    expect(JSON.parse(saved)).toMatchObject({
      name: '分布式系统',
      meetings: [{ steps: STEPS }, ...held, ...meetings],
      homework: [
        { task: { count: 3 } },
        ...assigned.map(([, { title }]) => ({ title })),
        ...drafted.map(([what]) => what),
      ],
      weights: { leftOutMeetings: [1], columns: [{ title: 'Lab', weight: 2.5, missingIsZero: true, outOf: 20 }] },
    });
    const origin = await otherServer();
    const loaded = await loadClass(origin, saved);
    expect(loaded.refusal).toBeNull();
    expect(JSON.parse(await saveClass(origin, loaded.owner))).toEqual(JSON.parse(saved));
  },
);

const long = {
  topic: null,
  protocol: 'paxos',
  steps: [{ kind: 'slides', minutes: 1, slides: Array(20).fill(shown.padEnd(2000)) }],
};
const IN_THREE_PARTS = writeClassFile({
  material: { ...NO_MATERIAL, meetings: [long, long, long] },
  pictures: { [dot.id]: dot.data },
});

test('a load that fails midway leaves neither a class nor a picture', async () => {
  const origin = await otherServer({ classLog: 70_000 });
  const { owner, refusal } = await loadClass(origin, IN_THREE_PARTS);
  expect(refusal).toMatchObject({ code: 'log-full' });
  expect(await owner.request('look', { code: owner.code })).toMatchObject({ ok: false });
  expect((await fetch(`${origin}/pictures/${dot.id}`)).status).toBe(404);
});

test('a part of a class file that is resent because the server’s reply was lost is added only once', async () => {
  const origin = await otherServer();
  let sent = 0;
  const lossy = (name, answer) => (name === 'teach' && sent++ % 2 === 0 ? { ok: false, code: 'offline' } : answer);
  const { owner } = await loadClass(origin, IN_THREE_PARTS, lossy);
  expect(JSON.parse(await saveClass(origin, owner)).meetings).toEqual([long, long, long]);
});

test('a copy keeps its pictures when the original is deleted', async () => {
  const origin = await otherServer();
  const { owner } = await loadClass(origin, IN_THREE_PARTS);
  await loadClass(origin, JSON.stringify({ ...JSON.parse(IN_THREE_PARTS), pictures: {} }));
  accepted(await owner.request('deleteClass', { code: owner.code }));
  expect((await fetch(`${origin}/pictures/${dot.id}`)).status).toBe(200);
});

test('material is added whole or not at all, and never replaces an agenda that somebody wrote', async () => {
  const origin = await otherServer();
  const { owner } = await loadClass(
    origin,
    writeClassFile({ material: { ...NO_MATERIAL, meetings: [long] }, pictures: {} }),
  );
  const added = { topic: 'Added', protocol: 'raft', steps: STEPS };
  const add = (homework) =>
    owner.teach(
      { type: 'add-material', first: true, material: { lessons: [], meetings: [added], homework } },
      newToken(),
    );
  expect(await add([{ title: null, until: null, lesson: 'none', own: true }])).toMatchObject({
    code: 'unknown-lesson',
  });
  accepted(await add([]));
  expect(JSON.parse(await saveClass(origin, owner)).meetings).toEqual([long, added]);
});

test('homework is saved with its corrected key', async () => {
  const { term, owner } = await teamClass();
  const written = {
    text: 'Is it?',
    options: ['Yes', 'No'],
    answer: 0,
    rich: true,
    explanation: 'No.',
    concept: 'promising',
  };
  await term.teach({
    type: 'assign',
    title: null,
    until: null,
    task: { kind: 'own', questions: [written], sealed: true },
  });
  await term.teach({ type: 'correct-key', assignment: 2, question: 0, key: 'b' });
  expect(JSON.parse(await saveClass(term.origin, owner)).homework[1].task.questions).toEqual([
    { ...written, answer: 1 },
  ]);
});
