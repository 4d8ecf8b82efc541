/**
 * Checks the keys of generated questions against the referee and an exhaustive search. Fixed strategies depend on the
 * options' text, so test/client/question-words.test.ts checks them.
 */
import { describe, expect, test } from 'vitest';
import { RECORD_FORMAT } from '../../shared/game/header.ts';
import { redactForPlayer, redactionContext } from '../../shared/paxos/play/redact.ts';
import { newView, viewEvent, type PlayerView } from '../../shared/paxos/play/view.ts';
import { castVote, grant, newAcceptorState } from '../../shared/paxos/acceptor-state.ts';
import { dutifulAnswer, mayReject, toReply, type ReplyDraft } from '../../shared/paxos/answer.ts';
import { choosable, choosableLater } from '../../shared/paxos/choosable.ts';
import { judgeGeneral } from '../../shared/paxos/general-rules.ts';
import { canProve } from '../../shared/paxos/knowledge.ts';
import { isRequest, type Letter, type Pair, type Request } from '../../shared/paxos/letters.ts';
import type { Notebook } from '../../shared/paxos/notebook.ts';
import { judgeProposal } from '../../shared/paxos/officer-rules.ts';
import { advance, findings, newReferee, roundsIn, type Referee } from '../../shared/paxos/referee.ts';
import { allows } from '../../shared/paxos/safe-values.ts';
import { acceptorsOf, armyOf, quorumOf, seatsOf, type Acceptor, type Seat } from '../../shared/game/seats.ts';
import type { RuleSettings } from '../../shared/paxos/settings.ts';
import { CONCEPTS, MISCONCEPTIONS } from '../../shared/paxos/questions/concepts.ts';
import { generateQuestion, questionOn } from '../../shared/paxos/questions/generate.ts';
import { TIMES, type Option, type Position, type Question } from '../../shared/paxos/questions/question.ts';
import { randomGame, type RandomGameOptions } from '../support/random-game.ts';
import { isLong, seedsFrom } from '../support/seeds.ts';
import {
  hasVoted,
  labelsIn,
  newTimeIsChoosable,
  searchVerdict,
  someTimeIsChosen,
  type Statement,
} from './exhaustive-search.ts';
import { contentOf, replayWitness } from './replay-witness.ts';

const QUESTIONS = CONCEPTS.flatMap((concept) =>
  seedsFrom(1, 1200).map((seed) => generateQuestion(concept, String(seed))),
);

function emptyView(seat: Seat, settings: Partial<RuleSettings> = {}): PlayerView {
  const rules = { armies: 3, acceptRule: 'textbook', tent: 'separate', ...settings } as const;
  return newView({ format: RECORD_FORMAT, id: 'test', level: 'exam', wish: null, ...rules }, seat);
}

/** An officer's view, rebuilt from its letters alone. */
function officerView({ armies, seat, letters }: Pick<Position, 'armies' | 'seat' | 'letters'>): PlayerView {
  const view = emptyView(seat, { armies });
  for (const letter of letters) {
    if (letter.to === seat) viewEvent(view, { at: 0, type: 'delivered', letter });
    else if (isRequest(letter)) viewEvent(view, { at: 0, type: 'sent', letter });
  }
  return view;
}

/** Officer 1 has prepared `n`, and holds these promises, by army. */
function holding(n: number, reports: readonly (Pair | null)[], armies = 3): PlayerView {
  const letters = acceptorsOf(armies).flatMap((to, i): Letter[] => {
    const prepare = { id: to, kind: 'prepare', from: 'P1', to, n } as const;
    const accepted = reports[i];
    return accepted === undefined ? [prepare] : [prepare, toReply({ kind: 'promise', accepted }, prepare, `re-${to}`)];
  });
  return officerView({ armies, seat: 'P1', letters });
}

/** The two questions about each seat's own position, at several moments of a random game, with what was really true. */
function ownQuestions(
  seed: number,
  options: RandomGameOptions,
): { question: Question; truth: boolean; lawful: boolean }[] {
  const { header, events } = randomGame(seed, options);
  const referee = newReferee(header);
  const context = redactionContext(referee);
  const views = seatsOf(header.armies).map((seat) => emptyView(seat, header));
  let lawful = true;
  return events.flatMap((event) => {
    lawful &&= findings(referee, event).every(({ rule }) => rule.startsWith('D'));
    const changed = views.filter((view) => {
      const seen = redactForPlayer(event, view.seat, context);
      return seen !== null && viewEvent(view, seen).count % 3 === 0;
    });
    advance(referee, event);
    return changed.flatMap((view) =>
      (['is-chosen', 'is-open'] as const).map((topic) => {
        const question = questionOn(topic, 'seed', view);
        return { question, truth: isTrue(question, referee), lawful };
      }),
    );
  });
}

function isTrue({ prompt, position }: Question, referee: Referee): boolean {
  const acceptors = referee.generals.map(({ acceptor }) => acceptor);
  if (prompt.form === 'has-accepted') return acceptors[prompt.army - 1]?.votes.has(prompt.n) === true;
  if (prompt.form === 'is-chosen') return referee.chosen.length > 0;
  const { open, values } = choosable(roundsIn(referee), acceptors, referee.quorum);
  return open || [...values].some((value) => !labelsIn(position).values.includes(value));
}

const isAboutKnowledge = ({ concept }: Question): boolean => concept === 'knowing';
const RANDOM = seedsFrom(1, 120).flatMap((seed) => ownQuestions(seed, { armies: 3, slips: 0, acceptRule: 'textbook' }));

describe('keys about knowledge', () => {
  function statementOf({ prompt, position }: Question): Statement {
    if (prompt.form === 'has-accepted') return hasVoted(prompt.army, prompt.n);
    return prompt.form === 'is-chosen' ? someTimeIsChosen : newTimeIsChoosable(labelsIn(position).values);
  }

  /** Equal for questions that differ only in the names of armies and times, or in the width of gaps between numbers. */
  function shapeOf({ prompt, position }: Question): string {
    const { numbers, values } = labelsIn(position);
    const relabel = (key: string, item: unknown): unknown => {
      if (key === 'value') return values.indexOf(String(item));
      if (key === 'n' || key === 'promised') return numbers.indexOf(Number(item));
      return ['id', 're', 'from', 'to', 'army'].includes(key) ? undefined : item;
    };
    const pasts = acceptorsOf(3).map((general) => {
      const letters = position.letters.filter(({ from, to }) => from === general || to === general);
      const isHome = armyOf(general) === armyOf(position.seat);
      const isAsked = 'army' in prompt && prompt.army === armyOf(general);
      const contents = [...new Set(letters.map((letter) => JSON.stringify(letter, relabel)))].sort();
      return JSON.stringify([contents, isHome ? position.votes : null, isAsked], relabel);
    });
    const gaps = numbers.map((n) => n > 1 && !numbers.includes(n - 1));
    return JSON.stringify([prompt, position.seat[0], gaps, pasts.sort()], relabel);
  }

  /** Searches one question of each shape, and holds every question of that shape to the result. */
  function expectSearchAgrees(questions: readonly Question[], mostNumbers: number): readonly string[] {
    const verdicts = new Map<string, string | undefined>();
    for (const question of questions) {
      const { position, key } = question;
      if (position.armies > 3 || position.letters.some(({ kind }) => kind === 'announce')) continue;
      if (labelsIn(position).numbers.length > mostNumbers) continue;
      const shape = shapeOf(question);
      if (!verdicts.has(shape)) verdicts.set(shape, searchVerdict(position, statementOf(question)));
      expect(key, shape).toBe(verdicts.get(shape));
    }
    return [...new Set(verdicts.values())].map(String).sort();
  }

  test('generated keys agree with an exhaustive search', () => {
    expect(expectSearchAgrees(QUESTIONS.filter(isAboutKnowledge), isLong ? 3 : 2)).toEqual(['no', 'unknown', 'yes']);
  });

  test('keys about positions from random games agree with an exhaustive search', () => {
    const questions = RANDOM.filter(({ lawful }) => lawful).map(({ question }) => question);
    expect(expectSearchAgrees(questions.slice(0, 800), isLong ? 3 : 2)).toEqual(['no', 'unknown', 'yes']);
  });

  test('reports of two different times from a majority rule out a new time, though nothing is known to be chosen', () => {
    const view = holding(3, [
      { n: 1, value: '06:00' },
      { n: 2, value: '07:00' },
    ]);
    const question = questionOn('is-open', 'seed', view);
    expect([question.key, searchVerdict(question.position, statementOf(question))]).toEqual(['no', 'no']);
    expect(questionOn('is-chosen', 'seed', view).key).toBe('unknown');
  });

  test.each([{ extraNumber: false }, { extraValue: false }])('a search with %o would certify a wrong key', (bounds) => {
    const { position, key } = questionOn('is-chosen', 'seed', holding(1, [null, null]));
    expect(searchVerdict(position, someTimeIsChosen, bounds)).toBe('no');
    expect([key, searchVerdict(position, someTimeIsChosen)]).toEqual(['unknown', 'unknown']);
  });

  test('a new time may have got in between two reports, which a search needs the extra number and value to see', () => {
    const question = questionOn(
      'is-open',
      'seed',
      holding(4, [
        { n: 1, value: '06:00' },
        { n: 3, value: '06:00' },
      ]),
    );
    const verdicts = [{}, { extraNumber: false }, { extraValue: false }].map((bounds) =>
      searchVerdict(question.position, statementOf(question), bounds),
    );
    expect([question.key, ...verdicts]).toEqual(['unknown', 'unknown', 'no', 'no']);
  });

  const LARGER = seedsFrom(1, 30).flatMap((seed) =>
    ownQuestions(seed, { armies: seed % 3 === 0 ? 7 : 5, slips: 0, acceptRule: 'textbook' }),
  );
  const PLAYED = [...RANDOM, ...LARGER].filter(({ lawful }) => lawful);

  test('a certain key is true of the game that was really played', () => {
    const certain = PLAYED.filter(({ question }) => question.key !== 'unknown');
    expect(certain.length).toBeGreaterThan(100);
    expect(certain.filter(({ question, truth }) => truth !== (question.key === 'yes'))).toEqual([]);
  });

  test('“I can’t tell” has two witnesses that follow the rules, look the same from the seat and end differently', () => {
    const uncertain = [...QUESTIONS, ...PLAYED.map(({ question }) => question)].filter(
      ({ key }, index) => key === 'unknown' && (isLong || index % 3 === 0),
    );
    expect(uncertain.length).toBeGreaterThan(100);
    for (const question of uncertain) {
      const { position, explanation } = question;
      const outcomes = explanation.witnesses?.map((witness) => {
        const { referee, faults, seen } = replayWitness(position, witness);
        const acceptors = referee.generals.map(({ acceptor }) => acceptor);
        const home = [...(acceptors[armyOf(position.seat) - 1]?.votes.keys() ?? [])];
        const next = witness.find(({ future }) => future)?.value ?? null;
        return {
          faults,
          seen: [...seen].sort(),
          votes: position.votes && home,
          nextIsAllowed: next === null || allows(choosableLater(acceptors, referee.quorum), next),
          holds: isTrue(question, referee),
        };
      });
      const same = {
        faults: [],
        seen: [...new Set(position.letters.map(contentOf))].sort(),
        votes: position.votes?.map(({ n }) => n).sort((a, b) => a - b) ?? null,
        nextIsAllowed: true,
      };
      expect(outcomes).toEqual([
        { ...same, holds: true },
        { ...same, holds: false },
      ]);
    }
  });

  test('an announcement proves that a time is chosen', () => {
    const letter = { id: 'a', kind: 'announce', from: 'P2', to: 'A1', value: '06:00' } as const;
    const view = viewEvent(emptyView('A1'), { at: 0, type: 'delivered', letter });
    expect([questionOn('is-chosen', 'seed', view).key, questionOn('is-open', 'seed', view).key]).toEqual(['yes', 'no']);
  });

  test('letters that no rule-abiding game explains are taken at face value', () => {
    const view = holding(3, [
      { n: 1, value: '06:00' },
      { n: 1, value: '07:00' },
    ]);
    expect(questionOn('is-chosen', 'seed', view)).toMatchObject({ key: 'unknown', explanation: { witnesses: null } });
    expect(questionOn('is-open', 'seed', view).key).toBe('no');
  });

  test('games full of mistakes still give questions with a key', () => {
    const asked = seedsFrom(1, 30).flatMap((seed) => ownQuestions(seed, { slips: 0.3 }));
    expect(asked.some(({ lawful }) => !lawful)).toBe(true);
    expect(asked.filter(({ question: { options, key } }) => !options.some(({ id }) => id === key))).toEqual([]);
  });
});

/** These rebuild the seat's state from the position alone, so they also show that a question gives all that it needs. */
describe('keys about rules', () => {
  function generalAllows({ prompt, position }: Question, option: Option): boolean {
    const acceptor = newAcceptorState();
    const { letters, notebook } = position;
    if (notebook?.accepted) castVote(acceptor, notebook.accepted, 'P9');
    grant(acceptor, notebook?.promised ?? 0, 'P9');
    for (const letter of letters) {
      if (letter.kind === 'accepted') castVote(acceptor, letter, letter.to);
      if (letter.kind === 'promise') grant(acceptor, letter.n, letter.to);
    }
    if (option.kind === 'request') {
      const address = { id: 'x', from: 'P9', to: 'A1', n: option.n } as const;
      const { value } = option;
      const request: Request = value === null ? { ...address, kind: 'prepare' } : { ...address, kind: 'accept', value };
      return mayReject(acceptor, request, 'seed');
    }
    const letter = letters.findLast(isRequest) as Request;
    const before = { promised: acceptor.promised, accepted: acceptor.accepted };
    const dutiful = dutifulAnswer(acceptor, letter);
    const isLegal = (draft: ReplyDraft | null, after: Notebook): boolean =>
      (['textbook', 'seed'] as const).some((acceptRule) => {
        const reply = draft && toReply(draft, letter, 'reply');
        return judgeGeneral(acceptor, { letter, before, after, reply }, acceptRule).every(
          ({ severity }) => severity === 'odd',
        );
      });
    if (option.kind === 'move') return isLegal(option.reply, option.notebook);
    if (option.kind === 'notebook') return isLegal(dutiful.reply, option.notebook);
    if (option.kind === 'report') return isLegal({ kind: 'promise', accepted: option.accepted }, dutiful.notebook);
    throw new Error(`no check for ${prompt.form}`);
  }

  function officerAllows({ prompt, position }: Question, option: Option): boolean {
    const { armies, letters } = position;
    const quorum = quorumOf(armies);
    const maySend = ({ proposer }: PlayerView, n: number, value: string | null): boolean =>
      judgeProposal(proposer, quorum, { n, value, foreign: false }).every(({ severity }) => severity === 'odd');
    const view = officerView(position);
    const repliers = (kind: string, n: number): readonly Seat[] =>
      letters.filter((one) => one.kind === kind && 'n' in one && one.n === n).map(({ from }) => from);
    /** Whether exactly this many more replies reach the goal. */
    const needs = (
      count: number,
      n: number,
      reply: (from: Acceptor) => Letter,
      goal: (later: PlayerView) => boolean,
    ): boolean => {
      const more = acceptorsOf(armies)
        .map(reply)
        .filter(({ kind, from }) => !repliers(kind, n).includes(from));
      const reaches = (added: number): boolean =>
        goal(officerView({ ...position, letters: [...letters, ...more.slice(0, added)] }));
      return reaches(count) && (count === 0 || !reaches(count - 1));
    };
    const count = option.kind === 'count' ? option.count : NaN;
    const address = { id: 'more', re: 'x', to: 'P1' } as const;
    const to = position.seat as typeof address.to;

    if (prompt.form === 'promises-needed') {
      const { n } = prompt;
      return needs(
        count,
        n,
        (from) => ({ ...address, to, from, kind: 'promise', n, accepted: null }),
        (later) => maySend(later, n, '06:00'),
      );
    }
    if (prompt.form === 'votes-needed') {
      const { n, value } = prompt;
      return needs(
        count,
        n,
        (from) => ({ ...address, to, from, kind: 'accepted', n, value }),
        ({ knowledge }) => canProve(knowledge, prompt, quorum),
      );
    }
    if (prompt.form === 'overlap') {
      const groups = Array.from({ length: 2 ** armies }, (_, mask) =>
        acceptorsOf(armies).filter((__, i) => (mask >> i) % 2 === 1),
      );
      const shared = groups
        .filter(({ length }) => length >= quorum)
        .map((group) => group.filter((one) => repliers('promise', prompt.n).includes(one)).length);
      return count === Math.min(...shared);
    }
    if (prompt.form === 'allowed-times') {
      const meant = option.kind === 'time' ? [option.value] : TIMES.filter(() => option.kind === 'any-time');
      return TIMES.filter((value) => maySend(view, prompt.n, value)).join() === meant.join();
    }
    if (prompt.form === 'proven-time')
      return [...view.knowledge.known.keys()].join() === (option.kind === 'time' ? option.value : '');
    if (option.kind === 'request') return maySend(view, option.n, option.value) && option.n > view.highestSeen;
    if (prompt.form === 'read-report' && option.kind === 'notebook') {
      const promise = letters.find(({ from }) => from === `A${prompt.army}`);
      return (
        promise?.kind === 'promise' &&
        JSON.stringify(option.notebook) === JSON.stringify({ promised: promise.n, accepted: promise.accepted })
      );
    }
    throw new Error(`no check for ${prompt.form}`);
  }

  test.each(CONCEPTS.filter((concept) => concept !== 'knowing'))(
    '%s: the referee allows the key and no other option',
    (concept) => {
      const questions = QUESTIONS.filter((one) => one.concept === concept && !one.prompt.form.startsWith('duel'));
      expect(questions.length).toBeGreaterThan(30);
      for (const question of questions) {
        const isRight = question.position.seat.startsWith('A') ? generalAllows : officerAllows;
        expect(question.options.filter((option) => isRight(question, option)).map(({ id }) => id)).toEqual([
          question.key,
        ]);
      }
    },
  );

  test('a duel is safe, can go on for ever, and ends when one officer stops', () => {
    const duels = QUESTIONS.filter(({ prompt }) => prompt.form.startsWith('duel'));
    expect([...new Set(duels.map(({ prompt, key }) => `${prompt.form} ${key}`))].sort()).toEqual([
      'duel-forever yes',
      'duel-must-end no',
      'duel-recovers yes',
      'duel-two-times no',
    ]);
  });
});

describe('every question', () => {
  const ALL = [
    ...QUESTIONS,
    questionOn('two-generals', 'seed', emptyView('P1', { armies: 2, letters: 'announcements' })),
  ];

  test('has three or four options with short, distinct ids, and a misconception for each wrong one', () => {
    for (const { options, key, explanation } of ALL) {
      const ids = options.map(({ id }) => id);
      expect([3, 4]).toContain(new Set(ids.filter((id) => id.length <= 40)).size);
      expect([key, ...Object.keys(explanation.misconceptions)].sort()).toEqual(ids.sort());
    }
  });

  test('is plain JSON, and depends only on its concept and seed', () => {
    const again = CONCEPTS.map((concept) => JSON.parse(JSON.stringify(generateQuestion(concept, '1'))) as unknown);
    expect(again).toStrictEqual(CONCEPTS.map((concept) => QUESTIONS.find((one) => one.concept === concept)));
  });

  test('every misconception is offered by some question', () => {
    const offered = new Set(ALL.flatMap(({ explanation }) => Object.values(explanation.misconceptions)));
    expect([...offered].sort()).toEqual(Object.keys(MISCONCEPTIONS).sort());
  });
});
