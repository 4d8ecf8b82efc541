/** One meeting with its agenda, which a page keeps showing while colleagues edit, move, begin or remove it. */
import type { MeetingKey } from '#shared/class/meetings/meeting.ts';
import { findMeeting } from '#shared/class/meetings/meeting-list.ts';
import { protocolIn, protocolIdOf } from '#shared/engine/game/protocol-id.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import type { MeetingWithSteps } from '#shared/wire/meeting-view.ts';
import { LiveQuery } from '../base/fetched.svelte.ts';
import type { ClassModel } from '../base/class-model.svelte.ts';
import { classProtocols } from '../base/class-protocols.ts';

interface Options {
  /** The meeting as the caller already has it. */
  readonly known?: MeetingWithSteps;
  /** Unless this is set, the current meeting isn't fetched, because the view already has its agenda. */
  readonly withResults?: boolean;
}

export function watchMeeting(
  model: ClassModel,
  viewOf: () => DashboardView,
  key: MeetingKey,
  { known, withResults = false }: Options,
) {
  const protocols = classProtocols();
  const view = $derived(viewOf());
  const summary = $derived(findMeeting(view.meetings, key));
  const isCurrent = $derived(summary?.number === view.meeting);

  function changes(): string | null {
    if (summary === undefined || model.status.state !== 'online' || (isCurrent && !withResults)) return null;
    const progress = isCurrent && [view.discussion?.stage, view.agenda.at, view.warmUp.solved, view.students.length];
    return [view.planEdits, view.meeting, view.sittings?.length, progress].join();
  }
  const fetched = new LiveQuery(() => model.request('meeting', { meeting: key }), changes);

  let last = known ?? null;
  const meeting = $derived.by(() => {
    const agenda = isCurrent
      ? { steps: view.agenda.steps, protocol: protocolIdOf(view.settings.room) }
      : (fetched.answer?.meeting ?? last);
    if (summary !== undefined && agenda !== null) last = { ...summary, protocol: agenda.protocol, steps: agenda.steps };
    return last;
  });

  const asCurrent = $derived.by((): DashboardView => {
    if (isCurrent || meeting === null) return view;
    return {
      ...view,
      meeting: summary === undefined ? view.meetings.length + 1 : view.meetings.indexOf(summary) + 1,
      settings: { ...view.settings, room: defaultSettings(protocolIn(protocols, meeting).outline) },
      agenda: {
        ...view.agenda,
        steps: meeting.steps,
        at: 0,
        finished: [],
        elapsed: meeting.number === null ? null : 0,
      },
      ticket: { ...view.ticket, fixed: fetched.answer?.meeting.ticketFixed ?? false },
    };
  });

  return {
    fetched,
    /** Null until it has arrived. A removed meeting stays as it was last seen. */
    get meeting() {
      return meeting;
    },
    /** The class as it would be at this meeting, for the parts that show or edit an agenda. */
    get view() {
      return asCurrent;
    },
    get isCurrent() {
      return isCurrent;
    },
    get isRemoved() {
      return summary === undefined;
    },
  };
}
