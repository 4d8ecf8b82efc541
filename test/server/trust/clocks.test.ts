/** Random outages, restarts and wrong clocks, against the manual's rule applied to the real time. */
import { expect, test } from 'vitest';
import { Dice } from '#shared/engine/game/dice.ts';
import { ClockedClass, DAY, HOUR, MINUTE, YEAR } from '../../support/clocked-class.ts';
import { seedsFrom } from '../../support/seeds.ts';

const DUE_IN = [30 * MINUTE, 5 * HOUR, 2 * DAY, 6 * DAY, 9 * DAY, 40 * DAY];
const RUNS = [MINUTE, HOUR, 5 * HOUR, DAY, 3 * DAY];
const OUTAGES = [0, 14 * MINUTE, 15 * MINUTE, 3 * HOUR, DAY, 6 * DAY, 20 * DAY];
const ERRORS = [YEAR, -YEAR, 60 * DAY, -60 * DAY];

function givenBack(deadline, from, length) {
  if (length < 15 * MINUTE || deadline <= from) return deadline;
  return Math.max(deadline, Math.min(deadline + length, from + length + 7 * DAY));
}

class RandomTerm {
  /** For each assignment, the deadlines of the class, of the section `Mon` and of Cai. */
  expected = [];
  /** The assignments that Ben has answered, each with whether his page has shown its keys. */
  answered = new Map();

  constructor(term, dice) {
    this.term = term;
    this.dice = dice;
    this.time = term.now;
  }

  pick = (all) => all[this.dice.below(all.length)];

  async run(time) {
    await this.term.run(time);
    this.time += time;
  }

  /** The server stops, crashes or sleeps. Its clock also changes by `error`. */
  async pause(length, error = 0) {
    const { term } = this;
    const how = this.pick(['stop', 'crash', 'sleep']);
    if (how === 'crash') term.store.crash();
    await (how === 'sleep' ? term.jump(length + error) : term.restart(length + error));
    this.time += length;
  }

  giveBack(from, length) {
    for (const deadlines of this.expected)
      for (const [whose, time] of Object.entries(deadlines)) deadlines[whose] = givenBack(time, from, length);
  }

  /** The instructor's own clock is right. */
  async assign() {
    const until = this.time + this.pick(DUE_IN);
    const number = await this.term.assign(until);
    this.expected.push({ class: until });
    if (until <= this.term.now) return;
    await this.term.answer('Ben', number);
    this.answered.set(number, false);
  }

  async extend() {
    const assignment = 1 + this.dice.below(this.expected.length);
    const until = this.time + this.pick(DUE_IN);
    const whose = this.pick(['Mon', 'Cai']);
    if (this.answered.get(assignment)) return;
    if (whose === 'Cai') await this.term.extend(whose, assignment, until);
    else await this.term.teach({ type: 'set-section-deadline', assignment, section: whose, until });
    this.expected[assignment - 1][whose] = until;
  }

  async outage() {
    const length = this.pick(OUTAGES);
    this.giveBack(this.time, length);
    await this.pause(length);
  }

  /** The time for which the server is off meanwhile counts as one outage. */
  async wrongClock() {
    const { term, time: from } = this;
    const error = this.pick(ERRORS);
    const before = structuredClone(this.expected);
    let running = 0;
    await this.pause(this.pick([0, 0, HOUR, 2 * DAY]), error);
    for (let left = this.dice.below(5); left > 0; left -= 1) {
      const action = this.pick(['run', 'pause', 'assign', 'extend', 'look', 'look']);
      if (action === 'run') {
        await this.run(HOUR);
        running += HOUR;
      } else if (action === 'pause') await this.pause(this.pick([0, 2 * HOUR]));
      else if (action === 'look') await this.checkUnderWrongClock(before, from, running);
      else await this[action]();
    }
    expect(await term.server.host.deleteOld()).toEqual([]);
    await this.pause(this.pick([0, 0, HOUR, 2 * DAY]), -error);
    this.giveBack(from, this.time - from - running);
  }

  async checkUnderWrongClock(before, from, running) {
    for (const [number, hadKeys] of this.answered) {
      const seen = await this.term.seenBy('Ben', number);
      const { class: until = Infinity } = before[number - 1] ?? {};
      if (until <= from) expect(seen.open).toBe(false);
      if (until > from + running) expect(seen.open).toBe(true);
      if (Math.max(...Object.values(this.expected[number - 1])) > from + running) expect(seen.keys).toBe(false);
      this.answered.set(number, hadKeys || seen.keys);
    }
  }

  async check() {
    expect(this.term.now).toBe(this.time);
    expect(await this.term.deadlines()).toEqual(this.expected);
    for (const [number, hadKeys] of this.answered) {
      const deadlines = this.expected[number - 1];
      const keys = Math.max(...Object.values(deadlines)) <= this.time;
      expect(await this.term.seenBy('Ben', number)).toEqual({ open: this.time < deadlines.class, keys });
      expect(keys || !hadKeys).toBe(true);
      this.answered.set(number, keys);
    }
  }
}

test.each(seedsFrom(1, 200))('deadlines follow the real time, whatever the clock shows (seed %i)', async (seed) => {
  const random = new RandomTerm(await ClockedClass.open(), new Dice(`clocks ${seed}`));
  const { term } = random;
  await random.assign();
  for (let step = 0; step < 20; step += 1) {
    const action = random.pick(['assign', 'extend', 'run', 'run', 'outage', 'outage', 'wrongClock', 'check']);
    await term.write('room/USED', {});
    await random[action](random.pick(RUNS));
    expect(await term.server.host.deleteOld()).toEqual([]);
  }
  await random.check();
});
