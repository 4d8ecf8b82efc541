/** Paxos in a room: the moves that clients may send, and the bots. */
import * as v from 'valibot';
import { acceptor, letterId, number, seat, some } from '#shared/engine/game/schemas.ts';
import { isBattle, isVersus, modeOf } from '#shared/engine/game/mode.ts';
import type { HostingDefinition, LessonPartViews } from '#shared/engine/room/hosting.ts';
import { generatePlot } from '../cunning/deal.ts';
import { entry, reply, time } from '../play/command-schemas.ts';
import type { PlayerCommand } from '../play/commands.ts';
import type { GameEvent } from '../play/events.ts';
import { isMoveDue } from '../play/progress.ts';
import type { GameState } from '../play/state.ts';
import type { PlayerView } from '../play/view.ts';
import type { StoryId } from '../outline.ts';
import { battlePolicy, dealRivalry, dealTurn } from './battle.ts';
import { MAX_EVENTS, notesMoments, resultOf, versusResultOf } from './battle-result.ts';
import { botPolicy } from './bot-policy.ts';
import { CommanderClock } from './commander-clock.ts';
import { dealStory } from './story.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { SeatInstructions } from '../play/stage.ts';

export const MOVE_SCHEMAS = [
  v.strictObject({ type: v.literal('prepare'), to: some(acceptor), n: number }),
  v.strictObject({ type: v.literal('accept'), to: some(acceptor), n: number, value: time }),
  v.strictObject({ type: v.literal('answer'), re: letterId, entry, reply: v.nullable(reply) }),
  v.strictObject({ type: v.literal('write'), entry }),
  v.strictObject({
    type: v.literal('claim'),
    n: number,
    value: time,
    evidence: v.pipe(v.array(letterId), v.maxLength(100)),
  }),
  v.strictObject({ type: v.literal('announce'), to: some(seat), value: time }),
  v.strictObject({ type: v.literal('order'), value: v.nullable(time) }),
] as const;
const anyMove = v.variant('type', MOVE_SCHEMAS);

/** Schemas by command type. `v.variant` builds an error for each option that it tries, which is too slow for every letter. */
const BY_TYPE = new Map<unknown, v.GenericSchema<unknown, PlayerCommand>>(
  MOVE_SCHEMAS.map((one) => [one.entries.type.literal, one]),
);

type Types = { move: PlayerCommand; event: GameEvent; view: PlayerView; state: GameState };

export const hosting: HostingDefinition<Types> = {
  move: v.lazy((input) => BY_TYPE.get((input as Partial<PlayerCommand> | null)?.type) ?? anyMove),
  dealBattle(table, dice) {
    const { settings, uncoached, learnt, obeying } = table;
    if (settings.story !== undefined) return dealStory(settings.story as StoryId, settings.valley);
    // A rule that is broken spoils a turn, so everyone keeps the coach's warnings.
    if (modeOf(settings) === 'match')
      return { valley: settings.valley, ...dealTurn(table), ...(obeying.length > 0 && { obeying }) };
    const plot = isVersus(settings)
      ? { valley: settings.valley }
      : (generatePlot(table, dice) ?? dealRivalry(table, dice));
    return {
      ...plot,
      ...(uncoached.length > 0 && { uncoached, ...(learnt && { learnt }) }),
      ...(obeying.length > 0 && { obeying }),
    };
  },
  forGame(state) {
    const { stage = {} } = state.header;
    const parts: LessonPartViews = new Map(
      Object.entries<SeatInstructions>(stage).map(([one, { breaks = null }]) => [one as Seat, { breaks }]),
    );
    const events: GameEvent[] = [];
    const clock = modeOf(state.header) === 'match' ? new CommanderClock(state) : undefined;
    return {
      newBot: (view, table) => (isBattle(state.header) ? battlePolicy(state, view, table) : botPolicy(view, table)),
      isMoveDue: (one) => isMoveDue(state, one),
      parts: () => parts,
      setLossless: (on) => void (state.isLossless = on),
      follow(event) {
        if (notesMoments(state.header) && events.length < MAX_EVENTS) events.push(event);
        clock?.follow(event);
      },
      result: () => resultOf(state, events),
      versusResult: () => versusResultOf(state),
      ...(clock && { turnResult: () => clock.result() }),
    };
  },
};
