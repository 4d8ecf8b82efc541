/**
 * npm run --silent bench -- campaign [CAMPAIGNS]
 *
 * Six impatient friends play Paxos's old campaign (shared/compat/campaign) on the real host in simulated time. Prints
 * tables, then one line of JSON. It stays because a release offered it.
 */
import { outline } from '../shared/protocols/paxos/outline.ts';
import type { RoomSettings } from '../shared/engine/room/settings.ts';
import { gather, pass, type Habits } from './support/friend.ts';
import { SimulatedHost } from './support/simulated-host.ts';
import { oldCampaignSettings } from './support/old-campaign.ts';
import { ladderSettings } from '../shared/compat/rounds/ladder.ts';

const CAMPAIGNS = Number(process.argv[2] ?? 50);
const FRIENDS = 6;
const USUAL: Habits = { pace: [4000, 12_000], catches: 'majority' };

interface Night {
  readonly id: string;
  readonly hasRed: boolean;
  readonly won: boolean;
  readonly seconds: number;
  /** Of the players in the three armies. */
  readonly moves: readonly number[];
  readonly waits: readonly number[];
}

interface Trial {
  readonly settings: RoomSettings;
  readonly habits?: Partial<Habits>;
  /** A friend takes the red army's seat in the lobby, so that every night has a commander. */
  readonly red?: boolean;
}

async function playFive(seed: string, { settings, habits, red = false }: Trial): Promise<readonly Night[]> {
  const world = new SimulatedHost(seed);
  const room = await world.host.rooms.open(settings);
  const friends = await gather(world, room, FRIENDS, { ...USUAL, ...habits });
  if (red) friends.at(-1)?.arrange({ type: 'command' });
  const nights: Night[] = [];
  for (const id of outline.nights) {
    if (nights.length > 0 && settings.campaign)
      for (const friend of friends) friend.arrange({ type: 'ready', on: true });
    else friends[0]?.arrange({ type: 'start' });
    await pass(world, friends, 60, () => room.state.phase === 'playing');
    const seconds = await pass(world, friends, 900, () => room.state.phase === 'over');
    const { game } = room;
    const judged = game && (await world.host.verdicts.of(game));
    if (!judged || world.errors.length > 0) throw new Error(`${seed}, ${id}: ${JSON.stringify(world.errors)}`);
    const players = friends.filter(({ play }) => play !== null);
    nights.push({
      id,
      hasRed: room.state.red !== null,
      won: game.protocol.stars(judged.verdict).agreed,
      seconds,
      moves: players.map(({ moves }) => moves),
      waits: players.map(({ longestWait }) => longestWait / 1000),
    });
  }
  await world.host.stop();
  return nights;
}

async function play(name: string, trial: Trial, campaigns = CAMPAIGNS): Promise<readonly Night[]> {
  const nights: Night[] = [];
  for (let number = 1; number <= campaigns; number += 1) nights.push(...(await playFive(`${name} ${number}`, trial)));
  return nights;
}

function median(numbers: readonly number[]): number {
  const sorted = numbers.toSorted((a, b) => a - b);
  return ((sorted[(sorted.length - 1) >> 1] ?? NaN) + (sorted[sorted.length >> 1] ?? NaN)) / 2;
}

const rounded = (number: number, digits = 0): number => Number(number.toFixed(digits));
const shareOf = (nights: readonly Night[], won: boolean): number =>
  rounded(nights.filter((night) => night.won === won).length / nights.length, 2);

function figuresOf(nights: readonly Night[]): Record<string, number> {
  const red = nights.filter(({ hasRed }) => hasRed);
  const calm = nights.filter(({ hasRed }) => !hasRed);
  return {
    ...(calm.length > 0 && { agreed: shareOf(calm, true) }),
    nightSeconds: rounded(median(nights.map(({ seconds }) => seconds))),
    workRatio: rounded(median(nights.map(({ moves }) => Math.max(...moves) / Math.min(...moves))), 2),
    idleSeconds: rounded(median(nights.flatMap(({ waits }) => waits))),
    ...(red.length > 0 && { redWins: shareOf(red, false) }),
  };
}

const byNight = (nights: readonly Night[]): object =>
  Object.fromEntries(outline.nights.map((id) => [id, figuresOf(nights.filter((night) => night.id === id))]));

if (!Number.isInteger(CAMPAIGNS) || CAMPAIGNS < 1) {
  console.error('The number of campaigns must be a whole number from 1: npm run --silent bench -- campaign 50');
  process.exit(2);
}

const settings = oldCampaignSettings();
const nights = await play('campaign', { settings });
console.table(byNight(nights));

/** The comparisons play fewer campaigns. In those about the red army, it plays on all five nights. */
const fewer = Math.ceil(CAMPAIGNS / 5);
const against = async (catches: Habits['catches']): Promise<Record<string, number>> =>
  figuresOf(await play(catches, { settings, red: true, habits: { catches } }, fewer));
const others = {
  missions: figuresOf(await play('missions', { settings: ladderSettings(1) }, fewer)),
  slowPlayers: figuresOf(await play('slow', { settings, habits: { pace: [8000, 20_000] } }, fewer)),
  majorityRed: await against('majority'),
  acceptanceRed: await against('acceptance'),
  randomRed: await against('random'),
  firstLettersRed: await against('first'),
};
console.table(others);
const redWinsRandom = others.randomRed['redWins'];
console.log(JSON.stringify({ campaigns: CAMPAIGNS, ...figuresOf(nights), redWinsRandom, ...others }));
