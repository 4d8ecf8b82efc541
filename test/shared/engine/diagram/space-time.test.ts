import { describe, expect, test } from 'vitest';
import {
  drawEvent,
  LONGEST_LULL,
  newSpaceTime,
  type Flight,
  type Mark,
  type SpaceTime,
} from '#shared/engine/diagram/space-time.ts';
import { marksBetween, spansIn } from '#shared/engine/diagram/view.ts';
import { notation } from '#shared/protocols/paxos/notation.ts';
import { LONGEST_WAIT, drawnTimeOf, timeOfSeq } from '#shared/engine/diagram/time-scale.ts';
import { lanesOf } from '#shared/engine/diagram/lanes.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { randomGame } from '../../../support/random-game.ts';
import { drawn, exampleGame, witnessed } from '../../../support/witnessed-game.ts';

const SEQUENTIAL = exampleGame('story-sequential');
const CROSSING = exampleGame('story-crossing');
const SETTINGS = { armies: 3, acceptRule: 'textbook', tent: 'separate' } as const;

function flightsOf(state: SpaceTime): readonly Flight[] {
  return [...state.flights.done, ...state.flights.open];
}

function flightOf(state: SpaceTime, id: string): Flight {
  const found = flightsOf(state).find(({ letter }) => letter.id === id);
  if (found === undefined) throw new Error(`nobody carries ${id}`);
  return found;
}

/** "A2 vote 3 at 53": the marks of one kind, shortly. */
function marksOf(state: SpaceTime, type: Mark['type']): readonly string[] {
  return state.marks
    .filter((mark) => mark.type === type)
    .map((mark) => `${mark.seat} ${'n' in mark ? `${mark.n} ` : ''}at ${mark.time / 1000}`);
}

const SPACING = { start: 78, gap: 84, silentGap: 48 };

describe('lanes', () => {
  test('are ordered: the first officer to write, the generals, the other officers, and silent seats last', () => {
    expect(lanesOf(drawn(CROSSING), SPACING)).toMatchObject([
      { seat: 'P1', kind: 'officer', silent: false, at: 78 },
      { seat: 'A1', kind: 'general', silent: false, at: 162 },
      { seat: 'A2', kind: 'general', silent: false, at: 246 },
      { seat: 'A3', kind: 'general', silent: false, at: 330 },
      { seat: 'P2', kind: 'officer', silent: false, at: 414 },
      { seat: 'P3', kind: 'officer', silent: true, at: 462 },
    ]);
  });

  test('the officer who writes first gets the top lane, even if it is not officer 1', () => {
    const letter = { id: 'L1', from: 'P2', to: 'A1', kind: 'prepare', n: 2 };
    const game = witnessed(SETTINGS, [{ seq: 1, at: 0, type: 'sent', letter }]);
    expect(lanesOf(drawn(game), SPACING).map(({ seat }) => seat)).toEqual(['P2', 'A1', 'A2', 'A3', 'P1', 'P3']);
  });

  test('every seat has a lane before any letter is sent', () => {
    expect(lanesOf(newSpaceTime(paxos.outline, notation, { armies: 2 }), SPACING).map(({ seat }) => seat)).toEqual([
      'P1',
      'A1',
      'A2',
      'P2',
    ]);
  });
});

describe('letters', () => {
  test('are drawn from the time of sending to the time of arrival', () => {
    const { start, end, fate } = flightOf(drawn(CROSSING), 'L1');
    expect({ start, end, fate }).toEqual({ start: 1000, end: 4000, fate: 'arrived' });
  });

  test('a captured letter ends where it was captured', () => {
    const { start, end, fate } = flightOf(drawn(CROSSING), 'L3');
    expect({ start, end, fate }).toEqual({ start: 3000, end: 8000, fate: 'captured' });
  });

  test('every letter of the scene is drawn once, and none is in transit at the end', () => {
    const state = drawn(CROSSING);
    expect(state.flights.open.size).toBe(0);
    expect(state.flights.done.map(({ letter }) => letter.id).sort()).toEqual([...state.posted.keys()].sort());
  });

  test('a letter that arrives twice has a line for each arrival, both from the same move', () => {
    const state = drawn(exampleGame('copies'));
    const byLetter = [...state.posted.keys()].map((id) => state.flights.done.filter(({ letter }) => letter.id === id));
    const twice = byLetter.filter((flights) => flights.length > 1);
    expect(twice.length).toBeGreaterThan(0);
    for (const flights of twice) expect(new Set(flights.map(({ start }) => start)).size).toBe(1);
  });

  test('a copy that sets out later starts when it does', () => {
    const letter = { id: 'L1', from: 'P1', to: 'A2', kind: 'prepare', n: 1 };
    const leaves = (seq: number, at: number, copy: number, due: number) => ({
      seq,
      at,
      type: 'departed',
      letter: 'L1',
      copy,
      due,
      fate: 'arrive',
      until: null,
    });
    const game = witnessed(SETTINGS, [
      { seq: 1, at: 0, type: 'sent', letter },
      leaves(2, 0, 1, 4000),
      leaves(3, 1000, 2, 6000),
      { seq: 4, at: 4000, type: 'delivered', letter: 'L1', copy: 1 },
    ]);
    const state = drawn(game);
    expect(state.flights.done.map(({ start, end }) => [start, end])).toEqual([[0, 4000]]);
    expect([...state.flights.open].map(({ start, fate }) => [start, fate])).toEqual([[1000, 'walking']]);
  });

  test('a delivered letter waits on the general’s lane until it is answered', () => {
    const waited = drawn(CROSSING).waits.done.find(({ letter }) => letter.id === 'L2');
    expect([waited?.start, waited?.end]).toEqual([5000, 7000]);
  });
});

describe('event symbols on the diagram', () => {
  test('a repeated acceptance gets no second vote mark', () => {
    const votes = drawn(exampleGame('copies')).marks.filter(({ type }) => type === 'vote');
    expect(votes.map(({ seat }) => seat)).toEqual(['A1', 'A2']);
  });

  test('stand on their seat’s lane at their event’s time, in a game with two competing officers', () => {
    const state = drawn(CROSSING);
    expect(marksOf(state, 'promise')).toEqual([
      'A1 1 at 6',
      'A2 1 at 7',
      'A2 2 at 14',
      'A3 2 at 15',
      'A1 3 at 43',
      'A2 3 at 44',
    ]);
    expect(marksOf(state, 'vote')).toEqual(['A1 1 at 23', 'A2 2 at 31', 'A3 2 at 32', 'A1 3 at 52', 'A2 3 at 53']);
    expect(marksOf(state, 'refusal')).toEqual(['A2 1 at 24']);
    expect(marksOf(state, 'chosen')).toEqual(['A3 2 at 32', 'A2 3 at 53']);
    expect(marksOf(state, 'claim')).toEqual(['P2 2 at 35', 'P1 3 at 56']);
    expect(marksOf(state, 'knows')).toEqual(['P2 at 34', 'P1 at 55']);
    expect(marksOf(state, 'violation')).toEqual([]);
  });

  test('in the sequential scene, one time is chosen twice, and only the quorum’s votes are gold', () => {
    const state = drawn(SEQUENTIAL);
    expect(new Set(state.chosen.map(({ value }) => value)).size).toBe(1);
    const [first] = state.chosen;
    const golden = state.marks.filter((mark) => mark.type === 'vote' && mark.n === first?.n && mark.golden);
    const votes = state.marks.filter((mark) => mark.type === 'vote' && mark.n === first?.n);
    expect([golden.length, votes.length]).toEqual([2, 3]);
    expect(first?.quorum).toEqual(golden);
  });

  test('a letter that gives its recipient proof has an eye symbol where it arrives', () => {
    const eyes = flightsOf(drawn(CROSSING)).filter(({ eye }) => eye);
    expect(eyes.map(({ letter }) => letter.id)).toEqual(['L18', 'L27']);
  });

  test('a broken rule is marked on the lane of whoever broke it', () => {
    const broken = drawn(exampleGame('break-o4')).marks.filter((mark) => mark.type === 'violation');
    expect(broken.map(({ seat, rules }) => [seat, rules])).toEqual([['P1', ['O4']]]);
  });

  test('an order is marked on the lane of whoever gave it', () => {
    expect(marksOf(drawn(exampleGame('battle-earned')), 'order')).not.toEqual([]);
  });

  test('an announcement to all is one mark', () => {
    const letters = ['A1', 'A2', 'P2'].map((to, i) => ({
      seq: i + 1,
      at: 0,
      type: 'sent',
      letter: { id: `L${i}`, from: 'P1', to, kind: 'announce', value: '06:00' },
    }));
    expect(marksOf(drawn(witnessed(SETTINGS, letters)), 'announcement')).toEqual(['P1 at 0']);
  });

  test('records the time of each general’s first promise or vote, until which its lane is dotted', () => {
    expect([...drawn(CROSSING).bound]).toEqual([
      ['A1', 6000],
      ['A2', 7000],
      ['A3', 15_000],
    ]);
  });
});

describe('time', () => {
  const wait = (seq: number, at: number) => ({ seq, at, type: 'paused' });
  const letter = { id: 'L1', from: 'P1', to: 'A2', kind: 'prepare', n: 1 };
  const sent = { seq: 1, at: 1000, type: 'sent', letter };
  const folded = drawn(witnessed(SETTINGS, [sent, wait(2, 61_000), wait(3, 62_000)]));

  test('an idle period is compressed sooner while no messenger is walking', () => {
    const held = { seq: 2, at: 1000, type: 'departed', letter: 'L1', copy: 1, due: null, fate: 'arrive', until: null };
    for (const before of [[wait(1, 1000)], [sent, held]]) {
      expect(drawnTimeOf(drawn(witnessed(SETTINGS, before)), 61_000)).toBe(1000 + LONGEST_LULL);
      expect(drawn(witnessed(SETTINGS, [...before, wait(3, 61_000)])).time).toBe(1000 + LONGEST_LULL);
    }
  });

  test('idle periods longer than a messenger’s walk are compressed', () => {
    expect([folded.at, folded.time]).toEqual([62_000, 1000 + LONGEST_WAIT + 1000]);
  });

  test('game time maps to diagram time without ever going backwards', () => {
    const moments = [0, 1000, 5000, 9000, 30_000, 61_000, 61_500, 62_000, 63_000, 99_000];
    expect(moments.map((moment) => drawnTimeOf(folded, moment))).toEqual([
      0, 1000, 5000, 9000, 9000, 9000, 9500, 10_000, 11_000, 18_000,
    ]);
  });

  test('event numbers map to diagram time without ever going backwards', () => {
    expect([0, 1, 2, 3, 99].map((seq) => timeOfSeq(folded, seq))).toEqual([0, 1000, 9000, 10_000, 10_000]);
  });
});

describe('a record in which everything happens at once', () => {
  const { seen } = CROSSING;
  const state = drawn(
    witnessed(
      SETTINGS,
      seen.map(({ event }) => ({ ...event, at: 0 })),
    ),
  );

  test('every letter is still drawn with a minimum travel time', () => {
    for (const { start, end, letter } of state.flights.done) {
      expect((end ?? 0) - start, letter.id).toBeGreaterThanOrEqual(
        letter.from.slice(1) === letter.to.slice(1) ? 300 : 1500,
      );
    }
  });

  test('an answer is drawn after its letter arrives, and no two answers share a point', () => {
    for (const { start, end, letter } of state.waits.done) expect((end ?? 0) - start, letter.id).toBeGreaterThan(0);
    const answers = state.marks.filter(({ type }) => type === 'promise' || type === 'vote' || type === 'refusal');
    const positions = answers.map(({ seat, time }) => `${seat} ${time}`);
    expect(new Set(positions).size).toBe(positions.length);
  });

  test('an acceptance is spaced apart from the general’s previous answer, with extra room for a reported vote’s label', () => {
    const timeOfMark = (type: string, n: number) =>
      state.marks.find((mark) => mark.type === type && mark.seat === 'A2' && 'n' in mark && mark.n === n)?.time ?? NaN;
    expect(timeOfMark('vote', 2) - timeOfMark('refusal', 1)).toBeGreaterThan(5000);
    expect(timeOfMark('vote', 3) - timeOfMark('promise', 3)).toBeGreaterThan(10_000);
  });

  test('the acts keep their order, each with its own event', () => {
    const times = seen.map(({ event }) => timeOfSeq(state, event.seq));
    expect(times).toEqual([...times].sort((a, b) => a - b));
    expect(drawnTimeOf(state, 0)).toBe(times.at(-1));
    const [first] = state.flights.done;
    expect([first?.sent, first?.ended]).toEqual([1, 4]);
  });
});

describe('building the diagram', () => {
  test('gives the same result event by event as all at once', () => {
    for (let seed = 1; seed <= 20; seed += 1) {
      const { header, events } = randomGame(seed);
      const game = witnessed(header, events);
      const steps = newSpaceTime(paxos.outline, notation, header);
      game.seen.forEach((each, i) => {
        drawEvent(steps, each);
        if (i % 37 === 5) expect(steps).toEqual(drawn(game, i + 1));
      });
      expect(steps).toEqual(drawn(game));
    }
  });

  test('a range query finds the same letters and marks as a full scan', () => {
    for (let seed = 1; seed <= 20; seed += 1) {
      const { header, events } = randomGame(seed);
      const state = drawn(witnessed(header, events));
      const from = state.time * 0.4;
      const to = state.time * 0.6;
      const all = flightsOf(state).filter(({ start, end }) => start <= to && (end ?? Infinity) >= from);
      expect(spansIn(state.flights, from, to)).toEqual(all);
      expect(marksBetween(state, from, to)).toEqual(state.marks.filter(({ time }) => time >= from && time <= to));
    }
  });

  test('adding an event takes about the same time however long the game is', () => {
    const { header, events } = randomGame(7, { armies: 5, length: 12_000 });
    const { seen } = witnessed(header, events);
    const tenth = Math.floor(seen.length / 10);
    // Processor time: whatever else the machine does is not in it.
    const spent = (): number => {
      const { user, system } = process.cpuUsage();
      return (user + system) / 1000;
    };
    const best = (from: number): number => {
      const tries = Array.from({ length: 5 }, () => {
        const state = newSpaceTime(paxos.outline, notation, header);
        for (const each of seen.slice(0, from)) drawEvent(state, each);
        const before = spent();
        for (const each of seen.slice(from, from + tenth)) drawEvent(state, each);
        return spent() - before;
      });
      return Math.min(...tries);
    };
    best(0);
    expect(best(seen.length - tenth)).toBeLessThan(5 * best(0) + 1);
  });
});
