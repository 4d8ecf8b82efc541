/** Nobody shares a seat or watches while a bot has one. */
import { expect, test } from 'vitest';
import { decideClass, decideClassInternal, NO_CLASS } from '#shared/class/whole/class.ts';
import { meetingProtocol } from '#shared/class/meetings/sittings.ts';
import { placesIn, seatsIn } from '#shared/class/meetings/rooms/seating.ts';
import { newRoomsFor } from '../../../support/class-decisions.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { CLASS_DEFAULTS, withEvent } from '../../../support/class-state.ts';
import { seedsFrom } from '../../../support/seeds.ts';

const CONTEXT = { fresh: [], playing: new Set(), now: 1 };
const NIGHTS = { kind: 'missions' };
const GUIDED = { kind: 'play', lesson: null };

class Meeting {
  state = { ...NO_CLASS, settings: CLASS_DEFAULTS };
  /** The seats of each room's latest game. */
  #seats = new Map();

  constructor(steps, protocol = 'paxos') {
    const plan = [{ kind: 'arrive' }, ...steps].map((step) => ({ minutes: null, ...step }));
    this.teach({ type: 'set-steps', steps: plan, protocol });
  }

  teach(command) {
    const length = newRoomsFor(PROTOCOLS, this.state, command, CONTEXT);
    const fresh = Array.from({ length }, (_, i) => `R${this.state.rooms.length + i + 1}`);
    this.#apply(decideClass(PROTOCOLS, this.state, command, { ...CONTEXT, fresh }));
  }

  arrive(count) {
    for (let i = 0; i < count; i += 1) this.#run({ type: 'arrive', token: `t${this.state.arrived}`, student: null });
  }

  next() {
    const { at } = this.state.plan;
    this.teach({ type: 'go', from: at, to: at + 1 });
    for (const room of this.state.rooms) this.begin(room);
  }

  /** Begins a game as the host would. */
  begin(room) {
    const after = this.state.played.findLast((game) => game.room === room)?.session ?? null;
    this.#run({ type: 'next-mission', room, after, present: [...this.state.students.keys()] });
    this.#run({ type: 'play', room, session: `g${this.state.played.length}`, at: 1 });
    const { settings, students } = this.state;
    this.#seats.set(
      room,
      seatsIn(meetingProtocol(PROTOCOLS, this.state).outline, settings.room, students.values(), room),
    );
  }

  roles = () => [...this.state.students.values()].map(({ place }) => place?.role ?? 'waiting');

  /** Also checks that each player has a seat of the game to themselves. */
  bots(rooms = this.state.rooms) {
    return rooms.flatMap((room) => {
      const players = [...placesIn(this.state, room).values()].filter(({ role }) => role === 'player');
      const free = this.#seats.get(room).filter((seat) => players.every((place) => place.seat !== seat));
      expect(players.length + free.length).toBe(this.#seats.get(room).length);
      return free;
    });
  }

  #run(command) {
    this.#apply(decideClassInternal(PROTOCOLS, this.state, command, 400));
  }

  #apply(decision) {
    expect(decision.code).toBeUndefined();
    this.state = decision.events.reduce(withEvent, this.state);
  }
}

test('a latecomer plays in the running night, and both students play in the guided game after it', () => {
  const meeting = new Meeting([NIGHTS, GUIDED]);
  meeting.arrive(1);
  meeting.next();
  meeting.arrive(1);
  expect(meeting.roles()).toEqual(['player', 'player']);
  meeting.next();
  expect(meeting.roles()).toEqual(['player', 'player']);
});

test('a pair that the instructor has made plays the next game together, and a watcher goes on watching', () => {
  const meeting = new Meeting([GUIDED, GUIDED]);
  meeting.arrive(3);
  meeting.teach({ type: 'seat', all: false });
  meeting.teach({ type: 'move', student: 's2', place: { room: 'R1', seat: 'P1', role: 'partner' } });
  meeting.teach({ type: 'move', student: 's3', place: { room: 'R1', seat: null, role: 'watcher' } });
  meeting.next();
  expect(meeting.roles()).toEqual(['player', 'partner', 'watcher']);
  meeting.next();
  expect(meeting.roles()).toEqual(['player', 'player', 'watcher']);
});

test.each(['paxos', 'two-phase-commit'])(
  '%s: no student is left without a seat while a bot has one, whoever arrives or leaves at any step',
  (id) => {
    const { outline, lessons } = PROTOCOLS.find((one) => one.outline.id === id);
    for (const seed of seedsFrom(0, 400)) {
      const dice = new Dice(`${id} ${seed}`);
      const steps = Array.from({ length: 5 }, () =>
        dice.pick([
          NIGHTS,
          GUIDED,
          { kind: 'play', lesson: dice.pick(lessons.builtIn).id },
          { kind: 'play', settings: { ...defaultSettings(outline), armies: 2 + dice.below(4) } },
        ]),
      );
      const meeting = new Meeting(steps, id);
      const expectSeated = (roles, rooms?) => {
        const seatless =
          meeting.bots(rooms).length === 0 ? [] : roles.filter((one) => one !== 'player' && one !== 'red');
        expect(seatless, `seed ${seed}, step ${meeting.state.plan.at}`).toEqual([]);
      };
      const leftovers = dice.pick(['bots', 'pairs', 'watch']);
      meeting.teach({ type: 'settle', settings: { ...meeting.state.settings, leftovers } });
      meeting.arrive(1 + dice.below(16));
      for (const step of steps) {
        meeting.next();
        expectSeated(meeting.roles());
        for (let late = dice.below(6); late > 0; late -= 1) {
          meeting.arrive(1);
          expectSeated(meeting.roles().slice(-1));
        }
        for (const student of dice.shuffled([...meeting.state.students.keys()]).slice(1, dice.below(5)))
          meeting.teach({ type: 'dismiss', student });
        if (step !== NIGHTS) continue;
        const room = dice.pick(meeting.state.rooms);
        meeting.begin(room);
        expectSeated(meeting.roles(), [room]);
      }
    }
  },
);
