/** Translates an instructor's command of any wire version into an instruction for today's host. */
import { decideClass, newCommandContext, CURRENT_POLICY } from '../../class/class.ts';
import { withProtocol } from '../../class/parts/rooms.ts';
import { prepareCommand, type PreparedCommand } from '../../class/instruction.ts';
import { effectOnGames, repeatedAgenda, roomsForStep } from '../../class/parts/agenda.ts';
import { isStale } from '../../class/parts/meeting-list.ts';
import { nextRound, placedByHand } from '../../class/seats.ts';
import type { ClassCommand, ClassEvent, ClassState } from '../../class/model/class.ts';
import type { DecisionContext } from '../../class/model/decision.ts';
import { areGamesPaused, stepId, withNextPuzzles, type StoredStep } from '../../class/model/agenda.ts';
import type { Policy } from '../../class/model/policy.ts';
import { digestOf } from '../../class/agenda-edits.ts';
import type { ClassProtocols } from '../../class/protocol.ts';
import { currentDiscussion, stageAfter } from '../../class/state/discussion.ts';
import { isCurrentMeeting } from '../../class/state/meeting-list.ts';
import { placesIn } from '../../class/state/seating.ts';
import { shownSteps } from '../../class/state/shown-agenda.ts';
import { gameKindIn, traitsOf } from '../../class/steps/traits.ts';
import { MARCH_SINCE, OLDEST_WIRE_VERSION } from '../../wire/wire.ts';
import {
  CLASS_BATTLES_SINCE,
  COUNTING_SINCE,
  DISCUSSION_FIELDS_SINCE,
  EARLIER_ACTIVITIES_SINCE,
  MASTERY_SINCE,
  MEETING_LIST_SINCE,
  NEXT_PUZZLES_SINCE,
  ONE_ROTATION_SINCE,
  RECORDS_SINCE,
} from '../wire/versions.ts';
import type { PolledGames } from '../poll/model.ts';
import { activePoll, startPoll, showPollResults, endPoll } from '../poll/poll.ts';
import { oldRotation } from '../rounds/rotation.ts';
import { oldStepChangeFor, oldStepEndsGames, takeOldStep } from '../rounds/rounds.ts';
import { withoutRounds, withStoredFields } from '../rounds/stored-agendas.ts';
import { decideSheets, NO_SHEETS } from '../sheets/sheets.ts';
import { isRetiredCommand, type AnyClassCommand, type RetiredCommand } from './commands.ts';
import { acceptStored, asClassDecision, refuse, type StoredClass, type StoredDecision } from './log.ts';
import { withKeptMastery } from '../wire/mastery.ts';
import { fitStepsToProtocol, stepAsStartedBy, withoutHiddenConcept, withHiddenFields } from '../wire/steps.ts';
import type { Deciding } from '../../class/model/class-part.ts';

/** The first wire version whose steps and homework draw on version 2 of Paxos's questions. */
const SECOND_GENERATOR_SINCE = 12;

function policyOf(version: number): Policy {
  return {
    ...CURRENT_POLICY,
    shown: (step) => stepAsStartedBy(version, step),
    countsEarlier: version >= EARLIER_ACTIVITIES_SINCE,
    ...(version < SECOND_GENERATOR_SINCE && { generator: 1 }),
    keepsPairs: version < CLASS_BATTLES_SINCE,
    ...(version < COUNTING_SINCE && { countedBy: 'students' }),
    ...(version < MASTERY_SINCE && { nextPlan: (outline, last) => withNextPuzzles(outline, repeatedAgenda(last)) }),
    ...(version < NEXT_PUZZLES_SINCE && {
      skipsSetPuzzles: false,
      nextPlan: (outline, last) => (outline.keyPuzzles ? CURRENT_POLICY.nextPlan(outline, last) : repeatedAgenda(last)),
    }),
    // An older client expects the suggested agenda and may overwrite it, so don't use up a prepared meeting.
    ...(version < MEETING_LIST_SINCE && { takesPreparedMeeting: false, nextPlan: (_, last) => repeatedAgenda(last) }),
    ...(version < MARCH_SINCE && { marches: false }),
    ...(version < ONE_ROTATION_SINCE && { rotation: oldRotation }),
  };
}

/** The sender's policy, except where the meeting goes on with something that an earlier release began. */
function policyIn(state: ClassState, command: ClassCommand, version: number, isPlaying: boolean): Policy {
  const policy = policyOf(version);
  const { plan, rooms, missions, sittings } = state;
  // The sender sees a step of battles as a `play` step, so repeat it like one. It sees no concept either, so repeat a plain discussion.
  const nextPlan: Policy['nextPlan'] = (outline, stored) => {
    const plain = stored.map((step) => withoutHiddenConcept(version, step));
    const last = command.type === 'next-meeting' && sittings === undefined ? withoutRounds(plain, version) : plain;
    const shown = last.map((step) => (policy.shown(step).kind === step.kind ? step : policy.shown(step)));
    return policy.nextPlan(outline, shown).map((step) => last[shown.indexOf(step)] ?? step);
  };
  if (command.type !== 'go') return { ...policy, nextPlan };
  const effect = effectOnGames(plan, command, isPlaying);
  // Paused games keep their kind of mission, whichever client pauses or resumes them.
  if (effect === 'pause' || effect === 'resume') return { ...policy, marches: plan.roads !== undefined };
  const playsOldCampaign = (room: string) => missions.get(room)?.campaign && missions.get(room)?.road === undefined;
  return plan.roads === undefined && rooms.some(playsOldCampaign) ? { ...policy, marches: false } : policy;
}

/** `games` reads the running games, which a poll asks about. */
export function translateCommand(
  protocols: ClassProtocols,
  sent: AnyClassCommand,
  version: number,
  games: () => PolledGames,
): PreparedCommand {
  if (isRetiredCommand(sent)) return retiredInstruction(protocols, sent, version, games);
  // `hold-wall` once had more scenes, and an agenda stores any scene's name.
  const command = sent as ClassCommand;
  const today = (state: ClassState, { playing }: DecisionContext): PreparedCommand =>
    prepareCommand(
      protocols,
      withKeptMastery(state, withHiddenFields(protocols, state, command, version), version),
      policyIn(state, command, version, playing.size > 0),
    );
  return {
    ...prepareCommand(protocols, command),
    newRooms: (state, context) => today(state, context).newRooms(state, context),
    decide: (state, context) =>
      asClassDecision(
        decideAsBefore(protocols, state, command, version, context) ?? today(state, context).decide(state, context),
      ),
  };
}

/** Decides a command as the sender's release did. Null unless the command did less in that release, or a poll forbids it. */
function decideAsBefore(
  protocols: ClassProtocols,
  state: StoredClass,
  command: ClassCommand,
  version: number,
  context: DecisionContext,
): StoredDecision | null {
  if (command.type === 'seat' && activePoll(state)) return refuse('frozen');
  if (command.type === 'drop-lesson' && version < MEETING_LIST_SINCE && state.lessons.has(command.lesson))
    return acceptStored({ type: 'lesson-dropped', lesson: command.lesson });
  if (command.type === 'settle' && version < DISCUSSION_FIELDS_SINCE) {
    // What the sender can't see must not stop it from changing the protocol.
    const steps = fitStepsToProtocol(protocols, command.settings.room, state.plan.steps, version);
    if (steps === state.plan.steps) return null;
    const decision = decideClass(protocols, { ...state, plan: { ...state.plan, steps } }, command, context);
    return decision.ok ? acceptStored({ type: 'planned', steps }, ...decision.events) : decision;
  }
  if (version < CLASS_BATTLES_SINCE) {
    const decision = decideWithoutBattles(protocols, state, command, version, context);
    if (decision !== null) return decision;
  }
  if (version >= RECORDS_SINCE) return null;
  if (command.type === 'slide' && state.plan.steps[state.plan.at]?.kind !== 'brief') return refuse('unknown-step');
  if (command.type === 'remove') {
    // In these releases, `remove` takes the student out of the class but keeps their homework.
    const { student } = command;
    const decision = decideClass(protocols, state, { type: 'dismiss', student }, context);
    if (!decision.ok) return decision;
    return acceptStored(...decision.events.filter(({ type }) => type !== 'withdrew'), { type: 'left', student });
  }
  // Such a client can't move a discussion back, so an earlier stage only means that its view is stale.
  const stage = currentDiscussion(state)?.stage;
  const lags = command.type === 'advance-discussion' && stage !== undefined && command.stage !== stageAfter(stage);
  return lags && decideClass(protocols, state, command, context).ok ? acceptStored() : null;
}

/** Null unless battles that the sender can't see would refuse or undo the command. */
function decideWithoutBattles(
  protocols: ClassProtocols,
  state: StoredClass,
  command: ClassCommand,
  version: number,
  context: DecisionContext,
): StoredDecision | null {
  const { plan } = state;
  if (plan.steps.every(({ kind }) => kind !== 'battles')) return null;
  const withSteps = (steps: readonly StoredStep[], one: ClassCommand, ...more: ClassEvent[]): StoredDecision => {
    const decision = decideClass(protocols, { ...state, plan: { ...plan, steps } }, one, context);
    return decision.ok ? acceptStored(...more, ...decision.events) : decision;
  };
  switch (command.type) {
    case 'close':
      return withSteps(
        plan.steps,
        command,
        ...[...placesIn(state, command.room).keys()].map((one) => placedByHand(one, null)),
      );
    case 'set-steps': {
      // The current step may be turned into a real `play` step, unless a page has started its battles.
      if (gameKindIn(plan) === 'battles') return null;
      const current = plan.steps[plan.at];
      const restored = withHiddenFields(protocols, state, command, version);
      const sent = restored.steps.find((_, at) => stepId({ ...restored, at }) === stepId(plan));
      if (current?.kind !== 'battles' || sent?.kind !== 'play' || !isCurrentMeeting(state, command.meeting))
        return null;
      if (isStale(restored, shownSteps(plan.steps))) return null;
      const steps = plan.steps.with(plan.at, sent);
      return withSteps(steps, { ...restored, replaces: digestOf(shownSteps(steps)) });
    }
    default:
      return null;
  }
}

/** These commands must work even when the log is full, so each is charged as a current command that does. */
const CHARGED_AS: Readonly<Record<string, ClassCommand['type']>> = { thaw: 'close', 'drop-sheets': 'drop-draft' };

function retiredInstruction(
  protocols: ClassProtocols,
  command: RetiredCommand,
  version: number,
  games: () => PolledGames,
): PreparedCommand {
  // Apart from `shown` and `keepsPairs`, rounds are played in the same way whichever version sends their commands.
  const { shown, keepsPairs } = policyOf(version);
  const policy = { ...policyOf(OLDEST_WIRE_VERSION), shown, keepsPairs };
  const step = command.type === 'step' ? command : null;
  return {
    type: CHARGED_AS[command.type] ?? command.type,
    recalls: null,
    subject({ plan }) {
      const target = plan.at === step?.from ? plan.steps[step.to] : undefined;
      return traitsOf(target && shown(target)).votes === 'shortlist' ? 'best' : null;
    },
    needsConnection: () => false,
    endsSitting: () => false,
    endsGames: ({ plan }) => step !== null && oldStepEndsGames(plan, step),
    newRooms(state, context) {
      const all = newCommandContext(protocols, state, context, policy);
      return roomsForStep(state, step && oldStepChangeFor(state, step, all), all);
    },
    decide: (state, context) =>
      asClassDecision(
        decideRetired(state, command, { ...newCommandContext(protocols, state, context, policy), ...games() }),
      ),
  };
}

function decideRetired(state: StoredClass, command: RetiredCommand, context: Deciding & PolledGames): StoredDecision {
  const { protocol, policy } = context;
  switch (command.type) {
    case 'step':
      return takeOldStep(state, command, context);
    case 'plan': {
      if (!(state.plan.at in command.steps)) return refuse('unknown-step');
      const { protocol: id = protocol.outline.id } = command;
      const stored = id === protocol.outline.id ? state.plan.steps : [];
      const steps = withStoredFields(command.steps, stored);
      // The class stays at the same index, so its current step may have become a step of battles.
      const current = steps[state.plan.at];
      const isNew = current?.kind === 'battles' && gameKindIn(state.plan) !== 'battles' && !areGamesPaused(state.plan);
      const events = [{ type: 'planned', steps, ...(isNew && { startedAs: policy.shown(current) }) }] as const;
      return withProtocol(state, { ...command, steps }, { ok: true, events }, context);
    }
    case 'next-round':
      if (context.playing.size > 0) return refuse('game-on');
      if (activePoll(state)) return refuse('frozen');
      return acceptStored(...nextRound(protocol.outline, state, command.rotate ? policy : null));
    case 'freeze':
      return startPoll(state, command.rooms, context);
    case 'show':
      return showPollResults(state, context);
    case 'thaw':
      return endPoll(state, context);
    case 'collect':
    case 'drop-sheets':
      return acceptStored(...decideSheets(state.sheets ?? NO_SHEETS, command));
  }
}
