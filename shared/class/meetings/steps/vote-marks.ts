/** What a vote adds to the marks: participation however it ends, and evidence once its answer is revealed. */
import type { Discussion } from '../discussion/discussion.ts';
import { workIn, type Evidence } from '../../evidence/evidence.ts';
import type { Student } from '../../base/people.ts';
import { currentDiscussion, isWatchingFilm, wasRevealed } from '../discussion/open-discussion.ts';
import { closeActivity, offerActivity, type OpenActivity } from '../participation/counting.ts';
import { isOnlyPlay } from '../agenda/step-traits.ts';
import type { MeetingsState, MeetingsEvent } from '../types.ts';

export function voteActivityOf(state: MeetingsState): OpenActivity | null {
  const vote = currentDiscussion(state);
  const { since } = state.plan;
  if (vote === null || isOnlyPlay(state.plan.steps)) return null;
  const isOpen = !wasRevealed(vote) && !isWatchingFilm(state, vote) && since !== null;
  return { activity: `vote ${vote.number}`, since: isOpen ? Math.max(since, vote.since ?? 0) : null };
}

/** The participation events for leaving a vote unrevealed. Under the legacy rule, only a revealed vote counts. */
export function leaveVote(state: MeetingsState, now: number): readonly MeetingsEvent[] {
  const vote = currentDiscussion(state);
  if (vote === null || vote.stage === 'revealed' || state.term.counted?.[state.meeting] === undefined) return [];
  return participation(state, vote, now);
}

/** The events for revealing a vote's answer. Evidence is stored only at this point, because students can read their own. */
export function revealVote(state: MeetingsState, vote: Discussion, now: number): readonly MeetingsEvent[] {
  const { number, meeting, question, origin, first, seen } = vote;
  const scope = { meeting };
  const observed = [...first].flatMap(([who, option]): MeetingsEvent[] => {
    // These students faced this position in their game, and that move is already their evidence.
    if (origin?.similar === false && origin.students.includes(who)) return [];
    const misconception = question.explanation.misconceptions[option];
    const evidence: Evidence = {
      concept: question.concept,
      right: option === question.key,
      helped: false,
      ...(misconception === undefined ? {} : { misconception }),
      ...(isOnlyPlay(state.plan.steps) && { practice: true }),
      source: { kind: 'vote', discussion: number, option },
    };
    return [{ type: 'observed', scope, who, evidence: [evidence] }];
  });
  // Votes cast after the answer has been shown are no evidence of understanding.
  return [...participation(state, vote, now), ...(seen === true ? [] : observed)];
}

function participation(state: MeetingsState, vote: Discussion, now: number): readonly MeetingsEvent[] {
  if (isOnlyPlay(state.plan.steps)) return [];
  const { number, meeting, first, second, seen } = vote;
  const event = { type: 'participated', scope: { meeting }, activity: `vote ${number}` } as const;
  const work = workIn(state.portfolio, event.scope);
  const voters = [...new Set([...first.keys(), ...second.keys()])];
  const who = voters.filter((one) => work.get(one)?.activities[event.activity] !== true);
  const voted = who.length === 0 ? [] : [{ ...event, who, done: true }];
  // Returning to a question must not count against those who came later.
  if (seen === true || (state.term.counted?.[meeting]?.[event.activity] === true && isVoteInMarks(state, vote)))
    return voted;
  const turnout = { who: expectedVoters(state), anybodyTookPart: voters.length > 0 };
  return [
    ...closeActivity(state, voteActivityOf(state), now, turnout, offerActivity(state, event.activity, turnout.who)),
    ...voted,
  ];
}

export function isVoteInMarks({ portfolio }: MeetingsState, { meeting, number }: Discussion): boolean {
  return [...workIn(portfolio, { meeting }).values()].some(({ activities }) => `vote ${number}` in activities);
}

export function expectedVoters({ students }: MeetingsState): readonly Student[] {
  const seated = [...students].flatMap(([student, { place }]) => (place === null ? [] : [student]));
  return seated.length > 0 ? seated : [...students.keys()];
}
