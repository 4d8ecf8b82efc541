/**
 * A fork is a new room whose game continues from a moment of another game. The room log and the game log are written
 * together. The room is loaded from the store on first entry, as after a restart.
 */
import * as v from 'valibot';
import { roomStream, sessionStream } from '../base/stream-names.ts';
import type { GameEvent, UnstampedEvent } from '../../engine/game/events.ts';
import type { GameHeader } from '../../engine/game/header.ts';
import { readByLine } from '../../engine/game/record.ts';
import { formatsOf } from '../../engine/judge/judge.ts';
import type { Seat } from '../../engine/game/seats.ts';
import { forkedEvents } from '../../engine/replay/fork.ts';
import { replayableEvents } from '../../engine/replay/tolerant-reader.ts';
import { asBattle } from '../../engine/room/battle.ts';
import type { RoomEvent } from '../../engine/room/events.ts';
import { gameHeader } from '../../engine/room/settings.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import { IdempotentRequests } from '../base/idempotent-requests.ts';
import { finishInSteps, inSteps } from '../base/time-slicing.ts';
import { oneAtATime } from '../base/one-at-a-time.ts';
import type { Append } from '../base/store.ts';
import type { RoomDeps } from './deps.ts';
import { protocolIn } from '../../engine/game/protocol-id.ts';

export interface ForkOptions {
  /** The host's name, as it is stored. */
  readonly name: string;
  readonly seat: Seat | null;
  readonly token: string;
  /** The game record up to the fork point. */
  readonly text: string;
  /** The new game is a battle, which ends by itself. */
  readonly battle?: true;
}

/** The only member at the start. */
const HOST = 'm1';

export interface OpenedFork {
  readonly code: string;
  readonly token: string;
}

type ForkDeps = Pick<RoomDeps, 'protocols' | 'store' | 'clock' | 'commit' | 'freeCode' | 'ids'>;

export class Forks {
  readonly #deps: ForkDeps;
  /** Keyed by the hash of the request's token. */
  readonly #opened: IdempotentRequests<OpenedFork>;
  readonly #inTurn = oneAtATime();

  constructor(deps: ForkDeps) {
    this.#deps = deps;
    this.#opened = new IdempotentRequests(deps.clock);
  }

  /** A retry with the same token, after a lost response, returns the same room. */
  open(fork: ForkOptions): Promise<OpenedFork | Refused> {
    return this.#opened.once(this.#deps.ids.tokenHash(fork.token), () => this.#openNew(fork));
  }

  async #openNew(fork: ForkOptions): Promise<OpenedFork | Refused> {
    const { store, commit, freeCode } = this.#deps;
    const { token } = fork;
    if (commit.stalled) return refused('store-down');
    const code = await freeCode();
    const appends = await this.#inTurn(() => logsOf(fork, code, this.#deps));
    if ('ok' in appends) return appends;
    const kept = await new Promise<boolean>((resolve) => {
      commit.add({
        take: () => appends,
        kept: () => {
          resolve(true);
        },
        stale: () => {
          resolve(false);
        },
      });
    });
    if (!kept) return refused('moved');
    await store.setName(roomStream(code), HOST, fork.name);
    return { code, token };
  }
}

async function logsOf(
  { seat, token, text, battle }: ForkOptions,
  code: string,
  { protocols, ids, clock }: ForkDeps,
): Promise<Refused | readonly [game: Append, room: Append]> {
  const read = await finishInSteps(readByLine(text, formatsOf(protocols)), clock);
  if (!read.ok) return refused('not-a-record', { line: read.flaw.line, reason: read.flaw.code });
  const { header: before, events } = read.record;
  const { armies } = before;
  const protocol = protocolIn(protocols, before);
  const { outline, forking } = protocol;
  const seats = outline.seats(armies);
  if (seat !== null && !seats.includes(seat)) return refused('unknown-seat', { seat, armies });
  if (forking === undefined || before.id.length > LONGEST_ID) return refused('not-playable', { line: 1 });
  const past: GameEvent[] = [];
  const unplayable: number[] = [];
  await inSteps(replayableEvents(protocol, events, before), clock, (event) => {
    const plain = forking.playableEvent(event);
    if (plain !== null) past.push(plain);
    // An invalid messenger event is skipped, and a new messenger sets out.
    else if (event.type !== 'departed' && event.type !== 'diverted') unplayable.push(event.seq + 1);
  });
  const [line] = unplayable;
  if (line !== undefined) return refused('not-playable', { line });
  const played = forking.settingsOf(before);
  // Some games can't be battles, such as one that has only announcements.
  const settings = battle && v.is(protocol.settingsSchema, asBattle(played)) ? asBattle(played) : played;
  const session = ids.session();
  // The fork gets a new seed. The old seed is in the record and would predict every messenger's fate.
  const header: GameHeader = {
    ...gameHeader(outline, settings, session, ids.seed()),
    // The script belongs to this game, and not to the room's later battles.
    valley: { ...settings.valley, script: played.valley.script },
    parent: { session: before.id, seq: events.length },
  };
  const taken = seats.map((one): UnstampedEvent => ({
    type: 'seated',
    seat: one,
    player: one === seat ? HOST : null,
    bot: one !== seat,
  }));
  const beginning = forkedEvents(past, settings.valley, [...taken, { type: 'paused' }]);
  const room: readonly RoomEvent[] = [
    { type: 'opened', code, settings },
    { type: 'joined', member: HOST, token: ids.tokenHash(token) },
    ...seats.map((one): RoomEvent =>
      one === seat ? { type: 'sat', member: HOST, seat } : { type: 'manned', seat: one, bot: true },
    ),
    { type: 'begun', session },
  ];
  return [
    await append(sessionStream(session), [header, ...beginning], clock),
    await append(roomStream(code), room, clock),
  ];
}

const LONGEST_ID = 100;

async function append(stream: string, events: readonly object[], clock: ForkDeps['clock']): Promise<Append> {
  const lines: string[] = [];
  await inSteps(events, clock, (event) => lines.push(JSON.stringify(event)));
  return { stream, after: 0, lines, commands: [] };
}
