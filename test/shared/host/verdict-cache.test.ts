import { expect, test } from 'vitest';
import { judgeGame } from '#shared/host/base/judge-game.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { VerdictCache } from '#shared/host/room/verdict-cache.ts';
import { exampleText } from '../../support/example-text.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

test('a record that could not be read once is judged when it is asked for again', async () => {
  const inner = memoryStore(Date.now);
  const lines = exampleText('story-crossing').trimEnd().split('\n');
  await inner.commit([{ stream: 'session/story', after: 0, lines, commands: [] }]);
  let broken = true;
  const read: typeof inner.read = (...asked) =>
    broken ? Promise.reject(new Error('the disk is gone')) : inner.read(...asked);
  const verdicts = new VerdictCache(PROTOCOLS, { ...inner, read }, (text) =>
    Promise.resolve(judgeGame(PROTOCOLS, text)),
  );
  await expect(verdicts.on('story')).rejects.toThrow('the disk is gone');
  broken = false;
  expect((await verdicts.on('story'))?.verdict.outcome).toBe('consensus');
});
