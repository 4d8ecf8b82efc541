/** Which version of the generator a scene's question comes from. */
import { expect, test } from 'vitest';
import { cuedQuestion, markScene } from '#shared/learning/lessons/scene-questions.ts';
import { generateQuestion } from '#shared/learning/questions/question.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { ask } from '#shared/protocols/paxos/lessons/ladder/notation.ts';
import { sceneHeader, SceneTable } from '../../../support/scene-table.ts';

const IDS = Array.from({ length: 40 }, (_, i) => `game-${i}`);
const { topics, ownGameTopics } = paxos.outline.syllabus;

const askedAbout = (topic: string, header: object): SceneTable =>
  new SceneTable(sceneHeader({ officers: ['P1'], steps: [ask(topic)] }, header), 'A1');

test.each(topics.filter((topic) => !ownGameTopics.includes(topic)))(
  'a question on %s is asked and marked by the game’s generator, and by version 1 if it names none',
  (topic) => {
    for (const id of IDS) {
      for (const [header, seed] of [
        [{ id }, `${id} 0`],
        [{ id, generator: 2 }, `v2:${id} 0`],
      ]) {
        const table = askedAbout(topic, header);
        expect(cuedQuestion(paxos, table.view)).toEqual(generateQuestion([paxos], topic, seed));
        expect(markScene(paxos, table.follow().play, 'A1')).toEqual(['right']);
      }
    }
  },
);

test('in a game of version 2, the answer of Paxos Made Simple is never offered as a mistake', () => {
  const mistakesIn = (header: object): readonly string[] =>
    IDS.flatMap((id) => {
      const { explanation } = cuedQuestion(paxos, askedAbout('accepting', { id, ...header }).view);
      return Object.values(explanation.misconceptions);
    });
  expect(mistakesIn({})).toContain('accepting-keeps-promise');
  expect(mistakesIn({ generator: 2 })).not.toContain('accepting-keeps-promise');
});

test('a question about the player’s own game is the same in every version', () => {
  const asked = (header: object): unknown => cuedQuestion(paxos, askedAbout('is-chosen', header).view);
  expect(asked({ generator: 2 })).toEqual(asked({}));
});
