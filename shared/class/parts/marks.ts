/** The evidence behind the marks, what counts, the rules by which a meeting is marked, and the choices in the gradebook. */
import { sameName } from '../../engine/room/names.ts';
import { mapped, withEntry, withItem, without } from '../collections.ts';
import { offering } from '../marks/counting.ts';
import { logged, type ClassPart } from '../model/class-part.ts';
import type { ClassEvent, ClassState, CommandOf } from '../model/class.ts';
import { done, refuse, type ClassDecision } from '../model/decision.ts';
import {
  firstAttempts,
  NO_WORK,
  scopeKey,
  workIn,
  type Activity,
  type ActivityCounted,
  type BattleScored,
  type EvidenceEvent,
  type Participated,
  type Portfolio,
  type Scope,
} from '../model/evidence.ts';
import {
  MOST_UPLOADS,
  NO_MARKING,
  uploadColumn,
  uploadsIn,
  type ColumnId,
  type LegacyGrades,
  type Marking,
  type MarkKind,
  type Meeting,
  type Participation,
  type Schemed,
  type Upload,
} from '../model/marks.ts';
import type { Student } from '../model/people.ts';
import { offeringTicket } from '../questions/quiz.ts';
import { hasLegacyGrades, hasSittingBegun, sessionsIn } from '../state/games.ts';
import { isGradedByTicket, schemeOf, sittingOf, sittingsOf } from '../state/sittings.ts';
import { isCounted, isGame, isPlay, withMissed, withoutOffers } from '../state/turnout.ts';
import { countingAt, rulesOf, filedWork } from '../steps/table.ts';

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
    /** The evidence behind the marks. */
    readonly portfolio: Portfolio;
    /** The scopes with work on a shelf, each with the length of the log when its shelf was written. No event changes this. */
    readonly shelves: ReadonlyMap<string, number>;
    readonly marking: Marking;
    /** Who took part in this sitting's `play` activities. The portfolio has these only while their activity counts. */
    readonly turnout?: readonly Participated[] | undefined;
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
        readonly found: readonly (EvidenceEvent | ActivityCounted | BattleScored)[];
      }
    | { readonly type: 'add-upload'; readonly title: string; readonly outOf?: number }
    | { readonly type: 'set-upload'; readonly column: ColumnId; readonly changes: Partial<Omit<Upload, 'id'>> }
    | MarksRecord;
  events:
    /** The class has left an activity, at which it expected these students. */
    | { readonly type: 'activity-closed'; readonly activity: Activity; readonly who: readonly Student[] }
    | { readonly type: 'counting-begun' }
    | (Schemed & { readonly type: 'scheme-set' })
    | { readonly type: 'tickets-graded'; readonly from: number }
    | { readonly type: 'graded-by'; readonly mark: MarkKind }
    | { readonly type: 'column-counted'; readonly column: ColumnId; readonly on: boolean }
    | { readonly type: 'upload-set'; readonly upload: Upload }
    | { readonly type: 'marked'; readonly session: string }
    | ActivityCounted
    | EvidenceEvent
    | MarksRecord;
}

declare module '../model/class.ts' {
  interface Parts {
    marks: Marks;
  }
}

export const marks: ClassPart<Marks> = {
  state: { portfolio: new Map(), shelves: new Map(), marking: NO_MARKING },
  commands: {
    'grade-by': ({ marking }, { mark }) => (marking.gradeBy === mark ? done() : done({ type: 'graded-by', mark })),
    'count-column': (state, command) => done(...countColumn(state, command)),
    'count-activity'(state, { activity: named, on }, { protocol: { outline }, now, policy: { countsEarlier } }) {
      const { meeting, term, plan, closed = [] } = state;
      const current = countingAt(state, now);
      const isOpen = current?.activity === named && !current.isPast;
      const earlier = countsEarlier && !isOpen ? [...closed].find(([one]) => one === named && !isGame(one)) : undefined;
      const activity = earlier?.[0] ?? current?.activity;
      if (activity !== named) return refuse('changed-meanwhile');
      if (term.counted?.[meeting]?.[activity] === on) return done();
      const counted = { type: 'activity-counted', meeting, activity, on } as const;
      const who = earlier?.[1] ?? rulesOf(plan.steps[plan.at]).activity?.expected(state) ?? [];
      // For a step of games, `turnout` already records who missed it.
      if (!on || who.length === 0 || isPlay(activity)) return done(counted);
      const isLeftTicket = earlier !== undefined && activity === 'ticket';
      return done(counted, ...(isLeftTicket ? offeringTicket(outline, state, who) : offering(state, activity, who)));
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
    'legacy-graded': logged,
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
      return { marking: changed({ ...marking, leftOut: on ? others : [...others, column] }) };
    },
    'upload-set': ({ marking }, { upload }) => ({
      marking: changed({ ...marking, uploads: withItem(marking.uploads ?? [], upload) }),
    }),
    marked({ marking }, { session }) {
      const game = marking.games.get(session);
      return { marking: game ? withGame(marking, session, game.scope, true) : marking };
    },
    'activity-counted'({ term, portfolio, marking, turnout = [] }, event) {
      const { meeting, activity, on } = event;
      const counted = { ...term.counted, [meeting]: { ...term.counted?.[meeting], [activity]: on } };
      const kept = turnout.filter((one) => one.activity === activity);
      return {
        portfolio: on ? kept.reduce(evolvePortfolio, portfolio) : withoutOffers(portfolio, event),
        marking: changed(marking),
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
        marking: changed(marking),
      };
    },
    'legacy-graded': ({ term }, { grades }) => ({ term: { ...term, legacyGrades: term.legacyGrades ?? grades } }),
  },
  follows: {
    played: ({ marking }, { session, scope }) => (scope ? { marking: withGame(marking, session, scope, false) } : {}),
    // The gradebook shows the topic, so pages must fetch it again.
    'topic-set': ({ marking }, { meeting }) => (typeof meeting === 'string' ? {} : { marking: changed(marking) }),
    // The dashboard's grid shows which question a student has reached, so pages must fetch it again.
    skipped: ({ marking }) => ({ marking: changed(marking) }),
    stepped: (_, { afresh }) => (afresh ? { closed: undefined } : {}),
    'meeting-ended': (state) => ({
      portfolio: filedWork({ ...state, portfolio: withMissed(state) }),
      turnout: undefined,
      closed: undefined,
    }),
    'homework-restarted': ({ portfolio, marking }, { assignment, people }) => ({
      portfolio: withEntry(portfolio, scopeKey({ assignment }), without(workIn(portfolio, { assignment }), people)),
      marking: changed(marking),
    }),
    deleted: ({ portfolio, turnout, closed }, { who }) => ({
      portfolio: mapped(portfolio, (work) => without(work, who)),
      turnout: turnout?.filter((one) => !one.who.some((other) => who.includes(other))),
      closed: closed && mapped(closed, (all) => all.filter((one) => !who.includes(one))),
    }),
  },
};

export const changed = (marking: Marking): Marking => ({ ...marking, changes: marking.changes + 1 });

function withGame(marking: Marking, session: string, scope: Scope, marked: boolean): Marking {
  return { ...marking, games: withEntry(marking.games, session, { scope, marked }) };
}

function withEvidence(state: ClassState, event: EvidenceEvent): Partial<ClassState> {
  // A game may end after one of its players was deleted.
  if ([event.who].flat().every((who) => state.deleted.has(who))) return {};
  const isTurnout = event.type === 'participated' && isPlay(event.activity);
  const isCurrent = scopeKey(event.scope) === scopeKey({ meeting: state.meeting });
  return {
    ...(isTurnout && isCurrent && { turnout: [...(state.turnout ?? []), event] }),
    portfolio: isTurnout && !isCounted(state, event) ? state.portfolio : evolvePortfolio(state.portfolio, event),
    marking: changed(state.marking),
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

export function countColumn({ marking }: ClassState, command: CommandOf<'count-column'>): readonly ClassEvent[] {
  return marking.leftOut.includes(command.column) === command.on ? [{ ...command, type: 'column-counted' }] : [];
}

/** Titles must differ, because they name the columns in Moodle and Canvas. */
export function decideUpload({ marking }: ClassState, command: CommandOf<'add-upload' | 'set-upload'>): ClassDecision {
  const uploads = uploadsIn(marking);
  const set = (upload: Upload): ClassDecision =>
    uploads.some(({ id, title }) => id !== upload.id && sameName(title, upload.title))
      ? refuse('column-exists')
      : done({ type: 'upload-set', upload });
  if (command.type === 'set-upload') {
    const known = uploads.find(({ id }) => id === command.column);
    return known === undefined ? refuse('unknown-column') : set({ ...known, ...command.changes });
  }
  const number = (marking.uploads?.length ?? 0) + 1;
  if (number > MOST_UPLOADS) return refuse('too-many-columns');
  const { title, outOf } = command;
  return set({
    id: uploadColumn(number),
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

/** Lets the instructor decide which activities count. In a sitting begun by an older dashboard, any with a participant counts. */
export function beginCounting(state: ClassState): readonly ClassEvent[] {
  return hasSittingBegun(state) || !isGradedByTicket(state, state.meeting) ? [] : [{ type: 'counting-begun' }];
}

/** The current meeting's marking scheme once a step is taken. A meeting that any section has begun keeps its scheme. */
export function schemeAfter(state: ClassState, { scheme }: Schemed): Schemed {
  const isHeld = ({ began, marks }: Meeting): boolean => began !== null || Object.keys(marks).length > 0;
  const earlier = sittingsOf(state, sittingOf(state).meeting).flatMap((sitting) => state.term.ended[sitting - 1] ?? []);
  if (hasSittingBegun(state) || earlier.some(isHeld)) return schemeOf(state, { meeting: state.meeting });
  return scheme ? { scheme } : {};
}

export function setScheme(state: ClassState, asked: Schemed): readonly ClassEvent[] {
  const next = schemeAfter(state, asked);
  return next.scheme === schemeOf(state, { meeting: state.meeting }).scheme ? [] : [{ type: 'scheme-set', ...next }];
}
