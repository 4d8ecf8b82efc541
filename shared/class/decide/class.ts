/** Turns a command from the instructor or a student into events of the class's log, or a refusal code. */
import { subjectsAmong, type Outlined } from '../../engine/game/outline.ts';
import { protocolIn, protocolIdOf, findProtocol } from '../../engine/game/protocol-id.ts';
import { defaultSettings } from '../../engine/room/settings.ts';
import type { ClassCommand, SetSteps, StudentCommand } from '../model/commands.ts';
import { done, refuse, type ClassDecision, type DecisionContext } from '../model/decision.ts';
import type { ClassEvent, ClassSettings } from '../model/events.ts';
import { MOST_LESSONS } from '../model/homework.ts';
import type { Student } from '../model/people.ts';
import type { SwapMeeting } from '../model/meetings.ts';
import { withIds, withNextPuzzles, type Step, type StoredStep } from '../model/plan.ts';
import type { ClassState } from '../model/state.ts';
import { meetingProtocol, type ClassProtocols } from '../protocol.ts';
import { decideQuiz, quizAtStep } from '../questions/quiz.ts';
import { assignmentIn } from '../state/assignments.ts';
import { hasSittingBegun } from '../state/games.ts';
import { isStudent } from '../state/students.ts';
import { misfitIn } from '../steps/table.ts';
import { decideShowAttempt, decideShowSolution, decideWarmUp } from '../steps/warm-up.ts';
import { decideDiscussion, decideVote } from './discussion.ts';
import { assign, decideDraft, moveAssignment, setAssignment, swapHomework } from './homework.ts';
import { correctKey, countActivity, decideMarking } from './marks.ts';
import { addMaterial } from './material.ts';
import { changeFor, setSteps, showSlide, takeStep, repeatedPlan } from './plan.ts';
import { deleting, leaving, moveByHand, seat, swap } from './seats.ts';
import { outlineInPlay } from '../steps/missions.ts';
import { sittingOf, ticketSittings } from '../state/sittings.ts';
import { holdMeeting, nextMeeting } from './meetings.ts';
import { decideSections } from './sections.ts';
import { decideMeetingList, dropLesson, isStale, reviseMeeting } from './meeting-list.ts';
import { findMeeting, isCurrentMeeting, meetingSummaries } from '../state/meeting-list.ts';
import type { Policy } from '../model/policy.ts';
import { rotated } from '../state/seating.ts';
import { withShownPlans } from '../state/shown-plan.ts';

export const POLICY: Policy = {
  countedBy: 'instructor',
  countsEarlier: true,
  marches: true,
  shown: (step) => step,
  rotation: rotated,
  keepsPairs: false,
  takesPreparedMeeting: true,
  skipsSetPuzzles: true,
  nextPlan: (outline, last) => withNextPuzzles(outline, repeatedPlan(last)),
};

export function decideClass(
  protocols: ClassProtocols,
  state: ClassState,
  command: ClassCommand,
  context: DecisionContext,
  policy = POLICY,
): ClassDecision {
  const protocol = meetingProtocol(protocols, state);
  switch (command.type) {
    case 'settle':
      return settle(protocols, state, command.settings, context);
    case 'next-meeting':
      return nextMeeting(protocols, state, command, context, policy);
    case 'hold-meeting':
      return holdMeeting(protocols, state, command, context, policy);
    case 'name-class':
    case 'set-topic':
    case 'set-dates':
    case 'add-meeting':
    case 'move-meeting':
    case 'remove-meeting':
      return decideMeetingList(protocols, state, command);
    case 'swap-meeting':
      return swapMeeting(protocols, withShownPlans(state), command, context);
    case 'add-section':
    case 'rename-section':
    case 'move-to-section':
    case 'label-sitting':
    case 'set-section-deadline':
      return decideSections(state, command, context);
    case 'lock':
      return done(...(state.locked === command.on ? [] : [{ type: 'locked', on: command.on } as const]));
    case 'end-rehearsal':
      return state.rehearsal === 'on' ? done({ type: 'rehearsal-set', status: 'ended' }) : done();
    case 'keep':
      return done(...(state.keepDays === command.days ? [] : [{ type: 'kept', days: command.days } as const]));
    case 'seat':
      return seat(protocol.outline, state, command.all, context);
    case 'move':
      return moveByHand(outlineInPlay(protocols, state), state, command.student, command.place);
    case 'swap':
      return swap(state, command.students);
    case 'dismiss':
    case 'remove':
      return putOut(state, command, context);
    case 'require-links':
      return requireLinks(state, command.on);
    case 'close':
      if (context.playing.has(command.room)) return refuse('game-on');
      return state.rooms.includes(command.room)
        ? done({ type: 'unroomed', room: command.room })
        : refuse('not-in-class');
    case 'grade-by':
    case 'count-column':
      return done(...decideMarking(state.marking, command));
    case 'count-activity':
      return countActivity(protocol.outline, state, command, context.now, policy);
    case 'correct-key':
      return correctKey(protocols, state, command, context.recalled);
    case 'keep-lesson': {
      const { lesson } = command;
      const full = state.lessons.size >= MOST_LESSONS && !state.lessons.has(lesson.id);
      return full ? refuse('too-many-lessons') : done({ type: 'lesson-kept', lesson });
    }
    case 'drop-lesson':
      return dropLesson(state, command.lesson);
    case 'assign':
      return assign(protocols, state, command, policy);
    case 'save-draft':
    case 'drop-draft':
      return decideDraft(protocols, state, command);
    case 'add-material':
      return addMaterial(protocols, state, command, (now, one) => decideClass(protocols, now, one, context));
    case 'set-assignment':
      return setAssignment(state, command);
    case 'move-assignment':
      return moveAssignment(state, command);
    case 'drop-assignment': {
      const { assignment } = command;
      return done(
        ...(assignmentIn(state, assignment) === null ? [] : [{ type: 'assignment-dropped', assignment } as const]),
      );
    }
    case 'show-attempt':
      return decideShowAttempt(protocol, state, command);
    case 'show-solution':
      return decideShowSolution(state, command);
    case 'discuss':
    case 'advance-discussion':
    case 'show-shortlist':
    case 'open-moment':
    case 'show-shot':
      return decideDiscussion(state, command, context);
    case 'set-steps':
      // The steps that were edited are those that the page was shown.
      return setPlan(protocols, withShownPlans(state), command, context);
    case 'go': {
      if (state.plan.at === command.from && !(command.to in state.plan.steps)) return refuse('unknown-step');
      const change = changeFor(protocols, state, command, context, policy);
      return change === null ? done() : done(...takeStep(protocol, state, change, context, policy));
    }
    case 'slide':
      return showSlide(state, command);
    case 'hold-nights':
      return (state.plan.nightsHeld ?? false) === command.on ? done() : done({ type: 'nights-held', on: command.on });
    case 'hold-wall':
      return done(...(state.plan.held === command.scene ? [] : [{ type: 'wall-held', scene: command.scene } as const]));
  }
}

/** `now`: milliseconds since 1970. `aliases`: all pseudonyms of this student. */
export function decideStudent(
  protocols: ClassProtocols,
  state: ClassState,
  command: StudentCommand,
  by: Student,
  now: number,
  aliases: readonly string[] = [],
): ClassDecision {
  if (!(command.type === 'leave' ? isStudent(state, by) : state.students.has(by))) return refuse('unknown-student');
  const protocol = meetingProtocol(protocols, state);
  switch (command.type) {
    case 'leave':
      return done(...leaving(state, by, command.keep !== true));
    case 'pose':
    case 'pick':
      return decideQuiz(protocols, state, quizAtStep(protocol.outline, state, by, now, aliases), command);
    case 'solve':
    case 'try':
      return decideWarmUp(protocol, state, command, by);
    case 'vote':
      return decideVote(state, command, by);
  }
}

function putOut(
  state: ClassState,
  { type, student }: Extract<ClassCommand, { type: 'remove' | 'dismiss' }>,
  { peopleOf }: DecisionContext,
): ClassDecision {
  if (!isStudent(state, student)) return refuse('unknown-student');
  if (type === 'dismiss') return done(...leaving(state, student, false));
  return done(...deleting(state, [student, ...(peopleOf?.(student) ?? [])]));
}

/** Anybody may have opened a worksheet under a classmate's name until now. */
function requireLinks({ linksOnly }: ClassState, on: boolean): ClassDecision {
  if (linksOnly === on) return done();
  return done({ type: 'links-required', on }, ...(on ? [{ type: 'signed-out', people: null } as const] : []));
}

/** A meeting is about one protocol, so that can change only before it begins. The rooms then close, because seats differ. */
function settle(
  protocols: Outlined,
  state: ClassState,
  settings: ClassSettings,
  { playing }: DecisionContext,
  steps = state.plan.steps,
): ClassDecision {
  const next = findProtocol(subjectsAmong(protocols), settings.room);
  if (next === undefined) return refuse('not-offered');
  const { campaignOf, armies } = outlineInPlay(protocols, { ...state, settings });
  const fits = armies.least <= settings.room.armies && settings.room.armies <= armies.most;
  if (campaignOf !== undefined && !fits) return refuse('not-offered');
  if (playing.size > 0) return refuse('game-on');
  const settled: ClassEvent = { type: 'settled', settings };
  if (protocolIdOf(settings.room) === protocolIdOf(state.settings.room)) return done(settled);
  const hasBegun = hasSittingBegun(state) || ticketSittings(state, sittingOf(state).meeting).length > 0;
  if (hasBegun) return refuse('meeting-begun');
  const misfit = misfitIn(next.outline, steps);
  if (misfit) return refuse(misfit);
  return done(...state.rooms.map((room): ClassEvent => ({ type: 'unroomed', room })), settled);
}

function setPlan(
  protocols: ClassProtocols,
  state: ClassState,
  command: SetSteps,
  context: DecisionContext,
): ClassDecision {
  const { meeting, steps } = command;
  if (meeting !== undefined && !isCurrentMeeting(state, meeting))
    return reviseMeeting(protocols, state, meeting, command);
  if (isStale(command, state.plan.steps)) return refuse('unknown-step');
  return withProtocol(protocols, state, command, setSteps(meetingProtocol(protocols, state), state, steps), context);
}

function swapMeeting(
  protocols: ClassProtocols,
  state: ClassState,
  command: SwapMeeting,
  context: DecisionContext,
): ClassDecision {
  const { plan, upcoming } = state;
  const prepared = upcoming?.find(({ id }) => id === command.meeting);
  const current = findMeeting(meetingSummaries(state), command.current);
  if (!prepared || !current || !isCurrentMeeting(state, current.key) || isStale(command, plan.steps))
    return refuse('changed-meanwhile');
  if (current.began !== null || hasSittingBegun(state)) return refuse('meeting-begun');
  // The two plans may use the same ids, and the class must not follow its step into the middle of the other.
  const emptied = { ...state, plan: { ...plan, steps: [] } };
  const planned = setSteps(meetingProtocol(protocols, state), emptied, prepared.steps);
  const taken = withProtocol(protocols, state, prepared, planned, context);
  if (!taken.ok) return taken;
  const { topic, protocol } = current;
  return done(
    ...taken.events,
    { type: 'topic-set', meeting: command.current, topic: prepared.topic },
    { type: 'meeting-prepared', id: prepared.id, topic, protocol, steps: withIds(plan.steps) as readonly Step[] },
    ...swapHomework(state, current.key, prepared.id),
  );
}

/** Changes the meeting's protocol together with its plan. */
export function withProtocol(
  protocols: Outlined,
  state: ClassState,
  { protocol, steps }: { readonly protocol?: string; readonly steps: readonly StoredStep[] },
  planned: ClassDecision,
  context: DecisionContext,
): ClassDecision {
  if (!planned.ok) return planned;
  const { outline } = protocolIn(protocols, state.settings.room);
  if (protocol === undefined || protocol === outline.id) {
    const misfit = misfitIn(outline, steps);
    return misfit ? refuse(misfit) : planned;
  }
  const next = findProtocol(subjectsAmong(protocols), { protocol });
  if (next === undefined) return refuse('not-offered');
  const settled = settle(protocols, state, { ...state.settings, room: defaultSettings(next.outline) }, context, steps);
  return settled.ok ? done(...settled.events, ...planned.events) : settled;
}
