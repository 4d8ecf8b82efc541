/** The core path's pages on who knows the outcome and on the replicated log. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { tabStorage } from '#client/platform/browser/storage.ts';
import Opening from '#client/learning/course/Opening.svelte';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import {
  acceptSlot,
  chosenIn,
  commitSlot,
  EMPTY_LOG,
  firstOpen,
  prepare,
  LOG_REPLICAS,
  reportedIn,
} from '#client/protocols/paxos/course/log.ts';
import ReplicatedLog from '#client/protocols/paxos/course/ReplicatedLog.svelte';
import { MOMENTS, whoKnowsBoardPosition } from '#client/protocols/paxos/course/who-knows.ts';
import WhoKnows from '#client/protocols/paxos/course/WhoKnows.svelte';
import WhyHighest from '#client/protocols/paxos/course/WhyHighest.svelte';

beforeEach(() => {
  localStorage.clear();
  sessionStorage.clear();
  progress.clear();
});
afterEach(cleanup);

async function press(...names: readonly (string | RegExp)[]): Promise<void> {
  for (const name of names) await fireEvent.click(await screen.findByRole('button', { name }));
}
const caption = (): string => document.querySelector('.caption')?.textContent ?? '';

describe('a course page that is opened again', () => {
  test.each([
    ['the opening', Opening, [/^Send/, /Bob.* 2$/]],
    ['who knows', WhoKnows, ['That’s my answer', 'Let the letters through']],
    ['the log', ReplicatedLog, ['Scout', 'March', 'Outbid with #4']],
    ['the proof', WhyHighest, ['#3, 06:00', 'Continue', 'Ask general 1']],
  ])('resumes where the student left it: %s', async (_, Page, moves) => {
    const place = () =>
      [...document.querySelectorAll('h1, .caption, [data-seat], table')].map((one) => one.textContent);
    render(Page);
    const start = place();
    await press(...moves);
    const left = place();
    expect(left).not.toEqual(start);
    cleanup();
    render(Page);
    expect(place()).toEqual(left);
  });

  test('starts afresh if it was left at its end, or if its saved state is damaged', async () => {
    render(Opening);
    await press(/^Send/, /Bob.* 2$/, /Alice.* 3$/, 'Enter the valley', /general 1/, /general 2/);
    cleanup();
    render(Opening);
    expect(caption()).toContain('last seat');
    cleanup();
    tabStorage.remember('place:replicas', '{');
    render(Opening);
    expect(caption()).toContain('last seat');
  });
});

test('on the course’s first page, a tap delivers a booking, and if the replicas agree the student must try again', async () => {
  const replicas = () =>
    screen
      .getByRole('img')
      .getAttribute('aria-label')
      .replaceAll(/Replica \d: /g, '');
  tabStorage.remember('place:last-seat', JSON.stringify({ step: 'lose', missed: null, accepted: [] }));
  render(Opening, { id: 'last-seat' });
  await press(/Bob.* 2$/, /Alice.* 2$/);
  expect([replicas(), caption()]).toEqual(['empty, Bob, empty', expect.stringContaining('Too late')]);
  await press(/Bob.* 1$/, /Bob.* 3$/);
  expect(progress.isDone('last-seat')).toBe(false);
  await press('Try again', /Bob.* 1$/, /Alice.* 3$/);
  expect([replicas(), progress.isDone('last-seat')]).toEqual(['Bob, empty, Alice', true]);
});

test('the course’s first page draws an officer and a general for each of its three armies', async () => {
  render(Opening);
  await press(/^Send/, /Bob.* 2$/, /Alice.* 3$/, 'Enter the valley');
  await screen.findByRole('button', { name: /general 1/ });
  const seats = [...document.querySelectorAll('[data-seat]')].map(({ dataset }) => dataset.seat);
  expect(seats.sort()).toEqual(['A1', 'A2', 'A3', 'P1', 'P2', 'P3']);
});

describe('the course page on who knows that a time is chosen', () => {
  const ANSWER = 'That’s my answer';

  const ONWARD = 'Let the letters through';
  const UNTIL_ASKED = [ANSWER, ONWARD, 'officer 1', ANSWER, ONWARD];
  const cardOf = (seat) => document.querySelector(`[data-seat=${seat}]`).textContent;
  const knowing = () => [...document.querySelectorAll('.known')].map((one) => one.closest('[data-seat]').dataset.seat);

  test('opens on its first question, with the generals’ replies still in transit', () => {
    render(WhoKnows);
    expect(caption()).toContain('Who knows?');
    expect(document.querySelectorAll('.envelope[data-from^=A]')).toHaveLength(2);
  });

  test('asks who knows before any card shows it, and explains a wrong answer', async () => {
    render(WhoKnows);
    expect(document.body.textContent).not.toContain('doesn’t know');
    await press('general 2', ANSWER);
    expect(caption()).toContain('General 2 can’t see');
    await press('officer 1', ANSWER);
    expect(caption()).toContain('No reply has reached officer 1');
    await press(ANSWER, ONWARD, ANSWER);
    expect(caption()).toContain('has proof');
  });

  test('the student’s guess that a seat knows is drawn as a guess, and is cleared if it is wrong', async () => {
    render(WhoKnows);
    await press(ANSWER, ONWARD, 'officer 1', ANSWER, ONWARD, 'general 3');
    expect([knowing(), cardOf('A3')]).toEqual([['P1'], expect.stringContaining('knows?')]);
    await press(ANSWER);
    expect([knowing(), cardOf('A3')]).toEqual([['P1'], expect.stringContaining('doesn’t know')]);
    expect(screen.getByRole('button', { name: 'general 3' }).getAttribute('aria-pressed')).toBe('false');
    expect(screen.queryByRole('button', { name: 'officer 1' })).toBeNull();
  });

  test('the seats’ cards show the promises, and label reports and acceptances differently', async () => {
    render(WhoKnows);
    await press(...UNTIL_ASKED);
    expect(['A1', 'A2', 'A3'].map((seat) => /promised\s*#(\d)/.exec(cardOf(seat))?.[1])).toEqual(['1', '2', '2']);
    expect(cardOf('P1')).toMatch(/proposes\s*#1 06:00.*general 3\s*accepted.*general 2\s*accepted/s);
    expect(cardOf('P2')).toMatch(/promised #2.*general 3\s*reports #1 06:00.*general 2\s*reports #1 06:00/s);
  });

  test('starts afresh from a place that an earlier release saved', () => {
    const delivered = { accept: [1, 2], accepted: [1, 2], prepare: [3, 1, 2], announce: [] };
    tabStorage.remember('place:who-knows', JSON.stringify({ delivered }));
    render(WhoKnows);
    expect(caption()).toContain('Who knows?');
  });

  test('an officer knows only after hearing of two acceptances, and a general only once told', () => {
    const knowers = MOMENTS.map((moment) => {
      const { far, near, campOf } = whoKnowsBoardPosition(moment);
      return [...near, ...far].filter((seat) => campOf(seat).lines.at(-1)?.look === 'known').join();
    });
    expect(knowers).toEqual(['', 'P1', 'P1,P2', 'P1,P2,A1,A2,A3']);
  });

  test('ends when everyone knows', async () => {
    render(WhoKnows);
    await press(...UNTIL_ASKED, 'officer 2', ANSWER);
    expect(progress.isDone('who-knows')).toBe(false);
    await press(ONWARD);
    expect(caption()).toContain('or get an announcement');
    expect(progress.isDone('who-knows')).toBe(true);
  });
});

describe('the course page on the replicated log', () => {
  const leader = { n: 1, reach: LOG_REPLICAS };
  const successor = { n: 2, reach: [2, 3] };

  test('a leader runs phase 1 only once for several slots', () => {
    const log = [0, 1, 2].reduce(
      (before, slot) => commitSlot(before, leader, slot, 'a'),
      prepare(EMPTY_LOG, leader, 0),
    );
    expect(log.map(({ trips }) => trips)).toEqual([['onward', 2], [2], [2], [], []]);
    expect(log.at(-1)?.notebooks.map(({ promised }) => promised)).toEqual([1, 1, 1]);
  });

  test('a new leader finds a command that was chosen but never learned, and the old leader can’t choose another', () => {
    const crashed = acceptSlot(prepare(EMPTY_LOG, leader, 0), { ...leader, reach: [1, 2] }, 0, 'a');
    expect([crashed.map(chosenIn)[0], firstOpen(crashed)]).toEqual(['a', 0]);
    const elected = prepare(crashed, successor, 0);
    expect([0, 1].map((slot) => reportedIn(elected, successor, slot))).toEqual(['a', null]);
    const stale = commitSlot(elected, leader, 1, 'b');
    expect([stale.map(chosenIn)[1], stale[1]?.learned]).toEqual([null, [null, null, null]]);
  });

  test('counts round trips, stalls while two proposers duel, and has a new leader finish the interrupted slot first', async () => {
    const row = (general: number): string =>
      screen.getAllByRole('row')[general]?.textContent.replaceAll(/chosen|\s/g, '') ?? '';
    const trips = (): number => screen.getAllByRole('img', { name: 'One round trip' }).length;
    render(ReplicatedLog);
    await press('Scout');
    expect(trips()).toBe(2);
    expect(screen.getByRole('rowheader', { name: 'Round trips' })).toBeTruthy();
    for (const [at, name] of ['March', 'Outbid with #4', 'Send March again'].entries()) {
      await press(name);
      for (const general of LOG_REPLICAS) expect(row(general)).toContain(`Scout#${[2, 4, 5][at]}promisedempty`);
    }
    await press('Both wait at random', 'If I fall silent', 'prepare');
    const before = trips();
    await press('Camp');
    expect(trips()).toBe(before + 1);
    await press('Cut off the leader', 'Time out, and prepare #8');
    expect(row(1)).not.toContain('Attack');
    await press('Put Rest on page 4');
    expect(caption()).toContain('It may be chosen already');
    await press('Propose Attack on page 4');
    expect(row(3)).toMatch(/Attack#8promised$/);
    await press('Put Rest on page 5', 'Let the letters through');
    expect(row(2)).toMatch(/ScoutMarchCampAttackRest$/);
    expect(progress.isDone('replicated-log')).toBe(false);
    await press('Leave the valley');
    expect(screen.getByText(/Spanner/)).toBeTruthy();
    expect(caption()).toMatch(/grows while a majority is up and one leader/);
    await press('Which replica may I read?');
    expect(screen.getByText(/put the read in the log/)).toBeTruthy();
    expect(progress.isDone('replicated-log')).toBe(true);
  });

  test('higher ballots and equal waits only prolong the proposers’ duel, and later ballot numbers continue from it', async () => {
    const row = (): string => screen.getAllByRole('row')[2].textContent.replaceAll(/chosen|\s/g, '');
    render(ReplicatedLog);
    await press('Scout', 'March', 'Outbid with #4', 'Send March again', 'Both wait one minute');
    expect(row()).toContain('Scout#8promisedempty');
    expect(screen.queryByRole('button', { name: 'Both wait one minute' })).toBeNull();
    await press('Bid higher');
    expect(row()).toContain('Scout#11promisedempty');
    cleanup();
    render(ReplicatedLog);
    await press(
      'Both wait at random',
      'If I fall silent',
      'prepare',
      'Camp',
      'Cut off the leader',
      'Time out, and prepare #14',
    );
    await press('Put Rest on page 5', 'Propose Attack on page 4', 'Let the letters through');
    expect(row()).toMatch(/ScoutMarchCampAttackRest$/);
  });

  test('random waits end the proposers’ duel, and the student must pick a timeout as the way to replace a leader', async () => {
    render(ReplicatedLog);
    await press('Scout', 'March', 'Outbid with #4', 'Send March again', 'Both wait at random');
    expect(screen.getAllByRole('row')[1].children[2].textContent).toMatch(/March\s*chosen/);
    await press('Never', 'If a page is free');
    expect(screen.queryByRole('button', { name: 'Camp' })).toBeNull();
    await press('If I fall silent');
    expect(caption()).toMatch(/leader.*timeout/);
  });

  test('a command is marked as chosen before anyone knows, and a student who skips its slot must still finish it', async () => {
    const page = (number: number): readonly string[] =>
      LOG_REPLICAS.map((general) =>
        screen.getAllByRole('row')[general].children[number].textContent.replaceAll(/\s/g, ''),
      );
    render(ReplicatedLog);
    await press(
      'Scout',
      'March',
      'Outbid with #4',
      'Send March again',
      'Both wait at random',
      'If I fall silent',
      'prepare',
    );
    await press('Camp', 'Cut off the leader');
    expect(page(4)).toEqual(['Attack#7chosen', 'Attack#7chosen', '#7promised']);
    await press('Time out, and prepare #8', 'Put Rest on page 5');
    expect(page(4)).toEqual(['?noanswer', 'Attack#7accepted', '#8promised']);
    expect(page(5)).toEqual(['?noanswer', 'Restchosen', 'Restchosen']);
    await press('Propose Attack on page 4');
    expect(caption()).toContain('You kept Attack on page 4');
    expect(page(4)).toEqual(['Attack#7chosen', 'Attackchosen', 'Attackchosen']);
  });
});
