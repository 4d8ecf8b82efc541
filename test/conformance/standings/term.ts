/** A class of a few students on the server's real handlers. It notes what the model can't read from the log's evidence. */
import { newToken } from '#server/system/random-ids.ts';
import { isTeachable } from '#shared/class/base/protocol.ts';
import type { Dice } from '#shared/engine/game/dice.ts';
import { classStream } from '#shared/host/base/stream-names.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { optionFor, type Habit } from '#shared/simulation/habits.ts';
import { PIN } from '../../support/by-name.ts';
import { accepted, entry } from '../../support/term-class.ts';
import { ClassServer } from '../whose-work/class-server.ts';
import type { History, Homework, Observed, Sitting } from './model.ts';

export const TEACHABLE = PROTOCOLS.filter(isTeachable);
const LISTED = ['Ana', 'Ben', 'Cy', 'Dev'];
/** Annie isn't on the roster. She may turn out to be Ana. */
const NAMES = [...LISTED, 'Annie'];
const HABITS: readonly Habit[] = ['correct', 'correct', 'slips', 'guesser', 'accepting', 'says-yes', 'keeps-own'];
/** It is longer than an activity's minimum time, and than the wait after a wrong answer. */
export const A_WHILE = 50_000;

export interface Device {
  readonly name: string;
  readonly token: string;
}

export class Term {
  readonly server: ClassServer;
  readonly dice: Dice;
  /** Null stands for the whole class. */
  readonly sections: readonly (string | null)[];
  names = NAMES;
  devices: Device[] = [];
  readonly sittings: Sitting[] = [];
  readonly homework: Homework[] = [];
  readonly keys = new Map<string, string[]>();
  readonly #habits = new Map<string, Habit>();

  constructor(server: ClassServer, dice: Dice) {
    this.server = server;
    this.dice = dice;
    this.sections = this.chance(50) ? ['Mon', 'Thu'] : [null];
  }

  static async open(dice: Dice): Promise<Term> {
    const term = new Term(await ClassServer.open(), dice);
    const students = LISTED.map((name) => ({ ...entry(name), section: term.sectionOf(name) ?? undefined }));
    await term.server.request('roster', { students, only: false });
    return term;
  }

  chance(percent: number): boolean {
    return this.dice.below(100) < percent;
  }

  sectionOf(name: string): string | null {
    return this.sections[NAMES.indexOf(name) % this.sections.length];
  }

  /** A student now and then learns, or picks up a misconception. */
  habitOf(name: string): Habit {
    if (!this.#habits.has(name) || this.chance(20)) this.#habits.set(name, this.dice.pick(HABITS));
    return this.#habits.get(name);
  }

  /** One device for each of some students, who may sign in on a new one. */
  async someDevices(isLikely: (name: string) => boolean): Promise<Device[]> {
    const names = this.names.filter((name) => this.chance(isLikely(name) ? 80 : 10));
    return Array.fromAsync(names, (name) => {
      const known = this.devices.filter((one) => one.name === name);
      return known.length === 0 || this.chance(12) ? this.#newDevice(name, known.length > 0) : this.dice.pick(known);
    });
  }

  async #newDevice(name: string, hasJoined: boolean): Promise<Device> {
    const device = { name, token: newToken() };
    const request = { code: this.server.code, ...device, [hasJoined ? 'pin' : 'newPin']: PIN };
    accepted(await this.server.connect().ask('attend', request));
    this.devices.push(device);
    return device;
  }

  async enter({ token }: Device, sitIn = false) {
    const line = this.server.connect();
    const request = { code: this.server.code, token, ...(sitIn && { sitIn }) };
    const { class: view } = accepted(await line.ask('enterClass', request));
    return { line, view };
  }

  async dashboard() {
    return (await this.server.request('enterClass', this.server.credential)).class;
  }

  optionOf(habit: Habit, question): string {
    return optionFor(TEACHABLE, habit, question, this.dice);
  }

  async history(): Promise<History> {
    const stored = await this.server.store.read(classStream(this.server.code));
    const events = stored.flatMap(({ lines }) => lines).map((line) => JSON.parse(line));
    const all: Observed[] = events
      .filter(({ type }) => type === 'observed')
      .flatMap(({ scope, who, evidence }) => evidence.map((one) => ({ ...one, scope, who })))
      .filter(({ source }) => source.option !== null);
    const itemOf = ({ scope, who, source: { session, decision, seed, index, discussion } }: Observed): string =>
      JSON.stringify([scope, who, session, decision, seed, index, discussion]);
    const evidence = [...Map.groupBy(all, itemOf).values()].map(([first]) => first);
    return { evidence, sittings: this.sittings, homework: this.homework, keys: this.keys };
  }
}
