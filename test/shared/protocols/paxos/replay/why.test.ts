import { describe, expect, test } from 'vitest';
import { accountOf } from '#shared/protocols/paxos/account/account.ts';
import { isProtocolEvent, readRecord, type SessionRecord } from '#shared/protocols/paxos/play/record.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { sessionIndexOf } from '#shared/protocols/paxos/replay/session-index.ts';
import { repairedGame } from '#shared/protocols/paxos/replay/repaired-game.ts';
import { exampleText } from '../../../../support/example-text.ts';
import { randomGame } from '../../../../support/random-game.ts';
import { seedsFrom } from '../../../../support/seeds.ts';

function example(name: string): SessionRecord {
  const read = readRecord(exampleText(name));
  if (!read.ok) throw new Error(`${name} is no record`);
  return read.record;
}

function random(seed: number): SessionRecord {
  const { header, events } = randomGame(seed, { slips: 0.3 });
  return { header: { format: 'three-armies.record/1', ...header }, events };
}

const SEEDS = seedsFrom(1, 260);
const BROKEN = SEEDS.map(random).filter((record) => judgeRecord(record).outcome === 'broken');

describe('the corrected game', () => {
  test('makes the stubborn officer propose the reported time, and both generals vote for it', () => {
    const { index, changes } = corrected(example('story-stubborn'), new Set([48]));
    const told = changes.map(({ seq, was, now }) => `${seq} ${was.type}${now === null ? ' gone' : ''}`);
    expect(told).toEqual(['48 sent', '49 sent', '52 answered', '53 answered', '56 claimed']);
    expect(index.chosen.values.at(-1)).toEqual(['07:00']);
  });

  test('in random games, correcting the blamed moves restores agreement and keeps the unchanged events', () => {
    for (const record of BROKEN) {
      const seqs = new Set(judgeRecord(record).blame.map(({ seq }) => seq));
      const { index, changes } = corrected(record, seqs);
      expect(new Set(index.chosen.values.at(-1)).size).toBeLessThan(2);
      const changed = new Set(changes.map(({ seq }) => seq));
      const asItWas = record.events.filter((event) => isProtocolEvent(event) && !changed.has(event.seq));
      const kept = index.events.filter(({ seq, type }) => isProtocolEvent({ type }) && !changed.has(seq));
      expect(kept.map(({ seq }) => seq)).toEqual(asItWas.map(({ seq }) => seq));
    }
  });
});

test('correcting a game adds no unproven claim, announcement or order that the original didn’t have', () => {
  for (const record of BROKEN) {
    const { blame, violations } = judgeRecord(record);
    const after = judgeRecord(repairedGame(record, new Set(blame.map(({ seq }) => seq))));
    const guessers = (found) =>
      found.filter(({ severity }) => severity === 'belief').map(({ by, rule }) => `${by} ${rule}`);
    expect(guessers(violations)).toEqual(expect.arrayContaining(guessers(after.violations)));
  }
});

function corrected(record, seqs) {
  const repaired = repairedGame(record, seqs);
  const changes = record.events
    .filter(isProtocolEvent)
    .map((was) => ({ seq: was.seq, was, now: repaired.events.find(({ seq }) => seq === was.seq) ?? null }))
    .filter(({ was, now }) => JSON.stringify(was) !== JSON.stringify(now));
  return { index: sessionIndexOf(repaired), changes };
}

function accounted(record) {
  const index = sessionIndexOf(record);
  return [index, accountOf(judgeRecord(record), index)];
}

describe('the turning points', () => {
  test.each([
    ['story-crossing', '23 minority, 24 outbid, 27 proposed, 32 chosen, 34 proved, 48 proposed'],
    ['story-stubborn', '23 minority, 24 outbid, 27 proposed, 32 chosen, 48 mistake, 53 chosen'],
    ['break-o3', '9 proposed, 14 chosen, 23 mistake, 28 chosen'],
  ])('of %s are the expected events', (name, expected) => {
    const [, { points }] = accounted(example(name));
    expect(points.map(({ seq, type }) => `${seq} ${type}`).join(', ')).toBe(expected);
  });

  test('of random games are at most six, in order, and consistent with the verdict', () => {
    for (const seed of SEEDS) {
      const record = random(seed);
      const verdict = judgeRecord(record);
      const [, { points, cause, won }] = accounted(record);
      expect(points.length).toBeLessThanOrEqual(6);
      for (const list of [points, won ? cause : []])
        expect(
          list.toSorted((a, b) => a.seq - b.seq),
          `seed ${seed}`,
        ).toEqual(list);
      for (const { type, seq, mistake, proof, pair } of points) {
        if (type === 'mistake')
          expect(verdict.violations).toContainEqual(expect.objectContaining({ seq, rule: mistake.rule }));
        if (type === 'proved') expect(verdict.knows[proof.officer]).toEqual({ value: proof.pair.value, seq });
        if (type === 'minority') expect(verdict.chosen).not.toContainEqual(expect.objectContaining(pair));
      }
      expect(points.some(({ before }) => before)).toBe(verdict.outcome === 'broken');
    }
  });
});
