/** Seeded battles on the real host, among simulated people of whom none, one, several or all are mistaken. */
import { Dice } from '#shared/engine/game/dice.ts';
import { isAcceptor, seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { TRICKS } from '#shared/engine/room/battle-set.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import {
  BAD_HABITS,
  BattleTable,
  MISCONCEPTIONS,
  type Company,
  type PlayedBattle,
} from '../../../tools/bench/support/battle-table.ts';
import { Commander, TACTICS } from '../../../tools/bench/support/commander.ts';

/** How many of the people may be mistaken. */
const MISTAKEN = { nobody: [0], one: [1], several: [2, 3], everybody: [Infinity] } as const;
export type Mistaken = keyof typeof MISTAKEN;

/** Bots take the seats that the people leave empty. */
function companyOf(seed: string, who: Mistaken, more: Partial<RoomSettings>): Company {
  const dice = new Dice(`${seed} company`);
  const settings = {
    armies: 3,
    acceptRule: dice.pick(['textbook', 'seed']),
    tent: dice.pick(['separate', 'shared']),
    ...more,
  } as const;
  const all = dice.shuffled(seatsOf(settings.armies));
  const count = Math.min(dice.pick(MISTAKEN[who]), all.length);
  const seats = all.slice(0, Math.max(count, more.versus ? 3 : 1, dice.below(all.length + 1)));
  const flawOf = (seat: Seat) => {
    const role = isAcceptor(seat) ? 'general' : 'officer';
    return dice.pick([...MISCONCEPTIONS[role], ...BAD_HABITS[role]]);
  };
  return {
    seed,
    seats,
    settings,
    mistaken: Object.fromEntries(seats.slice(0, count).map((seat) => [seat, flawOf(seat)])),
  };
}

/** A set, with a battle for each of the red army's tricks. One battle in twelve is stopped early. */
export async function playSet(seed: number, who: Mistaken, armies = 3): Promise<readonly PlayedBattle[]> {
  const company = companyOf(`${who} ${armies} ${seed}`, who, { armies, drawn: true });
  const table = await BattleTable.open({ ...company, sets: true });
  const dice = new Dice(`${company.seed} stops`);
  const battles = [];
  while (battles.length < TRICKS.length) {
    await table.start();
    if (dice.below(12) === 0) {
      await table.wait(20 + dice.below(60));
      table.friends[0]?.act({ type: 'end' });
      await table.world.settle();
    }
    battles.push(await table.finish());
  }
  await table.world.host.stop();
  return battles;
}

/** A match, in which each friend commands the red army once. */
export async function playMatch(seed: number, who: Mistaken): Promise<readonly PlayedBattle[]> {
  const company = companyOf(`match ${who} ${seed}`, who, { versus: true });
  let commander: Commander | undefined;
  const table = await BattleTable.open({ ...company, command: (event, friend) => commander?.see(event, friend) });
  const turns = [];
  while (turns.length < company.seats.length) {
    commander = new Commander(table.world.dice.pick(TACTICS), 3, table.world);
    turns.push(await table.playVersus());
  }
  await table.world.host.stop();
  return turns;
}
