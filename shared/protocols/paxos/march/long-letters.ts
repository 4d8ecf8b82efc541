/** Summarises a night's long letters: who led at which fort, how many letters that saved, and who was outbid. */
import { quorumOf } from '#shared/engine/game/seats.ts';
import type { Ballot, IndexedGame } from '../account/ballots.ts';
import { outbidRoundsIn } from '../account/stalls.ts';
import { envelopeOf } from './events.ts';
import { isLongLetterPage, type FortMove } from '../play/fort-game.ts';

/** The letters of phase 1 for some forts. Each promise takes two: a prepare and its reply. */
interface Postage {
  readonly forts: number;
  readonly fortByFort: number;
  readonly long: number;
}

export interface LongLetterSummary {
  readonly isUsed: boolean;
  /** Each fort at which a proposal relied on a prepare sent for many forts at once (a long letter). */
  readonly leads: readonly FortMove[];
  /**
   * `long` counts every long letter and answer, even if it was lost or useless. `fortByFort` counts only the promises
   * behind each fort's last lead. If no long letter was sent, both are the least that the whole road would take.
   */
  readonly postage: Postage;
  /** The rounds that a general refused for a rival's number, where either came in a long letter. */
  readonly duels: readonly { readonly loser: FortMove; readonly winner: FortMove }[];
}

const isLong = ({ trails }: Ballot): boolean => trails.some(({ letter }) => isLongLetterPage(letter));

/** Counts the promises to a long letter. It checks the prepare, because a program may answer a long letter page by page. */
const longPromises = ({ trails, promises }: Ballot): number =>
  promises.filter(({ letter: { re } }) => trails.some(({ letter }) => letter.id === re && isLongLetterPage(letter)))
    .length;

/**
 * Each officer's last round that used a long letter's promises: in a proposal, or in an order that their reports proved.
 * A proposal that a higher number overtook before it was chosen doesn't count.
 */
export function longLetterRounds({ tonight, quorum, verdict, index }: IndexedGame): readonly Ballot[] {
  function isUsed({ n, officer, proposal, seq }: Ballot): boolean {
    const higher = tonight.filter((other) => other.n > n);
    if (proposal !== null) return higher.length === 0 || verdict.chosen.some((pair) => pair.n === n);
    return (
      (verdict.knows[officer]?.seq ?? 0) > seq &&
      higher.every((other) => other.officer !== officer) &&
      index.events.some((event) => event.type === 'ordered' && event.by === officer)
    );
  }
  return tonight
    .filter((one) => one.promises.length >= quorum && longPromises(one) > 0 && isUsed(one))
    .filter((one, _, all) => all.findLast(({ officer }) => officer === one.officer) === one);
}

export function summariseLongLetters(games: readonly IndexedGame[], armies: number): LongLetterSummary {
  const letters = games.flatMap(({ trails }) => trails.map(({ letter }) => letter));
  const pages = new Set(
    letters.flatMap((letter) => (letter.kind === 'prepare' && isLongLetterPage(letter) ? [letter.id] : [])),
  );
  if (pages.size === 0) {
    const forts = games.length;
    const each = 2 * quorumOf(armies);
    return { isUsed: false, leads: [], duels: [], postage: { forts, fortByFort: forts * each, long: armies * each } };
  }
  const carried = letters.filter((letter) => pages.has('re' in letter ? letter.re : letter.id));
  const moveOf = ({ officer, seq }: Ballot, i: number): FortMove => ({ fort: i + 1, seat: officer, seq });
  const rounds = games.map(longLetterRounds);
  const leads = rounds.flatMap((ballots, i) => ballots.map((ballot) => moveOf(ballot, i)));
  const duels = games.flatMap((game, i) =>
    outbidRoundsIn(game)
      .filter(({ ballot, rival }) => game.tonight.includes(rival) && (isLong(ballot) || isLong(rival)))
      .map(({ ballot, rival }) => ({ loser: moveOf(ballot, i), winner: moveOf(rival, i) })),
  );
  const led = rounds.flatMap((ballots) => ballots.slice(-1));
  const fortByFort = led.reduce((sum, ballot) => sum + 2 * longPromises(ballot), 0);
  const long = new Set(carried.map(envelopeOf)).size;
  return { isUsed: true, leads, duels, postage: { forts: led.length, fortByFort, long } };
}
