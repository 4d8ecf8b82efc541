/** What dawn says about a night of the march. */
import { afterEach, describe, expect, test } from 'vitest';
import { nightSummaryOf } from '#client/protocols/paxos/march/dawn/summary.ts';
import { countMistakes } from '#client/replay/viewer/summary.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { accountOfNight, ScriptedNight } from '../../../../shared/protocols/paxos/march/scripted-night.ts';
import { firstEditionNight } from '../../../../support/first-edition.ts';
import { castOf, cleanup, march, render } from '../../../support/render.ts';

afterEach(cleanup);

const cast = namedCast(
  castOf({}),
  new Map(Object.entries({ P1: 'Ann', P2: 'Bob', P3: 'Cem', A1: 'Dee', A2: 'Eve', A3: 'Fay' })),
);
const LEFT = ['A1', 'A2'];
const RIGHT = ['A2', 'A3'];

const nightAt = (fort, ...options) => Object.assign(new ScriptedNight(...options), { fort });
const storedNight = (name) => ({ dawn: () => accountOfNight(firstEditionNight(name)) });
const summaryAt = (night) => nightSummaryOf(night.dawn(), { cast });
const pageOf = (night) =>
  render(march.road.Ending, { summary: summaryAt(night) }, march).container.textContent.replaceAll(/\s+/g, ' ');

describe('an officer’s attack order that rests on reports with different ballot numbers', () => {
  test('is explained in the night’s summary: the reports, the armies’ refusal, and who took the fort later', () => {
    const night = nightAt(4);
    night.ask('P1', 1, LEFT);
    night.propose('P1', 1, '05:00', ['A1']);
    night.ask('P3', 3, LEFT);
    night.propose('P3', 3, '05:00', ['A2']);
    night.ask('P2', 5, LEFT);
    night.attack('P2', 3, '05:00');
    night.take('P1', 7);
    expect(pageOf(night)).toMatch(
      /1 mistake\. Citadel: Bob .* #1 05:00 and #3 05:00 are different numbers.* stayed in camp\. Ann then rescued the fort/,
    );
  });

  test('counts as one mistake in a stored night of the first edition too, where the armies obey it and win by luck', () => {
    const page = pageOf(storedNight('hasty-order'));
    expect(page).toMatch(/0 of 4 forts.*attacked together at 05:00.*won by luck.*1 mistake\./);
    expect(page).not.toMatch(/routed|too late|stayed in camp/i);
  });
});

describe('the night’s summary of a split fort, where two different times were chosen', () => {
  function split(night, orders) {
    night.ask('P1', 10, LEFT);
    const value = night.safeTime('P1', 10);
    night.propose('P1', 10, value, LEFT);
    night.propose('P2', 11, '11:00', RIGHT);
    if (orders > 0) night.attack('P1', 10, value);
    if (orders > 1) night.attack('P2', 11, '11:00');
    return pageOf(night);
  }

  test('names the split as the reason why the night ended early', () => {
    expect(split(nightAt(1), 1)).toMatch(/Ash split.*A blocked road ended the night early/);
    expect(split(nightAt(4), 2)).toMatch(/Citadel split.*Two conflicting orders ended the night early/);
  });

  test.each([0, 1])('with %i attack orders, states the split once, with its cause, and claims no victory', (orders) => {
    const night = nightAt(1);
    night.ask('P1', 10, LEFT);
    const value = night.safeTime('P1', 10);
    night.propose('P1', 10, value, LEFT);
    night.propose('P2', 11, '11:00', RIGHT);
    if (orders > 0) night.attack('P1', 10, value);
    const { why, forts } = summaryAt(night);
    expect(why).toEqual([
      `Ash split: ${value} and 11:00 were both chosen.`,
      expect.stringMatching(/^Bob proposed #11\s11:00 with no promise/),
      expect.stringMatching(/^Officers must wait for promises/),
      expect.any(String),
    ]);
    expect([...why.slice(1), ...forts[0].summary.cause, forts[0].ruling].join(' ')).not.toMatch(
      /were both chosen|\bwon\b|took/,
    );
  });

  test('still reports the split if the night didn’t end early', () => {
    for (const page of [split(nightAt(4), 1), pageOf(storedNight('split'))]) {
      expect(page).toContain('Further on, Citadel split');
      expect(page).not.toContain('early');
    }
  });

  test('shows how a mistake that did no harm could have caused a split', () => {
    const night = nightAt(4);
    night.propose('P2', 2, '06:00', LEFT);
    expect(pageOf(night)).toMatch(/This could have split Citadel.*Ann gets promises for #1.*and 06:00 are both chosen/);
  });
});

describe('the night’s summary of a missing reply', () => {
  function afterFlood(wait) {
    const night = nightAt(1, 'storm', { floods: [{ seat: 'A2', at: 0, until: 12_000 }] });
    night.ask('P1', 22, ['A1']);
    night.move('P1', { type: 'prepare', n: 22, to: ['A2'] });
    night.move('P1', { type: 'prepare', n: 22, to: ['A2'] }, wait);
    return summaryAt(night).why.join(' ');
  }

  test('blames the storm if the only copy of the request that arrived came just before dawn', () => {
    expect(afterFlood(3000)).toMatch(/The storm took .* from Ann to Eve\. The last letter reached Eve too late/);
  });

  test('says that the general didn’t answer, if there was time to answer', () => {
    expect(afterFlood(40_000)).toMatch(/ended before Eve answered “prepare #22”/);
  });

  test('blames the storm, not the general, if the general’s first answer was lost', () => {
    const night = nightAt(1, 'storm', { floods: [{ seat: 'A2', at: 2200, until: 5000 }] });
    night.ask('P1', 22, LEFT);
    night.move('P1', { type: 'prepare', n: 22, to: ['A2'] }, 40_000);
    expect(summaryAt(night).why.at(-1)).toMatch(/^The storm took .* from Eve to Ann/);
  });
});

test('an officer is not blamed for promises that came just before dawn', () => {
  const night = nightAt(1);
  night.ask('P1', 10, LEFT);
  expect(summaryAt(night).why.at(-1)).toBe('The last letter reached Ann too late.');
});

test('players are credited for forts beyond the first untaken one, and bots get no credit', () => {
  const night = nightAt(2);
  night.take('P2', 11);
  const account = night.dawn();
  const seatings = account.seatings.map((one) => (one.seat === 'P2' ? one : { ...one, player: null }));
  expect(nightSummaryOf({ ...account, seatings }, { cast }).credits).toMatchObject([
    { who: 'Bob', words: 'took Birch' },
  ]);
});

test.each([
  [['P1', 'A1', 'A2'], true],
  [['P1', 'A1'], false],
])('with bots in the seats %j, the summary says that bots played the night: %s', (seats, isSaid) => {
  const night = nightAt(1);
  night.cover(...seats);
  night.take('P1', 4);
  expect(pageOf(night).includes('Bots played this night')).toBe(isSaid);
});

describe('the night’s summary of long letters (one prepare for many forts)', () => {
  function lead(proposed, meddle = () => {}) {
    const night = nightAt(1, 'raids');
    night.askLong('P1', 22, [1, 4, 7, 10], LEFT);
    meddle(night);
    for (night.fort of proposed) night.propose('P1', 22, night.safeTime('P1', 22), LEFT);
    return pageOf(night);
  }

  test('says that they saved letters only if proposals followed at several of their forts', () => {
    expect(lead([1, 4, 7])).toMatch(/You just ran Multi-Paxos.*saved 8 letters.*Ann led at Ash, Dale and Glen/);
    expect(lead([1])).toContain('saved nothing');
    expect(lead([])).toMatch(/The long letter is Multi-Paxos.*saved nothing/);
  });

  test('reports a duel if one officer’s long letter got another’s proposals refused', () => {
    expect(lead([1, 4], (night) => night.askLong('P2', 23, [1, 4], LEFT))).toMatch(
      /A duel cost.*Bob and Ann duelled over Ash and Dale, and 2 rounds were refused/,
    );
  });

  test('credits the player who wrote one, even if a bot took over and made the proposals', () => {
    const page = lead([1, 4], (night) => night.cover('P1'));
    expect(page).toContain('Ann led at Ash and Dale');
    expect(page).not.toContain('(bot) led');
  });

  test('never reports a duel between a player and the bot that took over their seat', () => {
    const page = lead([], (night) => {
      night.askLong('P2', 23, [1, 4], LEFT);
      night.propose('P1', 22, night.safeTime('P1', 22), LEFT);
      night.cover('P1');
      night.askLong('P1', 25, [1, 4], LEFT);
      night.propose('P2', 23, night.safeTime('P2', 23), LEFT);
    });
    expect(page).toMatch(/(Bob and Ann|Ann and Bob) duelled/);
  });

  test.each(['attack', 'propose'])(
    'names both officers as leaders of a fort where the second went on to %s',
    (move) => {
      const page = lead([7], (night) => {
        const value = night.safeTime('P1', 22);
        night.propose('P1', 22, value, LEFT);
        night.askLong('P2', 23, [1, 2], LEFT);
        night[move]('P2', move === 'attack' ? 22 : 23, value, LEFT);
      });
      expect(page).toContain('Ann led at Ash and Glen. Bob led at Ash.');
    },
  );

  test.each([
    [[1, 4, 5], undefined],
    [[1, 4, 7], 'rightly refused a letter'],
  ])('credits a general with one refusal only if they refused it for every fort: %j', (forts, credit) => {
    const page = lead([], (night) => night.askLong('P2', 20, forts, LEFT));
    expect(/rightly refused \w+ letters?/.exec(page)?.[0]).toBe(credit);
  });

  test('says how many letters they could have saved, but only on a night that allows them', () => {
    expect(pageOf(nightAt(1, 'raids'))).toContain('could have saved 36 letters');
    expect(pageOf(nightAt(1, 'turncoat'))).not.toContain('Multi-Paxos');
    for (const night of [nightAt(1, 'storm'), storedNight('idle-raids')])
      expect(pageOf(night)).not.toMatch(/long letter/i);
  });

  test('counts a mistake that one answer repeats for several forts only once', () => {
    const night = nightAt(1, 'raids');
    const slips = { A1: (fort) => (fort === 4 ? {} : { entry: {} }) };
    night.askLong('P1', 22, [1, 4, 7, 10], LEFT, slips);
    night.askLong('P2', 23, [2, 5], LEFT, slips);
    const { charges, stars } = summaryAt(night);
    expect(countMistakes(charges)).toBe(2);
    expect(stars.clean.miss).toBe('2 mistakes.');
    expect(charges[0].words).toMatch(/^Ash, Glen and Jay: Dee/);
  });
});

describe('the night’s summary of the turncoat (an officer who secretly stalls the team)', () => {
  function treason(votes) {
    const night = nightAt(1, 'turncoat', { turncoat: { seat: 'P2', at: 0 } });
    night.ask('P1', 22, LEFT);
    night.ask('P2', 23, LEFT);
    night.propose('P1', 22, night.safeTime('P1', 22), LEFT);
    night.fort = 2;
    night.ask('P2', 23, ['A3']);
    night.wait(75_000);
    for (const [by, seat] of votes) night.move(by, { type: 'accuse', seat });
    return night;
  }
  const honoured = (night, type) => night.dawn().deeds.flatMap((deed) => (deed.type === type ? [deed.seat] : []));

  test('lists what the turncoat did, and says they win if the team misses its goal and doesn’t identify them', () => {
    const night = treason([
      ['A1', 'P2'],
      ['P2', 'P3'],
    ]);
    expect(pageOf(night)).toMatch(
      /was Bob!.*Outbid Ann at Ash.*too few generals at Birch.*Never wrote about Elm.*Dee voted to accuse Bob\. Bob voted to accuse Cem.*too few votes.*The turncoat wins.*can delay Paxos/,
    );
    expect(honoured(night, 'betrayed')).toEqual(['P2']);
  });

  test('doesn’t blame the turncoat for outbidding an officer who asked later with a lower number', () => {
    const night = treason([]);
    night.ask('P3', 21, ['A2', 'A3']);
    expect(night.dawn().treason.tricks.flatMap(({ victim }) => victim?.seat ?? [])).toEqual(['P1']);
  });

  test('says that the team wins by accusing the turncoat, and credits everyone who voted for that', () => {
    const night = treason([
      ['A1', 'P3'],
      ['A3', 'P1'],
      ['A1', 'P2'],
      ['A2', 'P2'],
      ['P1', 'P2'],
    ]);
    expect(pageOf(night)).toMatch(/Dee, Eve and Ann voted to accuse Bob.*The team rightly accused Bob.*The team wins/);
    expect(['unmasked', 'betrayed'].map((type) => honoured(night, type))).toEqual([['A1', 'A2', 'P1'], []]);
  });
});

test('the summary credits a player with taking a fort or taking part at one, rather than with keeping the rules', () => {
  const night = nightAt(1);
  night.take('P1', 4);
  night.fort = 2;
  night.ask('P2', 5, LEFT);
  const words = Object.fromEntries(summaryAt(night).credits.map((credit) => [credit.seat, credit.words]));
  expect(words).toMatchObject({ P1: 'took Ash', P2: 'took part at Birch' });
});

test('a fort’s story names the generals whose reports gave the proof', () => {
  const night = nightAt(4);
  night.ask('P1', 1, LEFT);
  night.propose('P1', 1, '05:00', ['A1']);
  night.propose('P1', 1, '05:00', ['A2'], { A2: { reply: null } });
  night.ask('P2', 2, LEFT);
  night.attack('P2', 1, '05:00');
  const { forts } = summaryAt(night);
  expect(forts[3].summary.beats.map(({ words }) => words).join(' ')).toMatch(
    /Dee and Eve reported #1\s05:00, which proved to Bob/,
  );
});

test.each([
  [30_000, 2, true],
  [30_000, 1, false],
  [0, 2, false],
])(
  'the summary says that a refused turncoat, idle for %i ms at fort %i, didn’t ask again: %s',
  (wait, fort, isTold) => {
    const night = nightAt(fort, 'turncoat', { turncoat: { seat: 'P2', at: 500 } });
    night.ask('P1', 22, LEFT);
    night.ask('P2', 20, LEFT);
    night.wait(wait);
    expect(pageOf(night).includes('and didn’t ask again')).toBe(isTold);
  },
);

test('a turncoat who stalls on matching reports is charged with sitting on promises, not on proof of a choice', () => {
  const night = nightAt(4, 'turncoat', { turncoat: { seat: 'P2', at: 500 } });
  night.ask('P1', 22, LEFT);
  night.propose('P1', 22, '05:00', LEFT);
  night.ask('P2', 23, LEFT);
  night.wait(30_000);
  expect(night.dawn().treason.tricks.flatMap(({ fort, type }) => (fort === 4 ? type : []))).toEqual(['promises']);
});

test('a turncoat whose promises a raid has burnt is charged with sitting on the next ones', () => {
  const raids = [{ seat: 'P2', at: 12_000, until: 14_000 }];
  const night = nightAt(4, 'turncoat', { turncoat: { seat: 'P2', at: 500 }, raids });
  night.ask('P2', 23, LEFT);
  night.wait(10_000);
  night.ask('P2', 23, LEFT);
  night.wait(30_000);
  expect(night.dawn().treason.tricks.flatMap(({ fort, type }) => (fort === 4 ? type : []))).toContain('promises');
});

test('a turncoat who asks again after being accepted is charged with withholding the order, not promises', () => {
  const night = nightAt(4, 'turncoat', { turncoat: { seat: 'P2', at: 500 } });
  night.ask('P2', 20, LEFT);
  night.propose('P2', 20, '05:00', LEFT);
  night.ask('P2', 23, LEFT);
  night.wait(30_000);
  expect(night.dawn().treason.tricks.flatMap(({ fort, type }) => (fort === 4 ? type : []))).toEqual(['proof']);
});
