import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Subject } from '#shared/class/meetings/discussion/discussion.ts';
import { candidateMomentsIn, type FinishedGame } from '#shared/class/meetings/discussion/candidate-moments.ts';
import { filmAround, pickBestMoments, momentQuestions } from '#shared/class/meetings/discussion/instructive-moments.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import { foldEvents } from '#shared/protocols/paxos/play/game.ts';
import { textbookAnswer } from '#shared/protocols/paxos/answer.ts';
import { isRequest } from '#shared/protocols/paxos/letters.ts';
import { generalIn } from '#shared/protocols/paxos/referee.ts';
import { seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { questionBeforeMove } from '#shared/protocols/paxos/questions/from-game.ts';
import type { RuleId } from '#shared/protocols/paxos/rules.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { momentId } from '#shared/class/meetings/discussion/open-discussion.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { headerFor } from '../../../support/play.ts';
import { randomGame } from '../../../support/random-game.ts';

const SEATS = seatsOf(3);

/** A student sits on every seat, and is named after it. */
function gameOf(session: string, events: readonly object[], rest: Partial<FinishedGame> = {}): FinishedGame {
  const seated = SEATS.map((seat) => ({ type: 'seated', seat, player: seat, bot: false }));
  const header = rest.header ?? headerFor('seed');
  const all = [...seated, ...events].map((event, i) => ({ ...event, seq: i + 1, at: i }) as GameEvent);
  return {
    session,
    room: session,
    header,
    events: all,
    verdict: judgeRecord({ header, events: all }),
    students: new Map(SEATS.map((seat) => [seat, `${session} ${seat}`])),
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

const listOf = (games: readonly FinishedGame[], earlier: readonly Subject[] = []) => {
  const seedFor = () => `seed ${earlier.length}`;
  const protocol = protocolIn(PROTOCOLS, games[0]?.header ?? {});
  const candidates = games.flatMap((game) => candidateMomentsIn(protocol, game));
  return pickBestMoments(protocol, [...momentQuestions(protocol, candidates, earlier, seedFor)], earlier, seedFor);
};
const pick = (games: readonly FinishedGame[], earlier: readonly Subject[] = []) => listOf(games, earlier)[0];

/** A record of `examples/`, played by bots. */
function example(name: string): FinishedGame {
  const read = readRecord(PROTOCOLS, readFileSync(`examples/${name}`, 'utf8'));
  if (!read.ok) throw new Error(`${name} is no record`);
  const verdict = protocolIn(PROTOCOLS, read.record.header).judge(read.record);
  const header = { ...headerFor('seed'), ...read.record.header };
  return { ...read.record, header, session: name, room: name, verdict, students: new Map(), stopped: [] };
}

/** 06:00 is chosen, and then 07:00 too, because officer 2 ignores a report. */
const split = (session: string): FinishedGame =>
  gameOf(session, [
    ...OPENING,
    ...exchange('P1', 'A2', 1, '06:00'),
    ...exchange('P2', 'A1', 2, '07:00'),
    ...exchange('P2', 'A3', 2, '07:00'),
  ]);
/** An officer proposes with one promise, which does no harm. */
const hasty = (session: string): FinishedGame =>
  gameOf(session, [...exchange('P1', 'A1', 1, null), ...exchange('P1', 'A1', 1, '06:00')]);

test('the game that broke agreement is ranked first for discussion, although another mistake was commoner', () => {
  const games = [...['a', 'b', 'c', 'd', 'e'].map(hasty), split('split'), FLAWLESS];
  expect(listOf(games).slice(0, 2)).toMatchObject([
    { upset: 'split', erring: 1, origin: { session: 'split', seat: 'P2', rule: 'O3', similar: false } },
    { upset: null, erring: 5, origin: { rule: 'O1' } },
  ]);
  expect(pick([...games, ALONE], [pick(games)])).toMatchObject({ upset: 'astray', origin: { rule: 'X1' } });
});

test('the decisive move is the one that the referee blames, and not the game’s first mistake', () => {
  const early = exchange('P3', 'A3', 3, null).slice(0, 1);
  const claim = { type: 'claimed', by: 'P1', n: 1, value: '06:00' };
  const game = gameOf('both', [...early, claim, ...split('').events.slice(SEATS.length)]);
  expect(game.verdict.violations[0]?.rule).toBe('O7');
  expect(pick([game]).origin?.rule).toBe('O3');
});

test('among mistakes that did no harm, the commoner one comes first', () => {
  expect(pick([OWN_VALUE, hasty('a'), hasty('b')]).origin?.rule).toBe('O1');
});

test('an army is not counted as attacking alone if the game ended before the others gave their orders', () => {
  const chosen = [...OPENING, ...exchange('P1', 'A2', 1, '06:00')];
  const order = { type: 'ordered', army: 1, by: 'P1', value: '06:00' };
  const holds = [2, 3].map((army) => ({ type: 'ordered', army, by: `P${army}`, value: null }));
  expect(pick([gameOf('cut', [...chosen, order]), OWN_VALUE]).origin?.session).toBe('own-value');
  expect(pick([gameOf('whole', [...chosen, order, ...holds]), OWN_VALUE]).upset).toBe('alone');
});

describe('a game in which only one army has its order', () => {
  const proven = [...OPENING, ...exchange('P1', 'A2', 1, '06:00')];
  const order = { type: 'ordered', army: 1, by: 'P1', value: '06:00' };
  const news = { type: 'sent', letter: { id: 'news', from: 'P1', to: 'P2', kind: 'announce', value: '06:00' } };
  const momentsOf = (events, settings) => {
    const header = { ...headerFor('seed'), ...settings };
    return candidateMomentsIn(paxos, gameOf('game', [...events, { type: 'ended' }], { header }));
  };
  const aboutAlone = (moments) => moments.filter(({ what, upset }) => what === 'alone' || upset === 'alone');

  test.each([
    ['a battle', { battle: true }, []],
    ['a battle against a friend', { battle: true, redLimits: { ends: 300_000 } }, []],
    ['a set’s battle, after last orders', { battle: true, ambush: { trick: 'delay' } }, [{ type: 'dawn', ends: 0 }]],
    ['a night', { campaign: { ends: 300_000 } }, []],
    ['a free game', {}, []],
    ['a free game, during last orders', {}, [{ type: 'dawn', ends: 300_000 }]],
  ])('suggests no lone attack for a proven order, if it was cut short: %s', (_, settings, ending) => {
    expect(aboutAlone(momentsOf([...proven, news, order, ...ending], settings))).toEqual([]);
  });

  test.each([
    ['a battle against a friend', { battle: true, redLimits: { ends: 1 } }, []],
    ['a night', { campaign: { ends: 1 } }, []],
    ['a free game', {}, [{ type: 'dawn', ends: 1 }]],
  ])('suggests the lone attack if its time ran out: %s', (_, settings, ending) => {
    expect(aboutAlone(momentsOf([...proven, order, ...ending], settings))).toMatchObject([{ seat: 'P1', rule: null }]);
  });

  test('suggests a guess in a stopped battle as the student’s mistake, because no army attacked', () => {
    const moments = momentsOf([...OPENING, order], { battle: true });
    expect(aboutAlone(moments)).toEqual([]);
    expect(moments.at(-1)).toMatchObject({ what: 'broken', seat: 'P1', rule: 'X1' });
  });
});

test('when many rooms made the same mistake, the discussion list still includes other mistakes', () => {
  const list = listOf([...['a', 'b', 'c', 'd', 'e', 'f', 'g'].map(split), hasty('hasty'), ALONE]);
  expect(list.map(({ origin }) => origin?.rule)).toEqual(['O3', 'O3', 'O3', 'O3', 'X1', 'O1']);
  expect(new Set(list.map(({ origin }) => origin?.session)).size).toBe(6);
});

const EXAMPLES = ['', 'two-phase-commit/'].flatMap((folder) =>
  readdirSync(`examples/${folder}`).flatMap((file) => (file.endsWith('.jsonl') ? folder + file : [])),
);

test.each(EXAMPLES)(
  'the example game %s yields three to six distinct moments to discuss, starting with any that broke agreement',
  (name) => {
    const game = example(name);
    const { header, verdict } = game;
    const { discussing } = protocolIn(PROTOCOLS, header).teaching;
    const list = listOf([game]);
    expect(list.length).toBeGreaterThanOrEqual(3);
    expect(list.length).toBeLessThanOrEqual(6);
    expect(new Set(list.map(momentId)).size).toBe(list.length);
    expect(list[0].upset === 'split').toBe(verdict.outcome === 'broken');
    const causes = discussing.diagnosisOf(game, verdict).failure?.causes.filter(({ world }) => !world) ?? [];
    if (causes.length > 0) expect(causes.map(({ seq }) => seq - 1)).toContain(list[0].origin.seq);

    const points = discussing.pointsIn(game, verdict);
    for (const moment of list.flatMap((one) => one.origin ?? [])) {
      const { before } = filmAround(moment, points);
      expect(before.filter((shot) => (points[Number(shot)]?.seq ?? 0) > moment.seq)).toEqual([]);
    }
  },
);

test('a broken rule ranks above a flawless game, and its question offers the student’s move as a wrong option', () => {
  const { origin, question } = pick([FLAWLESS, OWN_VALUE, FLAWLESS]);
  expect(origin).toMatchObject({
    session: 'own-value',
    seat: 'P2',
    what: 'broken',
    rule: 'O3',
    students: ['own-value P2'],
  });
  expect(question).toMatchObject({ concept: 'choosing', key: 'time-06:00' });
  expect(question.explanation.misconceptions['time-07:00']).toBe('own-value');
  expect(question.position.letters.map(({ kind }) => kind)).toEqual(['prepare', 'promise', 'prepare', 'promise']);
});

test('an army that attacked on a guess comes before a flawless game', () => {
  const { origin, question } = pick([FLAWLESS, ALONE]);
  expect(origin).toMatchObject({ session: 'alone', seat: 'A1', what: 'broken', rule: 'X1' });
  expect(question).toMatchObject({ prompt: { form: 'is-chosen' }, key: 'unknown' });
});

test('a move that the referee stopped comes before a flawless game', () => {
  const { origin, question } = pick([
    FLAWLESS,
    stoppedAt('P2', { type: 'accept', to: ['A1'], n: 2, value: '09:00' }, 'O3'),
  ]);
  expect(origin).toMatchObject({ what: 'stopped', students: ['s9'], similar: false });
  expect(question.explanation.misconceptions['time-09:00']).toBe('own-value');
});

test('a mistake that cannot be turned into a question is replaced by a generated question on the same concept', () => {
  const { origin, question } = pick([stoppedAt('A1', { type: 'write', entry: { promised: 0 } }, 'G10')]);
  expect([origin?.similar, question.concept]).toEqual([true, 'unreliable']);
});

test('a general’s mistake that follows a wrong notebook entry yields a question with the same seat and letter', () => {
  const unwritten = exchange('P2', 'A2', 2, null).map((one) =>
    'notebook' in one ? { ...one, notebook: { promised: 1, accepted: null } } : one,
  );
  const events = [...OPENING, ...unwritten, ...exchange('P1', 'A2', 1, '06:00').slice(0, 2)];
  const [{ source }] = stoppedAt('A2', { type: 'answer', re: 'A2 1 06:00' }, 'G3').stopped;
  const stopped = [{ student: 's9', source: { ...source, seq: SEATS.length + events.length } }];
  const game = { ...gameOf('slip', events), stopped };
  const { origin, question } = listOf([game]).find((one) => one.origin?.what === 'stopped');
  expect(origin).toMatchObject({ seat: 'A2', similar: true });
  expect(question.position).toMatchObject({ seat: 'A2', letters: [{ n: 1, value: '06:00' }] });
  expect(question.explanation.reason).toEqual({ code: 'lower', n: 1, promised: 2 });
});

test('a mistake by a student comes before one by a bot', () => {
  const bots = { ...OWN_VALUE, session: 'bots', students: new Map() };
  expect(pick([bots, OWN_VALUE]).origin?.session).toBe('own-value');
  expect(pick([FLAWLESS, bots]).origin).toMatchObject({ what: 'staged', students: [] });
});

test('in a flawless game, the officer who had to adopt a time is the most instructive', () => {
  expect(pick([FLAWLESS])).toMatchObject({ origin: { seat: 'P2', what: 'correct' }, question: { key: 'time-06:00' } });
});

test('no game moment is picked twice, and generated questions are used once the moments run out', () => {
  const subjects: Subject[] = [];
  while (subjects.length < 16) subjects.push(pick([FLAWLESS, OWN_VALUE, ALONE], subjects));
  const moments = subjects.flatMap(({ origin }) => (origin === null ? [] : `${origin.session} ${origin.seq}`));
  expect(subjects.slice(0, 3).map(({ origin }) => origin?.what)).toEqual(['broken', 'broken', 'correct']);
  expect(new Set(moments).size).toBe(moments.length);
  expect(subjects.at(-1)?.origin).toBeNull();
});

test('without games, each generated question is on a different concept', () => {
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
    for (const candidate of candidateMomentsIn(paxos, game)) {
      const before = game.events.slice(0, candidate.seq);
      const question = questionBeforeMove(game.header, before, candidate, 'seed');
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
      const { acceptor } = generalIn(foldEvents(game.header, before).referee, request.to);
      expect(right).toMatchObject(textbookAnswer(acceptor, request));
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
