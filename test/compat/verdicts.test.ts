/** An upgrade changes the verdict of no stored game. See README.md in this folder. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { judgeText } from '#shared/engine/judge/judge.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { openCopy } from './stored-data.ts';
import { DATABASES, verdictsIn, VERDICTS_FILE, type Verdicts } from './verdicts.ts';

const RECORDED = JSON.parse(readFileSync(VERDICTS_FILE, 'utf8')) as Record<string, Verdicts>;

test('the recorded verdicts cover every stored database', () => {
  expect(Object.keys(RECORDED).sort()).toEqual(DATABASES);
});

test.each(Object.entries(RECORDED))(
  'every finished game in %s still gets its recorded verdict',
  async (database, recorded) => {
    const store = await openCopy(path.join(import.meta.dirname, database));
    onTestFinished(store.close);
    expect(await verdictsIn(store, (text) => judgeText(PROTOCOLS, text))).toEqual(recorded);
  },
);
