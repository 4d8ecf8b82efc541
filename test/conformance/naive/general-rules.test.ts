import { describe, expect, test } from 'vitest';
import { NOON, SIX, opened } from './openings.ts';
import { Story, book, pair } from './story.ts';

describe('a general', () => {
  test('G1: promising a lower number than before is unsafe if the notebook’s number is lowered too', () => {
    const story = new Story();
    story.promised('P1', 'A1', 5);
    story.promised('P2', 'A1', 3);
    expect(story.violations).toEqual(['A1 G1']);
    expect(story.verdict.violations[0]?.severity).toBe('unsafe');
  });

  test('G1: a lower promise is only “odd” when the notebook keeps the higher one', () => {
    const story = new Story();
    story.promised('P1', 'A1', 5);
    story.answer(story.prepare('P2', 'A1', 3), book(5), { promise: null });
    expect(story.verdict.violations).toMatchObject([{ rule: 'G1', severity: 'odd', root: true }]);
  });

  test('G1: a lower promise after the notebook lost the higher one is reported as a consequence of that loss', () => {
    const story = new Story();
    story.promised('P1', 'A1', 5);
    story.write('A1', book(0));
    story.promised('P2', 'A1', 3);
    expect(story.violations).toEqual(['A1 G10', 'A1 G1 consequence']);
  });

  test('G1: promising a lower number is a violation even if the earlier promise was captured on its way', () => {
    const story = new Story();
    const letter = story.prepare('P1', 'A1', 5);
    story.answer(letter, book(5), { promise: null });
    story.events.pop();
    story.promised('P2', 'A1', 3);
    expect(story.violations).toEqual(['A1 G1']);
  });

  test('G2: a promise that is not written down is a violation', () => {
    const story = new Story();
    story.answer(story.prepare('P1', 'A1', 1), book(0), { promise: null });
    expect(story.violations).toEqual(['A1 G2']);
  });

  test('G2: an unwritten promise that also lowers the written number isn’t also reported as a lost notebook (G10)', () => {
    const story = new Story();
    story.promised('P1', 'A1', 3);
    story.answer(story.prepare('P2', 'A1', 5), book(1), { promise: null });
    expect(story.violations).toEqual(['A1 G2']);
  });

  test('G3: a vote below the promise is a violation', () => {
    const story = opened();
    story.promised('P2', 'A1', 2);
    story.answer(story.accept('P1', 'A1', 1, SIX), book(2, pair(1, SIX)), 'accepted');
    expect(story.violations).toEqual(['A1 G3']);
  });

  test('G3: a vote below the promise is a violation even without a reply, and adds no notebook violation (G8–G10)', () => {
    const story = opened();
    story.promised('P2', 'A1', 2);
    story.answer(story.accept('P1', 'A1', 1, SIX), book(1, pair(1, SIX)), null);
    expect(story.violations).toEqual(['A1 G3', 'A1 D2']);
  });

  test('G3: repeating an old vote after a higher promise is not a violation', () => {
    const story = opened();
    const letter = story.voted('P1', 'A1', 1, SIX);
    story.promised('P2', 'A1', 2, pair(1, SIX));
    story.answer(letter, book(2, pair(1, SIX)), 'accepted');
    expect(story.violations).toEqual([]);
  });

  test('G4: a promise that hides the last vote is a violation', () => {
    const story = opened();
    story.voted('P1', 'A1', 1, SIX);
    story.answer(story.prepare('P2', 'A1', 2), book(2, pair(1, SIX)), { promise: null });
    expect(story.violations).toEqual(['A1 G4']);
  });

  test('G4: a vote hidden after the notebook was erased is reported as a consequence of the erasure (G10)', () => {
    const story = opened();
    story.voted('P1', 'A1', 1, SIX);
    story.write('A1', book(1));
    story.promised('P2', 'A1', 2);
    expect(story.violations).toEqual(['A1 G10', 'A1 G4 consequence']);
  });

  test('G5: a promise that reports something other than the last vote is a violation', () => {
    const story = opened();
    story.voted('P1', 'A1', 1, SIX);
    story.answer(story.prepare('P2', 'A1', 2), book(2, pair(1, SIX)), { promise: pair(1, NOON) });
    expect(story.violations).toEqual(['A1 G5']);
  });

  test('G6: a promise that reports a vote never cast is a violation', () => {
    const story = new Story();
    story.answer(story.prepare('P1', 'A1', 2), book(2), { promise: pair(1, NOON) });
    expect(story.violations).toEqual(['A1 G6']);
  });

  test('G7: accepting a second value at one number is a violation, and the first vote stays binding', () => {
    const story = opened();
    story.voted('P1', 'A1', 1, SIX);
    story.voted('P1', 'A1', 1, NOON);
    expect(story.violations).toEqual(['P1 O5', 'A1 G7']);
    expect(story.moment?.duty.A1).toEqual({ promised: 1, accepted: pair(1, SIX) });
  });

  test('G7: repeating the second of two votes at one number is reported again, as a consequence', () => {
    const story = opened();
    story.voted('P1', 'A1', 1, SIX);
    const second = story.voted('P1', 'A1', 1, NOON);
    story.answer(second, book(1, pair(1, NOON)), 'accepted');
    expect(story.violations).toEqual(['P1 O5', 'A1 G7', 'A1 G7 consequence']);
  });

  test('G7: writing down an acceptance that never happened is a violation, even with no earlier vote', () => {
    const story = new Story();
    story.write('A1', book(0, pair(1, NOON)));
    expect(story.violations).toEqual(['A1 G7']);
  });

  test('G7: restoring an erased notebook is not a violation', () => {
    const story = opened();
    story.voted('P1', 'A1', 1, SIX);
    story.write('A1', book(0));
    story.write('A1', book(1, pair(1, SIX)));
    expect(story.violations).toEqual(['A1 G10']);
  });

  test('G8: an acceptance that is not written down is a violation', () => {
    const story = opened();
    story.answer(story.accept('P1', 'A1', 1, SIX), book(1), 'accepted');
    expect(story.violations).toEqual(['A1 G8']);
  });

  test('G8: writing a different pair from the one accepted is an unwritten vote, not also a changed vote (G7)', () => {
    const story = opened();
    story.answer(story.accept('P1', 'A1', 1, SIX), book(1, pair(1, NOON)), 'accepted');
    expect(story.violations).toEqual(['A1 G8']);
  });

  test('G9: voting above the promised number without raising it in the notebook is a violation', () => {
    const story = opened();
    story.answer(story.accept('P1', 'A3', 1, SIX), book(0, pair(1, SIX)), 'accepted');
    expect(story.violations).toEqual(['A3 G9']);
  });

  test('G10: lowering the written promise and erasing the accepted pair are each a violation', () => {
    const story = opened();
    story.voted('P1', 'A1', 1, SIX);
    story.write('A1', book(0, pair(1, SIX)));
    story.write('A1', book(1, pair(1, SIX)));
    story.write('A1', book(1));
    expect(story.violations).toEqual(['A1 G10', 'A1 G10']);
  });

  test('G10: erasing the accepted pair is reported even alongside a lower promise (G1)', () => {
    const story = opened(5);
    story.voted('P1', 'A1', 5, SIX);
    story.answer(story.prepare('P2', 'A1', 3), book(3), { promise: pair(5, SIX) });
    expect(story.violations).toEqual(['A1 G1', 'A1 G10']);
  });

  test('G11: promising one number to two officers is a violation', () => {
    const story = new Story();
    story.promised('P1', 'A1', 1);
    story.promised('P2', 'A1', 1);
    expect(story.violations).toEqual(['P2 O6', 'A1 G11']);
  });

  test('G11: repeating a promise to the same officer is not a violation', () => {
    const story = new Story();
    const letter = story.promised('P1', 'A1', 1);
    story.answer(letter, book(1), { promise: null });
    expect(story.violations).toEqual([]);
  });

  test('L1: refusing a letter that should be promised or accepted is a violation', () => {
    const story = opened();
    story.answer(story.prepare('P1', 'A3', 1), book(0), { reject: 0 });
    story.answer(story.accept('P1', 'A1', 1, SIX), book(1), { reject: 1 });
    expect(story.violations).toEqual(['A3 L1', 'A1 L1']);
  });

  test('L1: refusing an unpromised proposal is allowed by the story’s accept rule, but not the textbook’s', () => {
    const refusal = (acceptRule: 'textbook' | 'seed'): Story => {
      const story = opened(1, { acceptRule });
      story.answer(story.accept('P1', 'A3', 1, SIX), book(0), { reject: 0 });
      return story;
    };
    expect(refusal('textbook').violations).toEqual(['A3 L1']);
    expect(refusal('seed').violations).toEqual([]);
  });

  test('L1: refusing a second value at the same number is not a violation', () => {
    const story = opened();
    story.voted('P1', 'A1', 1, SIX);
    story.answer(story.accept('P1', 'A1', 1, NOON), book(1, pair(1, SIX)), { reject: 1 });
    expect(story.violations).toEqual(['P1 O5']);
  });

  test('L2: a refusal that states a number other than the promised one is a violation', () => {
    const story = new Story();
    story.promised('P1', 'A1', 3);
    story.answer(story.prepare('P2', 'A1', 2), book(3), { reject: 4 });
    expect(story.violations).toEqual(['A1 L2']);
  });

  test('D1: writing a higher number than was actually promised is reported', () => {
    const story = new Story();
    story.answer(story.prepare('P1', 'A1', 1), book(4), { promise: null });
    story.answer(story.prepare('P2', 'A2', 2), book(2), null);
    expect(story.violations).toEqual(['A1 D1', 'A2 D1']);
  });

  test('D2: writing a vote without replying is reported', () => {
    const story = opened();
    story.answer(story.accept('P1', 'A1', 1, SIX), book(1, pair(1, SIX)), null);
    expect(story.violations).toEqual(['A1 D2']);
  });
});
