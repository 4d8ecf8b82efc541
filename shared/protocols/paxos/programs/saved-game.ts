/** The file that `check` saves is an ordinary record. Its header also has the steps that --replay plays again. */
import * as v from 'valibot';
import { writeRecord } from '#shared/engine/game/record.ts';
import { acceptorsOf, proposersOf } from '#shared/engine/game/seats.ts';
import type { SavedGame } from '#shared/learning/lab/role.ts';
import { readRecord } from '../play/record.ts';
import type { PaxosLabRole } from './games.ts';
import type { Trial } from './trial.ts';

/** The saved record continues until the harm is done, but the steps for --replay end with the mistake. */
export function saveGame(trial: Trial, name: string, longer: Trial | null): string {
  const { header, events } = (longer ?? trial).record(name);
  const withSteps = { ...header, check: { setup: trial.setup, steps: trial.steps } };
  return writeRecord({ header: withSteps, events });
}

export function loadGame(role: PaxosLabRole, text: string): SavedGame<Trial> | null {
  const read = readRecord(text);
  if (!read.ok || read.record.events.at(-1)?.type !== 'ended') return null;
  const { header } = read.record;
  const parsed = v.safeParse(v.object({ check: schemaOf(role, header.armies) }), header);
  return parsed.success ? parsed.output.check : null;
}

function schemaOf(role: PaxosLabRole, armies: number) {
  const acceptor = v.picklist(acceptorsOf(armies));
  const proposer = v.picklist(proposersOf(armies));
  const seat = v.union([acceptor, proposer]);
  const integer = (least: number, most = 2 ** 31) =>
    v.pipe(v.number(), v.integer(), v.minValue(least), v.maxValue(most));
  const setup = v.object({
    seat: role === 'acceptor' ? acceptor : proposer,
    armies: v.literal(armies),
    proposers: integer(2, armies),
    values: v.pipe(v.array(v.pipe(v.string(), v.nonEmpty())), v.minLength(2)),
    lowest: v.exactOptional(integer(1)),
    step: v.exactOptional(integer(2)),
    acceptors: v.exactOptional(v.pipe(v.array(acceptor), v.length(armies))),
    restarts: v.exactOptional(v.boolean()),
  });
  const step = v.variant('do', [
    v.object({ do: v.literal('timeout'), seat: proposer, outbid: v.boolean() }),
    v.object({ do: v.literal('deliver'), from: seat, to: seat, phase: v.picklist([1, 2]), back: integer(0) }),
    v.object({ do: v.literal('crash') }),
    v.object({ do: v.literal('settle'), down: v.array(acceptor) }),
  ]);
  return v.object({ setup, steps: v.array(step) });
}
