/** The codes with which students add a device. A right one works at once, and guessing one is hopeless. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { PAIRING_MS } from '#shared/class/people/pins-part.ts';
import { classStream } from '#shared/host/base/stream-names.ts';
import { BattleClass } from '../../../../support/battle-class.ts';
import { deviceClass } from '../../../../support/device-class.ts';
import { LiveStudent } from '../../../../support/live-class.ts';
import { startServer } from '../../../../support/live-server.ts';
import { accepted } from '../../../../support/term-class.ts';

const ANA = 'Ana García';
const BEN = 'Ben Okafor';

const mistyped = (pin: string, by = 1): string => String((Number(pin) + by) % 1e8).padStart(8, '0');

/** Ana's phone shows a code. */
async function offered() {
  const scene = await deviceClass();
  const phone = await scene.term.attend(ANA);
  const offer = async (token = phone) => accepted(await scene.ask('offerPin', { token })).pin;
  /** Enters a code on a new device, and returns the refusal's code or `paired`. */
  async function enter(pin, fields = {}) {
    const answer = await scene.ask('pair', { token: newToken(), pin, ...fields });
    return answer.ok ? 'paired' : answer.code;
  }
  return { ...scene, phone, offer, enter, pin: await offer() };
}

/** A class in simulated time, with the server's own limits, whose students are all at one address. Each one's phone shows a code. */
async function hall(size) {
  const live = await BattleClass.open('pairing');
  const send = (name, fields) => live.server.connect().ask(name, { code: live.code, ...fields });
  const offers = [];
  for (let i = 0; i < size; i += 1) {
    const student = { name: `Student ${i}`, token: newToken() };
    accepted(await send('attend', student));
    offers.push(accepted(await send('offerPin', { token: student.token })));
  }
  return { live, offers, pair: (fields) => send('pair', { token: newToken(), ...fields }) };
}

describe('a code', () => {
  test('works for one device, which may retry, and not after its own device was signed out', async () => {
    const { term, phone, offer, enter, pin } = await offered();
    const tokens = [newToken(), newToken()];
    const answers = await Promise.all([...tokens, tokens[0]].map((token) => enter(pin, { token })));
    expect(answers).toEqual(['paired', 'bad-pin', 'paired']);
    const next = await offer();
    await term.study(phone, { type: 'leave' });
    expect(await enter(next)).toBe('bad-pin');
  });

  test('expires after five minutes, or when the device shows another', async () => {
    const { term, offer, enter, pin: replaced } = await offered();
    const ana = await offer();
    const ben = await offer(await term.attend(BEN));
    term.now += PAIRING_MS - 1;
    expect([await enter(replaced), await enter(ana)]).toEqual(['bad-pin', 'paired']);
    term.now += 1;
    expect(await enter(ben)).toBe('bad-pin');
  });

  test('works after a restart, once only, and is not stored as it is typed', async () => {
    const { term, enter, pin, reopenFromSnapshot } = await offered();
    await reopenFromSnapshot();
    expect(await enter(pin)).toBe('paired');
    await term.restart();
    expect(await enter(pin)).toBe('bad-pin');
    expect(JSON.stringify(await term.store.read(classStream(term.code)))).not.toContain(pin);
  });

  test('has a status that only the device which shows it can read', async () => {
    const { term, ask, phone, offer, enter, pin } = await offered();
    const statusOf = async (shown, token = phone) => (await ask('pinStatus', { token, pin: shown })).status;
    expect([await statusOf(pin), await statusOf(pin, await term.attend(BEN))]).toEqual(['open', 'cancelled']);
    await enter(pin);
    term.now += PAIRING_MS;
    expect(await statusOf(pin)).toBe('used');

    const unused = await offer();
    term.now += PAIRING_MS;
    expect([await statusOf(pin), await statusOf(unused)]).toEqual(['expired', 'expired']);

    const missed = await offer();
    for (let by = 1; by <= 5; by += 1) await enter(mistyped(missed, by), { name: ANA });
    await expect.poll(() => statusOf(missed)).toBe('cancelled');
  });

  test('is not used up by a device that is refused as another student’s', async () => {
    const { term, enter, pin } = await offered();
    expect([await enter(pin, { token: await term.attend(BEN) }), await enter(pin)]).toEqual([
      'other-student',
      'paired',
    ]);
  });
});

describe('with a second server on the same store', () => {
  async function twoServers() {
    const scene = await offered();
    const { term } = scene;
    term.options = { shared: true };
    await term.restart();
    const other = await startServer({ store: term.store, wallTime: () => term.now, shared: true });
    const laptop = new LiveStudent(other.origin, 'laptop');
    onTestFinished(async () => {
      laptop.close();
      await other.close();
    });
    // That server holds the class as it was before the offer.
    accepted(await laptop.request('look', { code: term.code }));
    const enterThere = (token, pin) => laptop.request('pair', { code: term.code, token, pin });
    return { ...scene, laptop, enterThere, pin: await scene.offer() };
  }

  test('a code from one works on the other, and then on neither', async () => {
    const { term, laptop, enter, enterThere, pin } = await twoServers();
    const token = newToken();
    expect(await enterThere(token, pin)).toMatchObject({ ok: true, name: ANA });
    expect(await laptop.enterClass(term.code, token)).toMatchObject({ class: { student: 's1' } });
    expect([await enter(pin), (await enterThere(newToken(), pin)).code]).toEqual(['bad-pin', 'bad-pin']);
    await term.restart();
    expect(await term.enter(token)).toMatchObject({ student: 's1' });
  });

  test('a code that is entered on both at once adds one device', async () => {
    const { term, ask, enterThere, pin } = await twoServers();
    const tokens = [newToken(), newToken()];
    const answers = await Promise.all([ask('pair', { token: tokens[0], pin }), enterThere(tokens[1], pin)]);
    expect(answers.filter(({ ok }) => ok)).toHaveLength(1);
    await term.restart();
    for (const [i, token] of tokens.entries())
      expect((await term.phone.enterClass(term.code, token)).ok).toBe(answers[i].ok);
  });
});

describe('a whole class that pairs from one address gets in at once', () => {
  test.each([
    ['with their names, even if each mistypes once', 1, true],
    ['without their names, if one in ten mistypes once', 10, false],
  ])('%s', async (_, mistypes, isNamed) => {
    const { offers, pair } = await hall(400);
    for (const [i, { pin, name }] of offers.entries()) {
      const said = isNamed && { name };
      if (i % mistypes === 0) expect(await pair({ pin: mistyped(pin), ...said })).toMatchObject({ code: 'bad-pin' });
      expect(await pair({ pin, ...said })).toMatchObject({ ok: true, name });
    }
  });
});

describe('guessing', () => {
  test.each([
    ['four times under a student’s name leaves her code valid', 4, 'paired'],
    ['five times under a student’s name cancels her code, and nobody else’s', 5, 'bad-pin'],
  ])('%s', async (_, guesses, outcome) => {
    const { term, offer, enter, pin } = await offered();
    const ben = await offer(await term.attend(BEN));
    for (let i = 1; i <= guesses; i += 1) expect(await enter(mistyped(pin, i), { name: 'ana garcia' })).toBe('bad-pin');
    await term.restart();
    expect([await enter(pin, { name: ANA }), await enter(ben, { name: BEN })]).toEqual([outcome, 'paired']);
    expect(await enter(await offer(), { name: ANA })).toBe('paired');
  });

  test('five times from a device under her name cancels her code too, even if the guesses come at once', async () => {
    const { join, enter, pin } = await offered();
    const { token } = await join(ANA);
    const pins = [1, 2, 3, 4, 5, 0].map((by) => mistyped(pin, by));
    expect(await Promise.all(pins.map((one) => enter(one, { token })))).toEqual(Array(6).fill('bad-pin'));
  });

  test('under a student’s name finds nobody else’s code', async () => {
    const { term, offer, enter } = await offered();
    expect(await enter(await offer(await term.attend(BEN)), { name: ANA })).toBe('bad-pin');
  });

  test('without a name stops after 45 tries and goes on at one a minute, while a code with its name still works', async () => {
    const { live, offers, pair } = await hall(2);
    const [ana, ben] = offers;
    const guess = async (i) => (await pair({ pin: mistyped(ana.pin, i), ...(i % 2 && { name: `Nobody ${i}` }) })).code;
    for (let i = 1; i <= 45; i += 1) expect(await guess(i)).toBe('bad-pin');
    expect(await pair({ pin: ana.pin })).toMatchObject({ code: 'too-many', params: { seconds: 60 } });
    accepted(await pair({ pin: ben.pin, name: ben.name }));
    await live.pass(60);
    expect([await guess(46), await guess(47)]).toEqual(['bad-pin', 'too-many']);
  });
});
