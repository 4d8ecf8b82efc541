import { fireEvent, screen } from '@testing-library/svelte';
import { unzipSync } from 'fflate';
import { tick } from 'svelte';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { OFFLINE } from '#client/platform/net/response.ts';
import { refused } from '#shared/wire/refusal.ts';
import { roomView } from '../../support/rooms.ts';
import {
  MORNING,
  TEXT,
  answerAll,
  asked,
  begin,
  button,
  dashboard,
  end,
  events,
  header,
  judged,
  open,
  openLeading,
  played,
  press,
  rows,
  saved,
  sessionIn,
  settled,
  statuses,
  student,
} from '../../support/sessions-board.ts';

beforeEach(begin);
afterEach(end);

describe('a finished game in the list', () => {
  const game = {
    room: 'K7Q4MX',
    at: null,
    lesson: 'one-officer',
    gone: false,
    round: 1,
    session: 'g1',
    roomNumber: 1,
  } as const;

  test('shows its result, and its debrief begins at its turning point', async () => {
    const onlead = vi.fn();
    openLeading(dashboard({ played: [game] }), onlead);
    await answerAll();
    screen.getByText(/^Consensus reached: \d\d:\d\d/);
    screen.getByText('goal reached');
    await press('Lead the debrief: Meeting 1 · Room 1');
    expect(onlead).toHaveBeenCalledExactlyOnceWith('g1', { seq: expect.any(Number), at: expect.any(Number) });
  });

  test('says how often the referee stepped in, although no mistake got through', async () => {
    open(dashboard({ played: [game] }));
    const ann = { student: 's1', stopped: 3 };
    const bo = { student: 's2', stopped: 2 };
    await answerAll(undefined, { g1: [ann, ann, bo, { student: 's3' }] });
    screen.getByText('No mistakes got through');
    screen.getByText('The referee blocked or warned against 5 moves.');
  });

  test('says that its goal was missed, whatever the verdict', async () => {
    open(dashboard({ played: [{ ...game, lesson: 'duel' }] }));
    await answerAll();
    screen.getByText('goal missed');
  });

  test('is labelled with its meeting or homework, by which the list and its download can be filtered', async () => {
    const closed = { ...game, room: 'ZZZ222' };
    const all = [closed, { ...closed, session: 'g2', assignment: 3 }, { ...game, session: 'g3', meeting: 2 }];
    open(dashboard({ played: all }));
    await answerAll();
    const names = () => rows().map(({ textContent }) => textContent);
    expect(names()).toEqual(['Meeting 2 · Room 1', 'Homework 3 · Room ZZZ 222', 'Meeting 1 · Room 1']);
    await fireEvent.change(screen.getByLabelText('Games to show'), { target: { value: 'Homework 3' } });
    expect(names()).toEqual(['Homework 3 · Room ZZZ 222']);
    await press('All moves (CSV)');
    await answerAll();
    expect(statuses()).toContain('Downloaded 1 game.');
  });
});

describe('the list of games', () => {
  test('shows “No finished games yet” and no download while it is empty', () => {
    open(dashboard());
    expect(screen.getByText(/^No finished games yet/)).toBeTruthy();
    expect(screen.queryByRole('button', { name: /ZIP/ })).toBeNull();
  });

  test('fetches the newest game first, one at a time, and each only once', async () => {
    const { rerender } = open(dashboard({ played: played(3) }));
    await settled();
    expect(asked.map(({ name, request }) => [name, sessionIn(request)])).toEqual([['session', 'g3']]);
    await answerAll();
    await rerender({ view: dashboard({ played: played(3), locked: true }) });
    await settled();
    expect(asked).toEqual([]);
  });

  test('shows when each game was played, in the language of the page', async () => {
    open(dashboard({ played: played(1).map((game) => ({ ...game, at: MORNING.begun })) }));
    await answerAll();
    screen.getByText('Mar 9, 2026, 10:03 AM');
    language.choose('zh');
    await tick();
    screen.getByText('2026年3月9日 10:03');
  });

  test('fetches older games when “Show earlier games” is pressed', async () => {
    open(dashboard({ played: played(14) }));
    await answerAll();
    expect(rows()).toHaveLength(12);
    await press('Show earlier games (2)');
    await settled();
    expect(asked.map(({ request }) => sessionIn(request))).toEqual(['g2']);
    expect(rows()).toHaveLength(14);
  });

  test('a game in progress is not fetched, and can’t be saved or deleted', async () => {
    open(dashboard({ played: played(2) }), roomView({ session: 'g2' }));
    await answerAll(({ request }) => {
      expect(sessionIn(request)).toBe('g1');
      return judged('g1');
    });
    expect(screen.getByText('Games in progress aren’t included.')).toBeTruthy();
    expect(screen.queryByRole('button', { name: /Meeting 2/ })).toBeNull();
    expect(button('Delete: Meeting 1 · Room 1')).toBeTruthy();
  });

  test('a game without a verdict is fetched five times, and then only on “Try again”', async () => {
    vi.useFakeTimers();
    open(dashboard({ played: played(1) }));
    await settled();
    for (let i = 0; i < 5; i += 1) {
      expect(asked, `try ${i + 1}`).toHaveLength(1);
      asked.splice(0)[0]?.answer({ ok: true, text: TEXT, verdict: null });
      await settled();
      expect(asked).toHaveLength(0);
      await vi.advanceTimersByTimeAsync(2000);
    }
    expect(asked).toHaveLength(0);
    expect(screen.getByText('not judged yet')).toBeTruthy();
    await press(/^Try again/);
    await answerAll();
    expect(button(/^Replay/)).toBeTruthy();
  });

  test('a rate-limited fetch is retried after the given delay, and any other failure offers “Try again”', async () => {
    vi.useFakeTimers();
    open(dashboard({ played: played(1) }));
    await settled();
    asked.splice(0)[0]?.answer(refused('too-fast', { seconds: 7 }));
    await vi.advanceTimersByTimeAsync(6900);
    expect(asked).toHaveLength(0);
    await vi.advanceTimersByTimeAsync(200);
    asked.splice(0)[0]?.answer(OFFLINE);
    await settled();
    await tick();
    expect(button(/^Try again/)).toBeTruthy();
    expect(asked).toHaveLength(0);
  });
});

describe('saving', () => {
  test('one game downloads as its unchanged record, and as a CSV of its moves', async () => {
    open(dashboard({ played: played(1) }));
    await answerAll();
    await press(/^Record: /);
    await press(/^Moves \(CSV\): /);
    expect(saved.map(({ name }) => name)).toEqual(['round-1-K7Q4MX-g1.jsonl', 'round-1-K7Q4MX-g1.csv']);
    expect(await saved[0]?.blob.text()).toBe(TEXT);
  });

  test('the ZIP includes games not yet listed, shows its progress, and names those that failed to load', async () => {
    open(dashboard({ played: played(14) }));
    await answerAll();
    await press('Everything (ZIP)');
    await settled();
    expect(statuses()).toContain('0 of 14…');
    await answerAll(({ request }) =>
      sessionIn(request) === 'g1' ? refused('unknown-session') : judged(sessionIn(request)),
    );
    expect(statuses()).toContain('Downloaded 13 games.');
    expect(screen.getByRole('alert').textContent).toBe(
      'The download leaves out what couldn’t be loaded: Meeting 1 · Room 1.',
    );
    const files = unzipSync(new Uint8Array((await saved[0]?.blob.arrayBuffer()) ?? new ArrayBuffer()));
    expect(Object.keys(files)).toHaveLength(2 * 13 + 1);
  });

  test('the CSV includes names only when the box is ticked', async () => {
    const sat = { seq: 1, at: 0, type: 'seated', seat: 'P1', player: 'm2', bot: false };
    const text = [header, sat, ...events.map((event) => ({ ...event, seq: event.seq + 1 }))]
      .map((line) => `${JSON.stringify(line)}\n`)
      .join('');
    // Its room is closed, and so the page holds none.
    open(dashboard({ played: played(1), rooms: [] }));
    const game = () => ({ ...judged('g1'), text, players: { m2: 's7' } });
    await answerAll(game);
    const box = screen.getByRole<HTMLInputElement>('checkbox', {
      name: 'Include names alongside pseudonyms in the CSV',
    });
    expect(box.checked).toBe(false);
    await press('All moves (CSV)');
    await answerAll(game);
    await fireEvent.click(box);
    await answerAll(() => ({
      ok: true,
      records: [{ record: 'r1', name: 'Ada', id: '0012', aliases: [{ who: 's7' }] }],
    }));
    await press('All moves (CSV)');
    await answerAll(game);
    const [without, withNames] = await Promise.all(saved.map(({ blob }) => blob.text()));
    expect(without).toContain(',m2,s7,');
    expect(without).not.toContain('Ada');
    expect(withNames).toMatch(/,m2,s7,Ada,.*,0012\r/);
  });
});

test('the ZIP button is translated into Chinese', async () => {
  language.choose('zh');
  open(dashboard({ played: played(1), students: [student('s1', 'Ada')] }));
  await answerAll();
  expect(button('全部（ZIP）')).toBeTruthy();
});
