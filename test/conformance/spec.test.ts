/** SPEC.md keeps up with the code: what one names, the other has. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { UNREPAIRED_RULES } from '#shared/protocols/paxos/judge/repair.ts';
import { RULES } from '#shared/protocols/paxos/rules.ts';

const root = path.join(import.meta.dirname, '../..');
const spec = readFileSync(path.join(root, 'docs/SPEC.md'), 'utf8');

function sourcesIn(folder: string): readonly string[] {
  return readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => readFileSync(path.join(root, folder, file), 'utf8'));
}

describe('SPEC.md has a table row for every rule', () => {
  test.each(RULES.map(({ id, name, severity }) => [id, name, severity]))(
    'the row of rule %s gives the name %s and the severity %s',
    (id, name, severity) => {
      const row = spec.split('\n').find((line) => line.startsWith(`| ${id} |`)) ?? '';
      const [, rowName, , rowSeverity] = row.split(' | ').map((cell) => cell.replaceAll(/[|`*]/g, '').trim());
      expect([rowName, rowSeverity?.split(' ')[0]]).toEqual([name, severity]);
    },
  );
});

test('every scene that SPEC.md names exists, and it names every break-* scene', () => {
  const names = readdirSync(path.join(root, 'test/conformance/scenarios')).filter((name) => name.endsWith('.scene'));
  const scenes = names.map((name) => name.slice(0, -'.scene'.length));
  const named = [...spec.matchAll(/`([a-z]+(?:-[a-z0-9]+)+|consequences|copies)`/g)].map(([, name]) => name);
  const prefixes = new Set(['break', 'story', 'trap', 'battle', 'tent', 'refusal']);
  const alike = named.filter((name) => prefixes.has(name?.split('-')[0] ?? ''));
  expect(scenes).toEqual(expect.arrayContaining(alike));
  expect(named).toEqual(expect.arrayContaining(scenes.filter((name) => name.startsWith('break-'))));
});

test('every heading that the code refers to exists', () => {
  const comments = sourcesIn('shared').flatMap((text) => [...text.matchAll(/SPEC\.md,[\s*/]*"([^"]+)"/g)]);
  const headings = comments.map(([, heading]) => heading?.replaceAll(/\s+\*?\s*/g, ' '));
  expect(headings.length).toBeGreaterThan(10);
  for (const heading of new Set(headings)) expect(spec).toMatch(new RegExp(`^#+ ${heading}$`, 'm'));
});

test('SPEC.md lists every error code for an invalid record', () => {
  const messages = JSON.parse(
    readFileSync(path.join(root, 'shared/messages/ui/words/errors/en.json'), 'utf8'),
  ) as Record<string, string>;
  const own = ['heading', 'line', 'what_now'];
  const codes = Object.keys(messages).flatMap((key) => /^flaw_(.*)$/.exec(key)?.[1] ?? []);
  for (const code of codes.filter((name) => !own.includes(name)))
    expect(spec).toContain(`\`${code.replaceAll('_', '-')}\``);
});

test('SPEC.md’s section on blame lists exactly the rules whose violation never invalidates a move', () => {
  expect(/\.([^.]+) never invalidate a move/.exec(spec)?.[1]?.match(/D\d+/g)).toEqual([...UNREPAIRED_RULES]);
});
