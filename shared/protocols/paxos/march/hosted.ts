/** What a host needs to run a march. The worker for solo games loads only this much. */
import * as v from 'valibot';
import { defineFullProtocol } from '#shared/full-protocol.ts';
import { number, seat } from '#shared/engine/game/schemas.ts';
import { isAcceptor } from '#shared/engine/game/seats.ts';
import { viewAt } from '#shared/engine/game/state.ts';
import type { HostingDefinition } from '#shared/engine/room/hosting.ts';
import { MOVE_SCHEMAS } from '../room/hosting.ts';
import { isPointlessToAnswer, nextMarchMove, DEFAULT_STRATEGY } from './bots.ts';
import { SIGNALS } from './events.ts';
import { PATIENCE_FACTOR } from './header.ts';
import { dealNight } from './nights.ts';
import { protocol, type Types } from './protocol.ts';
import { isTooLate } from './view.ts';
import { MAX_FORTS } from '../forts.ts';

const [prepare, accept, answer, , claim] = MOVE_SCHEMAS;
const { re, entry, reply } = answer.entries;
const fort = number;
const horse = v.exactOptional(v.literal(true));
const pages = <Page>(page: v.GenericSchema<unknown, Page>) =>
  v.pipe(v.array(page), v.minLength(1), v.maxLength(MAX_FORTS));

export const hosting: HostingDefinition<Types> = {
  move: v.variant('type', [
    v.strictObject({ ...prepare.entries, fort }),
    v.strictObject({ ...accept.entries, fort }),
    v.strictObject({ ...answer.entries, fort, horse }),
    v.strictObject({ ...claim.entries, type: v.literal('attack'), fort }),
    v.strictObject({ type: v.literal('signal'), fort, say: v.picklist(SIGNALS) }),
    v.strictObject({ ...prepare.entries, type: v.literal('long-prepare'), forts: pages(fort) }),
    v.strictObject({
      type: v.literal('long-answer'),
      answers: pages(v.strictObject({ fort, re, entry, reply })),
      horse,
    }),
    v.strictObject({ type: v.literal('accuse'), seat }),
  ]),
  dealNight,
  forGame(state) {
    const { night, clock, edition } = state.header.march;
    return {
      isRetired: edition === undefined,
      newBot: (view, { people }) => ({
        hasTimeouts: true,
        next: (now) => nextMarchMove(view, now, { ...DEFAULT_STRATEGY, people: people() }),
      }),
      isMoveDue(one, now) {
        const view = viewAt(state, one);
        if (isTooLate(view, now)) return false;
        if (isAcceptor(one)) return view.pending.some((letter) => !isPointlessToAnswer(view, letter));
        // A move is never due from the turncoat, who may stall, and nobody is obliged to take over a friend's fort.
        return !view.isTurncoat && nextMarchMove(view, now, { ...DEFAULT_STRATEGY, takeOver: Infinity }) !== null;
      },
      coverAfter: { idle: (night === 'first' ? 90_000 : 45_000) * PATIENCE_FACTOR[clock], absent: 5000 },
    };
  },
};

export const hosted = defineFullProtocol(protocol, { hosting });
