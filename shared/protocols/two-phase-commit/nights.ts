/** The nights of the campaign: a calm game, a raid on the officer, a lost decision, and then a storm. */
import { isDelivered } from '../../engine/game/message-log.ts';
import { CALM_VALLEY, type NetworkSettings } from '../../engine/game/network.ts';
import type { Seat } from '../../engine/game/seats.ts';
import { nightOf } from '../../engine/room/campaign.ts';
import type { DealtNight, HostedGame, NightSetup } from '../../engine/room/hosting.ts';
import { defaultSettings, type RoomSettings } from '../../engine/room/settings.ts';
import type { Settings } from './header.ts';
import { isDecision } from './letters.ts';
import type { GameState } from './moves.ts';
import { OFFICER, outline } from './outline.ts';
import { seatsInDoubt, seatIn } from './referee.ts';

interface Rung extends Pick<RoomSettings, 'level'> {
  /** Otherwise readiness is dealt at random. */
  readonly allReady: boolean;
  /** The officer is raided once every general has voted. */
  readonly raid: boolean;
  readonly faults: Partial<NetworkSettings>;
}

const STORM: Rung = {
  level: 'coached',
  allReady: false,
  raid: true,
  faults: { capture: 0.12, delay: 0.15, copy: 0.2 },
};

const LADDER: readonly Rung[] = [
  { level: 'guided', allReady: true, raid: false, faults: {} },
  { level: 'guided', allReady: true, raid: true, faults: {} },
  {
    level: 'coached',
    allReady: false,
    raid: false,
    faults: {
      copy: 0.3,
      script: ['commit', 'abort'].map((kind) => ({ match: { kind, to: 'A2', nth: 1 }, do: 'capture' })),
    },
  },
];

const rungOf = (number: number): Rung => LADDER[number - 1] ?? STORM;

function nightSettings(number: number, armies: number): RoomSettings & Settings {
  const { level, allReady, faults } = rungOf(number);
  return {
    ...defaultSettings(outline),
    ...(allReady && { ready: Array.from({ length: armies }, () => true) }),
    armies,
    level,
    valley: { ...CALM_VALLEY, walk: [2000, 4000], hiding: [15_000, 35_000], ...faults },
    pace: [5000, 9000],
    night: 240_000,
    dawn: 25_000,
    mission: number,
  };
}

/** The red army's captures in a night. Too few to keep a decision from everyone, because a general in doubt can ask the others. */
const CATCHES = 5;

/** The nights go faster for a person who plays alone. */
export function dealNight({ id, armies, people, red }: NightSetup): DealtNight & Settings {
  const number = outline.nights.findIndex((night) => night === id) + 1;
  const { valley, pace, ready } = nightSettings(number, armies);
  const isAlone = people.length <= 1 && !red;
  const walk = red ? ([3500, 5000] as const) : isAlone ? ([800, 1600] as const) : valley.walk;
  return {
    ...(ready && { ready }),
    valley: { ...valley, walk, ...(isAlone && { hiding: [4000, 10_000] }) },
    pace: isAlone ? [800, 1600] : pace,
    night: red ? 180_000 : 240_000,
    ...(red && { catches: CATCHES }),
  };
}

export function nightHooks(state: GameState): Pick<HostedGame, 'isMoveDue' | 'takeRaid'> {
  const { header, referee } = state;
  const { mission: nightNumber, campaign } = header;
  let isRaidPlanned =
    nightNumber !== undefined && rungOf(campaign ? nightOf(outline, nightNumber).number : nightNumber).raid;
  return {
    isMoveDue: (seat) => isMoveDue(state, seat),
    takeRaid() {
      if (!isRaidPlanned || seatsInDoubt(referee).length === 0 || !haveAllVoted(state)) return null;
      isRaidPlanned = false;
      return OFFICER;
    },
  };
}

function haveAllVoted({ referee }: GameState): boolean {
  return [...referee.seats.values()].every(
    ({ seat, duty }) => seat === OFFICER || duty.promised || duty.decision !== null,
  );
}

/** A seat that may rightly wait has no move due, and neither has one whose letters are still under way. */
function isMoveDue(state: GameState, seat: Seat): boolean {
  const { messages } = state.referee;
  const { duty, held } = seatIn(state.referee, seat);
  const letters = [...messages.letters.values()];
  const isQuiet = state.messengers.size === 0;
  const hasTold = letters.some(({ from, kind }) => from === OFFICER && isDecision(kind));
  if (messages.down.has(seat)) return false;
  if (seat === OFFICER)
    return letters.length === 0 || (duty.decision === null ? isQuiet && haveAllVoted(state) : !hasTold);
  if (duty.decision !== null) return false;
  if (duty.promised) return held.decisions.size > 0 || (isQuiet && hasTold);
  return letters.some(({ id, to }) => to === seat && isDelivered(messages, id) && !messages.burnt.has(id));
}
