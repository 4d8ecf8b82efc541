/** Sets up a night of the march's first edition for a room with an older client, and plays its turncoat. */
import * as v from 'valibot';
import { number } from '../../engine/game/schemas.ts';
import { viewAt } from '../../engine/game/state.ts';
import type { MarchHeader } from '../../protocols/paxos/march/header.ts';
import { dealNight } from '../../protocols/paxos/march/nights.ts';
import type { Types as Today } from '../../protocols/paxos/march/protocol.ts';
import type { HostingDefinition, NightSetup } from '../../engine/room/hosting.ts';
import { LONG_LETTERS_SINCE } from '../wire/versions.ts';
import { FIRST_EDITION } from './nights.ts';
import { isFirstEdition, protocol, type Types } from './protocol.ts';
import { defineFullProtocol } from '../../full-protocol.ts';
import { hosting } from '../../protocols/paxos/march/hosted.ts';

const AMBUSH = v.strictObject({ type: v.literal('ambush'), fort: number });

/** After a restart, clients' versions are unknown until they reconnect, so the room keeps its previous edition. */
function needsFirstEdition({ versions, previous }: Pick<NightSetup, 'versions' | 'previous'>): boolean {
  const wasFirst = previous?.protocol === 'march' && isFirstEdition(previous as MarchHeader);
  return versions.some((version) => (version === undefined ? wasFirst : version < LONG_LETTERS_SINCE));
}

export function nextTurncoatMove({ pages, treason, ended }: Types['view'], now: number): Types['move'] | null {
  const { readyAt, ambushes, sightings } = treason;
  const isBusy = (fort: number): boolean => sightings.slice(-8).some((one) => one.fort === fort);
  const target = pages.find(({ fort, order }) => order === null && isBusy(fort) && !ambushes.includes(fort));
  return target !== undefined && readyAt <= now && !ended ? { type: 'ambush', fort: target.fort } : null;
}

const firstEdition: HostingDefinition<Omit<Types, 'event'> & Pick<Today, 'event'>> = {
  move: v.lazy((input) => ((input as Partial<Types['move']> | null)?.type === 'ambush' ? AMBUSH : hosting.move)),
  needsFirstEdition,
  dealNight: (table, dice) => dealNight(table, dice, needsFirstEdition(table) ? FIRST_EDITION : undefined),
  forGame(state) {
    const game = hosting.forGame(state);
    if (!isFirstEdition(state.header)) return { ...game };
    return {
      ...game,
      newBot(view, table) {
        const loyal = game.newBot(view, table);
        return { ...loyal, next: (now) => (view.isTurncoat ? nextTurncoatMove(view, now) : loyal.next(now)) };
      },
      isMoveDue(seat, now) {
        const view = { ...viewAt(state, seat), treason: state.treason };
        return view.isTurncoat ? nextTurncoatMove(view, now) !== null : game.isMoveDue?.(seat, now) === true;
      },
    };
  },
};

export const hosted = defineFullProtocol(protocol, { hosting: firstEdition });
