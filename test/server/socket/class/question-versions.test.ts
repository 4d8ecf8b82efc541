/** A new version of a question generator changes only the questions that are drawn after it. */
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { questions } from '../../../../shared/protocols/paxos/questions/generate.ts';
import { accepted, TermClass } from '../../../support/term-class.ts';

afterEach(() => delete questions.revisions);

test('after a question generator is revised, answered and open questions are unchanged and the next uses the revision', async () => {
  const term = await TermClass.open();
  onTestFinished(() => term.close());
  await term.assign();
  const token = await term.homework(1, { name: 'Ann' }, [true]);
  const work = async (command) =>
    accepted(await term.phone.request('worksheet', { code: term.code, assignment: 1, token, command })).worksheet.quiz;
  const evidence = async () => {
    const answer = accepted(await term.instructor.request('evidence', { scope: { assignment: 1 }, who: 'p1' }));
    return answer.evidence.map(({ source }) => source.answered.question);
  };
  const answer = ({ id, question }) => work({ type: 'pick', question: id, option: question.options[0].id });
  const open = (await work({ type: 'pose' })).current;
  const [answered] = await evidence();

  questions.revisions = [
    (topic, seed) => {
      const question = questions.generate(topic, seed);
      return { ...question, prompt: { ...question.prompt, isRevised: true } };
    },
  ];
  await term.restart();
  expect((await work({ type: 'pose' })).current).toEqual(open);
  await answer(open);
  const next = (await work({ type: 'pose' })).current;
  expect(next.question.prompt.isRevised).toBe(true);
  await answer(next);
  expect(await evidence()).toMatchObject([answered, open.question, next.question]);
});
