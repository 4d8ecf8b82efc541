/** Moves a class through its agenda, forwards and back, and changes the agenda. The kinds of step supply the details. */
import type { Outline } from '#shared/engine/game/outline.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { hasLastedEnough } from '../participation/counting.ts';
import type { OfType } from '../../base/part.ts';
import type {
  MeetingsContext,
  MeetingsDecision,
  MeetingsPart,
  MeetingsState,
  MeetingsEvent,
  MeetingsCommand,
} from '../types.ts';
import { done, eventsOf, refuse } from '../../base/decision.ts';
import { workIn } from '../../evidence/evidence.ts';
import { chosenScheme, type SchemeField } from '../../evidence/mark-pair.ts';
import {
  FALLBACK_STEPS,
  gamesAt,
  areGamesPaused,
  newAgenda,
  agendaStepAt,
  SLIDES,
  stepId,
  isHeldBack,
  type GamesStatus,
  type Agenda,
  type MeetingStep,
  type StoredStep,
} from './agenda.ts';
import {
  endWaiting,
  growRoomGames,
  nextRoundIfPlayed,
  replaceBots,
  roomsToSeat,
  seatStudents,
} from '../rooms/seats.ts';
import { isVotingStep } from '../discussion/open-discussion.ts';
import { sessionsIn } from '../rooms/games.ts';
import { isCurrentMeeting } from '../meeting-list.ts';
import { withShownAgendas } from './shown-agenda.ts';
import { sittingScheme } from '../sittings.ts';
import { playActivity } from '../participation/turnout.ts';
import { ACTIVITY_RULES, rulesOf } from '../steps/table.ts';
import { traitsOf } from './step-traits.ts';
import { adoptTickets, beginCounting, setScheme } from '../participation/marking-rules.ts';
import { isStale, reviseMeeting } from '../meeting-list-part.ts';
import { withProtocol } from '../rooms/rooms-part.ts';
import { newSeed } from '#shared/engine/room/campaign.ts';
import { generatorField, newestGenerator } from '#shared/learning/questions/question.ts';
import type { AgendaDeclaration } from './types.ts';

export const agendaPart: MeetingsPart<AgendaDeclaration> = {
  state: { plan: newAgenda(FALLBACK_STEPS) },
  commands: {
    go(state, command, context) {
      if (state.plan.at === command.from && !(command.to in state.plan.steps)) return refuse('unknown-step');
      const change = stepChangeFor(state, command, context);
      return change === null ? done() : done(...takeStep(state, change, context));
    },
    slide({ plan }, { slide, beat = 0 }) {
      if (slide >= slidesOf(plan.steps[plan.at])) return refuse('unknown-step');
      if (slide === plan.slide && beat === plan.beat) return done();
      return done({ type: 'slide-shown', slide, ...(beat > 0 && { beat }) });
    },
    'set-steps'(stored, command, context) {
      // The edit was made to the agenda as pages see it, so compare it with that form.
      const state = withShownAgendas(stored);
      const { meeting, steps } = command;
      if (meeting !== undefined && !isCurrentMeeting(state, meeting))
        return reviseMeeting(context.protocols, state, meeting, command);
      if (isStale(command, state.plan.steps)) return refuse('unknown-step');
      return withProtocol(state, command, setSteps(state, steps, context), context);
    },
    'hold-nights'({ plan, rooms }, { on, room }) {
      if (room !== undefined && !rooms.includes(room)) return refuse('changed-meanwhile');
      if (room !== undefined) return isHeldBack(plan, room) === on ? done() : done({ type: 'nights-held', on, room });
      const isSo = (plan.nightsHeld ?? false) === on && !plan.heldRooms?.length;
      return isSo ? done() : done({ type: 'nights-held', on });
    },
    'hold-wall': ({ plan }, { scene }) => (plan.held === scene ? done() : done({ type: 'wall-held', scene })),
  },
  events: {
    planned({ plan }, event) {
      const { steps, step: at = plan.at, slide = plan.slide, idle } = event;
      const { startedAs: before, ...next } = { ...plan, steps, at, slide, ...(idle && { idle }) };
      const startedAs =
        event.startedAs ?? (before && afterEdit(before, plan.steps[gamesAt(plan)], steps[gamesAt(next)]));
      return { plan: startedAs ? { ...next, startedAs } : next };
    },
    stepped: (state, event) => ({ plan: stepped(state, event) }),
    'slide-shown': ({ plan }, { slide, beat = 0 }) => ({ plan: { ...plan, slide, beat, held: null } }),
    'nights-held'({ plan, rooms }, { on, room }) {
      if (room === undefined) return { plan: { ...plan, nightsHeld: on, ...(plan.heldRooms && { heldRooms: [] }) } };
      const heldRooms = rooms.filter((one) => (one === room ? on : isHeldBack(plan, one)));
      return { plan: { ...plan, nightsHeld: false, heldRooms } };
    },
    'recess-set': ({ plan }, { on }) => ({ plan: { ...plan, recess: on } }),
    'wall-held': ({ plan }, { scene }) => ({ plan: { ...plan, held: scene } }),
  },
  follows: {
    'meeting-ended': ({ plan, round }, { steps }) => ({ plan: newAgenda(steps, round + 1, plan.steps) }),
  },
};

/** Applies an edit of the agenda's step to the version that is running, except for the fields that it was started without. */
function afterEdit(startedAs: StoredStep, old?: StoredStep, edited?: StoredStep): StoredStep | undefined {
  if (edited === undefined || edited.kind !== old?.kind) return undefined;
  if (edited.kind !== startedAs.kind) return startedAs;
  const fields = Object.entries(edited).filter(([field]) => field in startedAs || !(field in old));
  return Object.fromEntries(fields) as StoredStep;
}

function stepped({ plan, round, students }: MeetingsState, event: OfType<MeetingsEvent, 'stepped'>): Agenda {
  if (event.afresh) return newAgenda(plan.steps, round, plan.previous);
  // Older logs don't name the slide. Going back to their briefing returned to its last one.
  const isBackAtBriefing = event.step < plan.at && traitsOf(plan.steps[event.step]).introduces;
  const { step: at, slide = isBackAtBriefing ? SLIDES.length - 1 : 0, at: since, roads, preview, idle, paused } = event;
  // A step doesn't count as finished if the instructor passes through it with no students present.
  const left = at > plan.at && students.size > 0 ? [stepId(plan)] : [];
  const keepsGames = paused !== undefined || plan.paused === stepId(plan, at);
  const startedAs = keepsGames ? plan.startedAs : event.startedAs;
  return {
    ...newAgenda(plan.steps, round, plan.previous),
    ...(keepsGames && plan.nightsHeld === true && { nightsHeld: true }),
    ...(keepsGames && plan.heldRooms && { heldRooms: plan.heldRooms }),
    at,
    slide,
    since,
    finished: [...new Set([...plan.finished, ...left])],
    ...(roads !== undefined && { roads }),
    ...(preview && { preview }),
    ...(startedAs && { startedAs }),
    ...(idle && { idle }),
    ...(paused !== undefined && { paused }),
    ...generatorField(event.generator),
  };
}

/** A change of step, before the waiting students are seated. */
interface StepChange extends SchemeField {
  readonly prepare: (state: MeetingsState) => readonly MeetingsEvent[];
  readonly seats: (state: MeetingsState) => boolean;
  /** New games begin in every room, so anybody may change seats. */
  readonly startsGames?: boolean;
  readonly stepped: Omit<OfType<MeetingsEvent, 'stepped'>, 'type' | 'at'>;
}

const hasGames = (step: StoredStep | undefined): boolean => traitsOf(step).games !== null;

const slidesOf = (step: StoredStep | undefined): number => (step && rulesOf(step).slides?.(step)) ?? 0;

export function gamesOf(plan: Agenda): GamesStatus {
  if (areGamesPaused(plan)) return 'paused';
  return hasGames(plan.steps[gamesAt(plan)]) ? 'on' : 'none';
}

export function gameStepId(plan: Agenda): string | null {
  return gamesOf(plan) === 'none' ? null : stepId(plan, gamesAt(plan));
}

/**
 * What a `go` command does to the games, or null for nothing. Going back pauses them, so that nothing is lost. Returning
 * to a finished step starts none, because a game cut short again would lower the students' participation.
 */
export function effectOnGames(plan: Agenda, { from, to }: OfType<MeetingsCommand, 'go'>, isPlaying: boolean) {
  const { steps, at, finished } = plan;
  if (from !== at || !(to in steps)) return null;
  const running = gamesOf(plan) === 'none' ? -1 : gamesAt(plan);
  if (to === running && areGamesPaused(plan)) return 'resume';
  if (to === at) return hasGames(steps[at]) && !(running === at && isPlaying) ? 'start' : null;
  if (to < running) return 'pause';
  return to > at && hasGames(steps[to]) && !finished.includes(stepId(plan, to)) ? 'start' : 'end';
}

/** The change of step that a `go` command makes. Null if it does nothing. */
export function stepChangeFor(
  state: MeetingsState,
  go: OfType<MeetingsCommand, 'go'>,
  context: MeetingsContext,
): StepChange | null {
  const { protocol, playing, inTurn } = context;
  const { plan, rooms } = state;
  const effect = effectOnGames(plan, go, playing.size > 0);
  const planned = plan.steps[go.to];
  if (effect === null || planned === undefined) return null;
  const step = effect === 'start' ? planned : (agendaStepAt(plan, go.to) ?? planned);
  const { outline } = protocol;
  const { games } = rulesOf(step);
  const isAtStart = go.to === 0 && effect !== 'start' && effect !== 'resume';
  const pauses = effect === 'pause' && rooms.length > 0;
  return {
    prepare: (before) =>
      games && effect === 'start'
        ? inTurn(
            before,
            (now) => games.prepare(now, step, context),
            (now) => nextRoundIfPlayed(outline, now),
          )
        : [],
    // Students may have come, or lost their seats, while the games were paused.
    seats: (now) => (effect === 'start' || effect === 'resume') && games?.seats(outline, now) === true,
    startsGames: effect === 'start',
    ...chosenScheme(go),
    stepped: {
      step: go.to,
      slide: go.to < plan.at ? Math.max(0, slidesOf(step) - 1) : 0,
      campaign: true,
      ...generatorField(newestGenerator(context.protocols)),
      ...(effect === 'start' && go.tracksRules && { tracksRules: true }),
      ...(pauses && { paused: stepId(plan, gamesAt(plan)) }),
      ...(games && (effect === 'pause' || effect === 'end') && { idle: true }),
      ...(isAtStart && !pauses && isUntouched(outline, state) && { afresh: true }),
      // Every room marches on the same roads.
      roads: roadsOf(state),
      ...(go.preview && { preview: true }),
    },
  };
}

/** The roads' seed is secret, as students never see the link's hash. The agenda stores it, because the link can be replaced. */
function roadsOf({ plan, link, meeting }: MeetingsState): string {
  const dice = new Dice(`${link} roads ${meeting}`);
  return plan.roads ?? Array.from({ length: 4 }, () => newSeed(dice)).join('');
}

/** Whether no student has played or answered anything in this meeting. */
function isUntouched(outline: Outline, state: MeetingsState): boolean {
  const scope = { meeting: state.meeting };
  const hasWork = sessionsIn(state, scope).length + workIn(state.portfolio, scope).size > 0;
  return !hasWork && !ACTIVITY_RULES.some((activity) => activity.isBegun?.(outline, state));
}

export function roomsForStep(
  state: MeetingsState,
  change: StepChange | null,
  { protocol, after }: MeetingsContext,
): number {
  if (change === null) return 0;
  const prepared = after(state, change.prepare(state));
  return change.seats(prepared) ? roomsToSeat(protocol.outline, prepared, false) : 0;
}

/** Leaves the current step, seats the students and enters the new one. Each stage sees the state that the last one left. */
function takeStep(state: MeetingsState, change: StepChange, context: MeetingsContext): readonly MeetingsEvent[] {
  const { protocol, inTurn } = context;
  return inTurn(
    state,
    // A meeting's first step settles the rules by which it is marked.
    adoptTickets,
    (next) => setScheme(next, change),
    beginCounting,
    // Starting afresh discards the questions, on which nobody has voted, so there is no vote to close.
    (next) => (change.stepped.afresh && isVotingStep(next) ? [] : leaveStep(protocol.outline, next, context.now)),
    (next) => rulesOf(next.plan.steps[change.stepped.step]).approach?.(next, change.stepped.step, context) ?? [],
    endWaiting,
    change.prepare,
    (next) => (change.seats(next) ? eventsOf(seatStudents(protocol.outline, next, false, context)) : []),
    (next) => (change.startsGames ? growRoomGames(protocol.outline, next) : []),
    (next) => (change.startsGames ? replaceBots(protocol.outline, next) : []),
    () => [{ type: 'stepped', ...change.stepped, at: context.now }],
    (next) => enterStep(next, context),
  );
}

export function leaveStep(outline: Outline, state: MeetingsState, now: number): readonly MeetingsEvent[] {
  const { plan, rooms, students } = state;
  const closed = rulesOf(plan.steps[plan.at]).activity?.close(outline, state, now) ?? [];
  const hadGames =
    gamesOf(plan) === 'on' && playActivity(plan) === null && rooms.length > 0 && hasLastedEnough(state, plan, now);
  // Each room has its own games, at its own pace, so a latecomer is counted as missing one activity for the whole step.
  return hadGames && sittingScheme(state).scheme
    ? [...closed, { type: 'activity-closed', activity: `game ${stepId(plan)}`, who: [...students.keys()] }]
    : closed;
}

function enterStep(state: MeetingsState, context: MeetingsContext): readonly MeetingsEvent[] {
  const step = state.plan.steps[state.plan.at];
  return (step && rulesOf(step).enter?.(state, step, context)) ?? [];
}

/** Replaces the agenda's steps. The class stays at its current step, which the edit may move, but remove only if it is the first. */
export function setSteps(
  state: MeetingsState,
  steps: readonly MeetingStep[],
  context: MeetingsContext,
): MeetingsDecision {
  const { plan } = state;
  const found = steps.findIndex(
    ({ kind }, at) => stepId({ steps, at }) === stepId(plan) && kind === plan.steps[plan.at]?.kind,
  );
  if (found === -1 && plan.at > 0) return refuse('current-step');
  const step = Math.max(0, found);
  const slide = Math.max(0, Math.min(plan.slide, slidesOf(steps[step]) - 1));
  const idle = found === -1 && hasGames(steps[step]);
  return done(
    ...context.inTurn(
      state,
      () => [{ type: 'planned', steps, step, slide, ...(idle && { idle }) }],
      (now) => enterStep(now, context),
    ),
  );
}
