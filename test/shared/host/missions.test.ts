import { describe, expect, it } from 'vitest';
import type { Classroom } from '#shared/host/class/whole/classroom.ts';
import type { Room } from '#shared/host/room/room.ts';
import { eventsIn } from '#shared/host/room/viewer-stream.ts';
import { isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import { READY_WAIT_MS } from '#shared/engine/room/campaign.ts';
import type { RoomCommand } from '#shared/engine/room/commands.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import { SimulatedHost } from '../../../tools/bench/support/simulated-host.ts';
import { prngOf } from '../../support/prng.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';

const MISSION = { ...ROOM_DEFAULTS, mission: 1 };

const nothing = (): undefined => undefined;

/** A host in simulated time. Its people play correctly, at 8 to 25 seconds a move, unless they are listed as idle. */
class World extends SimulatedHost {
  readonly idle = new Set<string>();
  readonly #movesAt = new Map<string, number>();
  readonly #prng = prngOf(1);

  constructor() {
    super('missions');
  }

  /** Lets up to this many seconds pass. Returns how many it took for the condition to hold. */
  async pass(seconds: number, until = (): boolean => false): Promise<number> {
    let passed = 0;
    for (; passed < seconds && !until(); passed += 1) {
      this.clock.advance(1000);
      for (const room of this.host.rooms) this.#play(room);
      await this.settle();
    }
    return passed;
  }

  #play(room: Room): void {
    const { game, state } = room;
    if (game === null || state.phase !== 'playing') return;
    for (const [seat, { member }] of state.chairs) {
      const token = state.members.get(member ?? '');
      if (member === null || token === undefined || this.idle.has(token)) continue;
      const view = game.newView(seat);
      for (const event of eventsIn(game.viewers.get(seat)?.after(0) ?? [])) game.protocol.viewEvent(view, event);
      const move = game.protocol.teaching.playing.nextMove(view, game.now());
      const at = this.#movesAt.get(token) ?? this.clock.now() + this.#prng.between(8000, 25_000);
      if (move !== null && at > this.clock.now()) this.#movesAt.set(token, at);
      else {
        this.#movesAt.delete(token);
        if (move !== null) room.act(member, this.id(), move, nothing);
      }
    }
  }
}

/** The first friend is the host. Each token is its holder's first seat. */
async function friends(seats: readonly Seat[], settings: RoomSettings = MISSION, world = new World()) {
  const room = await world.host.rooms.open(settings);
  const arrange = async (command: RoomCommand, member = 'm1'): Promise<void> => {
    room.arrange(member, world.id(), command, nothing);
    await world.settle();
  };
  for (const [i, seat] of seats.entries()) {
    room.members.add(seat, seat, nothing);
    await arrange({ type: 'sit', seat }, `m${i + 1}`);
  }
  await arrange({ type: 'fill' });
  await arrange({ type: 'start' });
  const enter = (member: string): void => {
    const frames = { log: nothing, room: nothing, verdict: nothing, led: nothing, followers: nothing, out: nothing };
    room.presence.enter({ member, atServer: false, ...frames });
  };
  seats.forEach((seat, i) => {
    if (!world.idle.has(seat)) enter(`m${i + 1}`);
  });
  return { world, room, enter, isOver: () => room.state.phase === 'over' };
}

const SIX: readonly Seat[] = ['P1', 'P2', 'P3', 'A1', 'A2', 'A3'];

describe('a room with a mission but no campaign', () => {
  it('plays one game that ends by itself on agreement, and starts no other', async () => {
    const { world, room, isOver } = await friends(SIX);
    const { session } = room.state;
    expect(await world.pass(400, isOver)).toBeLessThan(300);
    expect((await world.host.verdicts.on(session))?.verdict.chosen.length).toBeGreaterThan(0);
    expect(room.viewFor({ member: 'm2', atServer: false })).toMatchObject({ mission: null, campaign: null });
    await world.pass(200);
    expect(room.state).toMatchObject({ phase: 'over', session, intermission: false });
  });

  it('lets a bot cover for an absent player until they return, and for an idle one later', async () => {
    const world = new World();
    world.idle.add('P1').add('P2');
    const { room, enter } = await friends(['P1', 'P2', 'A1'], MISSION, world);
    const isCovered = (seat: Seat): boolean => room.state.chairs.get(seat)?.bot === true;
    enter('m2');
    await world.pass(20);
    expect([isCovered('P1'), isCovered('P2')]).toEqual([true, false]);
    enter('m1');
    await world.pass(45);
    expect([isCovered('P1'), isCovered('P2')]).toEqual([false, true]);
    room.act('m2', world.id(), { type: 'prepare', to: ['A1'], n: 2 }, nothing);
    await world.settle();
    expect(isCovered('P2')).toBe(false);
  });
});

it('an ordinary game neither ends by itself nor gives its idle seats to bots', async () => {
  const world = new World();
  world.idle.add('A1');
  const { room, isOver } = await friends(['A1'], ROOM_DEFAULTS, world);
  expect(await world.pass(120, isOver)).toBe(120);
  expect(room.state.chairs.get('A1')?.bot).toBe(false);
});

async function classOf(size: number) {
  const world = new World();
  const steps = (['arrive', 'missions', 'end'] as const).map((kind) => ({ kind, minutes: null }));
  const opened = await world.host.classes.open('link', () => Promise.resolve(''), undefined, steps);
  if ('ok' in opened) throw new Error(opened.code);
  const classroom = (): Classroom => [...world.host.classes][0] ?? opened;
  opened.runInternal({ type: 'joining-set', joining: 'no-pin' }, nothing);
  const arrive = async (): Promise<void> => {
    void classroom().names.attend({ name: `Student ${world.id()}` }, world.id());
    await world.settle();
  };
  const step = async (to: number): Promise<void> => {
    // These students have no connections, and under today's scheme would be absent.
    await classroom().teach(world.id(), { type: 'go', from: to - 1, to, scheme: 1 }, nothing);
    await world.pass(1);
  };
  for (let i = 0; i < size; i += 1) await arrive();
  await step(1);
  const missions = (): readonly (number | undefined)[] =>
    [...world.host.rooms].map(({ game, state }) => (state.phase === 'playing' ? game?.header.mission : undefined));
  const placeOf = (student: string) => classroom().state.present.get(student)?.place;
  return { world, classroom, arrive, step, missions, placeOf };
}

describe('a class playing the nights of a march', () => {
  it('continues after a restart between nights, swaps every role, and stops when the instructor moves on', async () => {
    const { world, classroom, step, missions, placeOf } = await classOf(3);
    const generals = () => ['s1', 's2', 's3'].map((student) => isAcceptor(placeOf(student)?.seat ?? ''));
    expect([missions(), generals()]).toEqual([[1], [false, false, false]]);
    await world.pass(400, () => missions()[0] === undefined);
    const { code } = classroom();
    await world.restart();
    await (await world.host.classes.find(code))?.readRooms();
    await world.pass(READY_WAIT_MS / 1000 + 5);
    expect([missions(), generals()]).toEqual([[2], [true, true, true]]);
    await step(2);
    expect(await world.pass(60, () => missions()[0] !== undefined)).toBe(60);
    expect(classroom().state.games).toHaveLength(2);
    expect(world.errors).toEqual([]);
  });

  it.each([5, 6])('lets a latecomer play with %i others in the next night', async (size) => {
    const { world, classroom, arrive, missions, placeOf } = await classOf(size);
    await arrive();
    const late = `s${size + 1}`;
    expect(placeOf(late)?.role).toBe(size < 6 ? 'player' : 'partner');
    await world.pass(400, () => missions()[0] === 2);
    expect(placeOf(late)?.role).toBe('player');
    expect(classroom().state.rooms).toHaveLength(1);
    expect([...world.host.rooms].flatMap(({ state }) => [...state.chairs.values()].filter(({ bot }) => bot))).toEqual(
      [],
    );
  });

  it('opens a room for a crowd of latecomers, and starts its first night', async () => {
    const { world, classroom, arrive, missions, placeOf } = await classOf(6);
    for (let i = 0; i < 5; i += 1) await arrive();
    expect([placeOf('s8')?.role, placeOf('s9')]).toEqual(['partner', null]);
    await classroom().teach(world.id(), { type: 'seat', all: false }, nothing);
    await world.pass(2);
    expect(missions()).toEqual([1, 1]);
  });
});
