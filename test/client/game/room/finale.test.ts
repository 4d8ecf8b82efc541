/** The page on why an officer adopts the highest report. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  CHOSEN,
  GENERALS,
  highestNumber,
  OPENING,
  overlapOf,
  QUORUM,
  ACCEPT_RECIPIENTS,
  reportsFrom,
  withBallot,
  type BallotRow,
} from '#client/protocols/paxos/course/induction.ts';
import WhyHighest from '#client/protocols/paxos/course/WhyHighest.svelte';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { castVote, recordGrant, newAcceptorState } from '#shared/protocols/paxos/acceptor-state.ts';
import { valuesAllowedBy, allowsValue } from '#shared/protocols/paxos/safe-values.ts';

beforeEach(() => {
  localStorage.clear();
  sessionStorage.clear();
  progress.clear();
});
afterEach(cleanup);

async function press(...names: readonly (string | RegExp)[]): Promise<void> {
  for (const name of names) await fireEvent.click(screen.getAllByRole('button', { name })[0] ?? document.body);
}
const status = (): string => screen.getByRole('status').textContent;

describe('the page on why the highest report must be followed', () => {
  const quorums = GENERALS.flatMap((a) => GENERALS.flatMap((b) => GENERALS.map((c) => [a, b, c] as const))).filter(
    ([a, b, c]) => a < b && b < c,
  );
  const extended = (histories: readonly (readonly BallotRow[])[]): readonly (readonly BallotRow[])[] =>
    histories.flatMap((rows) => quorums.map((asked) => withBallot(rows, asked)));

  /** Plays the rows on the referee's acceptors, and checks each value against what their reports allow. */
  function obeysRules(rows: readonly BallotRow[]): boolean {
    const acceptors = GENERALS.map(newAcceptorState);
    return rows.every(({ n, value, asked, accepted }) => {
      const among = (generals: readonly number[]) => acceptors.filter((_, at) => generals.includes(at + 1));
      const reports = new Map(among(asked).map((acceptor, at) => [at, acceptor.accepted]));
      for (const acceptor of among(asked)) recordGrant(acceptor, n, 'P1');
      for (const acceptor of among(accepted)) castVote(acceptor, { n, value }, 'P1');
      return allowsValue(valuesAllowedBy(reports, QUORUM), value);
    });
  }

  test('any sequence of majorities obeys the rules, and every later ballot proposes the chosen time', () => {
    const histories = ACCEPT_RECIPIENTS.reduce(extended, [OPENING]);
    expect(histories).toHaveLength(1000);
    expect(histories.filter((rows) => !obeysRules(rows))).toEqual([]);
    const later = histories.map((rows) =>
      rows
        .slice(OPENING.length)
        .map(({ value }) => value)
        .join(),
    );
    expect(new Set(later)).toEqual(new Set([ACCEPT_RECIPIENTS.map(() => CHOSEN.value).join()]));
  });

  test('if only one general asked accepted the chosen time, the first and the most common report are both wrong', () => {
    const dodges = quorums.filter((asked) => overlapOf(asked).length < 2);
    const reported = dodges.map((asked) => [...reportsFrom(OPENING, asked).values()].map((report) => report?.value));
    expect(reported).toEqual(CHOSEN.accepted.map(() => ['08:00', '08:00', '06:00']));
  });

  test('the last ballot’s highest report always comes from a ballot that was never chosen', () => {
    const highest = extended(extended([OPENING])).flatMap((rows) =>
      quorums.map((asked) => rows[highestNumber(reportsFrom(rows, asked)) - 1]?.accepted.length ?? QUORUM),
    );
    expect(Math.max(...highest)).toBeLessThan(QUORUM);
  });

  test('the page continues only after the least overlapping majority and the highest report are picked', async () => {
    const ask = (...generals: readonly number[]): Promise<void> =>
      press(...generals.map((one) => `Ask general ${one}`));
    const canContinue = (): boolean => screen.queryByRole('button', { name: 'Continue' }) !== null;
    render(WhyHighest);
    await press('#3, 06:00', 'Continue');
    await ask(4, 5, 1);
    expect([status(), canContinue()]).toEqual([expect.stringContaining('Generals 4 and 5 report 06:00'), false]);
    await ask(2);
    expect(status()).toContain('General 5 still reports 06:00');
    await press('Continue', /^No/, 'Continue', '#2, 08:00');
    expect([status(), canContinue()]).toEqual([expect.stringContaining('06:00 and 08:00 are both chosen'), false]);
    await press('#3, 06:00', 'Continue');
    await ask(3, 4, 5);
    await press('#3, 06:00');
    expect([status(), canContinue()]).toEqual([expect.stringContaining('only by luck'), false]);
    await press('#4, 06:00');
    expect(status()).toContain('#4 never reached a majority');
  });
});
