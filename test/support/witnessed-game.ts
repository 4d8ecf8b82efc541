/** What a watcher makes of a game: its events as the referee saw them, and the space-time diagram folded from them. */
import { drawEvent, newSpaceTime, type SpaceTime } from '#shared/engine/diagram/space-time.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { newEventJudge, type JudgedEvent } from '#shared/protocols/paxos/judged-event.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { newReferee } from '#shared/protocols/paxos/referee.ts';
import { notation } from '#shared/protocols/paxos/notation.ts';
import type { RuleSettings } from '#shared/protocols/paxos/settings.ts';
import { exampleText } from './example-text.ts';

export interface WitnessedGame {
  readonly armies: number;
  readonly seen: readonly JudgedEvent[];
}

/** Events of a record that names no messengers will do as well. */
export function witnessed(settings: RuleSettings, events: Iterable<unknown>): WitnessedGame {
  const judge = newEventJudge(newReferee(settings));
  const seen = Array.from(events, (event) => judge(event as GameEvent));
  return { armies: settings.armies, seen };
}

export function exampleGame(name: string): WitnessedGame {
  const read = readRecord(exampleText(name));
  if (!read.ok) throw new Error(`${name} is no record: ${JSON.stringify(read.flaw)}`);
  return witnessed(read.record.header, read.record.events);
}

export function drawn({ armies, seen }: WitnessedGame, upTo = seen.length): SpaceTime {
  const state = newSpaceTime(paxos.outline, notation, { armies });
  for (const each of seen.slice(0, upTo)) drawEvent(state, each);
  return state;
}
