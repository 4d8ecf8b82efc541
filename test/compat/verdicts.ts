/** Judges every finished game in the stored databases, for `record-verdicts.ts` and its test. */
import { globSync } from 'node:fs';
import path from 'node:path';
import type { JudgeResult } from '#shared/engine/judge/judge.ts';
import type { Store } from '#shared/host/base/store.ts';
import { sessionStream } from '#shared/host/base/stream-names.ts';

export const VERDICTS_FILE = path.join(import.meta.dirname, 'verdicts.json');

/** Relative to this folder. */
export const DATABASES = globSync(['releases/*/sqlite/*.db', '{marks,cases}/*.db'], {
  cwd: import.meta.dirname,
}).sort();

/** A summary of each game's verdict, by its session. */
export type Verdicts = Record<string, string>;

/** As in `31 events, consensus, lucky, chosen 06:00, G1 by A1 at 12`. Only a night of the march has forts. */
function summaryOf(judged: JudgeResult): string {
  if (!judged.ok) return `unreadable: ${judged.flaw.code}`;
  const { outcome, quadrant, violations, chosen = [], taken } = judged.verdict;
  return [
    `${judged.extent.events} events`,
    outcome,
    quadrant,
    ...chosen.map(({ value }) => `chosen ${value}`),
    ...(taken === undefined ? [] : [`${taken} forts taken`]),
    ...violations.map(({ rule, by, seq }) => `${rule} by ${by} at ${seq}`),
  ].join(', ');
}

export async function verdictsIn(store: Store, judge: (text: string) => JudgeResult): Promise<Verdicts> {
  const prefix = sessionStream('');
  const streams = await store.idleSince(Number.MAX_SAFE_INTEGER);
  const verdicts: Verdicts = {};
  for (const stream of streams.filter((one) => one.startsWith(prefix)).sort()) {
    const lines = (await store.read(stream)).flatMap((chunk) => chunk.lines);
    const isFinished = JSON.parse(lines.at(-1)).type === 'ended';
    if (isFinished) verdicts[stream.slice(prefix.length)] = summaryOf(judge(`${lines.join('\n')}\n`));
  }
  return verdicts;
}
