/** What a homework's page says about its deadline and its progress while it stays open. The server's clock is years from the device's. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import AssignmentPage from '#client/pages/AssignmentPage.svelte';
import { classCredentials } from '#client/accounts/student-credentials.ts';
import { keyOwnQuestion, withoutKey } from '#shared/class/base/questions.ts';
import { lessonCard } from '#shared/host/class/homework/assignment-views.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { refused } from '#shared/wire/refusal.ts';
import { FakeLine } from '../../support/fake-socket.ts';
import { fakeWays } from '../../support/stand-ins.ts';
import * as socket from '#client/platform/net/socket-interface.ts';

const code = 'CLASS2';
const MINUTE = 60_000;
const START = Date.UTC(2040, 5, 15);
const question = withoutKey(keyOwnQuestion(paxos.outline, { text: 'How many?', options: ['one', 'two'], answer: 0 }));
const quiz = { purpose: 'homework', size: 2, answered: 0, right: 0, current: { id: 'q', question, answer: null } };
const KINDS = {
  questions: { work: { task: { kind: 'own', count: 2, sealed: false } }, quiz, offer: /^Confirm/ },
  mastery: {
    work: { task: { kind: 'questions', concepts: ['choosing'], count: 2, inARow: 2 } },
    quiz: { ...quiz, mastery: { inARow: 2, runs: { choosing: 0 }, waitMs: 0 } },
    offer: /^Confirm/,
  },
  puzzles: { work: { task: { kind: 'puzzles', puzzles: ['accept-everything'] } }, quiz: null, offer: /./ },
  course: { work: { task: { kind: 'course', items: ['one-officer'], concepts: [] } }, quiz: null, offer: /./ },
  lesson: { work: lessonCard(oneOfficer), offer: /^Start attempt/ },
};

/** `own` is the student's deadline, if it differs from the class's. */
let server;

const answers = {
  assignment({ as }) {
    const yours = server.tokens.includes(as);
    const card = {
      assignment: 1,
      title: null,
      ...server.work,
      ...deadlineFor(yours),
      ...(yours && { yours, name: 'Mei' }),
    };
    return { ok: true, assignment: { ...card, ...server.more, ...(!card.open && server.own && { extended: true }) } };
  },
  look: () => ({ ok: true, home: code, class: { code, locked: false, joining: 'no-pin' } }),
  attend: admit,
  beginWorksheet: () => ({ ok: true }),
  dropName: () => ({ ok: true }),
  attempt: ({ token }) => ({ ok: true, code: 'ROOM22', token }),
  worksheet({ command }) {
    const deadline = deadlineFor(true);
    if (command && !deadline.open) return refused('assignment-closed');
    return { ok: true, worksheet: { quiz: server.quiz, solved: [] }, deadline };
  },
};

function admit({ token }) {
  server.tokens.push(token);
  return { ok: true, code, token };
}

function deadlineFor(isKnown) {
  const now = START + performance.now();
  const until = (isKnown && server.own) || server.until;
  return { until, now, open: server.open && now < (until ?? Infinity) };
}

fakeWays({ code, number: '1' });

beforeEach(() => {
  // Closes the connections that the last test's page has kept.
  dispatchEvent(new Event('pagehide'));
  classCredentials.release(code);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance', 'Date'] });
  vi.spyOn(socket, 'connectSocket').mockImplementation(() => {
    const line = new FakeLine();
    line.emit = (name, request, answer) => server.isDown || queueMicrotask(() => answer(answers[name](request)));
    queueMicrotask(() => line.open());
    return line;
  });
});

afterEach(() => {
  cleanup();
  vi.useRealTimers();
  classCredentials.forget(code);
  localStorage.clear();
  sessionStorage.clear();
});

const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms);
const text = () => document.body.textContent;

async function press(name) {
  await fireEvent.click(screen.getByRole('button', { name }));
  await pass();
}

async function reload() {
  cleanup();
  render(AssignmentPage);
  await pass();
}

async function visit(kind, terms) {
  server = { ...KINDS[kind], tokens: [], open: true, ...terms };
  await reload();
}

async function join() {
  await fireEvent.input(screen.getByLabelText('Your name'), { target: { value: 'Mei' } });
  await press('Next');
}

async function begin() {
  await join();
  await press(/^(Open homework|Start attempt)/);
}

const isOffered = () =>
  screen
    .queryAllByRole('button', { name: server.offer })
    .some((one) => /^(Confirm|Start)/.test(one.textContent.trim()) || one.matches('li [aria-disabled="false"]'));

test.each(Object.keys(KINDS))('%s: the page counts down, closes at the deadline, and reopens', async (kind) => {
  await visit(kind, { until: START + 2.5 * MINUTE });
  await (kind === 'lesson' ? join() : begin());
  expect(screen.getByRole('timer').textContent).toMatch('2 minutes left');
  await pass(2 * MINUTE);
  expect(screen.getByRole('timer').textContent).toMatch('Less than a minute left');
  expect(isOffered()).toBe(true);

  await pass(0.5 * MINUTE + 500);
  for (const look of [pass, reload]) {
    await look();
    expect(screen.getByRole('alert').textContent).toMatch('The deadline has passed');
    expect(screen.queryByRole('timer')).toBeNull();
    expect(isOffered()).toBe(false);
  }

  server.until += 120 * MINUTE;
  await pass(10_000);
  expect(screen.queryByRole('alert')).toBeNull();
  expect(screen.queryByRole('timer')).toBeNull();
  expect(isOffered()).toBe(true);

  server.open = false;
  await pass(10_000);
  expect(screen.getByRole('alert').textContent).toMatch(/^\s*This assignment is closed/);
  expect(isOffered()).toBe(false);
});

test('a deadline that was moved at the last moment doesn’t take the question away', async () => {
  await visit('questions', { until: START + 3000 });
  await begin();
  const confirm = screen.getByRole('button', { name: /^Confirm/ });
  server.until += 30 * MINUTE;
  await pass(6000);
  expect(confirm.isConnected).toBe(true);
  expect(screen.getByRole('timer').textContent).toMatch('29 minutes left');
});

test('the page closes at the deadline even if the server doesn’t answer', async () => {
  await visit('questions', { until: START + 3000 });
  await begin();
  server.isDown = true;
  await pass(6000);
  expect(screen.getByRole('alert').textContent).toMatch('The deadline has passed');
});

test('an answer that is refused as too late closes the page at once, which says what was answered', async () => {
  await visit('questions', { until: START + 30 * MINUTE });
  await begin();
  server.open = false;
  await press(/two/);
  await press(/^Confirm/);
  expect(screen.getByRole('alert').textContent).toMatch('This assignment is closed');
  expect(text()).toMatch('You answered 0 of 2.');
  expect(isOffered()).toBe(false);
});

test('a tab that comes back into view catches up with the student’s other device', async () => {
  await visit('questions', { until: null });
  await begin();
  server.quiz = { ...quiz, answered: 1, current: { ...quiz.current, id: 'next' } };
  await fireEvent(document, new Event('visibilitychange'));
  await pass();
  expect(text()).toMatch(/Question 2 of 2.*another device/s);
});

test('where sections have their own deadlines, the countdown waits until the student is known', async () => {
  const own = START + 20.5 * MINUTE;
  await visit('questions', { until: START + 5 * MINUTE, own, more: { deadlines: [{ section: 'A', until: own }] } });
  expect(screen.queryByRole('timer')).toBeNull();
  await begin();
  expect(screen.getByRole('timer').textContent).toMatch('20 minutes left');
});

test.each(['questions', 'lesson'])('%s: a student who typed her name keeps seeing her extension', async (kind) => {
  await visit(kind, { until: START - MINUTE, own: Date.UTC(2041, 5, 15) });
  expect(text()).not.toMatch('2041');
  await begin();
  if (kind === 'questions') {
    expect(text()).toMatch('2041');
    await press('Back to the assignment');
    expect(text()).toMatch('2041');
  }
  await reload();
  expect(text()).toMatch('2041');
  expect(text()).not.toMatch(/closed|2040/);
});

test('a student whose browser was signed out sees her extension once she has signed in again', async () => {
  classCredentials.remember({ code, token: 'a'.repeat(32) });
  await visit('questions', { until: START - MINUTE, own: Date.UTC(2041, 5, 15) });
  await press('Sign in again');
  await begin();
  await press('Back to the assignment');
  expect(text()).toMatch('2041');
});

test('the next person at the computer no longer sees her extension once he presses “Not you?”', async () => {
  await visit('questions', { until: START - MINUTE, own: Date.UTC(2041, 5, 15) });
  await begin();
  await press('Back to the assignment');
  expect(text()).toMatch('2041');
  server.isDown = true;
  await press('Not you? Switch');
  expect(text()).not.toMatch('2041');
  server.isDown = false;
  await reload();
  expect(text()).toMatch('2040');
});

test('somebody else can take over a page that is closed only for the last student’s section', async () => {
  await visit('questions', { until: START + 120 * MINUTE, own: START + 1000 });
  await begin();
  await pass(2000);
  await press('Back to the assignment');
  expect(screen.queryByRole('textbox')).toBeNull();
  await press('Not you? Switch');
  expect(screen.getByRole('textbox')).toHaveProperty('value', '');
});
