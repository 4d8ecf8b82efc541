import { expect, test } from 'vitest';
import { correctionsTo } from '#client/class/people/roster/roster-corrections.ts';
import { parseRoster } from '#client/class/people/roster/roster.ts';
import { correctedRoster, rosterChange } from '#shared/class/people/roster/roster.ts';

const GITHUB = 'identifier,github_username,github_id,name\n';
const entry = ([name, id = null, email = null]) => ({ name, id, email, username: null });

function afterAdding(stored, text: string) {
  const list = parseRoster(text);
  const before = stored.map(entry);
  const { roster } = rosterChange(correctedRoster(before, correctionsTo(before, list)), list.students, 'add');
  return roster.map(({ name, id }) => [name, id].filter(Boolean).join(' ')).join('; ');
}

test.each([
  ['a profile’s name and GitHub’s number', ['ida', '4812'], `${GITHUB}Ida Moss,im,4812,ida`, 'Ida Moss'],
  ['a profile’s name alone', ['ida'], `${GITHUB}Ida Moss,im,4812,ida`, 'Ida Moss'],
  ['GitHub’s number beside an address', ['ida', '4812', 'i@x.edu'], `${GITHUB}i@x.edu,im,4812,ida`, 'ida'],
  ['GitHub’s number in place of the ID', ['Ida Moss', '4812'], `${GITHUB}7001,im,4812,Ida Moss`, 'Ida Moss 7001'],
  ['a login as the ID', ['Ida Moss', 'im'], '# Fields: student_id,name,user_id\n7001,Ida Moss,im', 'Ida Moss 7001'],
  ['an ID with decimals', ['Ida Moss', '7001.000'], 'Name,ID\nIda Moss,7001.000', 'Ida Moss 7001'],
  ['a suffix inside the name', ['Hugo-1 Paz'], `${GITHUB}"Paz, Hugo-1",,,`, 'Hugo Paz-1'],
  ['no ID', ['Ida Moss'], 'Name,Ref\nIda Moss,7001.0', 'Ida Moss 7001'],
])('a student who was stored with %s is corrected, and not added again', (_, stored, text, expected) => {
  expect(afterAdding([stored], text)).toBe(expected);
});

test('a namesake with another ID is another student', () => {
  expect(afterAdding([['Ida Moss', '7001']], 'Name,ID\nIda Moss,7002')).toBe('Ida Moss 7001; Ida Moss 7002');
});

test('an entry that fits two rows is not corrected', () => {
  expect(afterAdding([['ida']], `${GITHUB}Ida Moss,im,4812,ida\nIda Rao,ir,4813,ida`)).toBe('ida; Ida Moss; Ida Rao');
});

test('a list from GitHub leaves the school’s IDs alone', () => {
  expect(afterAdding([['Ida Moss', '7001']], `${GITHUB}Ida Moss,im,4812,ida`)).toBe('Ida Moss 7001');
});

test('a correction doesn’t give a student the spelling of their profile', () => {
  const list = parseRoster(`${GITHUB}7001,im,4812,IDA MOSS`);
  expect(correctionsTo([entry(['Ida Moss', 'im'])], list)).toMatchObject([{ name: 'Ida Moss', id: '7001' }]);
});
