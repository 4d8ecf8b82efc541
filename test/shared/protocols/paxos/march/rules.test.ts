import { describe, expect, test } from 'vitest';
import { judgeText } from '#shared/engine/judge/judge.ts';
import { nextMarchMove, DEFAULT_STRATEGY } from '#shared/protocols/paxos/march/bots.ts';
import { ACCUSE_FROM_MS, HORSE_REST_MS, MESSENGER_TIMEOUT_MS } from '#shared/protocols/paxos/march/header.ts';
import { protocol } from '#shared/protocols/paxos/march/protocol.ts';
import { messengersHome } from '#shared/protocols/paxos/march/view.ts';
import { advisedAnswer } from '#shared/protocols/paxos/play/help.ts';
import { firstEditionNight } from '../../../../support/first-edition.ts';
import { Night } from '../../../../support/march.ts';
import { isVanguards } from '#shared/protocols/paxos/forts.ts';

const ALL = ['A1', 'A2', 'A3'];
const ask = (fort, to = ALL, n = 4) => ({ type: 'prepare', fort, n, to });
const verdictOf = (night) => judgeText([protocol], night.text).verdict;
const repliesAt = (night, fort) => [...night.views.P1.pages[fort - 1].ballot.replies.keys()];

function answer(night, general, more = {}) {
  const { pages, pending } = night.views[general];
  const { fort, letter } = pending.find((one) => !isVanguards(one.letter.id));
  return night.act(general, {
    type: 'answer',
    fort,
    re: letter.id,
    ...advisedAnswer(pages[fort - 1].view, letter.id),
    ...more,
  });
}

/** Proposes the time that the generals' notebooks require. */
function propose(night, fort, n = 4) {
  const votes = ALL.flatMap((general) => night.views[general].pages[fort - 1].view.notebook.accepted ?? []);
  return { ...ask(fort, ALL, n), type: 'accept', value: votes.sort((a, b) => b.n - a.n)[0]?.value ?? '06:00' };
}

function take(night, fort) {
  for (const move of [ask(fort), propose(night, fort)]) {
    night.act('P1', move);
    night.wait(2000);
    for (const general of ALL) answer(night, general);
    night.wait(5000);
  }
  night.dutifully('P1');
  night.wait(1000);
}

describe('a night of the march, along a road of forts', () => {
  test('progress counts only up to the first fort not taken, and the night ends once all are taken', () => {
    const night = new Night('first');
    for (const fort of [1, 3, 4]) take(night, fort);
    expect(verdictOf(night)).toMatchObject({ taken: 1, banners: [1, 0, 0] });
    take(night, 2);
    night.wait(2000);
    expect(night.game.ended).toBe(true);
    expect(protocol.stars(verdictOf(night))).toEqual({ agreed: true, together: true, clean: true });
  });

  const unproven = { type: 'attack', fort: 1, n: 4, value: '06:00', evidence: [] };

  test('an attack without proof is blocked at the guided level', () => {
    expect(new Night('first', { level: 'guided' }).act('P1', unproven)).toMatchObject({ code: 'blocked' });
  });

  test('an attack without proof routs the army in a stored night of the first edition', () => {
    expect(verdictOf(firstEditionNight('unproven-order')).forts[0].status).toBe('routed');
  });

  test('armies ignore an unproven order, everyone hears why, and a friend can still take the fort', () => {
    const night = new Night('first');
    night.act('P2', unproven);
    night.wait(2000);
    for (const seat of night.seats)
      expect(night.views[seat].pages[0]).toMatchObject({ order: null, signal: { say: 'unproven', by: 'P2' } });
    expect(night.text).not.toContain('announce');
    take(night, 1);
    expect(verdictOf(night)).toMatchObject({ taken: 1, violations: [{ rule: 'O7', by: 'P2' }] });
  });

  test('conflicting attack orders end the night, but two chosen times that nobody has heard of don’t', () => {
    const night = new Night('first');
    const rounds = [
      ['P1', 4, '06:00'],
      ['P2', 5, '07:00'],
    ];
    for (const [officer, n, value] of rounds) {
      night.act(officer, { ...ask(3, ALL, n), type: 'accept', value });
      night.wait(2000);
      night.dutifully(...ALL);
    }
    night.wait(20_000);
    expect([night.game.ended, verdictOf(night).outcome]).toEqual([false, 'broken']);
    night.dutifully('P1', 'P2');
    night.wait(4000);
    expect(night.game.ended).toBe(true);
  });

  test('when two officers claim a fort at once, every player sees the same officer as its claimant', () => {
    const night = new Night('road');
    for (const seat of ['P3', 'P2']) night.act(seat, { type: 'signal', fort: 1, say: 'mine' });
    night.wait(2000);
    expect(new Set(night.seats.map((seat) => night.views[seat].pages[0].signal.by))).toEqual(new Set(['P2']));
  });

  test('everyone sees that a general is cut off by a flood, and only a reply sent by horse gets through', () => {
    const night = new Night('first', { header: { floods: [{ seat: 'A1', at: 2000, until: 60_000 }] } });
    for (const fort of [1, 2]) night.act('P1', ask(fort, ['A1']));
    night.wait(3000);
    const [{ fort: walked }, { fort: ridden }] = night.views.A1.pending;
    answer(night, 'A1');
    answer(night, 'A1', { horse: true });
    night.wait(9000);
    expect([repliesAt(night, walked), repliesAt(night, ridden), night.views.P3.flood.seat]).toEqual([[], ['A1'], 'A1']);
  });

  test('a harmless mistake costs the star for clean play', () => {
    const night = new Night('first');
    take(night, 1);
    night.act('P1', ask(2));
    night.wait(2000);
    answer(night, 'A1', { entry: {} });
    expect(protocol.stars(verdictOf(night)).clean).toBe(false);
  });

  test.each([3, 4, 5])(
    'with %i armies, the votes preset before the night break no rule, and conflict at a fort of every officer',
    (armies) => {
      const night = new Night('road', { armies });
      const { violations, forts } = verdictOf(night);
      expect(violations).toEqual([]);
      expect(forts.flatMap(({ verdict }) => Object.values(verdict.knows)).filter(Boolean)).toEqual([]);
      const owners = night.game.state.referee.forts.flatMap(({ referee }, i) =>
        new Set(referee.generals.flatMap(({ notebook }) => notebook.accepted?.value ?? [])).size > 1
          ? [i % armies]
          : [],
      );
      expect(new Set(owners).size).toBe(armies);
    },
  );
});

describe('messengers, horses and raids across the forts of a march', () => {
  test('a messenger is away until the reply comes, or until it is replaced', () => {
    const night = new Night('first');
    night.act('P1', ask(1));
    expect(night.act('P1', ask(2))).toEqual({ code: 'too-few-messengers', params: { home: 2 } });
    night.wait(2000);
    answer(night, 'A1');
    night.wait(5000);
    expect(messengersHome(night.views.P1, night.game.now())).toBe(3);
    expect(messengersHome(night.views.P1, MESSENGER_TIMEOUT_MS)).toBe(5);
  });

  test('the horse outruns a reply on foot, and then has to rest', () => {
    const night = new Night('first');
    night.act('P1', ask(1));
    night.wait(2000);
    night.act('P2', ask(2, ALL, 5));
    answer(night, 'A1');
    answer(night, 'A2', { horse: true });
    night.wait(2000);
    expect(repliesAt(night, 1)).toEqual(['A2']);
    expect(answer(night, 'A2', { horse: true })).toMatchObject({ code: 'too-soon' });
    night.wait(HORSE_REST_MS);
    expect(answer(night, 'A2', { horse: true })).toBeNull();
  });

  test('a raid burns the letters of every fort, and no page of the notebook', () => {
    const night = new Night('first', { header: { raids: [{ seat: 'A1', at: 5000, until: 8000 }] } });
    for (const fort of [1, 2]) {
      night.act('P1', ask(fort, ['A1']));
      night.wait(2000);
    }
    answer(night, 'A1');
    const [{ letter }] = night.views.A1.pending;
    night.wait(5000);
    expect(night.views.A1.pending).toEqual([]);
    expect(night.views.A1.pages[0].view.notebook.promised).toBe(4);
    const late = { type: 'answer', fort: 2, re: letter.id, entry: {}, reply: null };
    expect(night.act('A1', late)).toMatchObject({ code: 'letter-unknown' });
  });

  test('a fort that isn’t on the road, and a letter of another fort, are refused', () => {
    const night = new Night('first');
    expect(night.act('P1', ask(5))).toEqual({ code: 'unknown-fort', params: { forts: 4 } });
    night.act('P1', ask(1));
    night.wait(2000);
    expect(answer(night, 'A1', { fort: 2 })).toMatchObject({ code: 'letter-unknown' });
  });
});

describe('a long letter (one prepare for several forts)', () => {
  const long = (forts, n = 4, to = ALL) => ({ type: 'long-prepare', forts, n, to });
  const calm = () => new Night('raids', { header: { raids: [] } });
  function exchange(night, officer, move) {
    expect(night.act(officer, move)).toBeNull();
    night.wait(2000);
    night.dutifully(...ALL);
    night.wait(5000);
  }

  test('takes one messenger to each general, and one answer lets its writer propose at every fort', () => {
    const night = calm();
    night.act('P2', long([2, 5, 8, 11], 5));
    expect(messengersHome(night.views.P2, 0)).toBe(2);
    night.wait(2000);
    night.dutifully(...ALL);
    night.wait(5000);
    for (const fort of [2, 5, 8, 11]) exchange(night, 'P2', propose(night, fort, 5));
    const { forts, violations } = verdictOf(night);
    expect([2, 5, 8, 11].map((fort) => forts[fort - 1].verdict.chosen.at(-1).n)).toEqual([5, 5, 5, 5]);
    expect(violations).toEqual([]);
  });

  test('is refused only at the forts where a rival has a higher promise', () => {
    const night = calm();
    exchange(night, 'P2', ask(2, ALL, 8));
    exchange(night, 'P1', long([1, 2, 3]));
    const replies = night.views.P1.pages.slice(0, 3).map(({ ballot }) => ballot.replies.get('A1').kind);
    expect(replies).toEqual(['promise', 'reject', 'promise']);
  });

  test('arrives whole or not at all', () => {
    const counts = ['a', 'b', 'c', 'd'].flatMap((seed) => {
      const night = new Night('raids', { seed, header: { valley: { ...calm().header.valley, capture: 0.5 } } });
      night.act('P1', long([1, 4, 7, 10]));
      night.wait(3000);
      return ALL.map((general) => night.views[general].pending.length);
    });
    expect(new Set(counts)).toEqual(new Set([0, 4]));
  });

  test('is refused before the fourth night, and with a repeated or unknown fort', () => {
    expect(new Night('storm').act('P1', long([1, 4]))).toMatchObject({ code: 'not-your-act' });
    const night = calm();
    const { text } = night;
    expect(
      [
        [1, 1],
        [1, 13],
      ].map((forts) => night.act('P1', long(forts)).code),
    ).toEqual(['bad-envelope', 'unknown-fort']);
    expect(night.text).toBe(text);
  });

  test('can’t be answered together with another letter', () => {
    const night = calm();
    night.act('P1', long([1, 4]));
    night.act('P1', ask(7, ['A1']));
    night.wait(2000);
    const answers = night.views.A1.pending.map(({ fort, letter }) => ({ fort, re: letter.id, entry: {}, reply: null }));
    expect(night.act('A1', { type: 'long-answer', answers })).toMatchObject({ code: 'bad-envelope' });
  });
});

describe('the turncoat (an officer who secretly works against the team)', () => {
  function betrayed(seat) {
    const night = new Night('turncoat', { header: { turncoat: { seat, at: 500 } } });
    night.wait(ACCUSE_FROM_MS);
    return night;
  }
  const vote = (night, seat, ...voters) => voters.map((voter) => night.act(voter, { type: 'accuse', seat }));

  test('may outbid a friend and write to one general, but can’t break a rule', () => {
    const night = betrayed('P2');
    const moves = [
      ask(1, ['A1'], 11),
      ask(1, ['A1'], 13),
      propose(night, 1, 11),
      { type: 'attack', fort: 1, n: 11, value: '06:00', evidence: [] },
    ];
    expect(moves.map((move) => night.act('P2', move)?.code)).toEqual([undefined, 'blocked', 'blocked', 'blocked']);
  });

  test('is accused only by a majority of the others, each of whom has one vote and may change it', () => {
    const night = betrayed('P2');
    vote(night, 'P2', 'A1', 'A1', 'A2');
    vote(night, 'P3', 'A2', 'P2');
    vote(night, 'P2', 'A3');
    expect(verdictOf(night).accusation).toBeNull();
    vote(night, 'P2', 'P1');
    expect([verdictOf(night).accusation.seat, night.views.P2.isTurncoat]).toEqual(['P2', false]);
    expect(vote(night, 'P3', 'A1')).toMatchObject([{ code: 'not-your-act' }]);
  });

  test.each([
    ['ends once everyone has voted', [...ALL, 'P1', 'P3'], ['P2'], 3000, 'P2'],
    ['waits for missing votes until its end', ALL, [], 60_000, 'P2'],
    ['accuses nobody on a tie', ['A1', 'A2', 'P1'], ['A3', 'P2', 'P3'], 60_000, undefined],
    ['runs out without a majority', ['A1'], [], 60_000, undefined],
  ])(
    'faces a final vote when the clock runs out, which allows no other moves and %s',
    (_, voters, dissenters, length, accused) => {
      const night = betrayed('P2');
      night.wait(night.header.night.at - ACCUSE_FROM_MS);
      expect(night.act('P1', ask(1, ['A1'], 10)).code).toBe('dawn-called');
      vote(night, 'P2', ...voters);
      vote(night, 'P1', ...dissenters);
      night.wait(0);
      night.wait(length - 1);
      expect(night.views.A1.ended).toBe(false);
      night.wait(1);
      expect([night.views.A1.ended, verdictOf(night).accusation?.seat]).toEqual([true, accused]);
    },
  );

  test.each(['P2', 'P3'])('faces no final vote if the team has already accused %s', (seat) => {
    const night = betrayed('P2');
    vote(night, seat, ...ALL);
    night.wait(night.header.night.at - ACCUSE_FROM_MS);
    expect(night.views.A1).toMatchObject({ councilAt: null, ends: night.header.night.at + 3000 });
  });

  test('leaves no trace in anybody else’s log, even after an accusation', () => {
    const one = betrayed('P2');
    const other = betrayed('P3');
    for (const night of [one, other]) vote(night, 'P2', ...ALL);
    for (const seat of ['P1', ...ALL]) expect(one.logs[seat]).toEqual(other.logs[seat]);
    expect(messengersHome(other.views.P2, other.game.now())).toBe(3);
  });
});

test.each(['A1', 'A2', 'A3'])('a bot writes to the person at %s, and waits longer for their reply', (person) => {
  const night = new Night('first');
  const next = (people) =>
    nextMarchMove(night.views.P1, night.game.now(), { ...DEFAULT_STRATEGY, people: [...people, 'P2'] });
  const { to } = next([person]);
  expect(to).toContain(person);
  night.act('P1', next([person]));
  night.wait(DEFAULT_STRATEGY.patience + 2000);
  expect([next(to), next([]).type]).toEqual([null, 'prepare']);
});

test('without a clock, a bot starts no other fort while a person has two of its letters, unless they seem lost', () => {
  const { march } = new Night('road').header;
  const asked = (clock) => {
    const night = new Night('road', { header: { march: { ...march, clock } } });
    night.act('P1', ask(1, ['A1', 'A2'], 100));
    night.act('P1', ask(4, ['A1', 'A3'], 100));
    night.wait(MESSENGER_TIMEOUT_MS);
    return night;
  };
  const next = (night) => nextMarchMove(night.views.P1, night.game.now(), { ...DEFAULT_STRATEGY, people: ALL });
  const another = { type: 'prepare', fort: 7 };
  expect(next(asked('brisk'))).toMatchObject(another);
  const night = asked('none');
  expect(next(night)).toBeNull();
  answer(night, 'A1');
  night.wait(6000);
  expect(next(night)).toMatchObject(another);

  const lost = asked('none');
  lost.wait(15_000);
  expect(next(lost)).toMatchObject(another);
});
