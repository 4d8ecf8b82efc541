/** A request that is sent again, after a lost answer, a failed write or a crash, ends as if it had worked at once. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { PIN } from '../../../../support/by-name.ts';
import { RIGHT } from '../../../../support/device-class.ts';
import { accepted, entry, TermClass } from '../../../../support/term-class.ts';

const ANA = 'Ana García';

/** After so many more `writes`, the store refuses one. If the server `stops` there instead, that write and all later ones are lost. */
async function failingClass() {
  const memory = memoryStore(Date.now);
  const fate = { writes: Infinity, stops: false };
  function write(method, ...args) {
    fate.writes -= 1;
    if (fate.stops && fate.writes < 0)
      return Promise.resolve(method === 'commit' ? args[0].map(() => 'kept') : undefined);
    return fate.writes === -1 ? Promise.reject(new Error('the disk is full')) : memory[method](...args);
  }
  const failing = ['commit', 'setName', 'setNames'].map((method) => [method, write.bind(null, method)]);
  const term = await TermClass.open({ ...memory, ...Object.fromEntries(failing) });
  onTestFinished(() => term.close());
  await term.upload([entry(ANA, '001')]);
  await term.assign();
  return { term, fate };
}

/** Each prepares the class, and returns the request. */
const WAYS = {
  joining: () => ['attend', { name: ANA, newPin: PIN }],
  'coming back with a PIN': async (term) => {
    await term.attend(ANA);
    return ['attend', { name: ANA, pin: PIN }];
  },
  'coming back after leaving': async (term) => {
    await term.study(await term.attend(ANA), { type: 'leave', keep: true });
    return ['attend', { name: ANA, pin: PIN }];
  },
  'opening a link': async (term) => ['signIn', { by: { kind: 'link', secret: await term.linkOf('r1') } }],
  'beginning homework': async (term) => ['beginWorksheet', { assignment: 1, token: await term.attend(ANA) }],
};

describe.each(Object.keys(WAYS))('%s', (way) => {
  test.each([
    ...[0, 1, 2, 3, 4].flatMap((writes) => [
      [`the store has refused write ${writes + 1}`, writes, false],
      [`the server has stopped after ${writes} writes`, writes, true],
    ]),
    ['the answer was lost', Infinity, false],
  ])('is retried as the same one student if %s', async (_, writes, stops) => {
    const { term, fate } = await failingClass();
    const [name, fields] = await WAYS[way](term);
    const request = { code: term.code, token: newToken(), ...fields };
    Object.assign(fate, { writes, stops });
    await term.phone.request(name, request);
    const recover = () => {
      fate.writes = Infinity;
      return Promise.resolve(term.store);
    };
    await (stops ? term.restart(recover) : recover());
    accepted(await term.phone.request(name, request));

    await term.homework(1, { as: request.token }, RIGHT);
    await term.restart();
    expect(await term.enter(request.token)).toMatchObject({ name: ANA });
    expect(await term.table()).toEqual([[ANA, 100]]);
    if (name !== 'signIn') expect(await term.enter(await term.attend(ANA))).toMatchObject({ name: ANA });
  });
});
