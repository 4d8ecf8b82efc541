/** Which of the machine's settings the sandbox gets. */
import { chmodSync, globSync, readFileSync, readlinkSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { writeSettings } from '#server/programs/grading/sandbox-settings.ts';
import { folderWith } from '../../support/programs/uploads.ts';

const MODES = {
  tool: 0o755,
  'tool/settings': 0o644,
  'tool/password': 0o640,
  keys: 0o711,
  'keys/one': 0o644,
  'keys/other': 0o644,
  course: 0o755,
  'course/solution': 0o644,
};

function machineSettings() {
  const files = Object.keys(MODES).filter((file) => file.includes('/'));
  const source = folderWith(Object.fromEntries(files.map((file) => [file, file])));
  for (const [file, mode] of Object.entries(MODES)) chmodSync(path.join(source, file), mode);
  return source;
}

function copyOf(source, { shown = [], hidden = [] } = {}) {
  const target = folderWith({});
  const inSource = (file) => path.join(source, file);
  writeSettings(source, target, { shown: shown.map(inSource), hidden: hidden.map(inSource) });
  return target;
}

describe.runIf(process.platform === 'linux')("the sandbox's settings", () => {
  test.each([
    ['are the files that every user may read', {}, ['course/solution', 'tool/settings']],
    ["leave out a folder of the grader's", { hidden: ['course'] }, ['tool/settings']],
    [
      'include a private file that the command names, but not its neighbours',
      { shown: ['keys/one'] },
      ['course/solution', 'keys/one', 'tool/settings'],
    ],
  ])('%s', (_, exceptions, files) => {
    expect(globSync('*/*', { cwd: copyOf(machineSettings(), exceptions) }).sort()).toEqual(files);
  });

  test('keep a link as a link, so it reveals no private file', () => {
    const source = machineSettings();
    symlinkSync('tool/password', path.join(source, 'link'));
    expect(readlinkSync(path.join(copyOf(source), 'link'))).toBe('tool/password');
  });

  test("replace a linked hosts file without changing the machine's", () => {
    const source = machineSettings();
    symlinkSync(path.join(source, 'tool/settings'), path.join(source, 'hosts'));
    expect(readFileSync(path.join(copyOf(source), 'hosts'), 'utf8')).toContain('127.0.0.1 localhost');
    expect(readFileSync(path.join(source, 'tool/settings'), 'utf8')).toBe('tool/settings');
  });
});
