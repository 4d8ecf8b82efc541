/** The ladder of missions that rooms play if their settings have a `mission` but no `campaign`, as older clients' do. */
import type { HelpLevel } from '../../engine/game/header.ts';
import { CALM_VALLEY, type NetworkSettings, type ScriptAction, type ScriptLine } from '../../engine/game/network.ts';
import { acceptorsOf, quorumOf } from '../../engine/game/seats.ts';
import { ROOM_DEFAULTS, type RoomSettings } from '../../protocols/paxos/room/settings.ts';

/** From easiest to hardest. The last one repeats, with a new seed each time. */
export const MISSIONS = ['rivals', 'lost-proposal', 'stragglers', 'storm'] as const;
export type Mission = (typeof MISSIONS)[number];

/** In milliseconds of game time: the time limit, and the most that the armies then get for their orders. */
const TIME_LIMIT = 300_000;
const ORDERS_WITHIN = 25_000;

interface Rung {
  readonly level: HelpLevel;
  readonly faults: Partial<Pick<NetworkSettings, 'capture' | 'delay' | 'copy'>>;
  /**
   * What happens to the highest opening ballot's proposal on its way to a majority. Only a minority accepts it in time, so
   * the next ballot has to deal with a half-accepted value.
   */
  readonly proposal?: ScriptAction;
}

const LADDER: Readonly<Record<Mission, Rung>> = {
  rivals: { level: 'guided', faults: {} },
  'lost-proposal': { level: 'guided', faults: {}, proposal: { do: 'capture' } },
  stragglers: { level: 'coached', faults: { delay: 0.15, copy: 0.2 }, proposal: { do: 'delay', by: 60_000 } },
  storm: { level: 'coached', faults: { capture: 0.12, delay: 0.15, copy: 0.15 }, proposal: { do: 'capture' } },
};

/** `number` counts a room's missions from 1. */
export function missionAt(number: number): Mission {
  return MISSIONS[number - 1] ?? 'storm';
}

export function ladderSettings(number: number, armies = ROOM_DEFAULTS.armies): RoomSettings {
  const { level, faults, proposal } = LADDER[missionAt(number)];
  const majority = acceptorsOf(armies).slice(0, quorumOf(armies));
  const astray = majority.flatMap((to): readonly ScriptLine[] =>
    proposal === undefined ? [] : [{ match: { kind: 'accept', n: armies, to }, ...proposal }],
  );
  // A mission ends on the announcement, so that letter always arrives.
  const announcements: ScriptLine = { match: { kind: 'announce' }, do: 'delay', by: 0 };
  return {
    ...ROOM_DEFAULTS,
    armies,
    level,
    valley: {
      ...CALM_VALLEY,
      walk: [2000, 4000],
      hiding: [15_000, 35_000],
      ...faults,
      script: [...astray, announcements],
    },
    // Faster bots would finish among themselves before a person has made a decision.
    pace: [8000, 13_000],
    night: TIME_LIMIT,
    dawn: ORDERS_WITHIN,
    mission: number,
  };
}
