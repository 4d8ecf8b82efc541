/**
 * Keeps people who are generals from waiting long. A request that can change no plan is kept back while its general has
 * other things to do, and arrives when they have gone without a letter.
 */
import { acceptorsOf, type Proposer } from '#shared/engine/game/seats.ts';
import { isRequest, type Letter, type Request } from '../letters.ts';
import { numberAbove } from '../own-numbers.ts';
import type { Situation } from './field.ts';

/** How much sooner a bot is cued than a spare letter is due, since it has to think and its messenger has to walk. */
const BOT_LEAD = 3000;

/** Whether the letter is a request to a person who can only refuse or repeat themselves, and nobody awaits the reply. */
export function isSpare(field: Situation, letter: Letter): letter is Request {
  const { survey, state } = field;
  const round = survey.roundOf(letter);
  if (!isRequest(letter) || round === undefined || !field.mayStarve(letter.to)) return false;
  if (survey.isRepeat(letter)) return true;
  if (letter.n >= survey.promisedBy(letter.to)) return false;
  // The first late proposal is one of the moments that a battle is played for.
  if (letter.kind === 'accept') return !field.isCurrent(round) && survey.refusers.has(letter.to);
  if (round.value !== null || !field.isCurrent(round)) return true;
  const isRefusedAnyway =
    (state.known.get(round.officer) ?? 0) > round.n ||
    acceptorsOf(state.header.armies).some((general) => !field.isPerson(general));
  return !field.isPerson(round.officer) && isRefusedAnyway;
}

/** A bot whose next prepare would come too late for every general, if one of them has no spare letter left to wait for. */
export function botForSpareLetter(field: Situation): Proposer | undefined {
  const { survey, state, activeOfficers } = field;
  const generals = acceptorsOf(state.header.armies);
  const isNeeded = generals.some(
    (general) =>
      field.isStarved(general, BOT_LEAD) && !survey.underWay.some((one) => one.to === general && isSpare(field, one)),
  );
  const isLate = (bot: Proposer): boolean => {
    const n = numberAbove(bot, state.header, state.known.get(bot) ?? 0);
    return generals.every((general) => survey.promisedBy(general) > n);
  };
  return isNeeded ? activeOfficers.find((officer) => !field.isPerson(officer) && isLate(officer)) : undefined;
}
