import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { judgeInThread } from '#server/judge/judge-in-thread.ts';
import { judgeGame } from '#shared/host/base/judge-game.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

const RECORD = readFileSync(new URL('../../../examples/story-stubborn.jsonl', import.meta.url), 'utf8');

test('a game that makes the judge throw costs no other game its verdict', async () => {
  const judge = judgeInThread();
  const noText = null as unknown as string;
  expect(await Promise.all([judge(noText), judge(RECORD)])).toEqual([null, judgeGame(PROTOCOLS, RECORD)]);
});
