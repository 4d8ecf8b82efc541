/**
 * What a seat can tell about the other camps. The search tries every state of the camps that a rule-abiding game can
 * reach, and keeps those that fit the seat's letters. A letter only shows what was true when it was written.
 */
import { acceptorsOf, type Seat } from '#shared/engine/game/seats.ts';
import type { YesNoUnknown } from '#shared/learning/questions/candidates.ts';
import type { LetterKind } from '../letters.ts';
import { OFFICER } from '../outline.ts';
import type { TwoPhaseSeatPosition, Statement, WitnessGame, WitnessPair } from './question.ts';

type Camp = Omit<WitnessGame[number], 'seat'>;

/** The first game that fits becomes a witness, so the states that make the point best come first. */
const OFFICER_CAMPS = (['aborted', 'committed', 'working'] as const).map((state) => ({ state, promised: false }));
const GENERAL_CAMPS: readonly Camp[] = [
  { state: 'prepared', promised: true },
  { state: 'aborted', promised: false },
  { state: 'working', promised: false },
  { state: 'committed', promised: true },
  { state: 'aborted', promised: true },
];

export function conclusionOn(
  statement: Statement,
  position: TwoPhaseSeatPosition,
): { readonly verdict: YesNoUnknown; readonly witnesses: WitnessPair | null } {
  const games = gamesThatFit(position);
  const yes = games.find((game) => holds(statement, game));
  const no = games.find((game) => !holds(statement, game));
  if (yes !== undefined && no !== undefined) return { verdict: 'unknown', witnesses: [yes, no] };
  return { verdict: no === undefined ? 'yes' : 'no', witnesses: null };
}

function holds(statement: Statement, game: WitnessGame): boolean {
  if (statement.form === 'all-agreed') return allPromised(game);
  const who = statement.form === 'general-committed' ? statement.general : OFFICER;
  return game.some(({ seat, state }) => seat === who && state === 'committed');
}

const allPromised = (game: WitnessGame): boolean => game.every(({ seat, promised }) => seat === OFFICER || promised);

function gamesThatFit(position: TwoPhaseSeatPosition): readonly WitnessGame[] {
  const seats: readonly Seat[] = [OFFICER, ...acceptorsOf(position.armies)];
  let games: readonly WitnessGame[] = [[]];
  for (const seat of seats) {
    const camps = (seat === OFFICER ? OFFICER_CAMPS : GENERAL_CAMPS).filter((camp) => fits(seat, camp, position));
    games = games.flatMap((game) => camps.map((camp) => [...game, { seat, ...camp }]));
  }
  return games.filter(isReachable);
}

function fits(seat: Seat, camp: Camp, { seat: own, history, notebook }: TwoPhaseSeatPosition): boolean {
  if (seat === own) {
    const hasPromised = history.some((entry) => entry.type === 'sent' && entry.kind === 'yes');
    return camp.state === notebook && camp.promised === hasPromised;
  }
  return history.every((entry) => entry.type !== 'received' || entry.from !== seat || hasSent(camp, entry.kind));
}

/** Whether a camp that is now in this state can have sent such a letter. */
function hasSent({ state, promised }: Camp, kind: LetterKind): boolean {
  if (kind === 'commit') return state === 'committed';
  if (kind === 'abort' || kind === 'no') return state === 'aborted';
  return kind === 'prepare' || promised;
}

/** Commit starts with the officer, after every promise. Abort starts with a seat that has made no promise. */
function isReachable(game: WitnessGame): boolean {
  const anyIs = (wanted: Camp['state']): boolean => game.some(({ state }) => state === wanted);
  if (anyIs('committed')) return game[0]?.state === 'committed' && allPromised(game) && !anyIs('aborted');
  return !anyIs('aborted') || game.some(({ state, promised }) => state === 'aborted' && !promised);
}
