import { expect, test } from 'vitest';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { OFFERED_PROTOCOLS } from '../../support/render.ts';
import { exampleSession, gameOf } from '../../support/replays.ts';

test.each(['all', 'A2'])(
  'an acceptance that is sent again after a higher promise is told as a repeat (as %s)',
  (as) => {
    const game = gameOf(exampleSession('copies'));
    const cast = namedCast(OFFERED_PROTOCOLS[0].cast, new Map([['A2', 'Bo']]));
    const words = game.lines(as).map((line) => game.words(line, as, cast).replaceAll('\u00a0', ' '));
    expect(words.filter((one) => /^Bo (accepts|repeats)/.test(one))).toEqual([
      'Bo accepts #1 06:00',
      'Bo repeats an earlier acceptance of #1 06:00',
    ]);
  },
);
