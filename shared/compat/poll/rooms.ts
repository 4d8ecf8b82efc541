/** What a poll does to the rooms of a class: it reads their games, pauses them, and ends them before it shows the answers. */
import { memo } from '../../class/collections.ts';
import type { ClassState } from '../../class/model/class.ts';
import type { ClassLog } from '../../host/class/class-log.ts';
import { ClassRooms, CLASS_LAST_ORDERS_MS } from '../../host/class/class-rooms.ts';
import type { Room } from '../../host/room/room.ts';
import type { GameState } from '../../protocols/paxos/play/state.ts';
import { groundTruthOf } from './ground-truth.ts';
import type { ClassWithPolls, GroundTruth, GamePosition, PolledGames } from './model.ts';
import { activePoll, revealClosedPoll } from './poll.ts';
import { asClassEvents } from '../class/log.ts';

const TRUTHS = memo<GroundTruth>();

export function polledGames(rooms: readonly Room[]): PolledGames {
  const truths: Record<string, () => GroundTruth> = {};
  const moments: Record<string, GamePosition> = {};
  for (const { code, classControl } of rooms) {
    const game = classControl.runningGame();
    // A poll asks about one instance, and a march has many.
    if (game === null || 'march' in game.state.header) continue;
    // Only a class that plays Paxos asks for the truth.
    const state = game.state as unknown as GameState;
    truths[code] = () => TRUTHS([state, state.seq], () => groundTruthOf(state.referee, state.header));
    moments[code] = { session: game.session, seq: state.seq };
  }
  return { truths, moments };
}

/** Pauses the rooms of an open poll. Call it as soon as one is decided, so that its recorded ground truth stays true. */
export function pauseForPoll(rooms: readonly Room[], state: ClassWithPolls): void {
  const ask = activePoll(state);
  for (const room of rooms) if (ask?.closed === false && ask.rooms.includes(room.code)) room.classControl.freeze();
}

export class RoomsWithPolls extends ClassRooms {
  readonly #log: ClassLog;

  constructor(...parts: ConstructorParameters<typeof ClassRooms>) {
    super(...parts);
    [this.#log] = parts;
  }

  protected override inputsOf(state: ClassWithPolls, room: string): readonly unknown[] {
    const { on, closed, shown } = state.asks?.at(-1) ?? {};
    return [...super.inputsOf(state, room), state.asks?.length, on, closed, shown];
  }

  protected override isPaused(state: ClassState, room: string): boolean {
    const ask = activePoll(state);
    return super.isPaused(state, room) || (ask !== null && !ask.closed && ask.rooms.includes(room));
  }

  override hidesReplays(state: ClassState): boolean {
    return super.hidesReplays(state) || activePoll(state)?.shown === false;
  }

  protected override callsLastOrders(state: ClassState): boolean {
    return super.callsLastOrders(state) || state.plan.steps[state.plan.at]?.kind === 'look-back';
  }

  /** Ends each game that a closed poll is about before its answers are shown. */
  protected override async followStep(room: Room, state: ClassWithPolls): Promise<void> {
    const ask = state.asks?.at(-1);
    if (ask?.closed === true && !ask.shown) {
      if (ask.moments[room.code]?.session === room.state.session) room.classControl.callDawn(CLASS_LAST_ORDERS_MS);
      const isRunning = (await this.all()).some(({ code, playing }) => playing && ask.rooms.includes(code));
      if (!isRunning) this.#log.append(null, () => asClassEvents(revealClosedPoll(this.#log.decided)));
    }
    await super.followStep(room, state);
  }
}
