import { describe, expect, test } from 'vitest';
import { judgeText } from '../../shared/judge/judge.ts';
import { isVanguards } from '../../shared/paxos/march/events.ts';
import { ACCUSE_FROM_MS, HORSE_REST_MS, REPLACED_MS } from '../../shared/paxos/march/header.ts';
import { protocol } from '../../shared/paxos/march/protocol.ts';
import { messengersHome } from '../../shared/paxos/march/view.ts';
import { adviceOn } from '../../shared/paxos/play/help.ts';
import { Night } from '../support/march.ts';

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
    ...adviceOn(pages[fort - 1].view, letter.id),
    ...more,
  });
}

function take(night, fort) {
  for (const move of [ask(fort), { ...ask(fort), type: 'accept', value: '06:00' }]) {
    night.act('P1', move);
    night.wait(2000);
    for (const general of ALL) answer(night, general);
    night.wait(5000);
  }
  night.dutifully('P1');
  night.wait(1000);
}

describe('the road', () => {
  test('the army stops at the first fort left standing, and the night ends once none is', () => {
    const night = new Night('first');
    for (const fort of [1, 3, 4]) take(night, fort);
    expect(verdictOf(night)).toMatchObject({ taken: 1, banners: [1, 0, 0] });
    take(night, 2);
    night.wait(2000);
    expect(night.game.ended).toBe(true);
    expect(protocol.stars(verdictOf(night))).toEqual({ agreed: true, together: true, clean: true });
  });

  test('an attack without proof is blocked when guided, and otherwise routs the army', () => {
    const attack = { type: 'attack', fort: 1, n: 4, value: '06:00', evidence: [] };
    expect(new Night('first', { level: 'guided' }).act('P1', attack)).toMatchObject({ code: 'blocked' });
    const night = new Night('first');
    night.act('P1', attack);
    night.wait(2000);
    expect(verdictOf(night).forts[0].status).toBe('routed');
  });

  test('a harmless slip costs the third star', () => {
    const night = new Night('first');
    take(night, 1);
    night.act('P1', ask(2));
    night.wait(2000);
    answer(night, 'A1', { entry: {} });
    expect(protocol.stars(verdictOf(night)).clean).toBe(false);
  });

  test.each([3, 4, 5])(
    'with %i armies, the vanguard kept the rules and left every officer conflicting votes',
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

describe('what the forts share', () => {
  test('a messenger is away until the reply comes, or until it is replaced', () => {
    const night = new Night('first');
    night.act('P1', ask(1));
    expect(night.act('P1', ask(2))).toEqual({ code: 'too-few-messengers', params: { home: 2 } });
    night.wait(2000);
    answer(night, 'A1');
    night.wait(5000);
    expect(messengersHome(night.views.P1, night.game.now())).toBe(3);
    expect(messengersHome(night.views.P1, REPLACED_MS)).toBe(5);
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

describe('the turncoat', () => {
  function betrayed(seat = 'P2') {
    const night = new Night('turncoat', { header: { turncoat: { seat, at: 1000 } } });
    night.wait(1000);
    return night;
  }

  test('stops writing, and an ambush captures one reply on foot but none by horse', () => {
    const night = betrayed();
    expect(night.act('P2', ask(2))).toMatchObject({ code: 'not-your-act' });
    expect(night.act('P3', { type: 'ambush', fort: 1 })).toMatchObject({ code: 'not-your-act' });
    for (const fort of [1, 5]) expect(night.act('P2', { type: 'ambush', fort })).toBeNull();
    expect(night.act('P2', { type: 'ambush', fort: 1 })).toMatchObject({ code: 'too-soon' });
    night.act('P1', ask(1));
    night.wait(2000);
    answer(night, 'A1', { horse: true });
    answer(night, 'A2');
    answer(night, 'A3');
    night.wait(5000);
    expect(repliesAt(night, 1)).toEqual(['A1', 'A3']);
  });

  test('the team accuses once: the guilty return to work, and the innocent lose messengers', () => {
    const [right, wrong] = [betrayed('P2'), betrayed('P3')];
    for (const night of [right, wrong]) {
      expect(night.act('A1', { type: 'accuse', seat: 'P2' })).not.toBeNull();
      night.wait(ACCUSE_FROM_MS);
      expect(night.act('A1', { type: 'accuse', seat: 'P2' })).toBeNull();
      expect(night.act('A2', { type: 'accuse', seat: 'P3' })).not.toBeNull();
    }
    expect(right.act('P2', ask(2, ALL, 5))).toBeNull();
    expect(messengersHome(wrong.views.P2, wrong.game.now())).toBe(3);
  });

  test('nobody else’s log depends on who has turned, or on letters between others', () => {
    const [one, other] = [betrayed('P2'), betrayed('P3')];
    other.act('P2', ask(1, ['A2', 'A3'], 5));
    other.act('P3', { type: 'ambush', fort: 2 });
    for (const night of [one, other]) {
      night.act('P1', ask(1, ['A1']));
      night.wait(2000);
      night.dutifully('A2', 'A3', 'A1', 'A1');
      night.wait(ACCUSE_FROM_MS);
      night.act('A1', { type: 'accuse', seat: 'P2' });
    }
    for (const seat of ['P1', 'A1']) expect(JSON.stringify(one.logs[seat])).toBe(JSON.stringify(other.logs[seat]));
  });
});
