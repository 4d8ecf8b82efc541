/** A name and a PIN sign a browser in, and a PIN can't be guessed or read. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { HOUR_MS } from '#shared/class/base/calendar-day.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { rosterStream } from '#shared/host/base/stream-names.ts';
import { PIN } from '../../../../support/by-name.ts';
import { deviceClass, RIGHT } from '../../../../support/device-class.ts';
import { moodyStore } from '../../../../support/moody-store.ts';
import { recordWrites } from '../../../../support/store-writes.ts';
import { accepted, TermClass } from '../../../../support/term-class.ts';

const ANA = 'Ana García';
const BEN = 'Ben Okafor';

const OTHER_PIN = '739150';
const outcomeOf = (answer) => (answer.ok ? 'in' : answer.code);

test('somebody is no student until they have given a name and an acceptable PIN, and then the name needs that PIN', async () => {
  const { term, join } = await deviceClass();
  const outcomes = (...tries) => Array.fromAsync(tries, async (said) => outcomeOf(await join('Cy', said)));
  expect(await outcomes({}, { pin: PIN }, { newPin: '4805' }, { newPin: '123456' })).toEqual([
    'choose-pin',
    'choose-pin',
    'bad-pin',
    'common-pin',
  ]);
  expect(await term.table()).toHaveLength(2);
  expect(
    await outcomes({ newPin: PIN }, {}, { newPin: OTHER_PIN }, { pin: OTHER_PIN }, { pin: '４８０ ５１６' }),
  ).toEqual(['in', 'enter-pin', 'enter-pin', 'wrong-pin', 'in']);
  expect(await term.table()).toHaveLength(3);
});

describe('wrong PINs', () => {
  async function guessedAt() {
    const scene = await deviceClass();
    const phone = await scene.term.attend(ANA);
    const store = moodyStore(scene.term.store);
    await scene.term.restart(() => Promise.resolve(store));
    /** Sends forty wrong PINs and then the right one, all before the store has written anything. */
    async function guess() {
      const pins = [...Array.from({ length: 40 }, (_, i) => String(700_000 + i)), PIN];
      store.slowCommits = true;
      const sent = pins.map((pin) => scene.join(ANA, { pin }));
      await scene.join(ANA, { pin: PIN, namesake: true });
      store.slowCommits = false;
      store.letGo();
      const answers = await Promise.all(sent);
      return Object.entries(Object.groupBy(answers, outcomeOf)).map(([outcome, { length }]) => `${length} ${outcome}`);
    }
    return { ...scene, phone, guess };
  }

  test('get ten answers if many come at once, and then one an hour, also after a restart', async () => {
    const { term, join, guess } = await guessedAt();
    expect(await guess()).toEqual(['10 wrong-pin', '31 too-many-pins']);
    await term.restart();
    expect(await join(ANA, { pin: PIN })).toMatchObject({ code: 'too-many-pins', params: { minutes: 60 } });
    term.now += HOUR_MS;
    expect(await guess()).toEqual(['1 wrong-pin', '40 too-many-pins']);
    term.now += HOUR_MS;
    accepted(await join(ANA, { pin: PIN }));
  });

  test('hide the right one among them, even if it would only be told that the class is locked', async () => {
    const { term, guess } = await guessedAt();
    await term.teach({ type: 'dismiss', student: 's1' });
    await term.teach({ type: 'lock', on: true });
    expect(await guess()).toEqual(['10 wrong-pin', '31 too-many-pins']);
  });

  test('affect no other name and no browser that is signed in, which can end the wait with a new PIN', async () => {
    const { term, ask, join, phone, guess } = await guessedAt();
    await term.attend(BEN);
    await guess();
    accepted(await join(BEN, { pin: PIN }));
    await term.homework(1, { as: phone }, RIGHT);
    expect(await ask('setPin', { token: phone, pin: '111111' })).toMatchObject({ code: 'common-pin' });
    accepted(await ask('setPin', { token: phone, pin: OTHER_PIN }));
    expect([await join(ANA, { pin: PIN }), await join(ANA, { pin: OTHER_PIN })].map(outcomeOf)).toEqual([
      'wrong-pin',
      'in',
    ]);
  });

  test('are counted even if a guesser makes each of them the PIN of his own namesake', async () => {
    const { ask, join } = await guessedAt();
    const { token } = accepted(await join(ANA, { namesake: true, newPin: OTHER_PIN }));
    for (let guess = 700_001; guess <= 700_010; guess += 1) {
      accepted(await ask('setPin', { token, pin: String(guess) }));
      expect(await join(ANA, { pin: String(guess) })).toMatchObject({ name: `${ANA} (2)` });
    }
    expect(await join(ANA, { pin: PIN })).toMatchObject({ code: 'too-many-pins' });
  });
});

test('a student who has forgotten her PIN goes on as a separate student, who sees nothing of the first', async () => {
  const { term, join, type, shownTo } = await deviceClass();
  await type(ANA, 1, RIGHT);
  const { token, name } = accepted(await join(ANA, { namesake: true, newPin: OTHER_PIN }));
  expect([name, await shownTo(token)]).toEqual([`${ANA} (2)`, [null, null]]);
  expect(await term.enter((await join(ANA, { pin: OTHER_PIN })).token)).toMatchObject({ name });
});

test('a PIN is written nowhere, and its salted hash is only in the student’s record', async () => {
  const writes = [];
  const term = await TermClass.open(recordWrites(memoryStore(Date.now), writes));
  onTestFinished(() => term.close());
  const { code, instructor, phone } = term;
  await term.assign();
  for (const name of [ANA, BEN]) await term.homework(1, { as: await term.attend(name) }, RIGHT);
  for (const pin of [OTHER_PIN, Number(PIN)])
    await phone.request('attend', { code, name: ANA, token: newToken(), pin });
  await term.ownTerm(await term.attend(ANA));
  await term.desk();
  for (const name of ['gradebook', 'records', 'links', 'unclear']) accepted(await instructor.request(name, {}));
  accepted(await instructor.request('material', { part: 0 }));
  accepted(await instructor.request('results', { assignment: 1 }));

  const rows = [...(await term.store.names(rosterStream(code))).values()].map((row) => JSON.parse(row));
  const pins = rows.flatMap(({ pin }) => pin ?? []);
  expect(new Set(pins.map(({ hash }) => hash)).size, 'the same PIN has two hashes').toBe(2);
  const others = writes.filter(([, stream]) => stream !== rosterStream(code));
  const elsewhere = JSON.stringify([instructor.frames, phone.frames, term.logged, others]);
  for (const { hash, salt } of pins) for (const secret of [hash, salt]) expect(elsewhere).not.toContain(secret);
  expect(elsewhere + JSON.stringify(rows)).not.toMatch(new RegExp(`\\b(${PIN}|${OTHER_PIN})\\b`));
});
