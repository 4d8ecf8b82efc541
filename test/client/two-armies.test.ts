/** Two armies that have nothing but announcements: name a time, confirm it, and stop some time. */
import { expect, test } from 'vitest';
import { LessonContext } from '../../client/paxos/lessons/lesson-context.svelte.ts';
import { nextStepFor } from '../../client/paxos/lessons/next-step.ts';
import { cardOn } from '../../client/paxos/table/card.ts';
import { OfficerSeat } from './support/officer-seat.ts';

test('one confirms what was confirmed, and gives an order in the end, though nobody can be sure', () => {
  const seat = new OfficerSeat({ armies: 2, letters: 'announcements', level: 'coached' });
  const here = new LessonContext(() => null);
  const now = () => {
    const { view } = seat.play;
    const { words, kind } = nextStepFor(here, view);
    const rest = { asked: null, open: null, sealed: 0, rounds: [], writes: false, drafted: false };
    return [cardOn({ view, waits: kind === 'wait', ...rest }), words];
  };
  const exchange = (): void => {
    seat.by('P1', { type: 'announce', to: ['P2'], value: '06:00' });
    expect(now()).toEqual(['wait', 'Your messenger is in the valley. You can’t see whether the letter gets through.']);
    seat.wait();
    seat.by('P2', { type: 'announce', to: ['P1'], value: '06:00' });
    seat.wait();
  };
  expect(now()).toEqual(['write', 'Tell the other army when to attack.']);
  exchange();
  expect(now()).toEqual(['write', 'Send the time back as a confirmation.']);
  exchange();
  expect(now()).toEqual(['order', 'One letter always has to be the last. Give your army its order now.']);
  seat.by('P1', { type: 'order', value: '06:00' });
  expect(now()).toEqual(['wait', 'You’re done.']);
});
