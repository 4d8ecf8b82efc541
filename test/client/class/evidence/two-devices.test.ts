/** One student's questions on two devices. Homework hears of the other device in replies, and an exit ticket at once. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, describe, expect, test } from 'vitest';
import Quiz from '#client/class/evidence/student/Quiz.svelte';
import { keyOwnQuestion, withoutKey } from '#shared/class/base/questions.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { settled } from '../../support/fake-socket.ts';

afterEach(cleanup);

const SIZE = 3;
const THIS_ONE = /^This question was already answered on another device/;
const LAST_ONE = /^The question you were on was already answered on another device/;
const MOVED_ON = /moved on using another device/;

const pose = { type: 'pose' };
const pick = (number, option) => ({ type: 'pick', question: `q${number}`, option });
const skip = (number) => ({ type: 'skip', question: `q${number}` });

/** Shows the first question, and returns a function that sends the other device's commands. */
function open({ isPushed = false, mastery = undefined, losesReplies = false } = {}) {
  const posed = [];
  function run({ type, question, option }) {
    const one = posed.find(({ id }) => id === question);
    if (one?.answer) return;
    if (type === 'pick') one.answer = option;
    if (type === 'skip') one.isSkipped = true;
    const isWaiting = posed.some(({ answer, isSkipped }) => answer === null && !isSkipped);
    if (type !== 'pick' && !isWaiting && posed.length < SIZE) posed.push({ id: `q${posed.length + 1}`, answer: null });
  }
  function view() {
    const all = posed.map(({ id, answer }, i) => {
      const keyed = keyOwnQuestion(paxos.outline, { text: `Ask ${i + 1}`, options: ['one', 'two'], answer: 0 });
      return { id, answer, number: i + 1, question: answer === null ? withoutKey(keyed) : keyed };
    });
    const answered = all.filter(({ answer }) => answer !== null).length;
    const skipped = all.filter((_, i) => posed[i].isSkipped);
    return { purpose: 'homework', size: SIZE, answered, right: 0, current: all.at(-1), skipped, mastery };
  }
  async function send(command) {
    run(command);
    if (losesReplies) return { ok: false, code: 'offline', params: {} };
    await rerender({ quiz: view() });
    return null;
  }
  run(pose);
  const { rerender } = render(Quiz, { quiz: view(), send });
  return async (...commands) => {
    for (const command of commands) run(command);
    if (isPushed) await rerender({ quiz: view() });
  };
}

async function press(name) {
  await fireEvent.click(screen.getByRole('button', { name }));
  await settled();
}

async function answer(option) {
  await press(option === 'a' ? /one/ : /two/);
  await press(/^Confirm/);
}

const notice = () => screen.queryByRole('alert')?.textContent ?? '';
const asked = () => screen.queryByRole('heading', { level: 2 })?.textContent;

describe.each([
  ['homework', undefined],
  ['homework until mastered', { inARow: 3, runs: { choosing: 0 }, waitMs: 0 }],
])('%s', (_, mastery) => {
  test.each(['a', 'b'])('answering %s to a question that the other device has left behind says so', async (option) => {
    const elsewhere = open({ mastery });
    await elsewhere(pick(1, 'a'), pose);
    await answer(option);
    expect(asked()).toBe('Ask 2');
    expect(notice()).toMatch(LAST_ONE);
    await answer('a');
    expect(notice()).toBe('');
  });

  test('Next says so if it lands beyond the next question', async () => {
    const elsewhere = open({ mastery });
    await answer('a');
    await elsewhere(pose, pick(2, 'a'), pose);
    await press('Next question');
    expect(asked()).toBe('Ask 3');
    expect(notice()).toMatch(MOVED_ON);
  });
});

test.each([
  ['is still on it', [], 'Ask 1', THIS_ONE],
  ['has gone on', [pose], 'Ask 2', LAST_ONE],
  ['has skipped the rest', [pose, skip(2), skip(3)], undefined, LAST_ONE],
])('skipping a question says that it was answered on a device that %s', async (_, then, heading, words) => {
  const elsewhere = open();
  await elsewhere(pick(1, 'b'), ...then);
  await press('Skip question');
  expect(asked()).toBe(heading);
  expect(notice()).toMatch(words);
});

test('a question that the other device skipped can be answered and read, and Next then goes on', async () => {
  const elsewhere = open();
  await elsewhere(skip(1));
  await answer('a');
  expect([asked(), notice()]).toEqual(['Ask 1', '']);
  await press('Next question');
  expect([asked(), notice()]).toEqual(['Ask 2', '']);
});

test('a question that the other device skipped and then answered shows that answer', async () => {
  const elsewhere = open();
  await elsewhere(skip(1), pick(1, 'b'));
  await answer('a');
  expect(asked()).toBe('Ask 1');
  expect(notice()).toMatch(THIS_ONE);
});

test.each([
  ['answers', [pick(1, 'a')], 'Ask 1', THIS_ONE],
  ['answers and goes on', [pick(1, 'a'), pose], 'Ask 2', LAST_ONE],
  ['skips', [skip(1)], 'Ask 2', MOVED_ON],
])('an exit ticket follows a device that %s, and says so', async (_, commands, heading, words) => {
  await open({ isPushed: true })(...commands);
  expect(asked()).toBe(heading);
  expect(notice()).toMatch(words);
});

test('a student with one device is told of no other, whatever they skip and go back to', async () => {
  open();
  const steps = [
    'Skip question',
    'b',
    'Next question',
    'Skip question',
    /^Go back/,
    'Skip question',
    'a',
    /^Go back/,
    'a',
  ];
  for (const step of steps) {
    await (step.length === 1 ? answer(step) : press(step));
    expect(notice()).toBe('');
  }
  expect(screen.getByText(/You’re done/)).toBeTruthy();
});

test('an answer whose reply was lost isn’t put down to another device', async () => {
  const push = open({ isPushed: true, losesReplies: true });
  await answer('a');
  await push();
  expect(screen.queryByText(/another device/)).toBeNull();
  expect(screen.getByRole('button', { name: 'Next question' })).toBeTruthy();
});
