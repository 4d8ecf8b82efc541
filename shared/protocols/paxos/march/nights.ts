/** Generates the five nights of a march. `bench -- march` measures the effect of these parameters. */
import { Dice } from '#shared/engine/game/dice.ts';
import { CALM_VALLEY, type NetworkSettings } from '#shared/engine/game/network.ts';
import { acceptorsOf, proposersOf, type Seat } from '#shared/engine/game/seats.ts';
import { newSeed, MIN_PLAYERS_FOR_RED } from '#shared/engine/room/campaign.ts';
import type { DealtNight, NightSetup } from '#shared/engine/room/hosting.ts';
import { fortNumbers, ANNOUNCE_GRACE_MS, PATIENCE_FACTOR, RAID_MS, type NightPlot } from './header.ts';
import { outline, type NightId, type Settings } from './outline.ts';
import { MAX_FORTS } from '../forts.ts';

export const TIMES = ['04:00', '05:00', '06:00', '07:00', '08:00', '09:00', '10:00'];

/** The turncoat learns their role before anybody has had time to move. */
export const TURNCOAT_TOLD_AT_MS = 500;
/** The first night is longer, because new players have to read as they go. */
const FIRST_NIGHT_MS = 300_000;

const NIGHTS = {
  road: { goals: [4, 8], length: 180_000 },
  storm: { goals: [5, 9], length: 180_000 },
  raids: { goals: [6, 10], length: 130_000 },
  turncoat: { goals: [4, 8], length: 150_000 },
} as const;

const STORM: Partial<NetworkSettings> = { capture: 0.02, copy: 0.1, hiding: [6000, 14_000] };
const FLOODS = { rounds: 8, length: 20_000 };

/** Generates one night. `secret` draws what players must not be able to work out from the road's seed, such as the turncoat. */
export function dealNight(table: NightSetup, secret: Dice): DealtNight & NightPlot {
  const { armies, previous } = table;
  const night = table.id as NightId;
  const settings = table.settings as Settings;
  const continued = night === 'first' ? undefined : (previous as Partial<NightPlot> | null)?.road;
  const { clock = outline.settings.clock.fallback, road = continued ?? newSeed(secret) } = settings;
  const { length, ...size } =
    night === 'first'
      ? ({ forts: armies + 1, goals: [armies, armies + 1], length: FIRST_NIGHT_MS } as const)
      : { forts: MAX_FORTS, ...NIGHTS[night] };
  const march = { night, clock, ...size, edition: 2 } as const;
  // A game with bots starts before its player has had a chance to choose the pace.
  const isTimed = clock !== 'none' && (night !== 'first' || table.people.length > 1);
  const dice = new Dice(`${road} ${night}`);
  return {
    road,
    march,
    wishes: fortNumbers(march).map(() => {
      const times = dice.shuffled(TIMES);
      return Object.fromEntries(proposersOf(armies).map((officer, i) => [officer, times[i] as string]));
    }),
    raids: night === 'raids' ? raidsOn(armies, dice, PATIENCE_FACTOR[clock]) : [],
    floods: night === 'storm' ? floodsOn(armies, dice) : [],
    turncoat: night === 'turncoat' ? { seat: secret.pick(suspects(table)), at: TURNCOAT_TOLD_AT_MS } : null,
    valley: { ...CALM_VALLEY, ownCampAtOnce: false, walk: [1000, 2000], ...(night === 'storm' && STORM) },
    pace: [3000, 6000],
    dawn: ANNOUNCE_GRACE_MS,
    ...(isTimed && { night: length * PATIENCE_FACTOR[clock] }),
  };
}

/** Each officer is raided once, while they are likely to hold the promises of a long letter. */
function raidsOn(armies: number, dice: Dice, leeway: number): NightPlot['raids'] {
  return dice.shuffled(proposersOf(armies)).map((seat, i) => {
    const at =
      (35_000 + Math.round((i * 18_000) / armies) + dice.below(4000)) * Math.min(leeway, PATIENCE_FACTOR.relaxed);
    return { seat, at, until: at + RAID_MS };
  });
}

function floodsOn(armies: number, dice: Dice): NightPlot['floods'] {
  const { rounds, length } = FLOODS;
  const generals = dice.shuffled(acceptorsOf(armies));
  const seats = Array.from({ length: rounds }, () => generals).flat();
  return seats.map((seat, i) => ({ seat, at: 10_000 + i * length, until: 10_000 + (i + 1) * length }));
}

/** The candidates for turncoat. A small group plays together against a bot, because one person among bots would be obvious. */
function suspects({ armies, people }: NightSetup): readonly Seat[] {
  const officers = proposersOf(armies);
  const isLarge = people.length >= MIN_PLAYERS_FOR_RED;
  const fit = officers.filter((officer) => people.includes(officer) === isLarge);
  return fit.length > (isLarge ? 1 : 0) ? fit : officers;
}
