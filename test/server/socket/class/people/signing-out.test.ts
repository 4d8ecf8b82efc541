/** A browser that is signed out loses at once what it has open, and stays out. */
import { expect, onTestFinished, test } from 'vitest';
import { PIN } from '../../../../support/by-name.ts';
import { deviceClass } from '../../../../support/device-class.ts';
import { LiveStudent } from '../../../../support/live-class.ts';
import { assignLesson } from '../../../../support/quick-lesson.ts';
import { accepted } from '../../../../support/term-class.ts';

const ANA = 'Ana García';
const BEN = 'Ben Okafor';

/** Ana's first browser has the class, her room and a lesson open. */
async function seated() {
  const scene = await deviceClass();
  const { term } = scene;
  const phone = new LiveStudent(term.origin, 'phone');
  onTestFinished(() => phone.close());
  const { token } = accepted(await phone.attend(term.code, ANA));
  await term.teach({ type: 'seat', all: true });
  await phone.enterRoom();
  const { player: lesson } = await (await assignLesson(term))({ as: token });
  /** Enters the room of one of those connections again, with the first browser's token. */
  const enter = ({ code }) => term.phone.request('enter', { code, token, session: null, have: 0 });
  return { ...scene, phone, lesson, token, enter };
}

const told = (line, name) => line.received.find((one) => one.name === name)?.data;

test.each([
  ['she signs out there', 'elsewhere', ({ ask, token }) => ask('revokeToken', { token })],
  [
    'she sets a new PIN in another',
    'elsewhere',
    async ({ term, ask }) => ask('setPin', { token: await term.attend(ANA), pin: '739150' }),
  ],
  ['she is first verified in another', 'elsewhere', ({ term }) => term.signIn('r1')],
  ['her link is replaced', 'elsewhere', ({ term }) => term.records({ type: 'replace-link', record: 'r1' })],
  [
    'she is merged into a student with a PIN',
    'elsewhere',
    async ({ term }) => {
      await term.browserOf({ name: BEN });
      accepted(await term.instructor.request('nameStudent', { student: 's1', name: BEN, key: 'id:002' }));
    },
  ],
  ['she leaves in another', 'removed', async ({ term }) => term.study(await term.attend(ANA), { type: 'leave' })],
  ['she is dismissed', 'removed', ({ term }) => term.teach({ type: 'dismiss', student: 's1' })],
])('the browser with which a student joined loses the class and her rooms when %s', async (_, reason, act) => {
  const scene = await seated();
  const { term, phone, lesson, token, enter } = scene;
  await act(scene);
  await phone.until(() => told(phone, 'outOfClass') && told(phone, 'out'), 'the class and the room to close');
  await lesson.until(() => told(lesson, 'out'), 'the lesson to close');
  expect(told(phone, 'outOfClass')).toBe(reason);
  for (const server of ['running', 'restarted']) {
    for (const answer of [await enter(phone), await enter(lesson), await term.phone.enterClass(term.code, token)])
      expect(answer, server).toMatchObject({ code: 'bad-token' });
    await term.restart();
  }
});

test('signing out in one browser leaves her seat, her lesson and her PIN to the others', async () => {
  const { term, ask, join, phone, lesson, token, enter } = await seated();
  const { place } = phone.desk;
  accepted(await ask('revokeToken', { token: (await join(ANA, { pin: PIN })).token }));
  for (const room of [phone, lesson]) accepted(await enter(room));
  for (const one of [token, await term.attend(ANA)]) expect(await term.enter(one)).toMatchObject({ place });
});

test('a token that was signed out, and joins under another name, gets nothing of the first student’s', async () => {
  const { term, ask, join, phone, lesson, token, enter } = await seated();
  const { seat } = phone.desk.place;
  await ask('revokeToken', { token });
  accepted(await join(BEN, { token, newPin: PIN }));
  await term.enter(token);
  await term.teach({ type: 'seat', all: true });
  await term.phone.enterRoom();
  expect(term.phone.room.you.seat).not.toBe(seat);
  expect(await enter(lesson)).toMatchObject({ code: 'bad-token' });
});

test.each([
  ['comes back with her PIN', ({ term }) => term.attend(ANA)],
  [
    'has another student merged into her',
    async ({ term }) => {
      await term.attend('Annie');
      await term.records({ type: 'merge', from: 'rs2', into: 'r1' });
    },
  ],
])(
  'a student who has left stays signed out in her old browsers when she %s, before or after a restart',
  async (_, act) => {
    for (const restarts of [false, true]) {
      const scene = await deviceClass();
      const { term } = scene;
      const old = await term.attend(ANA);
      await term.study(await term.attend(ANA), { type: 'leave', keep: true });
      if (restarts) await term.restart();
      await act(scene);
      await term.restart();
      expect(await term.phone.enterClass(term.code, old)).toMatchObject({ code: 'bad-token' });
    }
  },
);
