/** A personal link or an account signs a browser in, and shows that the record is its student's. */
import { expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { PIN } from '../../../../support/by-name.ts';
import { campusClass } from '../../../../support/campus-class.ts';
import { deviceClass, NOTE, RIGHT, WRONG } from '../../../../support/device-class.ts';
import { accepted, entry } from '../../../../support/term-class.ts';

const ANA = 'Ana García';
const BEN = 'Ben Okafor';

test('a link asks whether the work under her name is hers, and nothing happens until she says that it is', async () => {
  const { term, ask, join, type, shownTo } = await deviceClass();
  const phone = await type('ana garcia', 1, RIGHT);
  const laptop = newToken();
  const by = { kind: 'link', secret: await term.linkOf('r1') };
  const typed = { name: 'ana garcia', meetings: [], homework: [{ assignment: 1, title: null }] };
  expect(await ask('signIn', { token: laptop, by })).toEqual({ ok: true, name: ANA, in: false, typed });
  expect(await ask('signIn', { token: phone, by, preview: true })).toMatchObject({ in: false, own: true });
  expect(await term.phone.enterClass(term.code, laptop)).toMatchObject({ code: 'bad-token' });

  expect(await ask('signIn', { token: laptop, by, mine: true })).toEqual({ ok: true, name: ANA, in: true });
  expect(await shownTo(laptop)).toEqual([100, null]);
  expect(await join(ANA, { pin: PIN })).toMatchObject({ code: 'no-pin' });
});

test('work that she says isn’t hers becomes a separate student on the list beside her, and she gets her own try once', async () => {
  const { term, join, type, unclear, shownTo } = await deviceClass();
  const impostor = await type(ANA, 1, RIGHT);
  const own = await term.signIn('r1', false);
  await term.homework(1, { as: own }, WRONG);
  await term.homework(1, { as: await term.signIn('r1', false) }, RIGHT);
  await term.restart();
  expect(await term.table()).toEqual([
    [ANA, 0, 'pending'],
    [BEN, 'pending', 'pending'],
    [`${ANA} (2)`, 100, 'pending'],
  ]);
  expect([await shownTo(impostor), (await term.enter(own)).name]).toEqual([[100, null], ANA]);
  expect(await join(ANA, { pin: PIN })).toMatchObject({ name: `${ANA} (2)` });
  expect((await unclear()).students).toMatchObject([{ disowned: true, fits: [{ record: 'r1' }], takenBy: null }]);
});

test('a student off the roster gets in after disowning work, although the class now takes only the roster', async () => {
  const { term, type } = await deviceClass();
  await type('Guest', 1, WRONG);
  await term.teach({ type: 'set-joining', joining: 'roster' });
  expect(await term.enter(await term.signIn('rs1', false))).toMatchObject({ name: 'Guest', verified: true });
});

test('a verified student needs no PIN, but may set one as a quick way in for her phone', async () => {
  const { term, ask } = await deviceClass();
  const laptop = await term.signIn('r1');
  expect(await term.enter(laptop)).not.toHaveProperty('needsPin');
  accepted(await ask('setPin', { token: laptop, pin: PIN }));
  expect(await term.enter(await term.attend(ANA))).toMatchObject({ student: 's1', verified: true });
});

test('notes and uploaded marks are shown only to a verified student, and until then her term is marked as partial', async () => {
  const { term, type, adjust } = await deviceClass();
  await term.uploads({ type: 'add', title: 'Lab', marks: [{ record: 'r1', mark: 71 }] });
  await adjust('r1', 'homework_2', { note: NOTE });
  const before = await term.ownTerm(await type(ANA, 1, RIGHT));
  expect(JSON.stringify([before, term.phone.desk])).not.toMatch(/hospital|:71|Lab/);
  const after = await term.ownTerm(await term.signIn('r1'));
  expect(JSON.stringify(after)).toMatch(/:71.*hospital/);
  expect([before.partial, after.partial]).toEqual([true, undefined]);
});

test('a request for deletion says whether its student is verified', async () => {
  const { term } = await deviceClass();
  for (const token of [await term.signIn('r1'), await term.attend(BEN)]) await term.study(token, { type: 'leave' });
  expect((await term.records()).map(({ asksDeletion, verified }) => [asksDeletion, verified])).toEqual([
    [true, true],
    [true, undefined],
  ]);
});

test('a replaced link stops working, and the new one goes on with her work', async () => {
  const { term, ask, cellsOf } = await deviceClass();
  const by = { kind: 'link', secret: await term.linkOf('r1') };
  await term.homework(1, { as: await term.signIn('r1') }, [true]);
  await term.records({ type: 'replace-link', record: 'r1' });
  expect(await ask('signIn', { token: newToken(), by })).toMatchObject({ code: 'bad-personal-link' });
  await term.homework(1, { as: await term.signIn('r1', false) }, [true, true]);
  expect(await cellsOf(ANA)).toEqual([100, 'pending']);
});

test('a campus account verifies its student, and is asked about the work under her name', async () => {
  const { term, enter, proofOf } = await campusClass();
  await term.upload([entry('Ada', null, 'ada@example.edu')]);
  await term.assign();
  await term.homework(1, { name: 'Ada' }, WRONG);
  const proof = await proofOf('ada');
  expect(await enter(proof, { mine: undefined })).toMatchObject({ in: false, typed: { name: 'Ada' } });
  const { token } = accepted(await enter(proof, { mine: false }));
  expect(await term.enter(token)).toMatchObject({ verified: true, name: 'Ada' });
  await term.homework(1, { as: token }, RIGHT);
  expect(await term.table()).toEqual([
    ['Ada', 100],
    ['Ada (2)', 0],
  ]);
});
