/** How the build finds the messages that a module uses. */
import { expect, test } from 'vitest';
import { keysUsedBy } from '../../tools/message-chunks.ts';

const KEYS = ['title', 'rule_A1_name', 'rule_A1_why', 'lobby_road', 'lobby_road_hint', 'lobby_roads'];
const IMPORTS = "import { m } from '#messages';\nimport { messageFor, ruleWords } from './by-id.ts';\n";

test.each([
  ['const words = m.title;', ['title']],
  ['messageFor(`rule_${id}_name`)', ['rule_A1_name']],
  ["messageFor(`rule_${ids['first']}_${part}`, facts)", ['rule_A1_name', 'rule_A1_why']],
  ["messageFor('lobby-road')", ['lobby_road']],
  ["const row = { label: 'lobby_road' };", ['lobby_road', 'lobby_road_hint']],
])('the code %s is found to use the message keys %j', (code, keys) => {
  expect(keysUsedBy(IMPORTS + code, KEYS)).toEqual(keys);
});

test.each(['m[key]()', 'const { title } = m;', 'messageFor(key)', "messageFor('rule_' + id)", 'ids.map(messageFor)'])(
  '%s stops the build, because the messages that it uses cannot be determined',
  (code) => {
    expect(() => keysUsedBy(IMPORTS + code, KEYS)).toThrow('Cannot tell which messages');
  },
);
