/** Ends a sitting and prepares the next: another meeting, or the same one for another section. */
import { protocolIn } from '../../engine/game/protocol-id.ts';
import { defaultSettings } from '../../engine/room/settings.ts';
import { currentMarks } from '../marks/scope-marks.ts';
import type { NextMeeting } from '../model/commands.ts';
import { done, refuse, type ClassDecision, type DecisionContext } from '../model/decision.ts';
import type { ClassEvent } from '../model/events.ts';
import type { Policy } from '../model/policy.ts';
import type { HoldMeeting, Sitting } from '../model/sections.ts';
import type { ClassState } from '../model/state.ts';
import { meetingProtocol, type ClassProtocols } from '../protocol.ts';
import { afterEvents } from '../state/evolve.ts';
import { hasSittingBegun } from '../state/games.ts';
import { findMeeting, meetingsIn } from '../state/meeting-list.ts';
import { lastMeeting, sittingOf } from '../state/sittings.ts';
import { adoptTickets } from './marks.ts';
import { leaveStep } from './plan.ts';
import { confirmation, decideSections, isUnknown } from './sections.ts';

export function nextMeeting(
  protocols: ClassProtocols,
  state: ClassState,
  { from, recess }: NextMeeting,
  context: DecisionContext,
  policy: Policy,
): ClassDecision {
  if (from !== sittingOf(state).meeting) return done();
  return done(
    ...endSitting(protocols, state, { meeting: from + 1, section: null }, context, policy),
    ...beginRecess(recess),
  );
}

export function holdMeeting(
  protocols: ClassProtocols,
  state: ClassState,
  command: HoldMeeting,
  context: DecisionContext,
  policy: Policy,
): ClassDecision {
  const { from, meeting, section = null } = command;
  const current = sittingOf(state);
  if (from !== state.meeting)
    return current.meeting === meeting && current.section === section ? done() : refuse('changed-meanwhile');
  if (isUnknown(section, context)) return refuse('unknown-section');
  if (meeting > lastMeeting(state) + 1) return refuse('not-offered');
  if (command.section === undefined || meeting !== current.meeting || hasSittingBegun(state))
    return done(
      ...endSitting(protocols, state, { meeting, section }, context, policy),
      ...(command.section === undefined ? [] : confirmation(section, context)),
      ...beginRecess(command.recess),
    );
  const labelled = decideSections(state, { type: 'label-sitting', sitting: from, section }, context);
  return labelled.ok && state.plan.recess ? done(...labelled.events, { type: 'recess-set', on: false }) : labelled;
}

const beginRecess = (on = false): readonly ClassEvent[] => (on ? [{ type: 'recess-set', on }] : []);

/** A meeting that has a number gets its plan and its protocol back. A new one is the first that was prepared, if any was. */
function endSitting(
  protocols: ClassProtocols,
  state: ClassState,
  next: Sitting,
  { now }: DecisionContext,
  { takesPreparedMeeting, nextPlan }: Policy,
): readonly ClassEvent[] {
  const protocol = meetingProtocol(protocols, state);
  const closing = leaveStep(protocol.outline, state, now);
  const marks = currentMarks(protocols, afterEvents(protocol, state, closing));
  const unmarked = hasSittingBegun(state) ? [...state.students.keys()].filter((student) => !(student in marks)) : [];
  const earlier = findMeeting(meetingsIn(state), next.meeting);
  const prepared = earlier || !takesPreparedMeeting ? undefined : state.upcoming?.[0];
  const planned = earlier ?? prepared;
  const steps = planned?.steps ?? nextPlan(protocol.outline, state.plan.steps);
  const isPlain = state.sittings === undefined && next.section === null && next.meeting === state.meeting + 1;
  const { outline } = planned === undefined ? protocol : protocolIn(protocols, planned);
  const settled = { type: 'settled', settings: { ...state.settings, room: defaultSettings(outline) } } as const;
  return [
    ...closing,
    ...adoptTickets(state, state.meeting + 1),
    {
      type: 'meeting-ended',
      meeting: state.meeting,
      marks,
      ...(unmarked.length > 0 && { unmarked }),
      steps,
      ...(!isPlain && { next }),
      ...(prepared && { prepared: prepared.id }),
    },
    ...(outline === protocol.outline ? [] : [settled]),
  ];
}
