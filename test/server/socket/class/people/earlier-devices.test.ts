/** A class that release 0.10.0 stored, which noted no devices and kept homework's token only in its tab. */
import { expect, test } from 'vitest';
import { classStream, rosterStream, snapshotStream } from '#shared/host/base/stream-names.ts';
import { deviceClass, NOTE, RIGHT, WRONG } from '../../../../support/device-class.ts';
import { accepted } from '../../../../support/term-class.ts';

const ANA = 'Ana García';
const BEN = 'Ben Okafor';
const NEW_FIELDS = ['device', 'devices', 'confirmed', 'since', 'joined'];

/** Restarts the server on the class as that release would have stored it. */
function upgrade(term) {
  const { store, code } = term;
  const earlier = (text, fields) =>
    JSON.stringify(JSON.parse(text), (key, value) => (fields.includes(key) ? undefined : value));
  return term.restart(async () => {
    const stream = classStream(code);
    const lines = (await store.read(stream))
      .flatMap((chunk) => chunk.lines)
      .filter((line) => !/"type":"(try-begun|pin-offered)"/.test(line))
      .map((line) => earlier(line, ['device', 'by']));
    const names = await store.names(stream);
    const rows = [...(await store.names(rosterStream(code)))].map(([row, text]) => [row, earlier(text, NEW_FIELDS)]);
    for (const one of [stream, snapshotStream(code)]) await store.remove(one);
    await store.commit([{ stream, after: 0, lines, commands: [] }]);
    await store.setNames(stream, names);
    await store.setNames(rosterStream(code), new Map(rows));
    return store;
  });
}

test('stored work stays counted, a typed name stays signed in as the first device, and a link keeps its proof', async () => {
  const { term, adjust, shownTo } = await deviceClass();
  const ana = await term.attend(ANA);
  const ben = await term.signIn('r2');
  for (const as of [ana, ben]) await term.homework(1, { as }, RIGHT);
  for (const record of ['r1', 'r2']) await adjust(record, 'homework_1', { note: NOTE });
  const before = await term.table();
  await upgrade(term);
  await term.homework(1, { as: ben }, WRONG);
  expect([await term.table(), await shownTo(ana)]).toEqual([before, [100, null]]);
  expect(JSON.stringify(await term.ownTerm(ana))).not.toContain(NOTE);
  expect(JSON.stringify(await term.ownTerm(ben))).toContain(NOTE);
});

test.each([
  ['has been to a meeting', true],
  ['has only done homework', false],
])('a student who %s finishes open homework whose tab is gone, and no later device can', async (_, hasAttended) => {
  const { term, type, cellsOf } = await deviceClass();
  if (hasAttended) await term.attend(ANA);
  await term.homework(1, { name: ANA }, [true]);
  await upgrade(term);
  const laptop = await type(ANA, 1, [true]);
  await type(ANA, 1, WRONG);
  await term.restart();
  await term.homework(1, { as: laptop }, [true]);
  expect(await cellsOf(ANA)).toEqual([100, 'pending']);
});

test('a snapshot keeps the device that has taken over a homework, and the flags', async () => {
  const { term, type, flags, reopenFromSnapshot, cellsOf } = await deviceClass();
  await type(ANA, 1, [true]);
  await upgrade(term);
  const laptop = await type(ANA, 1, [true]);
  await type(ANA, 1, WRONG);
  await reopenFromSnapshot();
  expect(await flags()).toEqual(['r1 homework_1']);
  await type(ANA, 1, WRONG);
  await term.homework(1, { as: laptop }, [true]);
  expect(await cellsOf(ANA)).toEqual([100, 'pending']);
});

test('a typed name is not shown finished homework, does not replace it, and hands in the next one', async () => {
  const { term, ask, type, cellsOf } = await deviceClass();
  await type(ANA, 1, WRONG);
  await upgrade(term);
  const token = await type(ANA, 1, []);
  expect(await ask('worksheet', { assignment: 1, token })).toMatchObject({ worksheet: { quiz: { answered: 0 } } });
  for (const assignment of [1, 2]) await term.homework(assignment, { as: token }, RIGHT);
  expect(await cellsOf(ANA)).toEqual([0, 100]);
});

test('a typed name cannot finish the homework of a student who has signed in by link', async () => {
  const { term, type, cellsOf } = await deviceClass();
  const link = await term.signIn('r2');
  await term.homework(1, { as: link }, [true]);
  await upgrade(term);
  await type(BEN, 1, WRONG);
  await term.homework(1, { as: link }, [true, true]);
  expect(await cellsOf(BEN)).toEqual([100, 'pending']);
});

test('a link that was used only for homework keeps that work', async () => {
  const { term, cellsOf } = await deviceClass();
  const as = await term.linkOf('r1');
  await term.homework(1, { as }, RIGHT);
  await upgrade(term);
  accepted(await term.begin(2, { as }));
  expect(await cellsOf(ANA)).toEqual([100, 'pending']);
});
