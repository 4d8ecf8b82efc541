/** How the red army's battles end: it exploits a mistake, or it gives up and lets one round finish. */
import { armiesOf, armyOf, proposerOf, type Acceptor, type Proposer } from '#shared/engine/game/seats.ts';
import { isRequest, type Letter } from '../letters.ts';
import type { Situation, RedArmyIntent } from './field.ts';
import { contradictsProposal, type Round } from './rounds.ts';

/** A plan that exploits a mistake. Null unless two different times can win, which never happens after correct play. */
export function exploitMistake(field: Situation): RedArmyIntent | null {
  return partArmies(field) ?? chooseTwice(field);
}

/** Finds two armies that can be convinced of different times, and keeps the other time from each. */
function partArmies(field: Situation): RedArmyIntent | null {
  const { survey, state } = field;
  const beliefs = armiesOf(state.header.armies).flatMap((army) => {
    const stance = field.stanceOf(army);
    const provable = field.isActive(proposerOf(army)) ? survey.provable(army) : [];
    return (typeof stance === 'string' ? [stance] : provable).map((value) => ({ army, value }));
  });
  const pair = findPair(beliefs, (a, b) => a.army !== b.army && a.value !== b.value);
  if (pair === null) return null;
  const rest = letRoundFinish(field);
  // The other armies follow the time that was chosen first, so that the misled army is the one to march alone.
  const rightful = pair.find(({ value }) => value === state.referee.chosen[0]?.value)?.value;
  return {
    cue: rest.cue,
    holdsBack(letter) {
      const army = armyOf(letter.to);
      const wanted = pair.find((one) => one.army === army)?.value ?? field.stanceOf(army) ?? rightful;
      if (wanted === undefined || isRequest(letter)) return rest.holdsBack(letter);
      const news = letter.kind === 'announce' ? [letter.value] : survey.provable(army, [letter]);
      return news.some((value) => value !== wanted);
    },
  };
}

/** Finds two proposals of different times that can both be chosen, and lets their letters through, the lower one first. */
function chooseTwice(field: Situation): RedArmyIntent | null {
  const { survey } = field;
  const proposals = survey.rounds.filter((round) => round.value !== null && survey.canBeChosen(round));
  const pair = findPair(proposals, (a, b) => a.value !== b.value);
  if (pair === null) return null;
  const isNews = (letter: Letter): boolean => letter.kind === 'announce' || survey.completesProof(letter);
  const next = pair.find((round) => !survey.isChosen(round));
  if (next !== undefined) return { holdsBack: (letter) => isNews(letter) || disturbs(field, next, letter) };

  // Both are chosen, but only one officer can prove anything. Another has to run a round, and will learn the later time.
  const others = field.activeOfficers.filter((officer) => survey.provable(armyOf(officer)).length === 0);
  const canLearnEarlier = (army: number): boolean =>
    [field.stanceOf(army), ...survey.provable(army)].includes(pair[0].value);
  if (others.length === 0 || !armiesOf(field.state.header.armies).some(canLearnEarlier)) return null;
  const leader = leaderAmong(field, others);
  return {
    cue: leader === undefined ? field.botFor(others) : undefined,
    holdsBack: (letter) => isNews(letter) || disturbs(field, leader, letter),
  };
}

function findPair<T>(items: readonly T[], differ: (a: T, b: T) => boolean): readonly [T, T] | null {
  for (const a of items) for (const b of items) if (differ(a, b)) return [a, b];
  return null;
}

/** The round of these officers that is nearest to giving its officer a proof. */
function leaderAmong(field: Situation, officers: readonly Proposer[]): Round | undefined {
  const { survey } = field;
  const needsIdle = !survey.isQuorum((general) => !field.isIdle(general));
  const helps = (round: Round, general: Acceptor): boolean =>
    survey.canVote(round, general) &&
    (round.value === null ? survey.canPromise(round, general) : round.accept.has(general)) &&
    (needsIdle || !field.isIdle(general) || survey.hasVoted(round, general));
  const canFinish = (round: Round): boolean => survey.isQuorum((general) => helps(round, general));
  const rounds = survey.rounds.filter(
    (one) => officers.includes(one.officer) && field.canPropose(one) && canFinish(one),
  );
  return rounds.findLast(({ value }) => value !== null) ?? rounds[0];
}

const disturbs = (field: Situation, round: Round | undefined, letter: Letter): boolean =>
  isRequest(letter) && field.survey.roundOf(letter) !== round && field.holdsUntilLate(letter);

/** Protects one round from interference, so that competing officers finish. A bot doesn't get to announce ahead of a person. */
export function letRoundFinish(field: Situation): RedArmyIntent {
  const { survey, state, activeOfficers } = field;
  const isAboutToAnnounce = (officer: Proposer): boolean => {
    const army = armyOf(officer);
    const knows = (state.referee.officers[army - 1]?.knowledge.known.size ?? 0) > 0;
    const isAttentive = !field.isIdle(officer) && !state.memory.unaware.has(officer);
    return knows && !survey.announced.has(army) && !state.referee.orders.has(army) && isAttentive;
  };
  const isNewsComing =
    state.header.ambush.officers.some(isAboutToAnnounce) ||
    survey.underWay.some(({ kind, to }) => kind === 'announce' && field.stanceOf(armyOf(to)) === undefined);
  const found = leaderAmong(field, activeOfficers);
  const leader = isNewsComing && found?.value === null ? undefined : found;
  const needsBot =
    !isNewsComing &&
    leader === undefined &&
    !activeOfficers.some((officer) => field.isPerson(officer) || survey.provable(armyOf(officer)).length > 0);
  const { trick, few } = state.header.ambush;
  const isReplacing = (general: Acceptor): boolean =>
    field.isPerson(general) && leader?.accept.get(general) === 'under-way' && survey.canVote(leader, general);
  return {
    cue: needsBot ? field.botFor(activeOfficers) : undefined,
    holdsBack(letter) {
      if (isRequest(letter)) return disturbs(field, leader, letter);
      if (letter.kind === 'promise' && contradictsProposal(survey.roundOf(letter), letter)) return true;
      if (!survey.completesProof(letter)) return false;
      if (field.stanceOf(armyOf(letter.to)) !== undefined) return true;
      // In a set, a person who accepted the losing time gets to replace it first.
      if (trick !== undefined && few.some(isReplacing)) return true;
      // An officer who has just proposed expects the proof to come from acceptances, and in a set from those of that round.
      const isUnexpected = letter.kind === 'promise' || (trick !== undefined && survey.roundOf(letter) !== leader);
      if (leader?.officer === letter.to && leader.value !== null && isUnexpected) return true;
      return !field.isPerson(letter.to) && (isNewsComing || (leader !== undefined && leader.officer !== letter.to));
    },
  };
}
