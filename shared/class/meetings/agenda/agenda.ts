/** A meeting is a list of steps. This is the list, and the class's position in it. `steps/` has the rules of each kind of step. */
import type { Outline } from '#shared/engine/game/outline.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import type { Concept } from '#shared/learning/questions/concepts.ts';
import type { RichTextFlag, OwnQuestion } from '../../base/questions.ts';
import type { CAMPAIGN_PACES } from '#shared/engine/room/campaign.ts';
import type { GeneratorField } from '#shared/learning/questions/question.ts';
import type { Seat } from '#shared/engine/game/seats.ts';

export interface StepBase<Kind extends string> {
  readonly kind: Kind;
  /** Null: no time limit. */
  readonly minutes: number | null;
  readonly id?: string;
  /** These replace the built-in name and notes. */
  readonly title?: string;
  readonly notes?: string;
}

export interface BriefStep extends StepBase<'brief'> {
  /** It presents the protocol's campaign, such as the march, to a class that knows the protocol. */
  readonly campaign?: true;
  /** These replace the built-in notes of single slides. */
  readonly slideNotes?: Readonly<Partial<Record<Slide, string>>>;
}

export interface SlidesStep extends StepBase<'slides'>, RichTextFlag {
  /** The Markdown of each slide. */
  readonly slides: readonly string[];
}

export interface WarmUpStep extends StepBase<'warm-up'> {
  /** Without it, each meeting has its protocol's next puzzle. */
  readonly puzzle?: string;
}

interface MayBeOptional {
  /** The class is just playing, which counts only if the instructor says so. */
  readonly optional?: true;
}

export interface BattlesStep extends StepBase<'battles'>, MayBeOptional {
  /** Each room acts out the scenes of the story before it goes on to battles. */
  readonly story?: true;
  /** The battles come in sets of four, as with the room setting of that name. */
  readonly sets?: true;
}

export interface NightsStep extends StepBase<'missions'>, MayBeOptional {
  /** The pace of a march, as the room setting of that name. */
  readonly clock?: (typeof CAMPAIGN_PACES)[number];
  /** The night of the march at which every room begins this step, from 1. Without it, each plays its next night. */
  readonly firstNight?: number;
}

/** With neither field, the rooms keep their settings. */
export interface PlayStep extends StepBase<'play'> {
  /** The id of the class's own or a built-in lesson. Null: a guided game without a story. */
  readonly lesson?: string | null;
  readonly settings?: RoomSettings;
}

interface MayTakeReasons {
  /** Students may write a reason with their second vote. */
  readonly reasons?: true;
}

/** A move in one of the class's games. */
export interface GameMoment {
  /** The game, or one of its instances. */
  readonly session: string;
  /** The last event before the move. */
  readonly seq: number;
  readonly seat: Seat;
}

export interface DiscussStep extends StepBase<'discuss'>, MayTakeReasons {
  /** The step opens a generated question on this concept. Without it, the instructor picks a moment from the games. */
  readonly concept?: Concept;
  /** The step is a debrief, whose shortlist is these moments. */
  readonly moments?: readonly GameMoment[];
  /** The ids of the steps that were shortened to make room for the debrief, and by how much. */
  readonly borrowed?: readonly { readonly step: string; readonly minutes: number }[];
}

export interface VoteStep extends StepBase<'vote'>, MayTakeReasons {
  readonly question: OwnQuestion;
}

export interface TicketStep extends StepBase<'ticket'> {
  /** What the generated questions are about. Empty: they only fill up a ticket that has too few of the instructor's. */
  readonly concepts?: readonly Concept[];
  /** The instructor's own questions, which are asked after the generated ones. */
  readonly questions?: readonly OwnQuestion[];
}

export type MeetingStep =
  | StepBase<'arrive'>
  | BriefStep
  | SlidesStep
  | WarmUpStep
  | BattlesStep
  | NightsStep
  | PlayStep
  | DiscussStep
  | VoteStep
  | TicketStep
  | StepBase<'end'>;

export type StepKind = MeetingStep['kind'];

export type StepOf<Kind extends StepKind> = Extract<MeetingStep, { readonly kind: Kind }>;

export type RetiredStep = StepBase<'sit' | 'ask' | 'look-back'>;

/** A log may also contain the kinds of step that only earlier releases offered. */
export type StoredStep = MeetingStep | RetiredStep;

/** The slides of a `brief` step. Every protocol's briefing follows this outline. */
export const SLIDES = ['problem', 'roles', 'phase-1', 'phase-2', 'failure', 'purpose'] as const;
export type Slide = (typeof SLIDES)[number];

/** Lengths are in characters. `size` is that of the whole agenda as JSON, which has to fit into one request. */
export const AGENDA_LIMITS = {
  steps: 40,
  moments: 10,
  minutes: 180,
  id: 40,
  title: 80,
  notes: 3000,
  size: 48_000,
} as const;

/** The slides in one step, and the characters on one slide. */
export const SLIDE_LIMITS = { slides: 30, text: 2000 } as const;

/** What the instructor can put on the projector instead of the step's own view. */
export const PINNED_SCREENS = ['code', 'seats'] as const;
export type PinnedScreen = (typeof PINNED_SCREENS)[number];

export interface Agenda extends GeneratorField {
  readonly steps: readonly StoredStep[];
  /** The index of the current step in `steps`. */
  readonly at: number;
  /** The slide shown, and the clicks made within it. Both are counted from 0. */
  readonly slide: number;
  readonly beat: number;
  /** When the current step began, in milliseconds since 1970. Null until the first step is taken. */
  readonly since: number | null;
  readonly round: number;
  /** The screen that the instructor has pinned to the projector until the next step. */
  readonly held: string | null;
  /** The last sitting has ended, and nobody has started this one. */
  readonly recess?: boolean;
  /** The secret seed from which each night's road is derived. A stored step without it plays no march. */
  readonly roads?: string;
  /** Each room shows the picture of its first night of the march before it starts. */
  readonly preview?: true;
  /** Only in logs of earlier releases: the running or paused step as it was started, if that differs from the agenda's. */
  readonly startedAs?: StoredStep;
  /** The current step has games, but none is started, because the class has only returned to the step. */
  readonly idle?: true;
  /** The id of the step from which the class went back. Its games wait until the class returns. */
  readonly paused?: string;
  /** The instructor has paused the class, so no room starts its next night. */
  readonly nightsHeld?: boolean;
  /** The same for single rooms, by code. */
  readonly heldRooms?: readonly string[];
  /** The ids of the steps from which the class has moved on. */
  readonly finished: readonly string[];
  /** The last meeting's steps. */
  readonly previous: readonly StoredStep[] | null;
}

/** `on`: the current step's games run. `paused`: those of a later step wait for the class to return. */
export type GamesStatus = 'on' | 'paused' | 'none';

/** The agenda as the dashboard and the projector see it. */
export interface AgendaView extends Pick<Agenda, 'at' | 'slide' | 'beat' | 'finished'> {
  readonly steps: readonly (MeetingStep & { readonly id: string })[];
  /** Milliseconds in this step when the view was sent. Null before the first step is taken. */
  readonly elapsed: number | null;
  readonly held: PinnedScreen | null;
  readonly games: GamesStatus;
  readonly nightsHeld: boolean;
  readonly heldRooms?: readonly string[];
  /** The index of the step whose games are on or paused. Null if there is none. */
  readonly gamesAt: number | null;
  readonly previous: readonly MeetingStep[] | null;
}

/** An agenda with only today's kinds of step, each with its id. */
export type ShownAgenda = Omit<Agenda, 'steps' | 'previous'> & Pick<AgendaView, 'steps' | 'previous'>;

/** The current step as a student sees it. */
export interface StepView extends RichTextFlag {
  readonly kind: StepKind;
  readonly games: GamesStatus;
  /** The Markdown of the instructor's slide that is being shown. */
  readonly slide?: string;
  readonly briefing?: SlidePosition & Pick<BriefStep, 'campaign'>;
}

/** A slide, and the number of its moves that have been played. */
export interface SlidePosition {
  readonly slide: number;
  readonly beat: number;
}

const stepsOf = <Kind extends StepKind>(...steps: readonly (readonly [Kind, number | null])[]) =>
  steps.map(([kind, minutes]) => ({ kind, minutes }));

/** The prepared agendas, by class length in minutes. `free` has no time limits, and plays single games. */
export const AGENDAS = {
  20: stepsOf(['arrive', 1], ['brief', 3], ['warm-up', 2], ['missions', 7], ['discuss', 3], ['ticket', 3], ['end', 1]),
  50: stepsOf(['arrive', 3], ['brief', 7], ['warm-up', 5], ['missions', 18], ['discuss', 8], ['ticket', 6], ['end', 3]),
  90: [
    ...stepsOf(['arrive', 4], ['brief', 10], ['warm-up', 10]),
    ...stepsOf(['missions', 18], ['discuss', 10], ['missions', 16], ['discuss', 9]),
    ...stepsOf(['ticket', 8], ['end', 5]),
  ],
  free: [
    ...stepsOf(['arrive', null]),
    ...[1, 2, 3].flatMap(() => stepsOf(['play', null], ['discuss', null])),
    ...stepsOf(['ticket', null], ['end', null]),
  ],
} satisfies Readonly<Record<string, readonly MeetingStep[]>>;

const withBattles = (steps: readonly MeetingStep[]): readonly MeetingStep[] =>
  steps.map((step) => (step.kind === 'missions' ? { kind: 'battles', minutes: step.minutes, sets: true } : step));

/** The prepared agendas for a first meeting on a protocol that has battles. Its campaign is left for the second meeting. */
export const BATTLE_AGENDAS = {
  20: withBattles(AGENDAS[20]),
  50: withBattles(AGENDAS[50]),
  90: withBattles(AGENDAS[90]),
  free: withBattles(stepsOf(['arrive', null], ['missions', null], ['discuss', null], ['ticket', null], ['end', null])),
} satisfies Readonly<Record<keyof typeof AGENDAS, readonly MeetingStep[]>>;

/** The agenda of a class that has set none. Stored logs and programs refer to these steps by index, so they never change. */
export const FALLBACK_STEPS: readonly StoredStep[] = [
  { kind: 'arrive', minutes: 4 },
  { kind: 'sit', minutes: 2 },
  { kind: 'play', minutes: 10, lesson: null },
  { kind: 'ask', minutes: 3 },
  { kind: 'look-back', minutes: 7 },
  { kind: 'play', minutes: 9, lesson: 'all-at-once' },
  { kind: 'ask', minutes: 3 },
  { kind: 'look-back', minutes: 8 },
  { kind: 'end', minutes: 4 },
];

/**
 * The agendas that are prepared for this protocol, shortest first, and then any that has no time limits. `earlier` is the
 * number of meetings on it that come before. Only the first has the briefing, and the one after battles has the campaign's.
 */
export function presetAgendas(outline: Outline, earlier = 0): readonly (readonly MeetingStep[])[] {
  const agendas = briefedAgendas(outline, earlier);
  if (earlier === 0) return agendas;
  return agendas
    .map(withoutBriefing)
    .map((agenda) => (outline.hasCunning && earlier === 1 ? withCampaignBriefing(agenda) : agenda));
}

/** Inserts the campaign's briefing just before the first nights, and takes three minutes from them. */
export function withCampaignBriefing<One extends StoredStep>(agenda: readonly One[]): readonly (One | BriefStep)[] {
  const first = agenda.find(({ kind }) => kind === 'missions');
  const minutes = minutesOf(first ? [first] : []) - 3;
  if (minutes < 3 || agenda.length >= AGENDA_LIMITS.steps) return agenda;
  const briefing = {
    kind: 'brief',
    minutes: 3,
    campaign: true,
    ...(first?.id !== undefined && { id: 'march' }),
  } as const;
  return agenda.flatMap((step): (One | BriefStep)[] => (step === first ? [briefing, { ...step, minutes }] : [step]));
}

/** Removes the briefing, and gives its time to the first nights, or else to the last puzzle. */
function withoutBriefing(agenda: readonly MeetingStep[]): readonly MeetingStep[] {
  const rest = agenda.filter(({ kind }) => kind !== 'brief');
  const main = rest.find(({ kind }) => kind === 'missions') ?? rest.findLast(({ kind }) => kind === 'warm-up');
  const freed = minutesOf(agenda) - minutesOf(rest);
  if (freed === 0) return agenda;
  return rest.map((step) => (step === main ? { ...step, minutes: minutesOf([step]) + freed } : step));
}

function briefedAgendas(outline: Outline, earlier: number): readonly (readonly MeetingStep[])[] {
  const { classLengths = [], keyPuzzles } = outline;
  if (keyPuzzles === undefined) {
    const agendas: Record<keyof typeof AGENDAS, readonly MeetingStep[]> =
      outline.hasCunning && earlier === 0 ? BATTLE_AGENDAS : AGENDAS;
    return Object.values(agendas).filter(
      (agenda) => agenda === agendas.free || classLengths.includes(minutesOf(agenda)),
    );
  }
  let rounds: readonly MeetingStep[] = keyPuzzles.flatMap((puzzle): MeetingStep[] => [
    { kind: 'warm-up', minutes: puzzle === keyPuzzles.at(-1) ? 8 : 5, puzzle },
    { kind: 'discuss', minutes: 4 },
  ]);
  for (let meeting = 0; meeting < earlier; meeting += 1) rounds = withNextPuzzles(outline, rounds);
  return [[...stepsOf(['arrive', 2], ['brief', 9]), ...rounds, ...stepsOf(['ticket', 7], ['end', 2])]];
}

/**
 * Replaces the puzzles that an agenda names with those that come next: any key puzzles are first, and the others follow in
 * order. A step keeps its puzzle if the instructor wrote a title or notes for it.
 */
export function withNextPuzzles<One extends StoredStep>(
  { keyPuzzles, classPuzzles = [] }: Outline,
  steps: readonly One[],
): readonly One[] {
  const order = [...new Set([...(keyPuzzles ?? []), ...classPuzzles])];
  const named = steps.map((_, at) => namedPuzzle({ steps, at }));
  const replaced = steps.map(({ title, notes }, at) => ((title ?? notes) === undefined ? named[at] : undefined));
  const from = order.indexOf(replaced.findLast(Boolean) ?? '') + 1;
  const next = [...order.slice(from), ...order.slice(0, from)].filter((puzzle) => !named.includes(puzzle));
  return steps.map((step, at) =>
    replaced[at] === undefined ? step : { ...step, puzzle: next.shift() ?? replaced[at] },
  );
}

export function minutesOf(steps: readonly Pick<MeetingStep, 'minutes'>[]): number {
  return steps.reduce((sum, { minutes }) => sum + (minutes ?? 0), 0);
}

export function newAgenda(steps: readonly StoredStep[], round = 1, previous: Agenda['previous'] = null): Agenda {
  return { steps, at: 0, slide: 0, beat: 0, since: null, round, held: null, finished: [], previous };
}

export function isHeldBack({ nightsHeld, heldRooms }: Pick<Agenda, 'nightsHeld' | 'heldRooms'>, room: string): boolean {
  return nightsHeld === true || heldRooms?.includes(room) === true;
}

/** A step keeps its id when the agenda is edited. One that has none is known by its index. */
export function stepId({ steps, at }: Pick<Agenda, 'steps' | 'at'>, index = at): string {
  return steps[index]?.id ?? String(index);
}

export function namedPuzzle({ steps, at }: Pick<Agenda, 'steps' | 'at'>): string | undefined {
  const step = steps[at];
  return step && 'puzzle' in step ? step.puzzle : undefined;
}

export function namedConcept(step: StoredStep | undefined): Concept | undefined {
  return step && 'concept' in step ? step.concept : undefined;
}

export function momentsOfStep(step: StoredStep | undefined): readonly GameMoment[] {
  return (step && 'moments' in step && step.moments) || [];
}

export function withIds(steps: readonly StoredStep[]): readonly StoredStep[] {
  return steps.map((step, at) => ({ ...step, id: stepId({ steps, at }) }));
}

/** The index of the step whose games, if it has any, are running or paused. -1 if there is none. */
export function gamesAt(agenda: Agenda): number {
  if (agenda.paused !== undefined) return agenda.steps.findIndex((_, index) => stepId(agenda, index) === agenda.paused);
  // A first step waits until its games are started. In an agenda without ids, seating starts them.
  return agenda.idle || (agenda.since === null && agenda.steps[agenda.at]?.id !== undefined) ? -1 : agenda.at;
}

/** The step whose rules apply at this index, which by default is the current one. */
export function agendaStepAt(agenda: Agenda, index = agenda.at): StoredStep | undefined {
  return agenda.startedAs && index === gamesAt(agenda) ? agenda.startedAs : agenda.steps[index];
}

export function areGamesPaused(agenda: Agenda): boolean {
  return agenda.paused !== undefined && gamesAt(agenda) !== -1;
}

/** How many milliseconds into the wrap-up a student may finish a ticket they have begun. Showing the key points ends it early. */
export const TICKET_GRACE_MS = 10 * 60_000;
