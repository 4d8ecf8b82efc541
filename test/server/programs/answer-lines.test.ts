/** Answers as the JSON libraries of other languages write them. `check` and `play` read them with the same code. */
import { expect, test } from 'vitest';
import { initFor, readOutput } from '#shared/protocols/paxos/programs/lines.ts';
import { writeInput } from '#shared/learning/lab/lines.ts';

const PROPOSER = { value: 'v', first: 1, step: 3 };
const fromProposer = (line) => readOutput(line, initFor('P1', 3, null, PROPOSER), { type: 'timeout' });
const fromAcceptor = (line) => readOutput(line, initFor('A1', 3, null), { type: 'prepare', from: 'P1', n: 1 });
const prepare = (n) => `{"send":[{"to":"A1","type":"prepare","n":${n}}]}`;
const NOTHING = { notebook: null, reply: null, send: [], decide: null };

test.each(['1766814293123456789', '9007199254740992', '9007199254740993', '1.766814293123457E+18', '1e999'])(
  'the number %s is quoted as written, with the limit and what to do',
  (n) => {
    const words = `but it is ${n}. The limit is 9007199254740991 (2^53 − 1)`;
    expect(fromProposer(prepare(n))).toContain(words);
    expect(fromProposer(prepare(n))).toContain('Count first, first + step');
    expect(fromProposer(`{"decide":{"n":${n},"value":"v"}}`)).toContain(words);
    expect(fromAcceptor(`{"store":{"promised":${n},"accepted":null}}`)).toContain(words);
  },
);

test.each([
  ['1.0', 1],
  ['1e3', 1000],
  ['9007199254740991', Number.MAX_SAFE_INTEGER],
])('the JSON number %s is accepted as an integer', (written, n) => {
  expect(fromProposer(prepare(written)).send).toEqual([{ to: 'A1', type: 'prepare', n }]);
});

test.each([
  [fromProposer, prepare('"4"'), 'it is "4". That is a string'],
  [fromAcceptor, '{"send":[{"to":"P1","type":"promise","n":"1","accepted":null}]}', 'it is "1". That is a string'],
  [fromProposer, prepare('1.5'), 'integer division'],
  [fromAcceptor, '{"store":{"promised":-9223372036854775808,"accepted":null}}', 'but it is -9223372036854775808.'],
  [fromAcceptor, '{"store": {"promised": -Infinity, "accepted": null}}', 'JSON has no Infinity'],
  [fromAcceptor, '{"store":{"promised":1,"accepted":[]}}', 'but it is an empty list'],
  [fromAcceptor, '{\0}\0', 'Write UTF-8'],
])('%#: the error for an invalid answer names its cause', (read, line, words) => {
  expect(read(line)).toContain(words);
});

test.each(['1766814293123456789', '{"at":[-9223372036854775808,1e999,2.5],"note":"\\"12345678901234567890"}'])(
  'the stored value %s is handed back to the program digit for digit',
  (stored) => {
    const { store } = fromProposer(`{"store":${stored}}`);
    expect(writeInput(initFor('P1', 3, store, PROPOSER))).toContain(`"stored":${stored},`);
  },
);

test('a null store changes nothing for an acceptor, and erases the storage of a proposer', () => {
  const line = '{"store":null,"send":null,"decide":null}';
  expect(fromAcceptor(line)).toStrictEqual(NOTHING);
  expect(fromProposer(line)).toStrictEqual({ ...NOTHING, store: null });
});

test.each(['[]', '{"send":{}}'])('the line %s is read as an answer that does nothing', (line) => {
  expect([fromAcceptor(line), fromProposer(line)]).toStrictEqual([NOTHING, NOTHING]);
});
