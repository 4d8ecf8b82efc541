import { describe, expect, test } from 'vitest';
import { isProtocolEvent, readRecord, type SessionRecord } from '#shared/protocols/paxos/play/record.ts';
import { timeline } from '#shared/protocols/paxos/judge/timeline.ts';
import { acceptorsOf, proposersOf, seatsOf } from '#shared/engine/game/seats.ts';
import { sessionIndexOf, type SessionIndex } from '#shared/protocols/paxos/replay/session-index.ts';
import { valueAt } from '#shared/engine/replay/value-timeline.ts';
import { adjacentStop, replayStopsOf } from '#shared/engine/replay/steps.ts';
import { exampleText } from '../../../support/example-text.ts';
import { headerFor, newPlay, playWithBots } from '../../../support/play.ts';
import { randomGame } from '../../../support/random-game.ts';

function example(name: string): SessionRecord {
  const read = readRecord(exampleText(name));
  if (!read.ok) throw new Error(`${name} is no record`);
  return read.record;
}

function random(seed: number): SessionRecord {
  const { header, events } = randomGame(seed);
  return { header: { format: 'three-armies.record/1', ...header }, events };
}

/** What the judge's timeline says after each event, asked of the index. */
function retold({ header, generals, minds, chosen, gauge }: SessionIndex, seq: number) {
  const seats = seatsOf(header.armies);
  return {
    duty: Object.fromEntries([...generals].map(([seat, pages]) => [seat, valueAt(pages, seq).owed])),
    chosen: [...valueAt(chosen, seq)].sort(),
    choosable: valueAt(gauge, seq),
    knows: Object.fromEntries(
      seats.map((seat) => {
        const knowledge = minds.get(seat);
        return [seat, knowledge === undefined ? undefined : (valueAt(knowledge, seq).known[0] ?? null)];
      }),
    ),
  };
}

const EXAMPLES = ['story-sequential', 'story-crossing', 'story-stubborn', 'minority-overtaken', 'five-armies'];

describe('a session index', () => {
  test.each(EXAMPLES)('agrees with the timeline after every event: %s', (name) => {
    agreesWithTimeline(example(name));
  });

  test.each(Array.from({ length: 60 }, (_, i) => i + 1))(
    'agrees with the timeline after every event: seed %i',
    (seed) => {
      agreesWithTimeline(random(seed));
    },
  );

  function agreesWithTimeline(record: SessionRecord): void {
    const index = sessionIndexOf(record);
    for (const { seq, duty, chosen, choosable, knows } of timeline(record)) {
      expect(retold(index, seq)).toEqual({ duty, chosen, choosable, knows });
    }
  }

  test('holds each notebook as the general wrote it, even where that was wrong', () => {
    const record = example('story-stubborn');
    const index = sessionIndexOf(record);
    for (const event of record.events) {
      if (!isProtocolEvent(event) || (event.type !== 'answered' && event.type !== 'wrote')) continue;
      const pages = index.generals.get(event.by);
      expect(pages === undefined ? null : valueAt(pages, event.seq).notebook).toEqual(event.notebook);
    }
  });

  test('holds an officer’s proposal number, proposed time and count of promises', () => {
    const { officers } = sessionIndexOf(example('story-crossing'));
    const second = officers.get('P2');
    if (second === undefined) throw new Error('no officer');
    expect(valueAt(second, 28)).toEqual({ n: 2, value: '07:00', promises: 2 });
  });

  test('for a record without messenger events, infers one messenger per letter until it arrives or is captured', () => {
    const { walkers } = sessionIndexOf(example('story-crossing'));
    expect(valueAt(walkers, 3).map(({ letter, messenger }) => [letter.id, messenger.fate])).toEqual([
      ['L1', 'arrive'],
      ['L2', 'arrive'],
      ['L3', 'capture'],
    ]);
    expect(valueAt(walkers, 8).map(({ letter }) => letter.id)).toEqual(['L4', 'L5']);
    expect(valueAt(walkers, 57)).toEqual([]);
  });

  test('for a record with messenger events, shows exactly those messengers', () => {
    const { header, events } = playWithBots(newPlay(headerFor('chronicle', { capture: 0.2, copy: 0.2 })));
    const index = sessionIndexOf({ header, events });
    expect(index.events).toEqual(events);
    const under = new Set<string>();
    for (const event of events) {
      if (event.type === 'departed' || event.type === 'diverted') under.add(`${event.letter} ${event.copy}`);
      if (event.type === 'delivered' || event.type === 'captured') under.delete(`${event.letter} ${event.copy}`);
      const shown = valueAt(index.walkers, event.seq).map(({ messenger }) => `${messenger.letter} ${messenger.copy}`);
      expect(new Set(shown)).toEqual(under);
    }
  });

  test('drops unknown and malformed non-protocol events, and nothing else', () => {
    const { header, events } = example('story-sequential');
    const at = events.at(-1)?.at ?? 0;
    const strange = [
      { type: 'departed' },
      { type: 'departed', letter: 'L1', copy: 1, due: '5', fate: 'arrive' },
      { type: 'seated', seat: 'A9', player: null, bot: true },
      { type: 'dawn', ends: 'soon' },
      { type: 'toString' },
      { type: '__proto__' },
      { type: 'prediction', by: 'A1' },
    ];
    const before = events.slice(0, -1);
    const within = [...before, ...strange.map((event, i) => ({ ...event, at, seq: before.length + i + 1 }))];
    const kept = (all: SessionRecord['events']) =>
      sessionIndexOf({ header, events: all }).events.filter(({ type }) => type !== 'departed');
    expect(kept(within)).toEqual(kept(before));
  });

  test('has a history for every seat before the first event, also with five armies', () => {
    const { generals, officers, minds } = sessionIndexOf({ header: example('five-armies').header, events: [] });
    expect([[...generals.keys()], [...officers.keys()], [...minds.keys()]]).toEqual([
      acceptorsOf(5),
      proposersOf(5),
      seatsOf(5),
    ]);
  });
});

describe('marks', () => {
  test('the crossing scene marks a time as chosen twice, each followed by a mark that a player knows it', () => {
    const { marks } = sessionIndexOf(example('story-crossing')).drawing;
    const notable = marks.filter(({ type }) => type === 'chosen' || type === 'knows');
    expect(notable.map(({ seq, type }) => `${seq} ${type}`)).toEqual([
      '32 chosen',
      '34 knows',
      '53 chosen',
      '55 knows',
    ]);
  });

  test('an officer who ignores the highest-numbered reported vote gets a violation mark', () => {
    const { marks } = sessionIndexOf(example('story-stubborn')).drawing;
    expect(marks.filter(({ type }) => type === 'violation')).toMatchObject([{ seat: 'P1', rules: ['O4'] }]);
  });
});

describe('steps', () => {
  test('the letters of one proposal are one step when stepping by move, and separate steps when stepping by letter', () => {
    const { acts, letters } = replayStopsOf(sessionIndexOf(example('story-sequential')).events);
    expect(acts[0]).toBe(3);
    expect(letters.slice(0, 4)).toEqual([1, 2, 3, 4]);
  });

  test('the letters of one proposal are one step even if each has its own messenger event', () => {
    const { events } = playWithBots(newPlay(headerFor('steps', { ownCampAtOnce: true })));
    const first = replayStopsOf(events).acts[0] ?? 0;
    const sent = events.filter(({ type, seq }) => type === 'sent' && seq <= first);
    expect(sent.length).toBe(3);
  });

  test('stepping goes to the next or previous step, and stays put at either end', () => {
    const steps = [3, 7, 9];
    expect([0, 3, 5, 9, 12].map((seq) => adjacentStop(steps, seq, 1))).toEqual([3, 7, 7, 9, 12]);
    expect([12, 9, 5, 3, 0].map((seq) => adjacentStop(steps, seq, -1))).toEqual([9, 7, 3, 3, 0]);
  });
});
