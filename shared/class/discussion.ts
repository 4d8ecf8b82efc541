/** A discussion by peer instruction: students vote alone, talk to a neighbour, vote again, and then see the answer. */
import type { RuleId } from '../game/verdict.ts';
import type { Seat } from '../game/seats.ts';
import type { ClassQuestion } from './class-question.ts';
import type { ClassCommand } from './commands.ts';
import { done, refuse, type ClassDecision } from './decision.ts';
import type { ClassEvent, Student } from './events.ts';
import type { Evidence } from './evidence.ts';
import type { Film, Shot } from './film.ts';
import { withEntry } from './persistent-map.ts';
import { stepId } from './plan.ts';
import { momentId } from './shortlist.ts';
import type { ClassState } from './state.ts';

export const STAGES = ['first-vote', 'talk', 'second-vote', 'revealed'] as const;
export type DiscussionStage = (typeof STAGES)[number];

/** The moment of a game that a question is about. */
export interface Origin {
  readonly session: string;
  /** The last event before the move, and its game time. */
  readonly seq: number;
  readonly at: number;
  readonly seat: Seat;
  /** `alone`: the army attacked alone. `staged`: a bot broke the rule, or the lesson asked a student to. */
  readonly what: 'broken' | 'stopped' | 'alone' | 'staged' | 'correct';
  readonly rule: RuleId | null;
  /** The students whose move it was. */
  readonly students: readonly Student[];
  /** The real position makes no fair question, so the question is a generated one on the same concept. */
  readonly similar: boolean;
}

export interface Subject {
  readonly question: ClassQuestion;
  /** Null if the class has no game to discuss, or the instructor wrote the question. */
  readonly origin: Origin | null;
}

export type Votes = ReadonlyMap<Student, string>;

export interface Discussion extends Subject {
  /** Counted from 1 over all meetings. */
  readonly number: number;
  readonly meeting: number;
  /** The id of its step. */
  readonly step: string;
  readonly stage: DiscussionStage;
  readonly first: Votes;
  readonly second: Votes;
  /** Missing without a game, and for a question that an older client opened. */
  readonly film?: Film;
  /** The index of the film's picture on the projector. The film is no stage, because older pages know only four. */
  readonly shot?: number | null;
  /** The instructor went back to the shortlist, or chose another question from it. */
  readonly aside?: boolean;
  /** The answer was revealed without a second vote. */
  readonly skipped?: boolean;
  /** The answer was revealed, and the instructor then went back. */
  readonly seen?: true;
}

export interface FilmView extends Pick<Origin, 'session' | 'seq' | 'seat'> {
  readonly shots: readonly Shot[];
  /** Null while the projector shows the question. */
  readonly shot: number | null;
}

/** A new question, or the number of one that was set aside. */
export type Opening = (Subject & { readonly film?: Film }) | { readonly resume: number };

export type DiscussionCommand =
  /** Opens the next question, unless another one than `after` is open already. 0 stands for none. */
  | { readonly type: 'discuss'; readonly after: number }
  /** Does nothing unless `stage` is one ahead or one back, so a double press moves once. `skip` reveals after the first vote. */
  | {
      readonly type: 'advance-discussion';
      readonly discussion: number;
      readonly stage: DiscussionStage;
      readonly skip?: true;
    }
  /** Sets question `after` aside, or none for 0, and highlights an entry of the shortlist. Null stands for the default, and no `moment` for that question. */
  | { readonly type: 'show-shortlist'; readonly after: number; readonly moment?: string | null }
  /** Opens the shortlist's highlighted entry, unless a question is open. */
  | { readonly type: 'open-moment' }
  /** Shows a picture of the film. Null shows the question. */
  | { readonly type: 'show-shot'; readonly discussion: number; readonly shot: number | null };

/** Replaces the student's earlier vote in the same round. */
export interface Vote {
  readonly type: 'vote';
  readonly discussion: number;
  readonly option: string;
}

export type DiscussionEvent =
  | (Subject & { readonly type: 'discussion-opened'; readonly film?: Film })
  | { readonly type: 'discussion-resumed'; readonly discussion: number }
  | { readonly type: 'shortlist-shown'; readonly moment: string | null }
  /** The instructor's question has a new key or explanation, and keeps its votes. */
  | { readonly type: 'vote-corrected'; readonly question: ClassQuestion }
  | { readonly type: 'shot-shown'; readonly shot: number | null }
  | { readonly type: 'discussion-advanced'; readonly stage: DiscussionStage }
  | { readonly type: 'discussion-voted'; readonly student: Student; readonly option: string };

export const isDiscussStep = ({ plan }: ClassState): boolean => plan.steps[plan.at]?.kind === 'discuss';
const isVotingStep = (state: ClassState): boolean =>
  isDiscussStep(state) || state.plan.steps[state.plan.at]?.kind === 'vote';

export function discussionsOfMeeting({ discussions, meeting }: ClassState): readonly Discussion[] {
  return discussions.filter((discussion) => discussion.meeting === meeting);
}

/** Forgets the current meeting's questions, which are the last ones. */
export function withoutDiscussions(state: ClassState): ClassState {
  return { ...state, discussions: state.discussions.filter(({ meeting }) => meeting !== state.meeting) };
}

/** The questions that have been opened at the current step. They are there again, with their votes, when the class returns. */
export function discussionsOfStep(state: ClassState): readonly Discussion[] {
  const id = stepId(state.plan);
  return isVotingStep(state) ? discussionsOfMeeting(state).filter(({ step }) => step === id) : [];
}

/** A discussion lasts until the next one opens, the instructor returns to the shortlist, or the class leaves the step. */
export function currentDiscussion(state: ClassState): Discussion | null {
  return discussionsOfStep(state).findLast(({ aside }) => aside !== true) ?? null;
}

/** Whether the answer of the open question is hidden. At the shortlist, that of any question which may be taken up again. */
export function isAnswerSecret(state: ClassState): boolean {
  const current = currentDiscussion(state);
  return (current === null ? discussionsOfStep(state) : [current]).some(({ stage }) => stage !== 'revealed');
}

export function stageBefore({ stage, skipped }: Discussion): DiscussionStage | null {
  return stage === 'revealed' && skipped === true ? 'first-vote' : (STAGES[STAGES.indexOf(stage) - 1] ?? null);
}

export function filmView({ played }: ClassState, { film, origin, stage, shot = null }: Discussion): FilmView | null {
  const shots = stage === 'first-vote' ? film?.before : stage === 'revealed' ? film?.after : undefined;
  if (shots === undefined || origin === null) return null;
  const { session, seq, seat } = origin;
  return played.findLast((game) => game.session === session)?.gone === false
    ? { session, seq, seat, shots, shot }
    : null;
}

export function stageAfter(stage: DiscussionStage): DiscussionStage | null {
  return STAGES[STAGES.indexOf(stage) + 1] ?? null;
}

/** Whether the command opens a question, so that the host has to find a subject first. */
export function wantsSubject(state: ClassState, command: ClassCommand): boolean {
  const { steps, at } = state.plan;
  if (command.type === 'step') return at === command.from && steps[command.to]?.kind === 'discuss';
  const open = isDiscussStep(state) ? (currentDiscussion(state)?.number ?? 0) : null;
  return command.type === 'open-moment' ? open === 0 : command.type === 'discuss' && open === command.after;
}

export function opening(subject: Opening | undefined): readonly ClassEvent[] {
  if (subject === undefined) return [];
  return [
    'resume' in subject
      ? { type: 'discussion-resumed', discussion: subject.resume }
      : { type: 'discussion-opened', ...subject },
  ];
}

export function decideDiscussion(state: ClassState, command: DiscussionCommand, subject?: Opening): ClassDecision {
  if (!(command.type === 'advance-discussion' ? isVotingStep : isDiscussStep)(state)) return refuse('no-discussion');
  const discussion = currentDiscussion(state);
  switch (command.type) {
    case 'discuss':
    case 'open-moment':
      return done(...(wantsSubject(state, command) ? opening(subject) : []));
    case 'show-shortlist': {
      const { after, moment = discussion && momentId(discussion) } = command;
      const isShown = discussion === null && highlightedMoment(state) === moment;
      return isShown || (discussion?.number ?? 0) !== after ? done() : done({ type: 'shortlist-shown', moment });
    }
    case 'show-shot': {
      const { shot } = command;
      const film = discussion?.number === command.discussion ? filmView(state, discussion) : null;
      const isNew = film !== null && film.shot !== shot && (shot === null || shot in film.shots);
      return isNew ? done({ type: 'shot-shown', shot }) : done();
    }
    case 'advance-discussion': {
      if (discussion?.number !== command.discussion) return done();
      const { stage, skip } = command;
      const ahead = skip === true && discussion.stage === 'first-vote' ? 'revealed' : stageAfter(discussion.stage);
      if (stage !== ahead && stage !== stageBefore(discussion)) return done();
      return done({ type: 'discussion-advanced', stage }, ...(stage === 'revealed' ? marksFor(state, discussion) : []));
    }
  }
}

export function highlightedMoment({ highlight, meeting, plan }: ClassState): string | null {
  return highlight?.meeting === meeting && highlight.step === stepId(plan) ? highlight.moment : null;
}

/** Students can read their own evidence, so it is stored only with the answer. A skipped question is not marked. */
function marksFor({ students }: ClassState, discussion: Discussion): readonly ClassEvent[] {
  const { number, meeting, question, origin, first, second, seen } = discussion;
  const scope = { meeting };
  const activity = `vote ${number}` as const;
  const seated = [...students].flatMap(([student, { place }]) => (place === null ? [] : [student]));
  const voters = [...new Set([...first.keys(), ...second.keys()])];
  const observed = [...first].flatMap(([who, option]): ClassEvent[] => {
    // These students have met the position before, and their move is evidence already.
    if (origin?.similar === false && origin.students.includes(who)) return [];
    const misconception = question.explanation.misconceptions[option];
    const evidence: Evidence = {
      concept: question.concept,
      right: option === question.key,
      helped: false,
      ...(misconception === undefined ? {} : { misconception }),
      source: { kind: 'vote', discussion: number, option },
    };
    return [{ type: 'observed', scope, who, evidence: [evidence] }];
  });
  if (voters.length === 0) return [];
  const voted: ClassEvent = { type: 'participated', scope, who: voters, activity, done: true };
  // A vote after the answer shows no understanding, and nobody loses by missing it.
  if (seen === true) return [voted];
  const offered = seated.length > 0 ? seated : [...students.keys()];
  return [{ type: 'participated', scope, who: offered, activity, done: false }, voted, ...observed];
}

export function decideVote(state: ClassState, { discussion: number, option }: Vote, student: Student): ClassDecision {
  const discussion = currentDiscussion(state);
  const round = discussion?.number === number ? roundOf(discussion.stage) : null;
  if (discussion === null || round === null) return { ok: false, code: 'vote-closed' };
  if (!discussion.question.options.some(({ id }) => id === option)) return { ok: false, code: 'no-such-option' };
  const isSame = discussion[round].get(student) === option;
  return { ok: true, events: isSame ? [] : [{ type: 'discussion-voted', student, option }] };
}

/** The round of voting that is open at this stage. */
export function roundOf(stage: DiscussionStage): 'first' | 'second' | null {
  return stage === 'first-vote' ? 'first' : stage === 'second-vote' ? 'second' : null;
}

export function evolveDiscussions(state: ClassState, event: DiscussionEvent): ClassState {
  const { discussions, meeting } = state;
  const step = stepId(state.plan);
  if (event.type === 'discussion-opened') {
    const { question, origin, film } = event;
    const number = discussions.length + 1;
    const opened: Discussion = {
      number,
      meeting,
      step,
      question,
      origin,
      stage: 'first-vote',
      first: new Map(),
      second: new Map(),
    };
    return { ...state, discussions: [...discussions, film === undefined ? opened : { ...opened, film, shot: 0 }] };
  }
  if (event.type === 'shortlist-shown' || event.type === 'discussion-resumed') {
    const own = discussionsOfStep(state);
    const resumed = event.type === 'discussion-resumed' ? event.discussion : 0;
    return {
      ...state,
      ...(event.type === 'shortlist-shown' && { highlight: { meeting, step, moment: event.moment } }),
      discussions: discussions.map((one) => (own.includes(one) ? { ...one, aside: one.number !== resumed } : one)),
    };
  }
  const current = currentDiscussion(state) ?? discussions.at(-1);
  if (current === undefined) return state;
  return { ...state, discussions: discussions.with(current.number - 1, { ...current, ...changeIn(current, event) }) };
}

function changeIn(
  discussion: Discussion,
  event: Extract<
    DiscussionEvent,
    { type: 'shot-shown' | 'vote-corrected' | 'discussion-advanced' | 'discussion-voted' }
  >,
): Partial<Discussion> {
  const { stage, film, skipped = false } = discussion;
  if (event.type === 'shot-shown') return { shot: event.shot };
  if (event.type === 'vote-corrected') return { question: event.question };
  if (event.type === 'discussion-voted') {
    const round = roundOf(stage) ?? 'first';
    return { [round]: withEntry(discussion[round], event.student, event.option) };
  }
  const skips = stage === 'first-vote' && event.stage === 'revealed';
  return {
    stage: event.stage,
    ...(film !== undefined && { shot: null }),
    ...(skips !== skipped && { skipped: skips }),
    ...(stage === 'revealed' && { seen: true }),
  };
}
