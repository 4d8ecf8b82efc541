import { readdirSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import type { GameHeader } from '#shared/protocols/paxos/play/header.ts';
import { readRecord, type SessionRecord } from '#shared/protocols/paxos/play/record.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { letterSentBy } from '#shared/engine/game/events.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { forkedEvents } from '#shared/engine/replay/fork.ts';
import { replayableEvents } from '#shared/engine/replay/tolerant-reader.ts';
import { gameHeader } from '#shared/engine/room/settings.ts';
import { forkSettingsOf } from '#shared/protocols/paxos/room/forks.ts';
import { exampleText } from '../../../support/example-text.ts';
import { act, headerFor, newPlay, playWithBots, take } from '../../../support/play.ts';

const EXAMPLES = readdirSync(path.join(import.meta.dirname, '../../../..', 'examples'))
  .filter((name) => name.endsWith('.jsonl'))
  .map((name) => name.replace('.jsonl', ''));

function recordOf(text: string): SessionRecord {
  const read = readRecord(text);
  if (!read.ok) throw new Error(`line ${read.flaw.line}: ${read.flaw.code}`);
  return read.record;
}

function forked({ header, events }: SessionRecord, seq: number): { header: GameHeader; events: readonly GameEvent[] } {
  const settings = forkSettingsOf(header);
  const past = replayableEvents(paxos, events.slice(0, seq), header);
  return {
    header: gameHeader(paxos.outline, settings, `fork-of-${header.id}-${seq}`, 'another seed'),
    events: forkedEvents(past, settings.valley, [{ type: 'paused' }]),
  };
}

/** Letters that have gone out and are neither read nor caught, whatever became of further copies. */
function underWay(events: readonly GameEvent[]): readonly string[] {
  const landed = new Set(
    events
      .flatMap((event) => ('letter' in event && /ed$/.test(event.type) ? [event] : []))
      .filter(({ type }) => type === 'delivered' || type === 'captured')
      .map(({ letter }) => letter as string),
  );
  return events.flatMap((event) => letterSentBy(event)?.id ?? []).filter((id) => !landed.has(id));
}

describe('a forked game', () => {
  test.each(EXAMPLES)(
    '%s: a fork at any point is a valid record, keeps its letters in transit, and bots can finish it',
    (name) => {
      const record = recordOf(exampleText(name));
      for (let seq = 0; seq <= record.events.length; seq += Math.max(1, Math.floor(record.events.length / 6))) {
        const { header, events } = forked(record, seq);
        const play = newPlay(header);
        for (const event of events) take(play, event);
        expect(readRecord(writeRecord({ header, events }))).toMatchObject({ ok: true });
        const walking = new Set([...play.state.messengers.values()].map(({ letter }) => letter));
        expect(
          underWay(events).filter((id) => !walking.has(id)),
          `event ${seq}`,
        ).toEqual([]);
        expect(play.state.paused).toBe(true);
        expect(act(play, { type: 'resume' }, { role: 'host' }, play.state.at)).toBeNull();
        playWithBots(play, { until: play.state.at + 900_000 });
        expect(play.events.at(-1)?.type).toBe('ended');
        expect(readRecord(writeRecord({ header, events: play.events }))).toMatchObject({ ok: true });
      }
    },
  );

  test.each(['seed 1', 'seed 2', 'seed 3'])(
    '%s: bots reach consensus again from any point of a correct game',
    (seed) => {
      const parent = playWithBots(newPlay(headerFor(seed, { capture: 0.1, delay: 0.2, copy: 0.1 })));
      for (let seq = 0; seq < parent.events.length; seq += 5) {
        const { header, events } = forked({ header: parent.header, events: parent.events }, seq);
        const play = newPlay(header);
        for (const event of events) take(play, event);
        act(play, { type: 'resume' }, { role: 'host' }, play.state.at);
        playWithBots(play, { until: play.state.at + 900_000 });
        const judged = judgeRecord({ header, events: play.events });
        expect(judged, `${seed}, event ${seq}`).toMatchObject({ outcome: 'consensus', violations: [] });
      }
    },
  );

  test('drops the seating, dawn and end events, and begins paused', () => {
    const parent = newPlay(headerFor('whole'));
    act(parent, { type: 'prepare', to: ['A1', 'A2'], n: 1 }, { role: 'player', seat: 'P1' }, 1000);
    act(parent, { type: 'seat', seat: 'A2', player: 'm7', bot: false }, { role: 'room' }, 1000);
    act(parent, { type: 'pause' }, { role: 'host' }, 1500);
    act(parent, { type: 'resume' }, { role: 'host' }, 1500);
    act(parent, { type: 'dawn', within: 9000 }, { role: 'host' }, 2000);
    act(parent, { type: 'end' }, { role: 'host' }, 3000);
    const { events } = forked({ header: parent.header, events: parent.events }, parent.events.length);
    expect(events.map(({ type }) => type)).toEqual(['sent', 'sent', 'delivered', 'departed', 'paused']);
    expect(events.map(({ seq }) => seq)).toEqual(events.map((_, i) => i + 1));
  });

  test('releases a messenger that was held by hand, but not one that a script holds', () => {
    const script = [{ match: { from: 'P1', to: 'A3' }, do: 'hold', until: { type: 'delivered', to: 'A2' } }] as const;
    const parent = newPlay(headerFor('held', { script }));
    act(parent, { type: 'prepare', to: ['A2', 'A3'], n: 1 }, { role: 'player', seat: 'P1' }, 1000);
    const letter = [...parent.state.messengers.values()].find(({ until }) => until === null)?.letter ?? '';
    act(parent, { type: 'hold', letter, copy: 1 }, { role: 'host' }, 2000);
    const { events } = forked({ header: parent.header, events: parent.events }, parent.events.length);
    expect(events.slice(-2)).toMatchObject([{ type: 'diverted', letter, due: 8000 }, { type: 'paused' }]);
    expect(events.filter(({ type }) => type === 'departed')).toMatchObject([{ until: null }, { due: null, until: {} }]);
  });
});
