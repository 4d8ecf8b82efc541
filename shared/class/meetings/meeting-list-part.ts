/** A class's list of meetings. No change to it affects the meeting that students are in. */
import { selectableProtocols, type Outlined } from '../../engine/game/outline.ts';
import { findProtocol } from '../../engine/game/protocol-id.ts';
import { grouped, withEntry, withItem } from '../base/collections.ts';
import type { OfType } from '../base/part.ts';
import { done, refuse } from '../base/decision.ts';
import type {
  MeetingsDecision,
  MeetingsPart,
  MeetingListDeclaration,
  MeetingsState,
  MeetingsCommand,
  MeetingsEvent,
} from './types.ts';
import {
  MAX_DATES,
  MAX_MEETINGS,
  type DateChange,
  type MeetingKey,
  type MeetingAgenda,
  type MeetingSummary,
  type Schedule,
} from './meeting.ts';
import { withIds, type StoredStep } from './agenda/agenda.ts';
import { digestOf } from '../base/digest.ts';
import { findMeeting, meetingsIn, meetingSummaries, positionIn, withKnownDay } from './meeting-list.ts';
import { sittingOf } from './sittings.ts';
import { firstStepRefusal } from './steps/table.ts';
import { withChangeCounted } from '../evidence/portfolio.ts';
import { withSectionRenamed } from '../people/sections.ts';

export const meetingListPart: MeetingsPart<MeetingListDeclaration> = {
  state: {},
  commands: {
    'name-class': (state, { name, seen }) => rename(state.name ?? null, name, seen, { type: 'class-named', name }),
    'set-topic'(state, { meeting, topic, seen }) {
      const found = findMeeting(meetingsIn(state), meeting);
      if (found === undefined) return refuse('unknown-meeting');
      return rename(found.topic, topic, seen, { type: 'topic-set', meeting: found.number ?? found.key, topic });
    },
    /** Any section name is allowed, up to a limit, because a copied class has dates for sections that aren't on its roster yet. */
    'set-dates'(state, { dates: sent }) {
      const meetings = meetingSummaries(state);
      if (sent.some(({ meeting }) => findMeeting(meetings, meeting) === undefined)) return refuse('unknown-meeting');
      const dates = sent.map((one) => withKnownDay(one, findMeeting(meetings, one.meeting)?.dates));
      const schedule = rescheduled(meetings, dates);
      if (schedule.flat().length > MAX_DATES) return refuse('too-many-dates');
      const isSame = digestOf(schedule) === digestOf(meetings.map((one) => one.dates ?? []));
      return isSame ? done() : done({ type: 'dates-set', dates });
    },
    'add-meeting'(state, command, { protocols }) {
      const { id, topic, protocol, steps } = command;
      if (findMeeting(meetingsIn(state), id) !== undefined) return refuse('changed-meanwhile');
      if (meetingsIn(state).length >= MAX_MEETINGS) return refuse('too-many-meetings');
      return ifFitting(protocols, command, { type: 'meeting-prepared', id, topic, protocol, steps });
    },
    'move-meeting'(state, { meeting, before }) {
      const found = findMeeting(meetingsIn(state), meeting);
      if (found === undefined) return refuse('unknown-meeting');
      if (found.number !== null) return refuse('changed-meanwhile');
      if (before !== null && !state.upcoming?.some(({ id }) => id === before)) return refuse('changed-meanwhile');
      return before === meeting ? done() : done({ type: 'meeting-moved', meeting, before });
    },
    'remove-meeting'(state, command) {
      const found = findMeeting(meetingsIn(state), command.meeting);
      if (found === undefined) return done();
      if (found.number !== null || isStale(command, found.steps)) return refuse('changed-meanwhile');
      return done({ type: 'meeting-removed', meeting: command.meeting, withDrafts: true });
    },
  },
  events: {
    'class-named': (_, { name }) => ({ name: name ?? undefined }),
    // The gradebook shows a numbered meeting's topic, so pages must fetch it again.
    'topic-set': ({ upcoming = [], topics, gradebook }, { meeting, topic }) =>
      typeof meeting === 'string'
        ? { upcoming: upcoming.map((one) => (one.id === meeting ? { ...one, topic } : one)) }
        : {
            topics: withEntry(topics, meeting, { ...topics?.get(meeting), topic }),
            gradebook: withChangeCounted(gradebook),
          },
    'dates-set': (state, { dates }) => ({ schedule: rescheduled(meetingSummaries(state), dates) }),
    'meeting-prepared': ({ upcoming = [], agendaEdits = 0 }, { id, topic, protocol, steps }) => ({
      agendaEdits: agendaEdits + 1,
      upcoming: withItem(upcoming, { id, topic, protocol, steps }),
    }),
    'meeting-revised': ({ pastAgendas, agendaEdits = 0 }, { meeting, steps }) => ({
      agendaEdits: agendaEdits + 1,
      pastAgendas: withEntry(pastAgendas, meeting, steps),
    }),
    'meeting-moved'({ upcoming = [] }, event) {
      const moved = upcoming.filter(({ id }) => id === event.meeting);
      const others = upcoming.filter(({ id }) => id !== event.meeting);
      const at = others.findIndex(({ id }) => id === event.before);
      return { upcoming: others.toSpliced(at === -1 ? others.length : at, 0, ...moved) };
    },
    'meeting-removed'(state, { meeting }) {
      const { upcoming = [], schedule } = state;
      const position = positionIn(meetingSummaries(state), meeting);
      return {
        upcoming: upcoming.filter(({ id }) => id !== meeting),
        ...(schedule && { schedule: schedule.filter((_, i) => i + 1 !== position) }),
      };
    },
  },
  follows: {
    'section-renamed': ({ schedule }, event) =>
      schedule ? { schedule: schedule.map((dates) => withSectionRenamed(dates, event)) } : {},
    /** The class keeps the meeting's agenda, and a prepared meeting gets its number. */
    'meeting-ended'(state, event) {
      const { upcoming = [], topics } = state;
      const pastAgendas = withEntry(state.pastAgendas, sittingOf(state).meeting, state.agenda.steps);
      const taughtAgendas = withEntry(state.taughtAgendas, state.sitting, state.agenda.steps);
      const prepared = upcoming.find(({ id }) => id === event.prepared);
      if (prepared === undefined) return { pastAgendas, taughtAgendas };
      return {
        pastAgendas,
        taughtAgendas,
        upcoming: upcoming.filter((one) => one !== prepared),
        topics: withEntry(topics, event.next?.meeting ?? event.meeting + 1, { id: prepared.id, topic: prepared.topic }),
      };
    },
  },
};

/** Sets the agenda of a meeting other than the current one. A past one may still be held by another section, or be copied. */
export function reviseMeeting(
  protocols: Outlined,
  state: MeetingsState,
  key: MeetingKey,
  command: OfType<MeetingsCommand, 'set-steps'>,
): MeetingsDecision {
  const found = findMeeting(meetingsIn(state), key);
  if (found === undefined) return refuse('unknown-meeting');
  if (isStale(command, found.steps)) return refuse('unknown-step');
  const { steps, protocol = found.protocol } = command;
  const agenda = { topic: found.topic, protocol, steps };
  if (found.number === null)
    return ifFitting(protocols, agenda, { type: 'meeting-prepared', id: String(key), ...agenda });
  if (protocol !== found.protocol) return refuse('meeting-begun');
  return ifFitting(protocols, agenda, { type: 'meeting-revised', meeting: found.number, steps });
}

export function isStale(
  { replaces }: Pick<OfType<MeetingsCommand, 'set-steps'>, 'replaces'>,
  steps: readonly StoredStep[],
): boolean {
  return replaces !== undefined && replaces !== digestOf(withIds(steps));
}

function rename(
  current: string | null,
  wanted: string | null,
  seen: string | null | undefined,
  event: MeetingsEvent,
): MeetingsDecision {
  if (wanted === current) return done();
  return seen === undefined || seen === current ? done(event) : refuse('changed-meanwhile');
}

function ifFitting(protocols: Outlined, agenda: MeetingAgenda, event: MeetingsEvent): MeetingsDecision {
  const protocol = findProtocol(selectableProtocols(protocols), agenda);
  const fault = protocol === undefined ? 'not-offered' : firstStepRefusal(protocol.outline, agenda.steps);
  return fault ? refuse(fault) : done(event);
}

function rescheduled(meetings: readonly MeetingSummary[], changes: readonly DateChange[]): Schedule {
  const byPosition = grouped(changes, ({ meeting }) => [positionIn(meetings, meeting)]);
  return meetings.map(({ dates = [] }, i) => {
    const bySection = new Map([...dates, ...(byPosition.get(i + 1) ?? [])].map((one) => [one.section, one]));
    return [...bySection.values()].flatMap(({ section, at, day }) =>
      at === null ? [] : { section, at, ...(day !== undefined && { day }) },
    );
  });
}
