/** A question states whatever its key depends on, without the board's help. */
import { expect, test } from 'vitest';
import { optionFace, pictureOf } from '#client/protocols/two-phase-commit/questions/picture.ts';
import { CONCEPTS } from '#shared/protocols/two-phase-commit/concepts.ts';
import { standaloneQuestion } from '#shared/protocols/two-phase-commit/questions/generate.ts';

const QUESTIONS = CONCEPTS.flatMap((concept) =>
  Array.from({ length: 100 }, (_, seed) => standaloneQuestion(concept, String(seed))),
);

const settingOf = (question) => pictureOf(question).setting.join(' ');
const keyOf = ({ options, key }) => options.find(({ id }) => id === key);

function questionsWhere(condition) {
  const found = QUESTIONS.filter(condition);
  expect(found).not.toEqual([]);
  return found;
}

test.each([
  [
    'a wrong option would be right under presumed abort',
    'even an abort must be written down',
    ({ options }) => options.some(({ state, sends }) => state === 'working' && ['abort', 'no'].includes(sends)),
  ],
  [
    'the key lets the officer abort without a no or a timeout',
    'You have a veto',
    (question) => question.position.seat === 'P1' && keyOf(question).decisions?.includes('abort'),
  ],
  ['the key is “I can’t tell”', 'slow or lost', ({ key }) => key === 'unknown'],
  ['the key counts Paxos’s majority', 'the generals are acceptors', (question) => 'paxos' in keyOf(question)],
  ['there is no event to list', 'No letter has reached you', ({ position }) => position.history.length === 0],
])('if %s, the setting says “%s”', (_, fact, condition) => {
  for (const question of questionsWhere(condition)) expect(settingOf(question)).toContain(fact);
});

test('questions of one form state the same rule whatever their key, so the rule gives nothing away', () => {
  const rules = new Map();
  for (const question of questionsWhere(({ position }) => position.history.length > 0)) {
    const rule = pictureOf(question).setting.slice(question.position.down.length > 0 ? 2 : 1);
    expect(rule).toEqual(rules.get(question.prompt.form) ?? rule);
    rules.set(question.prompt.form, rule);
  }
});

test('the setting names exactly the camps that are down', () => {
  for (const question of questionsWhere(({ position }) => position.down.length > 0)) {
    const [, names] = /not back soon: (.*?)\./.exec(settingOf(question));
    const down = question.position.down.map((seat) => (seat === 'P1' ? 'the officer' : `general ${seat[1]}`));
    expect(names.split(/, | and /)).toEqual(down);
  }
});

test('a general’s abort is listed before the late prepare, and no other story has it', () => {
  questionsWhere(({ explanation }) => explanation.reason.code === 'vote-late');
  for (const question of QUESTIONS) {
    const at = pictureOf(question).events.findIndex(({ title }) => title === 'You time out and abort');
    expect(at).toBe(question.explanation.reason.code === 'vote-late' ? 0 : -1);
  }
});

test('an option that is a move says which of its words is the letter', () => {
  expect(optionFace(QUESTIONS[0], { kind: 'move', state: 'working', sends: 'abort' })).toEqual({
    title: 'Send “abort”',
    detail: 'go home',
    notebook: [{ label: 'state', entry: 'working' }],
  });
});
