import { expect, test } from 'vitest';
import type { Subject } from '../../shared/class/discussion.ts';
import { candidatesIn, mostInstructive, type FinishedGame } from '../../shared/class/instructive-moments.ts';
import type { PlayerCommand } from '../../shared/paxos/play/commands.ts';
import type { GameEvent } from '../../shared/paxos/play/events.ts';
import { fold } from '../../shared/paxos/play/game.ts';
import { dutifulAnswer } from '../../shared/paxos/answer.ts';
import { isRequest } from '../../shared/paxos/letters.ts';
import { generalIn } from '../../shared/paxos/referee.ts';
import { seatsOf, type Seat } from '../../shared/game/seats.ts';
import { questionBefore } from '../../shared/paxos/questions/from-game.ts';
import type { RuleId } from '../../shared/paxos/rules.ts';
import { headerFor } from '../support/play.ts';
import { randomGame } from '../support/random-game.ts';

const SEATS = seatsOf(3);

/** A student sits on every seat, and is named after it. */
function gameOf(session: string, events: readonly object[], rest: Partial<FinishedGame> = {}): FinishedGame {
  const seated = SEATS.map((seat) => ({ type: 'seated', seat, player: seat, bot: false }));
  return {
    session,
    header: headerFor('seed'),
    events: [...seated, ...events].map((event, i) => ({ ...event, seq: i + 1, at: i }) as GameEvent),
    students: new Map(SEATS.map((seat) => [seat, `at ${seat}`])),
    stopped: [],
    ...rest,
  };
}

interface Vote {
  readonly n: number;
  readonly value: string;
}

function exchange(from: Seat, to: Seat, n: number, value: string | null, accepted: Vote | null = null): object[] {
  const id = `${to} ${n} ${value}`;
  const address = { id: `re ${id}`, from: to, to: from, n, re: id };
  const reply = value === null ? { ...address, kind: 'promise', accepted } : { ...address, kind: 'accepted', value };
  const letter = { id, from, to, n, ...(value === null ? { kind: 'prepare' } : { kind: 'accept', value }) };
  const notebook = { promised: n, accepted: value === null ? accepted : { n, value } };
  return [
    { type: 'sent', letter },
    { type: 'delivered', letter: id, copy: 1 },
    { type: 'answered', by: to, re: id, notebook, reply },
    { type: 'delivered', letter: reply.id, copy: 1 },
  ];
}

/** General 1 accepts 06:00, and reports that to officer 2. */
const OPENING = [
  ...exchange('P1', 'A1', 1, null),
  ...exchange('P1', 'A2', 1, null),
  ...exchange('P1', 'A1', 1, '06:00'),
  ...exchange('P2', 'A1', 2, null, { n: 1, value: '06:00' }),
  ...exchange('P2', 'A3', 2, null),
];
const FLAWLESS = gameOf('flawless', [...OPENING, ...exchange('P2', 'A3', 2, '06:00')]);
const OWN_VALUE = gameOf('own-value', [...OPENING, ...exchange('P2', 'A3', 2, '07:00')]);
const ALONE = gameOf('alone', [...OPENING, { type: 'ordered', army: 1, by: 'A1', value: '06:00' }]);

function stoppedAt(seat: Seat, command: PlayerCommand, rule: RuleId): FinishedGame {
  const seq = SEATS.length + OPENING.length;
  const source = { kind: 'move', session: 'stopped', seq, seat, decision: '', command, rule, stopped: true } as const;
  return { ...FLAWLESS, session: 'stopped', stopped: [{ student: 's9', source }] };
}

const pick = (games: readonly FinishedGame[], earlier: readonly Subject[] = []): Subject =>
  mostInstructive(games.flatMap(candidatesIn), earlier, `seed ${earlier.length}`);

test('a broken rule comes before a flawless game, and the move that was made is a wrong option', () => {
  const { origin, question } = pick([FLAWLESS, OWN_VALUE, FLAWLESS]);
  expect(origin).toMatchObject({ session: 'own-value', seat: 'P2', what: 'broken', rule: 'O3', students: ['at P2'] });
  expect(question).toMatchObject({ concept: 'choosing', key: 'time-06:00' });
  expect(question.explanation.misconceptions['time-07:00']).toBe('own-value');
  expect(question.position.letters.map(({ kind }) => kind)).toEqual(['prepare', 'promise', 'prepare', 'promise']);
});

test('so does an army that attacked alone', () => {
  const { origin, question } = pick([FLAWLESS, ALONE]);
  expect(origin).toMatchObject({ session: 'alone', seat: 'A1', what: 'alone', rule: 'X1' });
  expect(question).toMatchObject({ prompt: { form: 'is-chosen' }, key: 'unknown' });
});

test('so does a move that the referee stopped', () => {
  const { origin, question } = pick([
    FLAWLESS,
    stoppedAt('P2', { type: 'accept', to: ['A1'], n: 2, value: '09:00' }, 'O3'),
  ]);
  expect(origin).toMatchObject({ what: 'stopped', students: ['s9'], similar: false });
  expect(question.explanation.misconceptions['time-09:00']).toBe('own-value');
});

test('a mistake whose position makes no question gets a generated one on its concept', () => {
  const { origin, question } = pick([stoppedAt('A1', { type: 'write', entry: { promised: 0 } }, 'G10')]);
  expect([origin?.similar, question.concept]).toEqual([true, 'unreliable']);
});

test('a mistake by a student comes before one by a bot', () => {
  const bots = { ...OWN_VALUE, session: 'bots', students: new Map() };
  expect(pick([bots, OWN_VALUE]).origin?.session).toBe('own-value');
  expect(pick([FLAWLESS, bots]).origin).toMatchObject({ what: 'staged', students: [] });
});

test('in a flawless game, the officer who had to adopt a time is the most instructive', () => {
  expect(pick([FLAWLESS])).toMatchObject({ origin: { seat: 'P2', what: 'correct' }, question: { key: 'time-06:00' } });
});

test('no moment comes twice, and generated positions follow the last one', () => {
  const subjects: Subject[] = [];
  while (subjects.length < 16) subjects.push(pick([FLAWLESS, OWN_VALUE, ALONE], subjects));
  const moments = subjects.flatMap(({ origin }) => (origin === null ? [] : `${origin.session} ${origin.seq}`));
  expect(subjects.slice(0, 3).map(({ origin }) => origin?.what)).toEqual(['alone', 'broken', 'correct']);
  expect(new Set(moments).size).toBe(moments.length);
  expect(subjects.at(-1)?.origin).toBeNull();
});

test('without games, each generated position is on another concept', () => {
  const first = pick([]);
  expect([first.origin, first.question.concept, pick([], [first]).question.concept]).toEqual([
    null,
    'choosing',
    'knowing',
  ]);
});

test('every decision of a random game gives a well-formed question or none', () => {
  const forms = new Set<string>();
  for (let seed = 0; seed < 40; seed += 1) {
    const { header, events } = randomGame(seed, { armies: 3, slips: 0.15, length: 60 });
    const game = gameOf('random', events, { header: { ...headerFor('seed'), ...header } });
    for (const candidate of candidatesIn(game)) {
      const before = game.events.slice(0, candidate.seq);
      const question = questionBefore(game.header, before, candidate, 'seed');
      if (question === null) continue;
      const { prompt, position, options, key, explanation } = question;
      forms.add(prompt.form);
      const wrong = options.flatMap(({ id }) => (id === key ? [] : id));
      expect(wrong.length).toBeGreaterThan(0);
      expect(Object.keys(explanation.misconceptions).toSorted()).toEqual(wrong.toSorted());
      expect(position.letters.filter(({ from, to }) => from !== candidate.seat && to !== candidate.seat)).toEqual([]);
      const [request] = position.letters;
      const right = options.find(({ id }) => id === key);
      if (right?.kind !== 'move' || request === undefined || !isRequest(request)) continue;
      const { acceptor } = generalIn(fold(game.header, before).referee, request.to);
      expect(right).toMatchObject(dutifulAnswer(acceptor, request));
    }
  }
  expect([...forms]).toEqual(
    expect.arrayContaining([
      'allowed-times',
      'answer-accept',
      'answer-prepare',
      'is-chosen',
      'promises-needed',
      'report',
    ]),
  );
});
