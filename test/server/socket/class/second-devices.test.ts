/** How a student takes their work to another device without the instructor: by a code, a personal link or a campus account. */
import { describe, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { MARKING_SCHEME } from '#shared/class/evidence/mark-pair.ts';
import { withDevices } from '#shared/class/people/devices/devices.ts';
import { campusClass } from '../../../support/campus-class.ts';
import { deviceClass, NOTE, RIGHT, WRONG } from '../../../support/device-class.ts';
import { accepted, entry, STEPS } from '../../../support/term-class.ts';

const ANA = 'Ana García';
const BEN = 'Ben Okafor';

describe('a code from the first device', () => {
  test('gives a new device the same student, seat and unfinished homework, also after a restart', async () => {
    const { term, adjust, flags, cellsOf } = await deviceClass();
    const phone = await term.attend(ANA);
    await term.teach({ type: 'seat', all: true });
    await term.homework(1, { as: phone }, [true]);
    await adjust('r1', 'homework_2', { note: NOTE });
    const laptop = await term.pair(phone);
    await term.restart();
    await term.homework(1, { as: laptop }, [true, true]);
    expect(await term.enter(laptop)).toEqual(await term.enter(phone));
    await term.enter(laptop);
    await term.phone.enterRoom();
    expect([await cellsOf(ANA), await flags()]).toEqual([[100, 'pending'], []]);
    expect(JSON.stringify(await term.ownTerm(laptop))).not.toContain(NOTE);
  });

  test('passes on proof, which goes when the link is replaced', async () => {
    const { term } = await deviceClass();
    const laptop = await term.pair(await term.signIn('r1'));
    expect(await term.enter(laptop)).toMatchObject({ proven: true });
    await term.records({ type: 'replace-link', record: 'r1' });
    expect(await term.phone.enterClass(term.code, laptop)).toMatchObject({ code: 'bad-token' });
  });

  test('lets both devices continue the second’s homework, which the first has not begun or has merely opened', async () => {
    const { term, ask, type, flags, cellsOf } = await deviceClass();
    const phone = await term.attend(ANA);
    const opened = await term.homework(1, { as: phone }, []);
    const laptop = await type(ANA, 1, RIGHT);
    await term.homework(2, { as: laptop }, RIGHT);
    await term.pair(phone, laptop);
    expect([await cellsOf(ANA), await flags()]).toEqual([[100, 100], []]);
    expect(await ask('worksheet', { assignment: 1, token: opened })).toMatchObject({ code: 'bad-token' });
    expect(await term.enter(laptop)).toMatchObject({ name: ANA });
  });

  test.each([
    ['finished', WRONG, 0],
    ['begun', [false], 'pending'],
  ])(
    'gives no second try at homework that the record has %s, unless the instructor chooses it',
    async (_, given, cell) => {
      const { term, ask, type, flags, settle, cellsOf } = await deviceClass();
      const phone = await type(ANA, 1, given);
      const laptop = await term.pair(phone, await type(ANA, 1, RIGHT));
      expect(await cellsOf(ANA)).toEqual([cell, 'pending']);
      expect(await flags()).toEqual(['r1 homework_1']);
      expect(await ask('worksheet', { assignment: 1, token: laptop })).toMatchObject({ code: 'bad-token' });
      await settle('r1', 'homework_1', 'p2');
      expect([await cellsOf(ANA), await flags()]).toEqual([[100, 'pending'], []]);
    },
  );

  test('gives no second try at an exit ticket', async () => {
    const { term, join, flags, cellsOf } = await deviceClass();
    const phone = await term.attend(ANA);
    const { token: tab } = await join(ANA);
    await term.teach({ type: 'go', from: 0, to: 1, scheme: MARKING_SCHEME });
    await term.ticket(phone, [false]);
    await term.ticket(tab, Array(5).fill(true));
    await term.pair(phone, tab);
    await term.nextMeeting();
    expect((await cellsOf(ANA))[0]).not.toBe(100);
    expect(await flags()).toEqual(['r1 meeting_1']);
  });

  test('gives no second try at an exit ticket that was done in another section’s sitting', async () => {
    const { term, join, flags, cellsOf } = await deviceClass();
    const phone = await term.attend(ANA);
    const { token: tab } = await join(ANA);
    for (const [section, token] of [
      ['A', tab],
      ['B', phone],
    ]) {
      await term.teach({ type: 'add-section', section });
      await term.hold(1, section);
      await term.teach({ type: 'set-steps', steps: STEPS });
      await term.step('ticket');
      await term.ticket(token, Array(5).fill(token === tab));
      await term.step('end');
    }
    await term.pair(phone, tab);
    expect([(await cellsOf(ANA))[0], await flags()]).toEqual([0, ['r1 meeting_1']]);
  });

  test('joins no other student’s device, and no first device to an unknown one', async () => {
    const { term, ask, join } = await deviceClass();
    const ana = await term.attend(ANA);
    const { pin } = await ask('offerPin', { token: (await join(ANA)).token });
    for (const token of [ana, await term.attend(BEN), (await join(BEN)).token])
      expect(await ask('pair', { token, pin })).toMatchObject({ code: 'other-student' });
    expect(await term.enter((await ask('pair', { token: newToken(), pin })).token)).toMatchObject({
      provisional: true,
    });
  });

  test('signs out the oldest of thirteen devices', () => {
    const tokens = Array.from({ length: 13 }, (_, i) => `t${i}`);
    const register = { stored: new Map([['r1', { id: 'r1', pseudonyms: ['s1'] }]]), numbered: 1 };
    const { devices } = withDevices(register, 'r1', tokens, false).stored.get('r1');
    expect(devices.map(({ token }) => token)).toEqual(tokens.slice(1));
  });
});

describe('a personal link', () => {
  test('says what was done under the student’s name, and inherits it if they say that it is theirs', async () => {
    const { term, ask, type, shownTo } = await deviceClass();
    const token = await type('ana garcia', 1, RIGHT);
    const link = await term.linkOf('r1');
    const preview = () => ask('signIn', { link, preview: true });
    expect((await preview()).typed).toEqual({
      name: 'ana garcia',
      meetings: [],
      homework: [{ assignment: 1, title: null }],
    });
    expect(await term.phone.enterClass(term.code, link)).toMatchObject({ code: 'bad-token' });
    accepted(await ask('signIn', { link, mine: true, token }));
    expect([await shownTo(link), (await preview()).typed]).toEqual([[100, null], undefined]);
    expect((await term.records())[0]).not.toHaveProperty('unapproved');
  });

  test('gives the student her own try at work that she says is not hers, which is flagged, and its device sees nothing of hers', async () => {
    const { term, type, shownTo, flags, cellsOf } = await deviceClass();
    const impostor = await type(ANA, 1, WRONG);
    const link = await term.signIn('r1', false);
    await term.homework(1, { as: link }, RIGHT);
    await term.homework(2, { as: link }, RIGHT);
    expect([await cellsOf(ANA), await shownTo(impostor)]).toEqual([
      [100, 100],
      [0, null],
    ]);
    expect([(await term.enter(link)).name, await term.enter(impostor)]).toMatchObject([ANA, { provisional: true }]);
    expect(await flags()).toEqual(['r1 homework_1']);
  });

  test('takes no work out of the record when the student says that it is not hers, but flags it', async () => {
    const { term, type, flags, conflictIn, cellsOf } = await deviceClass();
    await type(ANA, 1, WRONG);
    await term.signIn('r1', false);
    expect([await cellsOf(ANA), await flags()]).toEqual([[0, 'pending'], ['r1 homework_1']]);
    expect((await conflictIn('r1', 'homework_1')).entries).toMatchObject([{ who: 'p1', doubt: 'disowned' }]);
  });

  test('lets the student disown work only once, so that it gives no third try', async () => {
    const { term, ask, type, cellsOf } = await deviceClass();
    await type(ANA, 1, WRONG);
    const link = await term.signIn('r1', false);
    await term.homework(1, { as: link }, WRONG);
    const token = await type(ANA, 1, RIGHT);
    for (const mine of [false, true]) accepted(await ask('signIn', { link, token, mine }));
    await term.homework(1, { as: link }, RIGHT);
    expect(await cellsOf(ANA)).toEqual([0, 'pending']);
  });

  test('pairs with the unknown device that opens it, without giving a second try', async () => {
    const { term, ask, type, flags, cellsOf } = await deviceClass();
    const link = await term.signIn('r1');
    await term.homework(1, { as: link }, WRONG);
    const token = await type(ANA, 1, RIGHT);
    await term.homework(2, { as: token }, RIGHT);
    accepted(await ask('signIn', { link, token, mine: true }));
    expect(await cellsOf(ANA)).toEqual([0, 100]);
    expect(await flags()).toEqual(['r1 homework_1']);
  });
});

test('a campus account is proof, and is asked about the work under its student’s name', async () => {
  const { term, ask, proofOf } = await campusClass();
  await term.upload([entry('Ada', null, 'ada@example.edu')]);
  await term.assign();
  await term.homework(1, { name: 'Ada' }, WRONG);
  const { link } = accepted(await ask('accountLink', { code: term.code, proof: await proofOf('ada') }));
  expect(await ask('signIn', { code: term.code, link, preview: true })).toMatchObject({ typed: { name: 'Ada' } });
  accepted(await ask('signIn', { code: term.code, link, mine: false }));
  expect(await term.enter(link)).toMatchObject({ proven: true, name: 'Ada' });
  await term.homework(1, { as: link }, RIGHT);
  expect(await term.table()).toEqual([['Ada', 100]]);
});
