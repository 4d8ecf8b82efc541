/** The term's sittings. When one ends, the next is another meeting, or the same one for another section. */
import { protocolField, protocolIn } from '../../engine/game/protocol-id.ts';
import { defaultSettings } from '../../engine/room/settings.ts';
import { currentMarks } from '../marks/scope-marks.ts';
import type { ClassPart, Deciding } from '../base/part.ts';
import type { ClassEvent, ClassState } from '../base/class.ts';
import { done, refuse } from '../base/decision.ts';
import { NO_TERM, type SittingResult, type Term } from '../evidence/mark-pair.ts';
import type { Student } from '../base/people.ts';
import { withIds, type MeetingStep, type StoredStep } from './agenda/agenda.ts';
import type { Section, Sitting } from '../base/sections.ts';
import { hasSittingBegun } from './rooms/games.ts';
import { findMeeting, isCurrentMeeting, meetingsIn, meetingSummaries } from './meeting-list.ts';
import { withShownAgendas } from './agenda/shown-agenda.ts';
import { lastMeeting, sittingOf, sittingsIn } from './sittings.ts';
import { swapHomework } from '../homework/assignments-part.ts';
import { adoptTickets } from '../evidence/portfolio-part.ts';
import { isStale } from './meeting-list-part.ts';
import { leaveStep, setSteps, suggestedAgenda } from './agenda/agenda-part.ts';
import { withProtocol } from './rooms/rooms-part.ts';
import { confirmWholeClass, isUnknownSection } from '../people/sections-part.ts';
import { withoutRounds } from './agenda/agenda-upgrade.ts';

interface Sittings {
  state: {
    /** The current sitting, counted from 1. `sittingOf` says which meeting it holds. */
    readonly meeting: number;
    /** Every sitting up to the current one. Missing while each meeting has been held once, for the whole class. */
    readonly sittings?: readonly Sitting[];
    readonly term: Term;
  };
  commands:
    /** Ends meeting `from` and begins the next. Does nothing if that meeting has already ended. */
    | {
        readonly type: 'next-meeting';
        readonly from: number;
        /** Nobody is invited to the next one until `hold-meeting` or its first step starts it. */
        readonly recess?: true;
      }
    /** Ends sitting `from`, if it has begun, and prepares a sitting of `meeting`. Without `section`, its section is undecided. */
    | {
        readonly type: 'hold-meeting';
        readonly from: number;
        readonly meeting: number;
        readonly section?: Section | null;
        /** The sender saw no step taken in sitting `from`, and so doesn't mean to end one that has begun since. */
        readonly unbegun?: true;
        /** As in `next-meeting`. */
        readonly recess?: true;
      }
    /**
     * Swaps a prepared meeting's agenda, protocol, topic and homework with the current one's. `replaces`: the current
     * plan's digest.
     */
    | { readonly type: 'swap-meeting'; readonly meeting: string; readonly current: number; readonly replaces?: string };
  /** The next meeting begins with nobody present, and with `steps` as its agenda. */
  events: {
    readonly type: 'meeting-ended';
    readonly meeting: number;
    readonly marks: SittingResult['marks'];
    readonly unmarked?: readonly Student[];
    readonly steps: readonly StoredStep[];
    /** Missing in a class that holds each meeting once. */
    readonly next?: Sitting;
    /** The id of the prepared meeting that becomes the next one. */
    readonly prepared?: string;
  };
}

declare module '../base/class.ts' {
  interface DeclaredParts {
    term: Sittings;
  }
}

export const termPart: ClassPart<Sittings> = {
  state: { meeting: 1, term: NO_TERM },
  commands: {
    'next-meeting'(state, { from, recess }, context) {
      if (from !== sittingOf(state).meeting) return done();
      const last = state.sittings === undefined ? withoutRounds(state.plan.steps) : state.plan.steps;
      return done(...endSitting(state, { meeting: from + 1, section: null }, last, context), ...beginRecess(recess));
    },
    'hold-meeting'(state, command, context) {
      const { from, meeting, section = null } = command;
      const current = sittingOf(state);
      if (from !== state.meeting || (command.unbegun && state.plan.since !== null)) {
        const since = command.unbegun ? sittingsIn(state).slice(from - 1) : [current];
        const isHeld = since.some((one) => one.meeting === meeting && one.section === section);
        return isHeld ? done() : refuse('changed-meanwhile');
      }
      if (isUnknownSection(section, context)) return refuse('unknown-section');
      if (meeting > lastMeeting(state) + 1) return refuse('not-offered');
      if (command.section === undefined || meeting !== current.meeting || hasSittingBegun(state))
        return done(
          ...endSitting(state, { meeting, section }, state.plan.steps, context),
          ...(command.section === undefined ? [] : confirmWholeClass(section, context)),
          ...beginRecess(command.recess),
        );
      const labelled = context.decide(state, { type: 'label-sitting', sitting: from, section });
      return labelled.ok && state.plan.recess ? done(...labelled.events, { type: 'recess-set', on: false }) : labelled;
    },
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
  events: {
    'meeting-ended'(state, { meeting, next, marks, unmarked }) {
      const { term, settings } = state;
      const ended = { ...protocolField(settings.room), began: term.began, marks, ...(unmarked && { unmarked }) };
      return {
        meeting: meeting + 1,
        ...(next && { sittings: [...sittingsIn(state), next] }),
        term: { ...term, ended: [...term.ended, ended], began: null },
      };
    },
  },
  follows: {
    stepped: ({ term }, { afresh, at }) => ({ term: { ...term, began: afresh ? null : (term.began ?? at) } }),
    deleted({ term }, { who }) {
      const others = <Value>(all: Readonly<Record<string, Value>>) =>
        Object.fromEntries(Object.entries(all).filter(([one]) => !who.includes(one)));
      const ended = term.ended.map((meeting) => ({
        ...meeting,
        marks: others(meeting.marks),
        ...(meeting.unmarked && { unmarked: meeting.unmarked.filter((one) => !who.includes(one)) }),
      }));
      return { term: { ...term, ended, legacyGrades: term.legacyGrades && others(term.legacyGrades) } };
    },
  },
};

const beginRecess = (on = false): readonly ClassEvent[] => (on ? [{ type: 'recess-set', on }] : []);

/**
 * A meeting that has a number gets its agenda and its protocol back. A new one is the first that was prepared, or else follows
 * on from the `last` agenda.
 */
function endSitting(
  state: ClassState,
  next: Sitting,
  last: readonly StoredStep[],
  context: Deciding,
): readonly ClassEvent[] {
  const { protocols, protocol, now, after } = context;
  const closing = leaveStep(protocol.outline, state, now);
  const marks = currentMarks(protocols, after(state, closing));
  const unmarked = hasSittingBegun(state) ? [...state.students.keys()].filter((student) => !(student in marks)) : [];
  const earlier = findMeeting(meetingsIn(state), next.meeting);
  const prepared = earlier ? undefined : state.upcoming?.[0];
  const planned = earlier ?? prepared;
  const steps = planned?.steps ?? suggestedAgenda(protocol.outline, last);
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
