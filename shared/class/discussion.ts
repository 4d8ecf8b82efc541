/** A discussion by peer instruction: students vote alone, talk to a neighbour, vote again, and then see the answer. */
import type { RuleId } from '../protocols.ts';
import type { Seat } from '../game/seats.ts';
import { withoutKey, type ClassQuestion, type PosedClassQuestion } from './class-question.ts';
import type { ClassCommand } from './commands.ts';
import type { ClassDecision } from './decision.ts';
import type { ClassEvent, Student } from './events.ts';
import type { Evidence } from './evidence.ts';
import { memo } from './memo.ts';
import { withEntry } from './persistent-map.ts';
import { stepId } from './plan.ts';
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

type Votes = ReadonlyMap<Student, string>;

export interface Discussion extends Subject {
  /** Counted from 1 over all meetings. */
  readonly number: number;
  readonly meeting: number;
  /** The id of its step. */
  readonly step: string;
  readonly stage: DiscussionStage;
  readonly first: Votes;
  readonly second: Votes;
}

export type DiscussionCommand =
  /** Opens the next question, unless another one than `after` is open already. 0 stands for none. */
  | { readonly type: 'discuss'; readonly after: number }
  /** Does nothing unless `stage` is the one that comes next, so a double press advances once. */
  | { readonly type: 'advance-discussion'; readonly discussion: number; readonly stage: DiscussionStage };

/** Replaces the student's earlier vote in the same round. */
export interface Vote {
  readonly type: 'vote';
  readonly discussion: number;
  readonly option: string;
}

export type DiscussionEvent =
  | (Subject & { readonly type: 'discussion-opened' })
  | { readonly type: 'discussion-advanced'; readonly stage: DiscussionStage }
  | { readonly type: 'discussion-voted'; readonly student: Student; readonly option: string };

/** The number of votes for each option that got any. */
type VoteTally = Readonly<Record<string, number>>;

/** What phones and the projector get. */
export interface DiscussionView {
  readonly number: number;
  readonly stage: DiscussionStage;
  readonly question: PosedClassQuestion;
  /** The position comes from one of the class's games. */
  readonly played: boolean;
  /** Null until the instructor reveals the answer. */
  readonly outcome: {
    readonly question: ClassQuestion;
    readonly first: VoteTally;
    readonly second: VoteTally;
    readonly origin: Omit<Origin, 'students'> | null;
  } | null;
}

export interface StudentDiscussion extends DiscussionView {
  /** This student's own votes. */
  readonly first: string | null;
  readonly second: string | null;
}

export interface DeskDiscussion extends DiscussionView {
  /** How many students have voted in each round. */
  readonly voted: { readonly first: number; readonly second: number };
}

/** The instructor's notes. They are in no view, because the projector gets the same view as the dashboard. */
export interface DiscussionNotes extends Subject {
  readonly number: number;
  readonly votes: readonly {
    readonly student: Student;
    readonly first: string | null;
    readonly second: string | null;
  }[];
}

const isDiscussStep = ({ plan }: ClassState): boolean => plan.steps[plan.at]?.kind === 'discuss';

export function discussionsOfMeeting({ discussions, meeting }: ClassState): readonly Discussion[] {
  return discussions.filter((discussion) => discussion.meeting === meeting);
}

/** The last discussion of the current step. It is there again, with its votes, when the class returns to the step. */
export function currentDiscussion(state: ClassState): Discussion | null {
  const id = stepId(state.plan);
  if (!isDiscussStep(state)) return null;
  return state.discussions.findLast(({ meeting, step }) => meeting === state.meeting && step === id) ?? null;
}

/** Whether a question is open whose answer has not been revealed. */
export function isAnswerSecret(state: ClassState): boolean {
  return (currentDiscussion(state)?.stage ?? 'revealed') !== 'revealed';
}

export function stageAfter(stage: DiscussionStage): DiscussionStage | null {
  return STAGES[STAGES.indexOf(stage) + 1] ?? null;
}

/** Whether the command opens a question, so that the host has to find a subject first. */
export function wantsSubject(state: ClassState, command: ClassCommand): boolean {
  const { steps, at } = state.plan;
  if (command.type === 'step') return at === command.from && steps[command.to]?.kind === 'discuss';
  return (
    command.type === 'discuss' && isDiscussStep(state) && (currentDiscussion(state)?.number ?? 0) === command.after
  );
}

export function opening(subject: Subject | undefined): readonly ClassEvent[] {
  return subject === undefined ? [] : [{ type: 'discussion-opened', ...subject }];
}

export function decideDiscussion(state: ClassState, command: DiscussionCommand, subject?: Subject): ClassDecision {
  if (!isDiscussStep(state)) return { ok: false, code: 'no-discussion' };
  if (command.type === 'discuss') return { ok: true, events: wantsSubject(state, command) ? opening(subject) : [] };
  const discussion = currentDiscussion(state);
  const { stage } = command;
  if (discussion?.number !== command.discussion || stageAfter(discussion.stage) !== stage)
    return { ok: true, events: [] };
  const marks = stage === 'revealed' ? marksFor(state, discussion) : [];
  return { ok: true, events: [{ type: 'discussion-advanced', stage }, ...marks] };
}

/** Students can read their own evidence, so it is stored only with the answer. A skipped question is not marked. */
function marksFor({ students }: ClassState, discussion: Discussion): readonly ClassEvent[] {
  const { number, meeting, question, origin, first, second } = discussion;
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
  return [
    { type: 'participated', scope, who: seated, activity, done: false },
    { type: 'participated', scope, who: voters, activity, done: true },
    ...observed,
  ];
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

export function evolveDiscussions(state: ClassState, event: DiscussionEvent): readonly Discussion[] {
  const { discussions, meeting, plan } = state;
  if (event.type === 'discussion-opened') {
    const { question, origin } = event;
    const number = discussions.length + 1;
    return [
      ...discussions,
      {
        number,
        meeting,
        step: stepId(plan),
        question,
        origin,
        stage: 'first-vote',
        first: new Map(),
        second: new Map(),
      },
    ];
  }
  const last = currentDiscussion(state) ?? discussions.at(-1);
  if (last === undefined) return discussions;
  if (event.type === 'discussion-advanced') return discussions.with(last.number - 1, { ...last, stage: event.stage });
  const round = roundOf(last.stage) ?? 'first';
  return discussions.with(last.number - 1, { ...last, [round]: withEntry(last[round], event.student, event.option) });
}

function viewOf({ number, stage, question, origin, first, second }: Discussion): DiscussionView {
  const view = { number, stage, question: withoutKey(question), played: origin?.similar === false };
  if (stage !== 'revealed') return { ...view, outcome: null };
  return {
    ...view,
    outcome: { question, first: tallyOf(first), second: tallyOf(second), origin: origin && anonymous(origin) },
  };
}

function anonymous({ session, seq, at, seat, what, rule, similar }: Origin): Omit<Origin, 'students'> {
  return { session, seq, at, seat, what, rule, similar };
}

const TALLIES = memo<VoteTally>();

function tallyOf(votes: Votes): VoteTally {
  return TALLIES([votes], () => {
    const tally: Record<string, number> = {};
    for (const option of votes.values()) tally[option] = (tally[option] ?? 0) + 1;
    return tally;
  });
}

export function studentDiscussion(state: ClassState, student: Student): StudentDiscussion | null {
  const discussion = currentDiscussion(state);
  if (discussion === null) return null;
  const { first, second } = discussion;
  return { ...viewOf(discussion), first: first.get(student) ?? null, second: second.get(student) ?? null };
}

export function deskDiscussion(state: ClassState): DeskDiscussion | null {
  const discussion = currentDiscussion(state);
  return (
    discussion && { ...viewOf(discussion), voted: { first: discussion.first.size, second: discussion.second.size } }
  );
}

export function discussionNotes(state: ClassState): DiscussionNotes | null {
  const discussion = currentDiscussion(state);
  if (discussion === null) return null;
  const { number, question, origin, first, second } = discussion;
  const votes = [...new Set([...first.keys(), ...second.keys()])].map((student) => ({
    student,
    first: first.get(student) ?? null,
    second: second.get(student) ?? null,
  }));
  return { number, question, origin, votes };
}
