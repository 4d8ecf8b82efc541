/**
 * Devices join, pair, sign in and leave, and the instructor merges, approves and moves work, in any order. A device without proof never sees or
 * changes another's work or the instructor's notes, and no work is lost or counted twice.
 */
import { expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { deviceClass, NOTE } from '../../../../support/device-class.ts';
import { seedsFrom } from '../../../../support/seeds.ts';
import { accepted, pick } from '../../../../support/term-class.ts';

const NAMES = ['Ana García', 'ana garcia', 'Ben Okafor', '002', 'Guest'];
const ASSIGNMENTS = [1, 2];

interface Device {
  readonly token: string;
  /** The pseudonyms that it was given. */
  readonly own: Set<string>;
  /** The devices that are known to be the same person's, itself included. */
  circle: Set<Device>;
  /** A link, an approval or a code from such a device has vouched for it. */
  isVouchedFor: boolean;
}

/** Knows who has vouched for what, but not how the server arranges its records. */
class Model {
  readonly devices: Device[] = [];
  /** How many questions were answered, by assignment and pseudonym. */
  readonly answered = new Map<string, number>();

  constructor(
    readonly scene: Awaited<ReturnType<typeof deviceClass>>,
    readonly dice: Dice,
  ) {}

  readonly actions = {
    join: async () => {
      const { ok, token } = await this.scene.join(this.dice.pick(NAMES));
      if (ok) await this.#enter(this.#add(token));
    },
    homeworkByName: async () => {
      const token = newToken();
      await this.#work(this.#add(token), { name: this.dice.pick(NAMES), token });
    },
    homework: (device: Device) => this.#work(device, { as: device.token }),
    pair: async (issuer: Device) => {
      this.scene.term.reconnectPhone();
      const { pin } = await this.scene.ask('offerPin', { token: issuer.token });
      if (pin === undefined) return;
      const device = this.dice.pick([true, false]) ? this.#add(newToken()) : this.dice.pick(this.devices);
      if (!(await this.scene.ask('pair', { token: device.token, pin })).ok) return;
      this.#unite([issuer, device]);
      device.isVouchedFor ||= issuer.isVouchedFor;
    },
    link: async (earlier: Device) => {
      this.scene.term.reconnectPhone();
      const record = this.dice.pick(['r1', 'r2']);
      const link = await this.scene.term.linkOf(record);
      const mine = this.dice.pick([true, false]);
      const { typed } = await this.scene.ask('signIn', { link, preview: true });
      const inherited = typed && mine ? await this.#devicesOf(record) : [];
      accepted(await this.scene.ask('signIn', { link, mine, token: earlier.token }));
      const device = this.#add(link, true);
      this.#unite([device, ...inherited]);
      if ((await this.#devicesOf(record)).includes(earlier)) earlier.isVouchedFor = true;
      await this.#enter(device);
    },
    leave: async (device: Device) => {
      if (await this.#enter(device)) await this.scene.term.study(device.token, { type: 'leave', keep: true });
    },
    namesake: ({ token }: Device) => this.scene.ask('namesake', { token }),
    settle: async () => {
      const [flag] = this.dice.shuffled(await this.scene.flags());
      if (flag === undefined) return;
      const [record, column] = flag.split(' ');
      const { entries } = await this.scene.conflictIn(record, column);
      const tries = entries.filter(({ at }) => at !== undefined).map(({ who }) => who);
      await this.scene.settle(record, column, this.dice.pick([undefined, ...tries]));
      expect(await this.scene.flags()).not.toContain(flag);
    },
    moveWork: async () => {
      const [from, other] = this.dice.shuffled(await this.scene.term.records());
      const [device] = this.dice.shuffled(from.devices ?? []);
      if (device === undefined) return;
      const to = this.dice.pick([undefined, other.record]);
      const command = { type: 'move-work', record: from.record, who: device.who, to };
      await this.scene.term.instructor.request('records', { command });
    },
    approve: async () => {
      const [who] = this.dice.shuffled((await this.scene.term.records()).flatMap(({ unapproved = [] }) => unapproved));
      if (who === undefined) return;
      await this.scene.term.records({ type: 'approve', who });
      for (const device of this.#ownerOf(who).circle) device.isVouchedFor = true;
    },
    merge: async () => {
      const [from, into] = this.dice.shuffled(await this.scene.term.records()).map(({ record }) => record);
      await this.scene.term.instructor.request('records', { command: { type: 'merge', from, into } });
    },
    unmerge: async () => {
      const [part] = this.dice.shuffled((await this.scene.term.records()).flatMap(({ merged }) => merged));
      if (part !== undefined) await this.scene.term.records({ type: 'unmerge', record: part.record });
    },
    restart: () => this.scene.term.restart(),
  };

  async check(): Promise<void> {
    const { term } = this.scene;
    const records = await term.records();
    const book = await term.book();
    const pseudonyms = records.flatMap(({ aliases }) => aliases.map(({ who }) => who));
    expect(new Set(pseudonyms).size, 'each pseudonym is in one record').toBe(pseudonyms.length);
    expect(book.rows.map(({ record }) => record)).toEqual(records.map(({ record }) => record));
    for (const { aliases, marks, conflicts } of book.rows) {
      for (const assignment of ASSIGNMENTS) {
        const tries = aliases.map(({ who }) => who).filter((who) => this.answered.has(`${assignment} ${who}`));
        const listed = conflicts?.[`homework_${assignment}`]?.entries.map(({ who }) => who);
        if (tries.length > 0) expect(marks[assignment - 1], 'one of the tries counts').not.toBeNull();
        if (tries.length > 1) expect(listed, 'no second try goes unnoticed').toEqual(expect.arrayContaining(tries));
      }
    }
    for (const [key, count] of this.answered) {
      const [assignment, who] = key.split(' ');
      expect(pseudonyms, 'no work is lost').toContain(who);
      expect((await this.#sheets(Number(assignment))).find(({ person }) => person === who).done).toBe(count);
    }
    for (const device of this.devices) if (!device.isVouchedFor) await this.#checkView(device);
  }

  async #checkView(device: Device): Promise<void> {
    const { phone } = this.scene.term;
    if (!(await this.#enter(device))) return;
    const { gradebook } = accepted(await phone.request('ownTerm', {}));
    expect(JSON.stringify([gradebook, phone.desk])).not.toMatch(new RegExp(`${NOTE}|Lab|proven`));
    const visible = [...device.circle].flatMap(({ own }) => [...own]);
    for (const key of this.answered.keys()) {
      const [assignment, who] = key.split(' ');
      if (visible.includes(who)) continue;
      const evidence = await phone.request('evidence', { scope: { assignment: Number(assignment) }, who });
      expect(evidence.ok, `the answers of ${who}`).toBe(false);
    }
    for (const assignment of ASSIGNMENTS) {
      if (visible.some((who) => this.answered.has(`${assignment} ${who}`))) continue;
      expect(gradebook.rows[0].marks[assignment - 1], 'a mark that it has not earned').toBeNull();
    }
  }

  async #work(device: Device, said: object): Promise<void> {
    const { term, ask } = this.scene;
    const assignment = this.dice.pick(ASSIGNMENTS);
    const counted = async () => accepted(await term.instructor.request('marks', { scope: { assignment } })).counted;
    const before = Object.entries(await counted()).filter(([, who]) => this.answered.has(`${assignment} ${who}`));
    const { ok, token } = await term.begin(assignment, said);
    if (!ok) return;
    const { quiz } = accepted(await ask('worksheet', { assignment, token, command: { type: 'pose' } })).worksheet;
    const who = quiz.current.id.split('-')[2];
    if (this.#ownerOf(who) === undefined) device.own.add(who);
    if (!device.isVouchedFor) expect([...device.circle], `the worksheet of ${who}`).toContain(this.#ownerOf(who));
    const command = pick(quiz, this.dice.pick([true, false]));
    if (command === null) return;
    accepted(await ask('worksheet', { assignment, token, command }));
    this.answered.set(`${assignment} ${who}`, quiz.answered + 1);
    const after = await counted();
    for (const [record] of before.filter(([record, earlier]) => after[record] !== earlier))
      expect(await this.scene.flags(), 'no try replaces another without a flag').toContain(
        `${record} homework_${assignment}`,
      );
  }

  async #enter(device: Device): Promise<boolean> {
    const { phone, code } = this.scene.term;
    const { ok } = await phone.enterClass(code, device.token);
    if (ok && this.#ownerOf(phone.desk.student) === undefined) device.own.add(phone.desk.student);
    return ok;
  }

  #add(token: string, isVouchedFor = false): Device {
    const known = this.devices.find((one) => one.token === token);
    if (known !== undefined) return known;
    const device = { token, own: new Set<string>(), circle: new Set<Device>(), isVouchedFor };
    device.circle.add(device);
    this.devices.push(device);
    return device;
  }

  #unite(devices: readonly Device[]): void {
    const circle = new Set(devices.flatMap((one) => [...one.circle]));
    for (const device of circle) device.circle = circle;
  }

  #ownerOf(who: string): Device | undefined {
    return this.devices.find(({ own }) => own.has(who));
  }

  async #devicesOf(record: string): Promise<Device[]> {
    const { aliases = [] } = (await this.scene.term.records()).find((one) => one.record === record) ?? {};
    return aliases.flatMap(({ who }) => [...(this.#ownerOf(who)?.circle ?? [])]);
  }

  async #sheets(assignment: number) {
    return accepted(await this.scene.term.instructor.request('results', { assignment })).worksheets;
  }
}

test.each(seedsFrom(1, 40))('devices in any order keep to their own work, and lose none: seed %i', async (seed) => {
  const scene = await deviceClass();
  const dice = new Dice(`devices ${seed}`);
  const model = new Model(scene, dice);
  await scene.term.uploads({ type: 'add', title: 'Lab', marks: [{ record: 'r1', mark: 71 }] });
  for (const record of ['r1', 'r2']) await scene.adjust(record, 'homework_1', { note: NOTE });
  await model.actions.join();
  const kinds = ['join', 'homeworkByName', 'homework', 'homework', 'pair', ...Object.keys(model.actions)];
  const story = [];
  try {
    for (let i = 0; i < 30; i += 1) {
      story.push(dice.pick(kinds));
      await model.actions[story.at(-1)](dice.pick(model.devices));
      await model.check();
    }
  } catch (error) {
    throw new Error(`${error.message} after ${story.join(', ')}`, { cause: error });
  }
});
