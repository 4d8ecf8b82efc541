/** What a host needs to run a room of two-phase commit. The worker for solo games loads only this much. */
import * as v from 'valibot';
import { defineFullProtocol } from '../../full-protocol.ts';
import { letterId } from '../../engine/game/schemas.ts';
import type { Seat } from '../../engine/game/seats.ts';
import type { HostingDefinition } from '../../engine/room/hosting.ts';
import type { PlayerCommand } from './events.ts';
import { nextMove, botPatience } from './help.ts';
import { lessons } from './lessons/lessons.ts';
import { NOTEBOOK_STATES, REPLY_KINDS, SENT_KINDS } from './letters.ts';
import { dealNight, nightHooks } from './nights.ts';
import type { GameState } from './moves.ts';
import { outline } from './outline.ts';
import { protocol } from './protocol.ts';
import type { PlayerView } from './view.ts';

const { most } = outline.armies;
const seat = v.picklist<readonly Seat[]>(outline.seats(most));
const state = v.picklist(NOTEBOOK_STATES);

const move: v.GenericSchema<unknown, PlayerCommand> = v.variant('type', [
  v.strictObject({
    type: v.literal('send'),
    kind: v.picklist(SENT_KINDS),
    to: v.pipe(v.array(seat), v.maxLength(most)),
  }),
  v.strictObject({
    type: v.literal('answer'),
    re: letterId,
    entry: v.strictObject({ state: v.exactOptional(state) }),
    reply: v.nullable(v.strictObject({ kind: v.picklist(REPLY_KINDS) })),
  }),
  v.strictObject({ type: v.literal('write'), entry: v.strictObject({ state }) }),
]);

/** People read and think before they answer, so bots wait at least this long for them, in milliseconds of game time. */
const PATIENCE_WITH_PEOPLE = 45_000;

const hosting: HostingDefinition<{ move: PlayerCommand; view: PlayerView; state: GameState }> = {
  move,
  dealNight,
  forGame: (state) => ({
    ...nightHooks(state),
    newBot(view, { settings, people, soloView }) {
      const patience = botPatience(settings.valley, settings.pace);
      const least = (): number => (people().length > 1 || soloView() !== null ? PATIENCE_WITH_PEOPLE : 0);
      return { hasTimeouts: true, next: (now) => nextMove(view, now, Math.max(patience, least())) };
    },
  }),
};

export const hosted = defineFullProtocol(protocol, { hosting, lessons });
