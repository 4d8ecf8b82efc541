/** The term's sittings. When one ends, the next is another meeting, or the same one for another section. */
import { protocolField, protocolIn } from '../../engine/game/protocol-id.ts';
import { defaultSettings } from '../../engine/room/settings.ts';
import { currentMarks } from './sitting-marks.ts';
import type { OfType } from '../base/part.ts';
import type {
  MeetingsContext,
  MeetingsPart,
  SittingsDeclaration,
  MeetingsState,
  MeetingsCommand,
  MeetingsDecision,
  MeetingsEvent,
} from './types.ts';
import { done, refuse, type DecisionContext } from '../base/decision.ts';
import { NO_TERM } from '../evidence/mark-pair.ts';
import type { StoredStep } from './agenda/agenda.ts';
import type { Section, Sitting } from '../base/sections.ts';
import { hasSittingBegun } from './rooms/games.ts';
import { findMeeting, meetingsIn } from './meeting-list.ts';
import { lastMeeting, sittingOf, sittingsIn, isGuest } from './sittings.ts';
import { adoptTickets } from './participation/marking-rules.ts';
import { leaveStep } from './agenda/agenda-part.ts';
import { suggestedAgenda, withoutRounds } from './agenda/suggested-agenda.ts';
import { isUnknownSection, NO_SECTIONS } from '../people/sections.ts';
import { withAbsent } from '../people/students.ts';

export const sittingsPart: MeetingsPart<SittingsDeclaration> = {
  state: { sitting: 1, term: NO_TERM },
  commands: {
    'next-meeting'(state, { from, recess }, context) {
      if (from !== sittingOf(state).meeting) return done();
      const last = state.sittings === undefined ? withoutRounds(state.agenda.steps) : state.agenda.steps;
      return done(...endSitting(state, { meeting: from + 1, section: null }, last, context), ...beginRecess(recess));
    },
    'hold-meeting'(state, command, context) {
      const { from, meeting, section = null } = command;
      const current = sittingOf(state);
      if (from !== state.sitting || (command.unbegun && state.agenda.since !== null)) {
        const since = command.unbegun ? sittingsIn(state).slice(from - 1) : [current];
        const isHeld = since.some((one) => one.meeting === meeting && one.section === section);
        return isHeld ? done() : refuse('changed-meanwhile');
      }
      if (isUnknownSection(section, context)) return refuse('unknown-section');
      if (meeting > lastMeeting(state) + 1) return refuse('not-offered');
      if (command.section === undefined || meeting !== current.meeting || hasSittingBegun(state))
        return done(
          ...endSitting(state, { meeting, section }, state.agenda.steps, context),
          ...(command.section === undefined ? [] : confirmWholeClass(section, context)),
          ...beginRecess(command.recess),
        );
      const labelled = labelSitting(state, { type: 'label-sitting', sitting: from, section }, context);
      return labelled.ok && state.agenda.recess
        ? done(...labelled.events, { type: 'recess-set', on: false })
        : labelled;
    },
    'label-sitting': labelSitting,
  },
  events: {
    'sitting-labelled'(state, { section, confirmed }) {
      const sittings = sittingsIn(state).with(-1, { ...sittingOf(state), section });
      return {
        ...(section !== sittingOf(state).section && { sittings }),
        ...(confirmed && { confirmedSitting: state.sitting }),
      };
    },
    'sitting-corrected': (state, { sitting, section }) => ({
      sittings: sittingsIn(state).with(sitting - 1, { ...sittingOf(state, sitting), section }),
    }),
    'meeting-ended'(state, { meeting, next, marks, unmarked }) {
      const { term, settings } = state;
      const ended = { ...protocolField(settings.room), began: term.began, marks, ...(unmarked && { unmarked }) };
      return {
        ...withAbsent(state, [...state.present.keys()]),
        sitting: meeting + 1,
        ...(next && { sittings: [...sittingsIn(state), next] }),
        term: { ...term, ended: [...term.ended, ended], began: null },
      };
    },
  },
  follows: {
    // A removed section's sittings keep its name, or they would count as the whole class's.
    'section-renamed': ({ sittings }, { section, to }) =>
      sittings
        ? { sittings: sittings.map((one) => (one.section === section ? { ...one, section: to ?? section } : one)) }
        : {},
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

function labelSitting(
  state: MeetingsState,
  command: OfType<MeetingsCommand, 'label-sitting'>,
  context: DecisionContext,
): MeetingsDecision {
  if (isUnknownSection(command.section, context)) return refuse('unknown-section');
  const { find } = context.sections ?? NO_SECTIONS;
  if (command.ended && command.sitting < state.sitting) {
    const { sitting, section } = command;
    return section === sittingOf(state, sitting).section
      ? done()
      : done({ type: 'sitting-corrected', sitting, section });
  }
  if (command.sitting !== state.sitting) return refuse('changed-meanwhile');
  const confirmed = confirmWholeClass(command.section, context);
  if (confirmed.length > 0 && state.confirmedSitting !== state.sitting) return done(...confirmed);
  if (command.section === sittingOf(state).section) return done();
  const labelled = { type: 'sitting-labelled', section: command.section } as const;
  // Students of other sections may have had the class open at home. They are asked whether they are sitting in.
  const students = [...state.present].flatMap(([student, { place }]) =>
    state.agenda.since === null && place === null && isGuest(command, find(student)?.section ?? null) ? student : [],
  );
  return students.length === 0 ? done(labelled) : done(labelled, { type: 'went-home', students });
}

/** Records that the whole class was chosen, if there were sections to choose from. */
function confirmWholeClass(
  section: Section | null,
  { sections = NO_SECTIONS }: DecisionContext,
): readonly MeetingsEvent[] {
  return section === null && sections.all.length > 1 ? [{ type: 'sitting-labelled', section, confirmed: true }] : [];
}

const beginRecess = (on = false): readonly MeetingsEvent[] => (on ? [{ type: 'recess-set', on }] : []);

/**
 * A meeting that has a number gets its agenda and its protocol back. A new one is the first that was prepared, or else follows
 * on from the `last` agenda.
 */
function endSitting(
  state: MeetingsState,
  next: Sitting,
  last: readonly StoredStep[],
  context: MeetingsContext,
): readonly MeetingsEvent[] {
  const { protocols, protocol, now, after, tallies = {} } = context;
  const closing = leaveStep(protocol.outline, state, now);
  const marks = currentMarks(protocols, after(state, closing));
  const unmarked = hasSittingBegun(state) ? [...state.present.keys()].filter((student) => !(student in marks)) : [];
  const earlier = findMeeting(meetingsIn(state), next.meeting);
  const prepared = earlier ? undefined : state.upcoming?.[0];
  const planned = earlier ?? prepared;
  const steps = planned?.steps ?? suggestedAgenda(protocol.outline, last);
  const isPlain = state.sittings === undefined && next.section === null && next.meeting === state.sitting + 1;
  const { outline } = planned === undefined ? protocol : protocolIn(protocols, planned);
  const settled = { type: 'settled', settings: { ...state.settings, room: defaultSettings(outline) } } as const;
  return [
    ...closing,
    ...adoptTickets(state, state.sitting + 1),
    {
      type: 'meeting-ended',
      meeting: state.sitting,
      marks,
      ...(unmarked.length > 0 && { unmarked }),
      ...(Object.keys(tallies).length > 0 && { tallies }),
      steps,
      ...(!isPlain && { next }),
      ...(prepared && { prepared: prepared.id }),
    },
    ...(outline === protocol.outline ? [] : [settled]),
  ];
}
