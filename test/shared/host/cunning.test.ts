import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  featsOf,
  gameIn,
  isParted,
  lettersIn,
  longestSilence,
  secondsOf,
} from '../../../tools/bench/support/battle-figures.ts';
import { BattleTable, MISCONCEPTIONS, playBattle } from '../../../tools/bench/support/battle-table.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { evolve, newGame, newRedactor } from '#shared/engine/game/evolve.ts';
import { acceptorsOf, isAcceptor, seatsOf } from '#shared/engine/game/seats.ts';
import { battleSettings } from '#shared/engine/room/battle.ts';
import { Situation } from '#shared/protocols/paxos/cunning/field.ts';
import { LetterSurvey } from '#shared/protocols/paxos/cunning/rounds.ts';
import { hosted } from '#shared/protocols/paxos/hosted.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { nextNumber } from '#shared/protocols/paxos/play/bots/officer-bot.ts';
import { seedsFrom } from '../../support/seeds.ts';

const { valley } = battleSettings(hosted.outline);
const beliefsOf = (seat) => MISCONCEPTIONS[isAcceptor(seat) ? 'general' : 'officer'];
const heldIn = (table) => [...table.room.game.state.messengers.values()].filter(({ due }) => due === null);

function deedsOf(battle, seat) {
  const game = gameIn(battle);
  const [refuses, reports, adopts] = ['refused', 'reported', 'adopted'].map((one) => featsOf(game, seat).includes(one));
  return {
    refuses,
    reports,
    adopts,
    proposes: game.ballots.some(({ officer, proposal }) => officer === seat && proposal),
  };
}

/** Ends this many battles at once, with roles swapped in between, and starts another. */
async function afterBattles(count, company) {
  const table = await BattleTable.open(company);
  await table.start();
  for (let i = 0; i < count; i += 1) await skip(table, true);
  return table;
}

async function skip(table, swap) {
  table.friends[0].act({ type: 'end' });
  await table.world.settle();
  await table.start(swap);
}

async function withOpening(opening, company) {
  const table = await afterBattles(2, company);
  while (table.room.game.header.ambush.opening !== opening) await skip(table, false);
  return table.finish();
}

function deliveredTo(battle, seat) {
  const letters = lettersIn(battle);
  const all = battle.events.flatMap(({ type, letter }) => (type === 'delivered' ? [letters.get(letter)] : []));
  return all.filter(({ to }) => to === seat);
}

describe('a first battle against the automatic red army', () => {
  it.each(['P1', 'P3', 'A2', 'P2 A1', 'P1 P2 A1 A3'])(
    'makes generals reject and report, and officers choose between reports, with people at %s',
    async (names) => {
      const seats = names.split(' ');
      const battle = await playBattle({ seed: names, seats });
      for (const seat of seats)
        expect(deedsOf(battle, seat)).toMatchObject(
          isAcceptor(seat) ? { refuses: true, reports: true } : { proposes: true },
        );
      for (const seat of seats.filter((one) => !isAcceptor(one)))
        expect(new Set(deliveredTo(battle, seat).flatMap(({ accepted }) => accepted?.value ?? [])).size).toBe(2);
      expect(judgeRecord(battle)).toMatchObject({ violations: [], battle: { outcome: 'victory', earned: true } });
      expect(battle.events.filter(({ type }) => type === 'captured')).toEqual([]);
    },
  );

  it.each(seatsOf(3))('is short and has no long waits for one person as %s', async (seat) => {
    const battle = await playBattle({ seed: seat, seats: [seat] });
    expect(secondsOf(battle)).toBeLessThan(130);
    expect(longestSilence(battle, seat)).toBeLessThan(15);
  });

  const mistakes = [['P1'], ['A1'], ['P2', 'P1', 'A1', 'A3'], ['A3', 'P1', 'P2', 'A1']].flatMap((seats) =>
    beliefsOf(seats[0]).flatMap((belief) => [3, 5].map((armies) => [belief, seats, armies])),
  );
  it.each(mistakes)(
    'splits the armies after the mistake %s among %j, with %i armies',
    async (belief, seats, armies) => {
      // Keeping one's own time is harmless for whichever rival wins, so both officers share the misconception.
      const culprits = isAcceptor(seats[0]) ? [seats[0]] : seats.filter((seat) => !isAcceptor(seat));
      const mistaken = Object.fromEntries(culprits.map((seat) => [seat, belief]));
      const battle = await playBattle({ seed: belief, seats, mistaken, settings: { armies } });
      expect(isParted(battle)).toBe(true);
      expect(culprits).toContain(judgeRecord(battle).blame[0].by);
    },
  );

  it('makes an army attack alone if its officer announces a time without proof', async () => {
    const table = await afterBattles(0, { seed: 'rash', seats: ['P1'] });
    const [officer] = table.friends;
    while (officer.play.proposer.accepts.size === 0) await table.wait(1);
    officer.idle = true;
    officer.act({ type: 'announce', to: seatsOf(3).slice(1), value: '06:00' });
    officer.act({ type: 'order', value: '06:00' });
    const { armies } = judgeRecord(await table.finish()).battle;
    expect(armies.map(({ value }) => value)).toEqual(['06:00', '07:00', '07:00']);
  });

  it('withholds from generals the prepares of rounds that officers have already abandoned', async () => {
    const battle = await playBattle({ seed: 'eager', seats: seatsOf(3), patience: 12_000 });
    const told = deliveredTo(battle, 'A1').map(({ kind }) => kind);
    const sent = [...lettersIn(battle).values()].filter(({ to, kind }) => to === 'A1' && kind === 'prepare');
    expect(sent.length).toBeGreaterThan(told.filter((kind) => kind === 'prepare').length);
    expect(told.slice(told.indexOf('announce'))).not.toContain('prepare');
  });

  it('does not starve an officer who asks again every few seconds', async () => {
    const battle = await playBattle({ seed: 'impatient', seats: ['P1'], patience: 7000, slowness: 0.1 });
    expect(secondsOf(battle)).toBeLessThan(70);
    expect(deedsOf(battle, 'P1').adopts).toBe(true);
  });

  it('sends a general a proposal that adopts the time which they reported', async () => {
    const proposals = deliveredTo(await playBattle({ seed: 'heeded', seats: ['A1'] }), 'A1').filter(
      ({ kind }) => kind === 'accept',
    );
    expect(proposals.map(({ n, value }) => `${n} ${value}`)).toEqual(['1 06:00', '2 07:00', '4 07:00']);
  });

  it.each(['A1', 'A2', 'A3'])('lets an officer hear the chosen time from the person at %s', async (general) => {
    const letters = deliveredTo(await playBattle({ seed: general, seats: ['P1', general] }), 'P1');
    expect(letters.find(({ accepted }) => accepted && accepted.value !== '06:00').from).toBe(general);
  });

  it.each(['P2 P3 A3', 'P1 P2 A1', 'P1 P3 A2', 'P1 P2 P3 A1'])(
    'ends within 170 s, without holding a bot’s report for a person’s that would prove the choice, with %s',
    async (names) => {
      for (const seed of ['a', 'b', 'c'])
        expect(secondsOf(await playBattle({ seed, seats: names.split(' ') })), seed).toBeLessThan(170);
    },
  );

  it.each(['a', 'b', 'c'])('lets both friends propose even if a general errs early, seed %s', async (seed) => {
    const battle = await playBattle({ seed, seats: ['P1', 'P2', 'A1', 'A3'], mistaken: { A3: 'accepts-all' } });
    expect(['P1', 'P2'].map((seat) => deedsOf(battle, seat).proposes)).toEqual([true, true]);
  });

  it('keeps letters coming to an officer who announces a guess and then asks again', async () => {
    const table = await afterBattles(0, { seed: 'second thoughts', seats: ['P1'] });
    const [officer] = table.friends;
    while (officer.play.proposer.accepts.size === 0) await table.wait(1);
    officer.idle = true;
    await table.wait(12);
    officer.act({ type: 'announce', to: seatsOf(3).slice(1), value: '06:00' });
    await table.wait(8);
    const before = officer.play.received.size;
    officer.act({ type: 'prepare', to: ['A1', 'A2', 'A3'], n: 40 });
    await table.wait(10);
    expect(officer.play.received.size).toBeGreaterThan(before);
    officer.idle = false;
    expect(isParted(await table.finish())).toBe(false);
  });

  it('waits for a person who plays alone and reads slowly', async () => {
    const battle = await playBattle({ seed: 'slow', seats: ['A1'], slowness: 7, mistaken: { A1: 'reports-nothing' } });
    expect(isParted(battle)).toBe(true);
  });

  it('is not finished by bots while everyone is away', async () => {
    const table = await afterBattles(0, { seed: 'outage', seats: ['P1', 'A2'] });
    while (table.room.game.state.referee.chosen.length === 0) await table.wait(1);
    for (const friend of table.friends) friend.leave();
    await table.wait(400);
    expect(table.room.state.phase).toBe('playing');
    expect(heldIn(table)).toEqual([]);
  });

  it('leaves a messenger that the host holds where it is', async () => {
    const table = await afterBattles(0, { seed: 'host', seats: ['A1'] });
    const { game } = table.room;
    while (game.state.messengers.size === 0) await table.wait(0.25);
    const [{ letter, copy }] = game.state.messengers.values();
    game.act({ type: 'hold', letter, copy }, { role: 'host' }, null);
    await table.finish();
    expect(heldIn(table)).toMatchObject([{ letter }]);
  });
});

describe('an officer who follows the game’s suggested moves', () => {
  it('finds out the time after missing the announcement, although their idle general was told', async () => {
    const table = await afterBattles(0, { seed: 'missed', seats: ['P1', 'P2', 'A2'] });
    const [first, officer, general] = table.friends;
    const announcement = () => first.play.sent.find(({ kind, to }) => kind === 'announce' && to === 'P2');
    officer.idle = true;
    while (announcement() === undefined) await table.wait(0.25);
    table.room.game.act({ type: 'capture', letter: announcement().id, copy: 1 }, { role: 'host' }, null);
    officer.idle = false;
    general.idle = true;
    await table.wait(120);
    expect(table.room.state.phase).toBe('over');
  });

  it.each([true, false])(
    'ends up waiting long enough for slow generals, and wins (automatic red army: %s)',
    async (cunning) => {
      const seats = ['P1', 'P2', 'A1', 'A2', 'A3'];
      const battle = await playBattle({ seed: 's', seats, settings: { cunning }, dawdling: 70_000, resends: false });
      expect(judgeRecord(battle).battle.outcome).toBe('victory');
    },
  );

  it('gets answers after overlooking a proof and asking again', async () => {
    const table = await afterBattles(3, { seed: 'overlooked', seats: ['A1', 'P2'], sets: true });
    const [officer] = table.friends;
    while (officer.play.knowledge.known.size === 0) await table.wait(0.25);
    officer.idle = true;
    await table.wait(25);
    askAgain(officer);
    await table.wait(10);
    const { promises, highest } = officer.play.proposer;
    expect(promises.get(highest)?.size).toBeGreaterThanOrEqual(2);
  });

  it('can resend many times, and a slow general still receives the letter only once', async () => {
    const table = await afterBattles(0, { seed: 'buried', seats: ['P1', 'A1', 'A2'], patience: 600_000 });
    const [officer, ...generals] = table.friends;
    for (const general of generals) general.idle = true;
    await table.wait(150);
    expect(officer.play.sent.filter(({ to }) => to === 'A1').length).toBeGreaterThan(3);
    for (const { play } of generals)
      expect([...play.received.values()].filter(({ letter }) => letter.from === 'P1')).toHaveLength(1);
  });
});

const officersAt = ({ friends }) => friends.filter(({ play }) => !isAcceptor(play.seat));
const askAgain = (officer) =>
  officer.act({ type: 'prepare', to: acceptorsOf(officer.play.header.armies), n: nextNumber(officer.play) });

/** These officers ask again every five seconds and never propose, until they hear the time. */
async function duel(table, officers, seconds) {
  for (let second = 0; second < seconds && table.room.state.phase !== 'over'; second += 1) {
    officers.forEach((officer, i) => {
      officer.idle = officer.play.knowledge.told.size === 0;
      if (officer.idle && (second + 2 * i) % 5 === 0) askAgain(officer);
    });
    await table.wait(1);
  }
}

describe('a duel of officers who keep outbidding each other', () => {
  it.each([
    ['P1 P2 P3 A1 A2 A3', 3, 900],
    ['P3 P1 P2 A1 A2 A3', 3, 240],
    ['P2 P1 A3', 3, 400],
    ['P5 P1 P2 P3 P4 A1 A2 A3 A4 A5', 5, 240],
  ])(
    'among %s ends once the first officer completes a round, with %i armies after %i s of duelling',
    async (names, armies, seconds) => {
      const table = await afterBattles(0, { seed: names, seats: names.split(' '), settings: { armies } });
      const [patient, ...others] = officersAt(table);
      await duel(table, [patient, ...others], seconds);
      expect(table.room.state.phase).toBe('playing');
      patient.idle = false;
      await duel(table, others, 120);
      expect(table.room.state.phase).toBe('over');
      expect(judgeRecord(await table.finish())).toMatchObject({ violations: [], battle: { outcome: 'victory' } });
    },
  );

  it.each([0, 1, 2, 3])(
    'ends once one officer completes a round, after %i earlier battles of a four-battle set',
    async (earlier) => {
      const table = await afterBattles(earlier, { seed: 'set duel', seats: seatsOf(3), sets: true });
      await table.wait(20 * earlier);
      const [patient, ...others] = officersAt(table);
      await duel(table, [patient, ...others], 150);
      patient.idle = false;
      await duel(table, others, 150);
      expect(table.room.state.sets.battles[earlier]).toMatchObject({ winner: 'blue' });
    },
  );

  it('does not starve a patient officer while the red army holds letters back for slow players', async () => {
    const table = await afterBattles(0, { seed: 'slow duel', seats: ['P1', 'P2', 'P3'], slowness: 3 });
    const [patient, ...others] = officersAt(table);
    while (table.room.game.state.memory.thinking.length === 0) await table.wait(1);
    await duel(table, [patient, ...others], 100);
    patient.idle = false;
    await duel(table, others, 240);
    expect(table.room.state.phase).toBe('over');
  });

  it('ends once an officer who was idle joins in, is refused, and then completes a round', async () => {
    const table = await afterBattles(0, { seed: 'latecomer', seats: seatsOf(3) });
    const [late, ...others] = officersAt(table);
    late.idle = true;
    await duel(table, others, 240);
    late.idle = false;
    await duel(table, others, 120);
    expect(table.room.state.phase).toBe('over');
  });

  it('leaves the red army few rounds and open letters to track, and its state is the same after a restart', async () => {
    const table = await afterBattles(0, { seed: 'long duel', seats: seatsOf(3) });
    await duel(table, officersAt(table), 400);
    const before = table.room.game.state;
    expect(before.referee.messages.letters.size).toBeGreaterThan(700);
    expect(new LetterSurvey(before).rounds.length).toBeLessThan(20);
    expect(new LetterSurvey(before).open.length).toBeLessThanOrEqual(3);

    await table.world.restart();
    const { state } = (await table.world.host.rooms.find(table.room.code)).game;
    expect([state.memory, hosted.nextHappening(state)]).toEqual([before.memory, hosted.nextHappening(before)]);
  });
});

describe('the red army’s analysis of the game', () => {
  /** Lists the survey and the state behind each look at the clock, which every agenda takes. */
  function watchPlans() {
    const hasCome = Reflect.get(Situation.prototype, 'hasCome');
    const looks = [];
    const spy = vi.spyOn(Situation.prototype, 'hasCome').mockImplementation(function (moment) {
      looks.push({ survey: this.survey, seq: this.state.seq });
      return hasCome.call(this, moment);
    });
    onTestFinished(() => spy.mockRestore());
    return looks;
  }

  it('runs no more than twice for each state on average: for its own move, and to cue a bot', async () => {
    const looks = watchPlans();
    await playBattle({ seed: 'once', seats: ['P1', 'A2'] });
    const surveys = new Set(looks.map(({ survey }) => survey));
    const states = new Set(looks.map(({ seq }) => seq));
    expect(surveys.size / states.size).toBeLessThanOrEqual(2);
  });

  it('does not run again while a person thinks, although the bots and the host keep polling', async () => {
    const table = await afterBattles(0, { seed: 'thinking', seats: ['P1'] });
    while (heldIn(table).length === 0) await table.wait(1);
    table.friends[0].idle = true;
    await table.wait(20);
    const looks = watchPlans();
    await table.wait(20);
    table.room.game.untilArrival();
    expect(looks.length).toBe(0);
  });

  it('stops for good in a flood of letters, and holds no new letters, but keeps those it held before', async () => {
    const table = await afterBattles(0, { seed: 'flood', seats: ['P1', 'P2', 'A1', 'A2', 'A3'] });
    const officers = officersAt(table);
    await duel(table, officers, 60);
    for (let i = 0; i < 120; i += 1) {
      askAgain(officers[0]);
      await table.wait(0.25);
    }
    const looks = watchPlans();
    const stale = heldIn(table);
    await duel(table, officers, 30);
    expect([looks.length, table.room.game.state.memory.held.size, heldIn(table)]).toEqual([0, 0, stale]);
    expect(stale).not.toEqual([]);
  });
});

describe('the automatic red army is switched off', () => {
  const script = [{ match: { kind: 'prepare', nth: 1 }, do: 'capture' }];
  it.each([{ armies: 2 }, { armies: 6 }, { story: 'crossing' }, { valley: { ...valley, script } }])(
    'with the settings %j',
    async (settings) => {
      const { room, friends } = await afterBattles(0, { seed: 'down', seats: ['P1'], settings });
      expect(room.game.header).not.toHaveProperty('ambush');
      expect(friends[0].play.header).not.toHaveProperty('cunning');
    },
  );

  it('when a person commands the red army', async () => {
    const table = await BattleTable.open({ seed: 'red', seats: ['P1', 'A1'] });
    table.friends[1].arrange({ type: 'command' });
    await table.start();
    expect(table.room.game.header).not.toHaveProperty('ambush');
  });
});

describe('later battles', () => {
  const coached = { seed: 'later', seats: ['P1', 'A2'], settings: { level: 'coached' } };
  const toldIn = ({ friends }) =>
    friends.map(({ play: { header } }) => [header.level, header.uncoached, header.varied]);

  it('vary, and turn coaching off, once people have played both roles', async () => {
    const table = await afterBattles(1, coached);
    expect(toldIn(table)).toEqual(Array(2).fill(['coached', undefined, undefined]));
    await skip(table, true);
    expect(toldIn(table)).toEqual(Array(2).fill(['exam', true, true]));
  });

  it.each([{ level: 'guided' }, { level: 'coached', keepLevel: true }])(
    'keep the help level that the host chose: %j',
    async (settings) => {
      const table = await afterBattles(2, { ...coached, settings });
      expect(toldIn(table)[0]).toEqual([settings.level, undefined, true]);
    },
  );

  it('keep coaching on for a latecomer, while it is off for the others', async () => {
    const table = await BattleTable.open(coached);
    table.friends[1].arrange({ type: 'stand' });
    await table.start();
    await skip(table, true);
    table.friends[1].arrange({ type: 'sit', seat: 'A2' });
    await skip(table, true);
    expect(toldIn(table).map(([level]) => level)).toEqual(['exam', 'coached']);
  });

  it.each(['P1', 'P2', 'P3'])(
    'use new preferred times, and give officer %s three different times to choose from',
    async (seat) => {
      const battle = await (await afterBattles(2, { seed: seat, seats: [seat] })).finish();
      const reported = deliveredTo(battle, seat).flatMap(({ accepted }) => accepted?.value ?? []);
      expect(new Set([...reported, battle.header.wishes[seat]]).size).toBe(3);
      expect(Object.values(battle.header.wishes)).not.toEqual(['06:00', '07:00', '08:00']);
    },
  );

  it('never use the same scenario twice in a row', async () => {
    const table = await afterBattles(2, coached);
    const openings = [];
    for (let i = 0; i < 16; i += 1) {
      openings.push(table.room.game.header.ambush.opening);
      await skip(table, true);
    }
    expect(new Set(openings).size).toBe(4);
    expect(openings.filter((one, i) => one === openings[i - 1])).toEqual([]);
  });

  /** The promises that reached an officer between their last prepare and their last proposal. */
  async function lastPromises(opening, seat) {
    const battle = await withOpening(opening, { seed: opening, seats: [seat] });
    const lastSent = (kind) => battle.events.findLast(({ letter }) => letter?.from === seat && letter.kind === kind);
    const prepare = lastSent('prepare');
    const accept = lastSent('accept');
    const events = battle.events.filter(
      ({ type, seq }) => type !== 'delivered' || (seq > prepare.seq && seq < accept.seq),
    );
    expect(longestSilence(battle, seat)).toBeLessThan(15);
    const promises = deliveredTo({ events }, seat).filter(({ kind }) => kind === 'promise');
    return { promises, proposal: accept.letter, battle };
  }

  describe.each(['P1', 'P2', 'P3'])('have scenarios in which officer %s', (seat) => {
    it('receives the report that must be adopted first, and a different one after it', async () => {
      const { promises, proposal } = await lastPromises('earlier-report', seat);
      expect(promises.map(({ accepted }) => accepted.value === proposal.value)).toEqual([true, false]);
    });

    it('receives no report of an earlier vote, so that their own time wins', async () => {
      const { promises, battle } = await lastPromises('own-time', seat);
      expect(promises.map(({ accepted }) => accepted)).toEqual([null, null]);
      expect(deliveredTo(battle, seat).filter(({ accepted }) => accepted)).toEqual([]);
      expect(judgeRecord(battle).battle.value).toBe(battle.header.wishes[seat]);
    });

    it('splits the armies by proposing their own time without a majority of promises', async () => {
      expect(
        isParted(
          await withOpening('own-time', {
            seed: seat,
            seats: [seat],
            slowness: 0.3,
            mistaken: { [seat]: 'one-promise' },
          }),
        ),
      ).toBe(true);
    });

    it('receives the same promise twice', async () => {
      const { promises } = await lastPromises('copied-promise', seat);
      expect(promises.map(({ id }) => id === promises[0].id)).toEqual([true, true, false]);
    });

    it('receives a stale promise from an earlier round', async () => {
      const { promises, proposal } = await lastPromises('stale-promise', seat);
      expect(promises.map(({ n }) => n === proposal.n)).toEqual([true, false, true]);
    });
  });

  it.each(['earlier-report', 'own-time', 'copied-promise', 'stale-promise'])(
    'let two human officers both propose, and one of their times wins, in the scenario %s',
    async (opening) => {
      const battle = await withOpening(opening, { seed: opening, seats: ['P1', 'P2', 'A1', 'A3'] });
      expect([battle.header.wishes.P1, battle.header.wishes.P2]).toContain(judgeRecord(battle).battle.value);
      for (const seat of ['P1', 'P2']) expect(deedsOf(battle, seat).proposes).toBe(true);
    },
  );

  it('give a general a different sequence of letters to answer in each scenario', async () => {
    const answers = [];
    for (const opening of ['earlier-report', 'own-time', 'copied-promise', 'stale-promise']) {
      const battle = await withOpening(opening, { seed: opening, seats: ['A1'] });
      const letters = lettersIn(battle);
      const own = [...letters.values()].filter(({ from }) => from === 'A1');
      answers.push(own.map(({ re, kind }) => `${letters.get(re).kind} ${kind}`).join());
      expect(deedsOf(battle, 'A1'), opening).toMatchObject({ refuses: true, reports: true });
      expect(longestSilence(battle, 'A1'), opening).toBeLessThan(15);
    }
    expect(new Set(answers).size).toBe(4);
    expect(answers[1]).toContain('prepare reject');
  });
});

describe.each(seedsFrom(1, 300))('any correct battle, seed %i', (seed) => {
  it.each([false, true])(
    'ends in agreement with no letter held, and is the same after a restart (in a four-battle set: %s)',
    async (sets) => {
      const dice = new Dice(`any ${seed}`);
      const armies = dice.pick([3, 3, 4, 5]);
      const seats = dice.shuffled(seatsOf(armies)).slice(0, 1 + dice.below(2 * armies));
      const faults = dice.pick([{}, {}, {}, { walk: [0, 0] }, { capture: 0.15 }, { delay: 0.15, copy: 0.4 }]);
      const settings = {
        armies,
        valley: { ...valley, ...faults },
        tent: dice.pick(['separate', 'separate', 'shared']),
      };
      const habits = {
        slowness: dice.pick([0.1, 1, 1, 2]),
        skips: dice.pick([0, 2, 18]),
        patience: dice.pick([undefined, 20_000, 60_000]),
      };
      const earlier = sets ? seed % 4 : dice.pick([0, 2]);
      const table = await afterBattles(earlier, { seed: `any ${seed}`, seats, settings, sets, ...habits });
      await table.wait(dice.below(sets ? 60 : 15));

      const { world } = table;
      const before = table.room.game.state;
      await world.restart();
      table.room = await world.host.rooms.find(table.room.code);
      expect(table.room.game.state.memory).toEqual(before.memory);
      expect(hosted.nextHappening(table.room.game.state)).toEqual(hosted.nextHappening(before));
      for (const friend of table.friends) friend.enter(table.room);

      await table.wait(dice.below(60));
      const [, second, ...others] = table.friends;
      if (second !== undefined && dice.below(4) === 0) second.idle = true;
      for (const friend of others) if (dice.below(4) === 0) friend.leave();
      // If chance takes the announcement to an idle player's bot, only that player can give their army's order.
      if (second?.idle && faults.capture) {
        await table.wait(300);
        second.idle = false;
      }
      const battle = await table.finish();
      expect(judgeRecord(battle)).toMatchObject({ violations: [], battle: { outcome: 'victory', earned: true } });
      expect(isParted(battle)).toBe(false);
      expect(heldIn(table)).toEqual([]);
      await world.host.stop();
    },
  );
});

it.each(seedsFrom(1, 40))(
  'the automatic red army releases every held letter if everyone stops playing, seed %i',
  async (seed) => {
    const dice = new Dice(`stop ${seed}`);
    const seats = dice.shuffled(seatsOf(3)).slice(0, 1 + dice.below(6));
    const table = await afterBattles(seed % 5, { seed: `stop ${seed}`, seats, sets: seed % 5 > 0 });
    while (heldIn(table).length === 0) await table.wait(1);
    await table.wait(dice.below(30));
    for (const friend of table.friends) friend.idle = true;
    await table.wait(420);
    expect(heldIn(table)).toEqual([]);
  },
);

it.each([
  [3, 0],
  [4, 0],
  [5, 0],
  [3, 1],
  [3, 2],
  [3, 3],
])(
  'what a seat is sent reveals nothing of the red army’s plan, with %i armies after %i battles',
  async (armies, earlier) => {
    const company = { seed: 'bytes', seats: ['P1', 'A2'], settings: { armies }, sets: earlier > 0 };
    const battle = await (await afterBattles(earlier, company)).finish();
    const bytesOf = ({ header, events }, seat) => {
      const state = newGame(hosted, header);
      const redact = newRedactor(hosted, state.referee);
      const seen = events.flatMap((event) => {
        const part = redact(event, { role: 'player', seat });
        evolve(hosted, state, event);
        return part ?? [];
      });
      return JSON.stringify([hosted.playerHeader(header, seat), seen]);
    };
    const { ambush } = battle.header;
    const header = {
      ...battle.header,
      ambush: { ...ambush, few: ambush.many, many: ambush.few, officers: [], hero: 'P9' },
    };
    for (const seat of seatsOf(armies)) {
      const isUnseen = (event) =>
        ['diverted', 'captured', 'crashed', 'recovered'].includes(event.type) && event.seat !== seat;
      const events = battle.events.filter((event) => !isUnseen(event)).map((event, i) => ({ ...event, seq: i + 1 }));
      expect(events.length).toBeLessThan(battle.events.length);
      expect(bytesOf({ header, events }, seat)).toBe(bytesOf(battle, seat));
    }
  },
);
