/** Decides the changes to a class's list of meetings. None of them affects the meeting that students are in. */
import { subjectsAmong, type Outlined } from '../../engine/game/outline.ts';
import { findProtocol } from '../../engine/game/protocol-id.ts';
import type { SetSteps } from '../model/commands.ts';
import { done, refuse, type ClassDecision } from '../model/decision.ts';
import {
  MOST_DATES,
  MOST_MEETINGS,
  type DateChange,
  type MeetingKey,
  type MeetingListCommand,
  type MeetingListEvent,
  type MeetingPlan,
} from '../model/meetings.ts';
import { withIds, type StoredStep } from '../model/plan.ts';
import type { ClassState } from '../model/state.ts';
import { digestOf } from '../plan-edits.ts';
import { evolveMeetingList, findMeeting, meetingsIn, meetingSummaries, withKnownDay } from '../state/meeting-list.ts';
import { misfitIn, rulesOf } from '../steps/table.ts';

export function decideMeetingList(protocols: Outlined, state: ClassState, command: MeetingListCommand): ClassDecision {
  const { upcoming = [] } = state;
  if (command.type === 'name-class')
    return rename(state.name ?? null, command.name, command.seen, { type: 'class-named', name: command.name });
  if (command.type === 'set-dates') return setDates(state, command.dates);
  const found = findMeeting(meetingsIn(state), command.type === 'add-meeting' ? command.id : command.meeting);
  if (command.type === 'add-meeting') {
    if (found !== undefined) return refuse('changed-meanwhile');
    if (meetingsIn(state).length >= MOST_MEETINGS) return refuse('too-many-meetings');
    const { id, topic, protocol, steps } = command;
    return ifFitting(protocols, command, { type: 'meeting-prepared', id, topic, protocol, steps });
  }
  if (found === undefined) return command.type === 'remove-meeting' ? done() : refuse('unknown-meeting');
  if (command.type === 'set-topic') {
    const { topic, seen } = command;
    return rename(found.topic, topic, seen, { type: 'topic-set', meeting: found.number ?? found.key, topic });
  }
  if (found.number !== null) return refuse('changed-meanwhile');
  const { meeting } = command;
  if (command.type === 'remove-meeting')
    return isStale(command, found.steps) ? refuse('changed-meanwhile') : done({ type: 'meeting-removed', meeting });
  const { before } = command;
  if (before !== null && !upcoming.some(({ id }) => id === before)) return refuse('changed-meanwhile');
  return before === meeting ? done() : done({ type: 'meeting-moved', meeting, before });
}

/** A copied class has dates for sections that its roster has yet to bring, so any name is allowed, up to a limit. */
function setDates(state: ClassState, sent: readonly DateChange[]): ClassDecision {
  const meetings = meetingSummaries(state);
  if (sent.some(({ meeting }) => findMeeting(meetings, meeting) === undefined)) return refuse('unknown-meeting');
  const dates = sent.map((one) => withKnownDay(one, findMeeting(meetings, one.meeting)?.dates));
  const event = { type: 'dates-set', dates } as const;
  const { schedule = [] } = evolveMeetingList(state, event);
  if (schedule.flat().length > MOST_DATES) return refuse('too-many-dates');
  return digestOf(schedule) === digestOf(meetings.map((one) => one.dates ?? [])) ? done() : done(event);
}

/** Sets the plan of a meeting other than the current one. A past one may still be held by another section, or be copied. */
export function reviseMeeting(
  protocols: Outlined,
  state: ClassState,
  key: MeetingKey,
  command: SetSteps,
): ClassDecision {
  const found = findMeeting(meetingsIn(state), key);
  if (found === undefined) return refuse('unknown-meeting');
  if (isStale(command, found.steps)) return refuse('unknown-step');
  const { steps, protocol = found.protocol } = command;
  const plan = { topic: found.topic, protocol, steps };
  if (found.number === null) return ifFitting(protocols, plan, { type: 'meeting-prepared', id: String(key), ...plan });
  if (protocol !== found.protocol) return refuse('meeting-begun');
  return ifFitting(protocols, plan, { type: 'meeting-revised', meeting: found.number, steps });
}

/** Whether the steps have changed since the sender saw them. */
export function isStale({ replaces }: Pick<SetSteps, 'replaces'>, steps: readonly StoredStep[]): boolean {
  return replaces !== undefined && replaces !== digestOf(withIds(steps));
}

export function dropLesson(state: ClassState, lesson: string): ClassDecision {
  if (!state.lessons.has(lesson)) return done();
  const isPlayed = meetingsIn(state).some(({ steps }) =>
    steps.some((step) => rulesOf(step).plays?.(step).lesson === lesson),
  );
  return isPlayed ? refuse('lesson-in-use') : done({ type: 'lesson-dropped', lesson });
}

function rename(
  current: string | null,
  wanted: string | null,
  seen: string | null | undefined,
  event: MeetingListEvent,
): ClassDecision {
  if (wanted === current) return done();
  return seen === undefined || seen === current ? done(event) : refuse('changed-meanwhile');
}

function ifFitting(protocols: Outlined, plan: MeetingPlan, event: MeetingListEvent): ClassDecision {
  const protocol = findProtocol(subjectsAmong(protocols), plan);
  const fault = protocol === undefined ? 'not-offered' : misfitIn(protocol.outline, plan.steps);
  return fault ? refuse(fault) : done(event);
}
