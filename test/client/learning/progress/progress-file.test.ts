import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import ProgressFile from '#client/learning/progress/ProgressFile.svelte';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { NO_PROGRESS } from '#client/learning/progress/stored-progress.ts';

afterEach(() => {
  cleanup();
  progress.clear();
});

const SAVED = JSON.stringify({ ...NO_PROGRESS, rules: ['G1'] });

test.each([
  ['in UTF-16 is imported', Buffer.from(`\uFEFF${SAVED}`, 'utf16le'), /has been added/, ['G1']],
  ['in another encoding is refused', Buffer.from(SAVED.replace('{', '{"é":1,'), 'latin1'), /isn’t UTF-8/, []],
  ['that is really a lesson is refused as one', '{"format":"three-armies.lesson/2"}', /This is a lesson file/, []],
  ['that is really a picture is refused', Buffer.from('\x89PNG\r\n', 'latin1'), /doesn’t contain any saved/, []],
  ['of nothing but brackets is refused', '['.repeat(400_000) + ']'.repeat(400_000), /doesn’t contain any saved/, []],
  ['over the limit is refused', SAVED.padEnd(1_000_001), /over the limit of 1 MB/, []],
])('a progress file %s', async (_, content, message, rules) => {
  progress.clear();
  render(ProgressFile);
  const input = screen.getByLabelText('Import');
  Object.defineProperty(input, 'files', { value: [new File([content], 'progress.json')] });
  await fireEvent.change(input);
  await screen.findByText(message);
  expect(progress.kept.rules).toEqual(rules);
});
