/** The evidence behind the marks, what counts, the rules by which a meeting is marked, and the choices in the gradebook. */
import { sameName } from '../../engine/room/names.ts';
import { mapped, withEntry, withItem, without } from '../base/collections.ts';
import { gamesCountingStatus, offerActivity } from '../meetings/participation/counting.ts';
import { logAsEvent, type ClassPart } from '../base/part.ts';
import type { ClassEvent, ClassState, CommandOf } from '../base/class.ts';
import { done, refuse, type ClassDecision } from '../base/decision.ts';
import {
  firstAttempts,
  NO_WORK,
  scopeKey,
  workIn,
  type Activity,
  type ActivityCounted,
  type BattleScored,
  type EvidenceEvent,
  type ParticipatedEvent,
  type Portfolio,
  type Scope,
  type ShelvedTrails,
} from './evidence.ts';
import {
  MAX_UPLOADS,
  NEW_GRADEBOOK_STATE,
  uploadColumnId,
  uploadsIn,
  type ColumnId,
  type LegacyGrades,
  type GradebookState,
  type MarkKind,
  type SittingResult,
  type Participation,
  type SchemeField,
  type UploadHeading,
} from './mark-pair.ts';
import type { Student } from '../base/people.ts';
import { recordTicketOffer } from './quiz.ts';
import { hasLegacyGrades, hasSittingBegun, sessionsIn } from '../meetings/rooms/games.ts';
import { isGradedByTicket, schemeOf, sittingOf, sittingsOf } from '../meetings/sittings.ts';
import {
  countedAs,
  hasTurnout,
  isParticipationMarked,
  isGame,
  withMissedWork,
  withoutActivity,
} from '../meetings/participation/turnout.ts';
import { countingAt, rulesOf, fullPortfolio } from '../meetings/steps/table.ts';
import type { TryBegun } from './tries.ts';

type MarksRecord =
  /** The instructor leaves a missed activity out of one student's participation, or counts it again. */
  | {
      readonly type: 'excused';
      readonly meeting: number;
      readonly who: Student;
      readonly activity: Activity;
      readonly on: boolean;
      /** The new mark, if the sitting has ended. Its work may be on a shelf, where the fold can't read it. */
      readonly mark?: Participation;
    }
  | { readonly type: 'legacy-graded'; readonly grades: LegacyGrades };

interface Marks {
  state: {
    readonly portfolio: Portfolio;
    /** The scopes with archived work, each with the log's length when it was archived. No event changes this. */
    readonly shelves: ReadonlyMap<string, number>;
    /** By scope and then by student or person, for the work that is on those shelves. */
    readonly trails?: ReadonlyMap<string, ReadonlyMap<string, ShelvedTrails>> | undefined;
    readonly marking: GradebookState;
    /** Who took part in this sitting's games. The portfolio has these only while their activity counts. */
    readonly turnout?: readonly ParticipatedEvent[] | undefined;
    /** The activities that this sitting has left, each with the students who were expected at it. */
    readonly closed?: ReadonlyMap<Activity, readonly Student[]> | undefined;
  };
  commands:
    | { readonly type: 'grade-by'; readonly mark: MarkKind }
    | { readonly type: 'count-column'; readonly column: ColumnId; readonly on: boolean }
    /** Says whether the current activity counts, or an earlier one of this sitting. */
    | { readonly type: 'count-activity'; readonly activity: string; readonly on: boolean };
  internalCommands:
      /** Stores what a finished game has shown. A game is marked only once. */
      | {
          readonly type: 'mark';
          readonly session: string;
          readonly found: readonly (EvidenceEvent | ActivityCounted | BattleScored | TryBegun)[];
        }
      | { readonly type: 'add-upload'; readonly title: string; readonly outOf?: number }
      | { readonly type: 'set-upload'; readonly column: ColumnId; readonly changes: Partial<Omit<UploadHeading, 'id'>> }
      | MarksRecord;
  events:
    /** The class has left an activity, at which it expected these students. */
    | { readonly type: 'activity-closed'; readonly activity: Activity; readonly who: readonly Student[] }
    | { readonly type: 'counting-begun' }
    | (SchemeField & { readonly type: 'scheme-set' })
    | { readonly type: 'tickets-graded'; readonly from: number }
    | { readonly type: 'graded-by'; readonly mark: MarkKind }
    | { readonly type: 'column-counted'; readonly column: ColumnId; readonly on: boolean }
    | { readonly type: 'upload-set'; readonly upload: UploadHeading }
    | { readonly type: 'marked'; readonly session: string }
    | ActivityCounted
    | EvidenceEvent
    | MarksRecord;
}

declare module '../base/class.ts' {
  interface DeclaredParts {
    marks: Marks;
  }
}

export const marksPart: ClassPart<Marks> = {
  state: { portfolio: new Map(), shelves: new Map(), marking: NEW_GRADEBOOK_STATE },
  commands: {
    'grade-by': ({ marking }, { mark }) => (marking.gradeBy === mark ? done() : done({ type: 'graded-by', mark })),
    'count-column': (state, command) => done(...decideCountColumn(state, command)),
    'count-activity'(state, { activity: named, on }, { protocol: { outline }, now }) {
      const { meeting, term, plan, closed = [] } = state;
      const current = named === 'game' ? gamesCountingStatus(state) : countingAt(state, now);
      const isOpen = current?.activity === named && !current.isPast;
      const earlier = isOpen ? undefined : [...closed].find(([one]) => one === named && !isGame(one));
      const activity = earlier?.[0] ?? current?.activity;
      if (activity !== named) return refuse('changed-meanwhile');
      if (term.counted?.[meeting]?.[activity] === on) return done();
      const counted = { type: 'activity-counted', meeting, activity, on } as const;
      const who = earlier?.[1] ?? rulesOf(plan.steps[plan.at]).activity?.expected(state) ?? [];
      // For games, `turnout` already records who missed them.
      if (!on || who.length === 0 || hasTurnout(activity)) return done(counted);
      const isLeftTicket = earlier !== undefined && activity === 'ticket';
      return done(
        counted,
        ...(isLeftTicket ? recordTicketOffer(outline, state, who) : offerActivity(state, activity, who)),
      );
    },
  },
  internalCommands: {
    mark: ({ marking }, { session, found }) =>
      marking.games.get(session)?.marked === false ? done(...found, { type: 'marked', session }) : done(),
    'add-upload': decideUpload,
    'set-upload': decideUpload,
    excused(state, command) {
      if (state.deleted.has(command.who)) return refuse('unknown-student');
      return command.meeting < state.meeting && !command.mark ? refuse('changed-meanwhile') : done(command);
    },
    'legacy-graded': logAsEvent,
  },
  events: {
    'activity-closed'({ closed }, { activity, who }) {
      const expected = new Set([...(closed?.get(activity) ?? []), ...who]);
      return { closed: new Map(closed).set(activity, [...expected]) };
    },
    'counting-begun': ({ term, meeting }) => ({ term: { ...term, counted: { ...term.counted, [meeting]: {} } } }),
    'scheme-set'(state, { scheme }) {
      const schemes = { ...state.term.schemes, [sittingOf(state).meeting]: scheme ? { scheme } : {} };
      return { term: { ...state.term, schemes } };
    },
    'tickets-graded': ({ term }, { from }) => ({ term: { ...term, ticketsFrom: from } }),
    'graded-by': ({ marking }, { mark }) => ({ marking: { ...marking, gradeBy: mark } }),
    'column-counted'({ marking }, { column, on }) {
      const others = marking.leftOut.filter((one) => one !== column);
      return { marking: withChangeCounted({ ...marking, leftOut: on ? others : [...others, column] }) };
    },
    'upload-set': ({ marking }, { upload }) => ({
      marking: withChangeCounted({ ...marking, uploads: withItem(marking.uploads ?? [], upload) }),
    }),
    marked({ marking }, { session }) {
      const game = marking.games.get(session);
      return { marking: game ? withGame(marking, session, game.scope, true) : marking };
    },
    'activity-counted'({ term, portfolio, marking, turnout = [] }, event) {
      const { meeting, activity, on } = event;
      const counted = { ...term.counted, [meeting]: { ...term.counted?.[meeting], [activity]: on } };
      const kept = turnout.filter(
        (one) => countedAs(one.activity) === activity && scopeKey(one.scope) === scopeKey({ meeting }),
      );
      return {
        portfolio: on ? kept.reduce(evolvePortfolio, portfolio) : withoutActivity(portfolio, event),
        marking: withChangeCounted(marking),
        term: { ...term, counted },
      };
    },
    observed: withEvidence,
    participated: withEvidence,
    excused({ portfolio, marking, term }, { meeting, who, activity, on, mark }) {
      const everyone = workIn(portfolio, { meeting });
      const work = everyone.get(who) ?? NO_WORK;
      const excused = withEntry(everyone, who, { ...work, excused: { ...work.excused, [activity]: on } });
      const ended = term.ended.map((one, i) => {
        const before = one.marks[who];
        if (i + 1 !== meeting || before === undefined) return one;
        const rest = { ...before };
        delete rest.allExcused;
        return { ...one, marks: { ...one.marks, [who]: { ...rest, ...mark } } };
      });
      return {
        portfolio: withEntry(portfolio, scopeKey({ meeting }), excused),
        term: { ...term, ended },
        marking: withChangeCounted(marking),
      };
    },
    'legacy-graded': ({ term }, { grades }) => ({ term: { ...term, legacyGrades: term.legacyGrades ?? grades } }),
  },
  follows: {
    played: ({ marking }, { session, scope }) => (scope ? { marking: withGame(marking, session, scope, false) } : {}),
    // The gradebook shows the topic, so pages must fetch it again.
    'topic-set': ({ marking }, { meeting }) =>
      typeof meeting === 'string' ? {} : { marking: withChangeCounted(marking) },
    // The dashboard's grid shows which question a student has reached, so pages must fetch it again.
    skipped: ({ marking }) => ({ marking: withChangeCounted(marking) }),
    stepped: (_, { afresh }) => (afresh ? { closed: undefined } : {}),
    'meeting-ended': (state) => ({
      portfolio: fullPortfolio({ ...state, portfolio: withMissedWork(state) }),
      turnout: undefined,
      closed: undefined,
    }),
    'homework-restarted': ({ portfolio, trails, marking }, { assignment, people }) => ({
      trails: trails && mapped(trails, (all, key) => (key === scopeKey({ assignment }) ? without(all, people) : all)),
      portfolio: withEntry(portfolio, scopeKey({ assignment }), without(workIn(portfolio, { assignment }), people)),
      marking: withChangeCounted(marking),
    }),
    deleted: ({ portfolio, trails, turnout, closed }, { who }) => ({
      trails: trails && mapped(trails, (all) => without(all, who)),
      portfolio: mapped(portfolio, (work) => without(work, who)),
      turnout: turnout?.filter((one) => !one.who.some((other) => who.includes(other))),
      closed: closed && mapped(closed, (all) => all.filter((one) => !who.includes(one))),
    }),
  },
};

export const withChangeCounted = (marking: GradebookState): GradebookState => ({
  ...marking,
  changes: marking.changes + 1,
});

function withGame(marking: GradebookState, session: string, scope: Scope, marked: boolean): GradebookState {
  return { ...marking, games: withEntry(marking.games, session, { scope, marked }) };
}

function withEvidence(state: ClassState, event: EvidenceEvent): Partial<ClassState> {
  // A game may end after one of its players was deleted.
  if ([event.who].flat().every((who) => state.deleted.has(who))) return {};
  const isTurnout = event.type === 'participated' && hasTurnout(event.activity);
  const isCurrent = scopeKey(event.scope) === scopeKey({ meeting: state.meeting });
  return {
    ...(isTurnout && isCurrent && { turnout: [...(state.turnout ?? []), event] }),
    portfolio:
      isTurnout && !isParticipationMarked(state, event) ? state.portfolio : evolvePortfolio(state.portfolio, event),
    marking: withChangeCounted(state.marking),
  };
}

export function evolvePortfolio(portfolio: Portfolio, event: EvidenceEvent): Portfolio {
  let all = workIn(portfolio, event.scope);
  for (const who of [event.who].flat()) {
    const work = all.get(who) ?? NO_WORK;
    const { evidence, activities } = work;
    if (event.type === 'observed')
      all = withEntry(all, who, { ...work, evidence: firstAttempts(evidence, event.evidence) });
    else {
      const done = event.done || activities[event.activity] === true;
      const miss = event.misses?.[who];
      // The class may visit a step several times. Keep the miss from the longest visit.
      const isLongest = miss !== undefined && miss.seconds >= (work.misses?.[event.activity]?.seconds ?? 0);
      const misses = isLongest && { misses: { ...work.misses, [event.activity]: miss } };
      all = withEntry(all, who, { ...work, ...misses, activities: { ...activities, [event.activity]: done } });
    }
  }
  return withEntry(portfolio, scopeKey(event.scope), all);
}

export function decideCountColumn({ marking }: ClassState, command: CommandOf<'count-column'>): readonly ClassEvent[] {
  return marking.leftOut.includes(command.column) === command.on ? [{ ...command, type: 'column-counted' }] : [];
}

/** Titles must differ, because they name the columns in Moodle and Canvas. */
export function decideUpload({ marking }: ClassState, command: CommandOf<'add-upload' | 'set-upload'>): ClassDecision {
  const uploads = uploadsIn(marking);
  const set = (upload: UploadHeading): ClassDecision =>
    uploads.some(({ id, title }) => id !== upload.id && sameName(title, upload.title))
      ? refuse('column-exists')
      : done({ type: 'upload-set', upload });
  if (command.type === 'set-upload') {
    const known = uploads.find(({ id }) => id === command.column);
    return known === undefined ? refuse('unknown-column') : set({ ...known, ...command.changes });
  }
  const number = (marking.uploads?.length ?? 0) + 1;
  if (number > MAX_UPLOADS) return refuse('too-many-columns');
  const { title, outOf } = command;
  return set({
    id: uploadColumnId(number),
    title,
    weight: 1,
    missingIsZero: false,
    ...(outOf !== undefined && { outOf }),
  });
}

/** Switches an older class to grading by exit ticket. A meeting that has already begun keeps the rule that it began under. */
export function adoptTickets(state: ClassState, from = state.meeting): readonly ClassEvent[] {
  const { term, meeting, portfolio } = state;
  if (term.ticketsFrom !== null) return [];
  const scope = { meeting };
  const hasGames = hasLegacyGrades(state, scope) || sessionsIn(state, scope).length > 0;
  const hasBegun = term.began !== null || hasGames || workIn(portfolio, scope).size > 0;
  return from === meeting && hasBegun ? [] : [{ type: 'tickets-graded', from }];
}

/** Lets the instructor decide which activities count. In a stored sitting without this event, any with a participant counts. */
export function beginCounting(state: ClassState): readonly ClassEvent[] {
  return hasSittingBegun(state) || !isGradedByTicket(state, state.meeting) ? [] : [{ type: 'counting-begun' }];
}

/** The current meeting's marking scheme once a step is taken. A meeting that any section has begun keeps its scheme. */
export function schemeAfter(state: ClassState, { scheme }: SchemeField): SchemeField {
  const isHeld = ({ began, marks }: SittingResult): boolean => began !== null || Object.keys(marks).length > 0;
  const earlier = sittingsOf(state, sittingOf(state).meeting).flatMap((sitting) => state.term.ended[sitting - 1] ?? []);
  if (hasSittingBegun(state) || earlier.some(isHeld)) return schemeOf(state, { meeting: state.meeting });
  return scheme ? { scheme } : {};
}

export function setScheme(state: ClassState, asked: SchemeField): readonly ClassEvent[] {
  const next = schemeAfter(state, asked);
  return next.scheme === schemeOf(state, { meeting: state.meeting }).scheme ? [] : [{ type: 'scheme-set', ...next }];
}
