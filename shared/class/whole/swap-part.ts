/** Swaps the current meeting with a prepared one, together with their homework. */
import type { WholePart, SwapDeclaration } from './types.ts';
import { withShownAgendas } from '../meetings/agenda/shown-agenda.ts';
import { findMeeting, meetingSummaries, isCurrentMeeting } from '../meetings/meeting-list.ts';
import { isStale } from '../meetings/meeting-list-part.ts';
import { refuse, done } from '../base/decision.ts';
import { hasSittingBegun } from '../meetings/rooms/games.ts';
import { setSteps } from '../meetings/agenda/agenda-part.ts';
import { withProtocol } from '../meetings/rooms/rooms-part.ts';
import { withIds, type MeetingStep } from '../meetings/agenda/agenda.ts';
import { swapHomework } from '../homework/assignments-part.ts';

export const swapPart: WholePart<SwapDeclaration> = {
  commands: {
    'swap-meeting'(stored, command, context) {
      const state = withShownAgendas(stored);
      const { plan, upcoming } = state;
      const prepared = upcoming?.find(({ id }) => id === command.meeting);
      const current = findMeeting(meetingSummaries(state), command.current);
      if (!prepared || !current || !isCurrentMeeting(state, current.key) || isStale(command, plan.steps))
        return refuse('changed-meanwhile');
      if (current.began !== null || hasSittingBegun(state)) return refuse('meeting-begun');
      // Clear the old steps first. The agendas may share step ids, and the class would otherwise jump into the middle of the new one.
      const emptied = { ...state, plan: { ...plan, steps: [] } };
      const planned = setSteps(emptied, prepared.steps, context);
      const taken = withProtocol(state, prepared, planned, context);
      if (!taken.ok) return taken;
      const { topic, protocol } = current;
      return done(
        ...taken.events,
        { type: 'topic-set', meeting: command.current, topic: prepared.topic },
        {
          type: 'meeting-prepared',
          id: prepared.id,
          topic,
          protocol,
          steps: withIds(plan.steps) as readonly MeetingStep[],
        },
        ...swapHomework(state, current.key, prepared.id),
      );
    },
  },
};
