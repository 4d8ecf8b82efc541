/** Paxos's keys about knowledge, in positions from real games, and their witnesses. answer-keys.test.ts has the rest. */
import { describe, expect, test } from 'vitest';
import { redactForPlayer, redactionContext } from '#shared/protocols/paxos/play/redact.ts';
import { viewEvent, type PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { toReply } from '#shared/protocols/paxos/answer.ts';
import { choosableValues, choosableLater } from '#shared/protocols/paxos/choosable.ts';
import { type Letter, type Pair } from '#shared/protocols/paxos/letters.ts';
import { advance, findingsOnAct, newReferee, allRounds, type Referee } from '#shared/protocols/paxos/referee.ts';
import { allowsValue } from '#shared/protocols/paxos/safe-values.ts';
import { acceptorsOf, armyOf, seatsOf } from '#shared/engine/game/seats.ts';
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';
import { generateQuestion, questionForPlayer } from '#shared/protocols/paxos/questions/generate.ts';
import { type Question } from '#shared/protocols/paxos/questions/question.ts';
import { randomGame, type RandomGameOptions } from '../../../support/random-game.ts';
import { isLong, seedsFrom } from '../../../support/seeds.ts';
import { labelsIn, searchVerdict, someTimeIsChosen } from './exhaustive-search.ts';
import { emptyView, officerView, shapeOf, statementOf } from './paxos-keys.ts';
import { contentOf, replayWitness } from './replay-witness.ts';

const QUESTIONS = CONCEPTS.flatMap((concept) =>
  seedsFrom(1, 1200).map((seed) => generateQuestion(concept, String(seed))),
);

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
    lawful &&= findingsOnAct(referee, event).every(({ rule }) => rule.startsWith('D'));
    const changed = views.filter((view) => {
      const seen = redactForPlayer(event, view.seat, context);
      return seen !== null && viewEvent(view, seen).count % 3 === 0;
    });
    advance(referee, event);
    return changed.flatMap((view) =>
      (['is-chosen', 'is-open'] as const).map((topic) => {
        const question = questionForPlayer(topic, 'seed', view);
        return { question, truth: isTrue(question, referee), lawful };
      }),
    );
  });
}

function isTrue({ prompt, position }: Question, referee: Referee): boolean {
  const acceptors = referee.generals.map(({ acceptor }) => acceptor);
  if (prompt.form === 'has-accepted') return acceptors[prompt.army - 1]?.votes.has(prompt.n) === true;
  if (prompt.form === 'is-chosen') return referee.chosen.length > 0;
  const { open, values } = choosableValues(allRounds(referee), acceptors, referee.quorum);
  return open || [...values].some((value) => !labelsIn(position).values.includes(value));
}

const RANDOM = seedsFrom(1, 120).flatMap((seed) => ownQuestions(seed, { armies: 3, slips: 0, acceptRule: 'textbook' }));

describe('answer keys to questions about what a player can know', () => {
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

  test('keys about positions from random games agree with an exhaustive search', () => {
    const questions = RANDOM.filter(({ lawful }) => lawful).map(({ question }) => question);
    expect(expectSearchAgrees(questions.slice(0, 800), isLong ? 3 : 2)).toEqual(['no', 'unknown', 'yes']);
  });

  test('reports of two different times from a majority rule out a new time, though nothing is known to be chosen', () => {
    const view = holding(3, [
      { n: 1, value: '06:00' },
      { n: 2, value: '07:00' },
    ]);
    const question = questionForPlayer('is-open', 'seed', view);
    expect([question.key, searchVerdict(question.position, statementOf(question))]).toEqual(['no', 'no']);
    expect(questionForPlayer('is-chosen', 'seed', view).key).toBe('unknown');
  });

  test.each([{ extraNumber: false }, { extraValue: false }])(
    'a search limited by %o wrongly answers “no” where the key is “I can’t tell”',
    (bounds) => {
      const { position, key } = questionForPlayer('is-chosen', 'seed', holding(1, [null, null]));
      expect(searchVerdict(position, someTimeIsChosen, bounds)).toBe('no');
      expect([key, searchVerdict(position, someTimeIsChosen)]).toEqual(['unknown', 'unknown']);
    },
  );

  test('the key allows for an unseen proposal between two reports, which a search finds only with a spare number and value', () => {
    const question = questionForPlayer(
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

  test('a key of “yes” or “no” is true of the game that was really played', () => {
    const certain = PLAYED.filter(({ question }) => question.key !== 'unknown');
    expect(certain.length).toBeGreaterThan(100);
    expect(certain.filter(({ question, truth }) => truth !== (question.key === 'yes'))).toEqual([]);
  });

  test('when the key is “I can’t tell”, two rule-abiding games fit what the player saw and give opposite answers', () => {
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
          nextIsAllowed: next === null || allowsValue(choosableLater(acceptors, referee.quorum), next),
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
    expect([questionForPlayer('is-chosen', 'seed', view).key, questionForPlayer('is-open', 'seed', view).key]).toEqual([
      'yes',
      'no',
    ]);
  });

  test('letters that no rule-abiding game explains are taken at face value', () => {
    const view = holding(3, [
      { n: 1, value: '06:00' },
      { n: 1, value: '07:00' },
    ]);
    expect(questionForPlayer('is-chosen', 'seed', view)).toMatchObject({
      key: 'unknown',
      explanation: { witnesses: null },
    });
    expect(questionForPlayer('is-open', 'seed', view).key).toBe('no');
  });

  test('games full of mistakes still give questions with a key', () => {
    const asked = seedsFrom(1, 30).flatMap((seed) => ownQuestions(seed, { slips: 0.3 }));
    expect(asked.some(({ lawful }) => !lawful)).toBe(true);
    expect(asked.filter(({ question: { options, key } }) => !options.some(({ id }) => id === key))).toEqual([]);
  });
});

test('the answer keys say that a duel of officers is safe, can go on for ever, and ends when one stops', () => {
  const duels = QUESTIONS.filter(({ prompt }) => prompt.form.startsWith('duel'));
  expect([...new Set(duels.map(({ prompt, key }) => `${prompt.form} ${key}`))].sort()).toEqual([
    'duel-forever yes',
    'duel-must-end no',
    'duel-recovers yes',
    'duel-two-times no',
  ]);
});
