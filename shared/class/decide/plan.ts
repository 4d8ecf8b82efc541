/** Moves a class through its plan, forwards and back, and changes the plan. The kinds of step supply the details. */
import { campaignOutline, type Outline } from '../../engine/game/outline.ts';
import { hasLasted } from '../marks/counting.ts';
import type { Go, ShowSlide } from '../model/commands.ts';
import { done, eventsOf, refuse, type ClassDecision, type DecisionContext } from '../model/decision.ts';
import type { ClassEvent } from '../model/events.ts';
import { workIn } from '../model/evidence.ts';
import type { Schemed } from '../model/marks.ts';
import {
  PLAN_LIMITS,
  gamesAt,
  isPaused,
  minutesOf,
  stepAt,
  stepId,
  type Games,
  type Plan,
  type Step,
  type StoredStep,
} from '../model/plan.ts';
import type { ClassState } from '../model/state.ts';
import { meetingProtocol, type ClassProtocols, type ClassProtocol } from '../protocol.ts';
import { hasSeenTicket } from '../questions/quiz.ts';
import { discussionsOfMeeting, isVotingStep } from '../state/discussion.ts';
import { inTurn, afterEvents } from '../state/evolve.ts';
import { sessionsIn } from '../state/games.ts';
import { schemeOf } from '../state/sittings.ts';
import { playActivity } from '../state/turnout.ts';
import { rulesOf } from '../steps/table.ts';
import { adoptTickets, beginCounting, setScheme } from './marks.ts';
import { endWaiting, growCompanies, newRound, replaceBots, seat, roomsToSeat } from './seats.ts';
import { fitArmies, roadsOf } from '../steps/missions.ts';
import { nameFreshPuzzle } from '../steps/warm-up.ts';
import type { Policy } from '../model/policy.ts';
import { traitsOf } from '../steps/traits.ts';

/** A change of step, before the waiting students are seated. */
export interface StepChange extends Schemed {
  readonly prepare: (state: ClassState) => readonly ClassEvent[];
  readonly seats: (state: ClassState) => boolean;
  /** New games begin in every room, so anybody may change seats. */
  readonly startsGames?: boolean;
  readonly stepped: Omit<Extract<ClassEvent, { type: 'stepped' }>, 'type' | 'at'>;
}

const hasGames = (step: StoredStep | undefined): boolean => traitsOf(step).games !== null;
const slidesOf = (step: StoredStep | undefined): number => (step && rulesOf(step).slides?.(step)) ?? 0;

export function gamesOf(plan: Plan): Games {
  if (isPaused(plan)) return 'paused';
  return hasGames(plan.steps[gamesAt(plan)]) ? 'on' : 'none';
}

/** The id of the step whose games are on or paused. */
export function gamesStep(plan: Plan): string | null {
  return gamesOf(plan) === 'none' ? null : stepId(plan, gamesAt(plan));
}

/**
 * What a move does to the games. Back must lose nothing, so it pauses them. Returning to a finished step starts none,
 * because a game that is cut short again would count against the students' participation. Null: the move does nothing.
 */
export function effectOf(plan: Plan, { from, to }: Go, isPlaying: boolean) {
  const { steps, at, finished } = plan;
  if (from !== at || !(to in steps)) return null;
  const running = gamesOf(plan) === 'none' ? -1 : gamesAt(plan);
  if (to === running && isPaused(plan)) return 'resume';
  if (to === at) return hasGames(steps[at]) && !(running === at && isPlaying) ? 'start' : null;
  if (to < running) return 'pause';
  return to > at && hasGames(steps[to]) && !finished.includes(stepId(plan, to)) ? 'start' : 'end';
}

/** Null if the move does nothing. */
export function changeFor(
  protocols: ClassProtocols,
  state: ClassState,
  go: Go,
  { playing }: DecisionContext,
  policy: Policy,
): StepChange | null {
  const { plan, rooms } = state;
  const effect = effectOf(plan, go, playing.size > 0);
  const planned = plan.steps[go.to];
  if (effect === null || planned === undefined) return null;
  const step = effect === 'start' ? policy.shown(planned) : (stepAt(plan, go.to) ?? planned);
  const protocol = meetingProtocol(protocols, state);
  const { outline } = protocol;
  const { games } = rulesOf(step);
  const isAtStart = go.to === 0 && effect !== 'start' && effect !== 'resume';
  const pauses = effect === 'pause' && rooms.length > 0;
  const marches = policy.marches && traitsOf(step).games === 'nights';
  return {
    prepare: (before) =>
      games && effect === 'start'
        ? inTurn(
            protocol,
            before,
            (now) => games.prepare(protocol, now, step, policy),
            (now) => newRound(outline, now),
            (now) => (marches ? fitArmies(outline, campaignOutline(protocols, outline), now) : []),
          )
        : [],
    // Students may have come, or lost their seats, while the games were paused.
    seats: (now) => (effect === 'start' || effect === 'resume') && games?.seats(outline, now) === true,
    startsGames: effect === 'start',
    ...(go.scheme && { scheme: go.scheme }),
    stepped: {
      step: go.to,
      slide: go.to < plan.at ? Math.max(0, slidesOf(step) - 1) : 0,
      // Without this, a step's missions are those of the ladder, which older dashboards still start.
      campaign: true,
      ...(effect === 'start' && step !== planned && { startedAs: step }),
      ...(pauses && { paused: stepId(plan, gamesAt(plan)) }),
      ...(games && (effect === 'pause' || effect === 'end') && { idle: true }),
      ...(isAtStart && !pauses && isUntouched(outline, state) && { afresh: true }),
      // Every room marches on the same roads.
      ...(policy.marches && { roads: roadsOf(state), ...(go.preview && { preview: true }) }),
    },
  };
}

/** Whether no student has played, solved, voted or seen a question of the ticket in this meeting. */
function isUntouched(outline: Outline, state: ClassState): boolean {
  const scope = { meeting: state.meeting };
  return (
    sessionsIn(state, scope).length + workIn(state.portfolio, scope).size === 0 &&
    discussionsOfMeeting(state).every(({ first, second }) => first.size + second.size === 0) &&
    [...state.students.keys()].every((student) => !hasSeenTicket(outline, state, student))
  );
}

/** The number of new rooms that it takes to seat the waiting students at this change. */
export function roomsForStep(protocol: ClassProtocol, state: ClassState, change: StepChange | null): number {
  if (change === null) return 0;
  const prepared = afterEvents(protocol, state, change.prepare(state));
  return change.seats(prepared) ? roomsToSeat(protocol.outline, prepared, false) : 0;
}

export function takeStep(
  protocol: ClassProtocol,
  state: ClassState,
  change: StepChange,
  context: DecisionContext,
  { countedBy, skipsSetPuzzles }: Policy,
): readonly ClassEvent[] {
  return inTurn(
    protocol,
    state,
    // A meeting's first step settles the rules by which it is marked.
    adoptTickets,
    (now) => setScheme(now, change),
    (now) => (countedBy === 'instructor' ? beginCounting(now) : []),
    // Starting afresh forgets the questions, on which nobody has voted.
    (now) => (change.stepped.afresh && isVotingStep(now) ? [] : leaveStep(protocol.outline, now, context.now)),
    (now) => (skipsSetPuzzles ? nameFreshPuzzle(protocol.outline, now, change.stepped.step) : []),
    endWaiting,
    change.prepare,
    (now) => (change.seats(now) ? eventsOf(seat(protocol.outline, now, false, context)) : []),
    (now) => (change.startsGames ? growCompanies(protocol.outline, now) : []),
    (now) => (change.startsGames ? replaceBots(protocol.outline, now) : []),
    () => [{ type: 'stepped', ...change.stepped, at: context.now }],
    (now) => enterStep(protocol.outline, now),
  );
}

export function leaveStep(outline: Outline, state: ClassState, now: number): readonly ClassEvent[] {
  const { plan, rooms, students } = state;
  const closed = rulesOf(plan.steps[plan.at]).activity?.close(outline, state, now) ?? [];
  const hadGames = gamesOf(plan) === 'on' && playActivity(plan) === null && rooms.length > 0 && hasLasted(plan, now);
  // Each room has its own games, at its own pace, so somebody who comes later has missed them as one.
  return hadGames && schemeOf(state, { meeting: state.meeting }).scheme
    ? [...closed, { type: 'activity-closed', activity: `game ${stepId(plan)}`, who: [...students.keys()] }]
    : closed;
}

function enterStep(outline: Outline, state: ClassState): readonly ClassEvent[] {
  const step = state.plan.steps[state.plan.at];
  return (step && rulesOf(step).enter?.(outline, state, step)) ?? [];
}

export function showSlide({ plan }: ClassState, { slide, beat = 0 }: ShowSlide): ClassDecision {
  if (slide >= slidesOf(plan.steps[plan.at])) return refuse('unknown-step');
  if (slide === plan.slide && beat === plan.beat) return done();
  return done({ type: 'slide-shown', slide, ...(beat > 0 && { beat }) });
}

/** The class stays at its step, wherever that now is. Only the first step can be replaced under it. */
export function setSteps(protocol: ClassProtocol, state: ClassState, steps: readonly Step[]): ClassDecision {
  const { plan } = state;
  const found = steps.findIndex(
    ({ kind }, at) => stepId({ steps, at }) === stepId(plan) && kind === plan.steps[plan.at]?.kind,
  );
  if (found === -1 && plan.at > 0) return refuse('current-step');
  const step = Math.max(0, found);
  const slide = Math.max(0, Math.min(plan.slide, slidesOf(steps[step]) - 1));
  const idle = found === -1 && hasGames(steps[step]);
  return done(
    ...inTurn(
      protocol,
      state,
      () => [{ type: 'planned', steps, step, slide, ...(idle && { idle }) }],
      (now) => enterStep(protocol.outline, now),
    ),
  );
}

/** The plan suggested for the next meeting. The time of the steps that aren't repeated goes to the first battles or missions. */
export function repeatedPlan(last: readonly StoredStep[]): readonly StoredStep[] {
  const rest = last.flatMap((step) => {
    const rules = rulesOf(step);
    return rules.repeat === undefined ? step : (rules.repeat(step) ?? []);
  });
  if (rest.length === 0) return last;
  const first = rest.find((step) => ['battles', 'nights'].includes(traitsOf(step).games ?? ''));
  const freed = minutesOf(last) - minutesOf(rest);
  const longer = (minutes: number | null) => minutes && Math.min(PLAN_LIMITS.minutes, minutes + freed);
  return rest.map((one) => (one === first ? { ...one, minutes: longer(one.minutes) } : one));
}
