import { expect, test } from 'vitest';
import { moveCursor, type DebriefAccess } from '#server/socket/handlers/debrief.ts';
import { DebriefPresenter } from '#shared/host/base/debrief-presenter.ts';
import type { Refused } from '#shared/wire/refusal.ts';
import type { DebriefCursor } from '#shared/wire/debrief.ts';
import { fakeClock } from '../../../../tools/bench/support/fake-clock.ts';

const at = (session: string): DebriefCursor => ({ session, seq: 1, at: 0, eyes: 'all' });

/** A leader whose games are looked up for as long as the test wants. */
function leader() {
  const lookups = new Map<string, (reason: Refused | null) => void>();
  const subscriber = { led: () => undefined, followers: () => undefined };
  const presenter = new DebriefPresenter(fakeClock(), () => [subscriber]);
  const audience: DebriefAccess = {
    presenter,
    subscriber,
    who: 'instructor',
    mayNotLead: null,
    whyNotShown: (session) => new Promise((resolve) => lookups.set(session, resolve)),
    readRecord: () => Promise.resolve(''),
  };
  const move = (cursor: DebriefCursor | null) => moveCursor(audience, cursor);
  const found = (session: string): void => lookups.get(session)?.(null);
  return { presenter, move, found };
}

test('the later of two changes of a debrief’s replay position wins, whichever game loads first', async () => {
  const { presenter, move, found } = leader();
  const first = move(at('one'));
  const second = move(at('two'));
  found('two');
  await second;
  found('one');
  await first;
  expect(presenter.cursor).toEqual(at('two'));
});

test('an ended debrief stays ended when a game that was requested earlier finishes loading', async () => {
  const { presenter, move, found } = leader();
  const first = move(at('one'));
  await move(null);
  found('one');
  await first;
  expect(presenter.cursor).toBeNull();
});
