/** The cunning red army's secrets, which are dealt before a battle and kept in its header. */
import type { Dice } from '../../../engine/game/dice.ts';
import { acceptorsOf, proposersOf, quorumOf, type Seat } from '../../../engine/game/seats.ts';
import type { BattleTable } from '../../../engine/room/hosting.ts';
import type { Ambush, GameHeader } from '../play/header.ts';
import { SETTINGS, type OwnSettings } from '../settings.ts';

/** How an opening differs from the first one. */
export interface Twists {
  /** The report of the chosen time arrives before the outdated one. */
  readonly rightReportFirst?: true;
  /**
   * The part of the only person among the officers, if not the decoy. Nothing is reported to the winner, whose own time is
   * chosen. A follower finds two other officers' times in the reports.
   */
  readonly lonePart?: 'winner' | 'follower';
  /** The few's reports arrive twice. */
  readonly copiedPromise?: true;
  /** A promise for the decoy's round arrives during that officer's next round. */
  readonly stalePromise?: true;
  /** The decoy's proposal reaches the many only after they have voted for the winner's. */
  readonly lateAfterVote?: true;
  /** The decoy's prepare reaches one of the many after the winner's. */
  readonly latePrepare?: true;
}

export const OPENINGS: Readonly<Record<Ambush['opening'], Twists>> = {
  'later-report': {},
  'earlier-report': { lonePart: 'follower', rightReportFirst: true, lateAfterVote: true },
  'own-time': { lonePart: 'winner', latePrepare: true },
  'copied-promise': { lonePart: 'follower', copiedPromise: true, latePrepare: true, lateAfterVote: true },
  'stale-promise': { stalePromise: true },
};

type Dealt = Pick<GameHeader, 'valley' | 'ambush'> & Partial<Pick<OwnSettings, 'wishes'>>;

/** Null where the red army stands down, because someone else controls the valley or its rules don't suit this many armies. */
export function dealAmbush(table: BattleTable, dice: Dice): Dealt | null {
  const { settings, people, red, isVaried, previous } = table;
  const { armies, valley } = settings;
  if (!settings.cunning || red || valley.script.length > 0 || armies < 3 || armies > 5) return null;
  const [first, ...others] = Object.keys(OPENINGS) as [Ambush['opening'], ...Ambush['opening'][]];
  const last = (previous as GameHeader | null)?.ambush?.opening;
  // The first battle without a coach must feel new, and still have reports to weigh.
  const isFit = (one: Ambush['opening']): boolean =>
    last === first ? OPENINGS[one].lonePart === 'follower' : one !== last;
  const opening = isVaried ? dice.pick(others.filter(isFit)) : first;
  // With other times, nobody can win by remembering the last verdict. Times that the host has set stay.
  const usual = SETTINGS.wishes.default;
  const hasUsualWishes = (settings as typeof settings & OwnSettings).wishes.every((wish, i) => wish === usual[i]);
  const rank = (seat: Seat): number => Number(people.includes(seat));
  const generals = dice.shuffled(acceptorsOf(armies)).sort((a, b) => rank(a) - rank(b));
  const officers = isVaried ? dice.shuffled(proposersOf(armies)) : proposersOf(armies);
  const fewCount = armies - quorumOf(armies);
  return {
    valley: { ...valley, ownCampAtOnce: false },
    ...(isVaried && hasUsualWishes && { wishes: dice.shuffled(usual) }),
    ambush: { opening, few: generals.slice(0, fewCount), many: generals.slice(fewCount), officers },
  };
}
