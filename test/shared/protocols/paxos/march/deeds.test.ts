/** Who is credited with what at dawn. */
import { expect, test } from 'vitest';
import { firstEditionNight } from '../../../../support/first-edition.ts';
import { accountOfNight, ScriptedNight } from './scripted-night.ts';

const PAIR = ['A1', 'A2'];
const deedsOf = ({ deeds }, ...seats) =>
  seats.map((seat) =>
    deeds.flatMap((deed) => (deed.seat === seat && deed.type !== 'served' ? [deed.type] : [])).sort(),
  );

const nightAt = (fort) => Object.assign(new ScriptedNight(), { fort });

test('a general is credited for refusing a lower proposal, even if the fort is not taken', () => {
  const night = nightAt(1);
  night.ask('P1', 4, PAIR);
  night.ask('P2', 5, PAIR);
  night.propose('P1', 4, '06:00', PAIR);
  expect(deedsOf(night.dawn(), 'A1')).toEqual([['refused']]);
});

test('taking another officer’s fort earns no rescue credit if that officer already had proof', () => {
  const night = nightAt(1);
  night.ask('P1', 4, PAIR);
  const value = night.safeTime('P1', 4);
  night.propose('P1', 4, value, PAIR);
  night.ask('P2', 5, PAIR);
  night.attack('P2', 4, value);
  expect(deedsOf(night.dawn(), 'A1', 'P1', 'P2')).toEqual([['voted'], [], ['took']]);
});

test('a fort taken while an earlier one still stands scores nothing, but its takers are credited', () => {
  const night = nightAt(2);
  night.take('P1', 4);
  const account = night.dawn();
  expect([account.taken, ...deedsOf(account, 'A1', 'P1')]).toEqual([0, ['voted'], ['rescued', 'took']]);
});

test('in a stored night of the first edition, an order that guessed the chosen time earns no credit', () => {
  const account = accountOfNight(firstEditionNight('guessed-order'));
  expect([account.taken, ...deedsOf(account, 'P2')]).toEqual([1, []]);
});

test('those who only kept the rules are credited with that, and those who never moved with nothing', () => {
  const night = nightAt(1);
  night.ask('P1', 4, PAIR);
  const credits = new Set(night.dawn().deeds.map(({ seat, type }) => `${seat} ${type}`));
  expect([...credits]).toEqual(['P1 served', 'A1 served', 'A2 served']);
});

test('outbidding a fort’s officer earns no rescue credit, and the outbid officer gets no credit for leading', () => {
  const night = Object.assign(new ScriptedNight('raids'), { fort: 1 });
  night.askLong('P1', 22, [1, 4], PAIR);
  night.ask('P2', 23, PAIR);
  night.propose('P1', 22, night.safeTime('P1', 22), PAIR);
  night.take('P2', 26);
  const account = night.dawn();
  expect([account.longLetters.leads, ...deedsOf(account, 'P1', 'P2')]).toEqual([[], [], ['took']]);
});
