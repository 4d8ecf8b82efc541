/**
 * Checks the keys of every protocol's generated questions against answers that are worked out independently. Strategies
 * that depend on the options' text are in test/client/learning/questions/question-words.test.ts.
 */
import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { conceptOfRule, conceptsOf, protocolOfTopic } from '#shared/learning/questions/concepts.ts';
import { generateQuestion, newQuestion } from '#shared/learning/questions/question.ts';
import { ALL_PROTOCOLS as PROTOCOLS } from '#shared/protocols/registry.ts';
import { standaloneQuestion } from '#shared/protocols/two-phase-commit/questions/generate.ts';
import type { Statement } from '#shared/protocols/two-phase-commit/questions/question.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import * as commit from './commit-keys.ts';
import * as paxos from './paxos-keys.ts';
import * as raft from './raft-keys.ts';
import { selectableProtocols } from '#shared/engine/game/outline.ts';

/**
 * `rightOptions` gives null for a question that is too large to search. Classes store only a question's seed, so the
 * digest of each protocol's first questions must never change.
 */
const CHECKS = {
  paxos: { rightOptions: paxos.rightOptions, inGames: paxos.QUESTIONS_IN_GAMES, digest: 'b868a765e98159c0' },
  'two-phase-commit': { rightOptions: commit.rightOptions, inGames: [], digest: 'd1db9372192883a3' },
  raft: { rightOptions: raft.rightOptions, inGames: [], digest: '4839b17563c3d784' },
};

const OUTLINES = selectableProtocols(PROTOCOLS).map(({ outline }) => outline);

describe.each(OUTLINES)('$id', ({ id: protocol, rules, syllabus: { misconceptions, topics, ownGameTopics } }) => {
  const { rightOptions, inGames, digest } = CHECKS[protocol];
  const concepts = conceptsOf(protocolIn(PROTOCOLS, { protocol }).outline);
  // Every other seed goes to the newest version of the generator.
  const generated = concepts.flatMap((concept) =>
    seedsFrom(1, 1200).map((seed) => (seed % 2 ? generateQuestion : newQuestion)(PROTOCOLS, concept, String(seed))),
  );
  const all = [...generated, ...inGames];

  test.each(concepts)('%s: the answer key is right, and no other option is', (concept) => {
    const checked = generated
      .filter((question) => question.concept === concept)
      .map((question) => ({ question, right: rightOptions(question) }))
      .filter(({ right }) => right !== null);
    expect(checked.length).toBeGreaterThan(30);
    expect(checked.filter(({ question, right }) => right?.join() !== question.key)).toEqual([]);
  });

  test('a question has three or four options with short, distinct ids, and a misconception for each wrong one', () => {
    for (const { options, key, explanation } of all) {
      const ids = options.map(({ id }) => id);
      expect([3, 4]).toContain(new Set(ids.filter((id) => id.length <= 40)).size);
      expect([key, ...Object.keys(explanation.misconceptions)].sort()).toEqual(ids.sort());
    }
  });

  test('a question is plain JSON, and depends only on its concept and seed', () => {
    const again = concepts.map(
      (concept) => JSON.parse(JSON.stringify(generateQuestion(PROTOCOLS, concept, '1'))) as unknown,
    );
    expect(again).toStrictEqual(concepts.map((concept) => generated.find((one) => one.concept === concept)));
  });

  test('stored seeds give the same questions as ever', () => {
    const hash = createHash('sha256');
    for (const topic of topics.filter((one) => !ownGameTopics.includes(one))) {
      for (let seed = 0; seed < 40; seed += 1)
        hash.update(JSON.stringify(generateQuestion(PROTOCOLS, topic, String(seed))));
    }
    expect(hash.digest('hex').slice(0, 16)).toBe(digest);
  });

  test('every misconception is offered by some question', () => {
    const offered = new Set(all.flatMap(({ explanation }) => Object.values(explanation.misconceptions)));
    expect([...offered].sort()).toEqual(Object.keys(misconceptions).sort());
  });

  test('every rule and topic of a protocol maps back to that protocol', () => {
    const owners = [...rules.map(({ id }) => conceptOfRule(PROTOCOLS, id)), ...topics].map((topic) =>
      protocolOfTopic(PROTOCOLS, topic),
    );
    expect([...new Set(owners.map((owner) => owner.outline.id))]).toEqual([protocol]);
  });
});

test('no two protocols share a topic, a misconception or a puzzle', () => {
  const misconceptions = OUTLINES.flatMap((outline) => Object.keys(outline.syllabus.misconceptions));
  const topics = PROTOCOLS.flatMap(({ outline }) => outline.syllabus?.topics ?? []);
  for (const ids of [topics, misconceptions, OUTLINES.flatMap(({ puzzles }) => puzzles)]) {
    expect(new Set(ids).size).toBe(ids.length);
  }
});

test.each(conceptsOf(protocolIn(PROTOCOLS, { protocol: 'raft' }).outline))(
  'in Raft, questions on %s vary, and no option is the right answer much more than half the time',
  (concept) => {
    const asked = Array.from({ length: 100 }, (_, seed) => generateQuestion(PROTOCOLS, concept, String(seed)));
    expect(groupsOf(asked, ({ position }) => position.moves.join()).size).toBeGreaterThan(85);
    for (const same of groupsOf(asked, ({ key }) => key).values()) expect(same.length).toBeLessThan(55);
  },
);

function groupsOf<T>(items: readonly T[], keyOf: (item: T) => string): Map<string, T[]> {
  const keys = [...new Set(items.map(keyOf))];
  return new Map(keys.map((key) => [key, items.filter((item) => keyOf(item) === key)]));
}

describe('in two-phase commit', () => {
  const questions = conceptsOf(protocolIn(PROTOCOLS, { protocol: 'two-phase-commit' }).outline).flatMap((concept) =>
    Array.from({ length: 300 }, (_, seed) => standaloneQuestion(concept, String(seed))),
  );

  test('when the answer is “I can’t tell”, two possible games fit what the player saw and give opposite answers', () => {
    const uncertain = questions.filter(({ key }) => key === 'unknown');
    expect(uncertain.length).toBeGreaterThan(30);
    for (const { prompt, position, explanation } of uncertain) {
      const truths = explanation.witnesses?.map((witness) =>
        commit
          .gamesThatFit(position)
          .filter((game) =>
            witness.every(
              (one) => game[one.seat]?.state === one.state && game[one.seat]?.sent.includes('yes') === one.promised,
            ),
          )
          .map((game) => commit.isTrueIn(prompt as Statement, game)),
      );
      expect(truths).toEqual([[true], [false]]);
    }
  });

  test('an explanation always goes with the same right answer, unless it holds for both commit and abort', () => {
    const keys = groupsOf(questions, ({ explanation }) => explanation.reason.code);
    const mixed = [...keys].filter(([, same]) => new Set(same.map(({ key }) => key)).size > 1).map(([code]) => code);
    expect(mixed.sort()).toEqual(['ask-decided', 'raid-resend', 'raid-settled']);
  });

  test.each([...groupsOf(questions, ({ concept }) => concept)])(
    '%s: always giving the commonest right answer for each question type scores under 45 per cent',
    (_, asked) => {
      const commonest = [...groupsOf(asked, ({ prompt }) => prompt.form).values()].map((same) =>
        Math.max(...[...groupsOf(same, ({ key }) => key).values()].map(({ length }) => length)),
      );
      expect(commonest.reduce((sum, count) => sum + count) / asked.length).toBeLessThan(0.45);
    },
  );
});
