/** Decides what changes the marks: a marked game, a corrected key, the end of a meeting, and the choices in the gradebook. */
import type { Outline, Outlined } from '../../engine/game/outline.ts';
import { sameName } from '../../engine/room/names.ts';
import { offering } from '../marks/counting.ts';
import { meetingMarks } from '../marks/scope-marks.ts';
import type { ChangeUpload, CorrectKey, CountActivity, CountColumn, GradeBy, MarkGame } from '../model/commands.ts';
import { done, eventsOf, refuse, type ClassDecision } from '../model/decision.ts';
import type { ClassEvent, MeetingEvent } from '../model/events.ts';
import { scopeKey, workIn } from '../model/evidence.ts';
import {
  MOST_UPLOADS,
  uploadColumn,
  uploadsIn,
  type Marking,
  type Meeting,
  type Schemed,
  type Upload,
} from '../model/marks.ts';
import type { Policy } from '../model/policy.ts';
import { rightOptions } from '../model/questions.ts';
import type { ClassState } from '../model/state.ts';
import { offeringTicket } from '../questions/quiz.ts';
import { correctedOptions, evolveKeys, ownQuestionsIn } from '../state/answer-keys.ts';
import { hasLegacyGrades, hasSittingBegun, sessionsIn } from '../state/games.ts';
import { isGradedByTicket } from '../state/meetings.ts';
import { schemeOf, sittingOf, sittingsOf, ticketSittings } from '../state/sittings.ts';
import { isGame, isPlay } from '../state/turnout.ts';
import { countingAt, rulesOf } from '../steps/table.ts';

export function decideMarking(marking: Marking, command: GradeBy | CountColumn | MarkGame): readonly ClassEvent[] {
  if (command.type === 'grade-by')
    return marking.gradeBy === command.mark ? [] : [{ type: 'graded-by', mark: command.mark }];
  if (command.type === 'count-column')
    return marking.leftOut.includes(command.column) === command.on ? [{ ...command, type: 'column-counted' }] : [];
  const { session, found } = command;
  return marking.games.get(session)?.marked === false ? [...found, { type: 'marked', session }] : [];
}

/** Titles must differ, because they name the columns in Moodle and Canvas. */
export function decideUpload(marking: Marking, command: ChangeUpload): ClassDecision {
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

/** `recalled`: the class with that meeting's answers, if they have been shelved. */
export function correctKey(
  protocols: Outlined,
  state: ClassState,
  command: CorrectKey,
  recalled = state,
): ClassDecision {
  const commands =
    'meeting' in command
      ? ticketSittings(state, command.meeting).map((meeting) => ({ ...command, meeting }))
      : [command];
  const decisions = commands.map((one) => correctStoredKey(protocols, state, one, recalled));
  if (decisions.length === 0) return refuse('not-offered');
  return decisions.find(({ ok }) => !ok) ?? done(...decisions.flatMap(eventsOf));
}

/** Corrects the key in one sitting or homework. */
function correctStoredKey(
  protocols: Outlined,
  state: ClassState,
  { seen, ...command }: CorrectKey,
  recalled: ClassState,
): ClassDecision {
  const question = ownQuestionsIn(state, command)[command.question];
  if (question?.options.some(({ id }) => id === command.key) !== true) return refuse('not-offered');
  if (correctedOptions(question, command).join() === rightOptions(question).join()) return done();
  if (seen !== undefined && seen.join() !== rightOptions(question).join()) return refuse('changed-meanwhile');
  const event = { ...command, type: 'key-corrected' } as const;
  if ('assignment' in event || event.meeting === state.meeting) return done(event);
  const { meeting } = event;
  const { portfolio } = state.shelves.has(scopeKey({ meeting })) ? recalled : state;
  const corrected = evolveKeys({ ...state, portfolio }, event);
  const marks = [...workIn(corrected.portfolio, { meeting })].map(
    ([who, work]) => [who, meetingMarks(protocols, corrected, meeting, work).understanding] as const,
  );
  return done({ ...event, understanding: Object.fromEntries(marks) });
}

/** A meeting keeps the rule under which it began, so an older class changes rules with the first one that hasn't. */
export function adoptTickets(state: ClassState, from = state.meeting): readonly MeetingEvent[] {
  const { term, meeting, portfolio } = state;
  if (term.ticketsFrom !== null) return [];
  const scope = { meeting };
  const hasGames = hasLegacyGrades(state, scope) || sessionsIn(state, scope).length > 0;
  const hasBegun = term.began !== null || hasGames || workIn(portfolio, scope).size > 0;
  return from === meeting && hasBegun ? [] : [{ type: 'tickets-graded', from }];
}

/** A sitting that an older dashboard has begun keeps the earlier rule: an activity counts once any student takes part. */
export function beginCounting(state: ClassState): readonly MeetingEvent[] {
  return hasSittingBegun(state) || !isGradedByTicket(state, state.meeting) ? [] : [{ type: 'counting-begun' }];
}

/** The scheme of the current meeting once a step is taken. One that any section has begun keeps its own. */
export function schemeAfter(state: ClassState, { scheme }: Schemed): Schemed {
  const isHeld = ({ began, marks }: Meeting): boolean => began !== null || Object.keys(marks).length > 0;
  const earlier = sittingsOf(state, sittingOf(state).meeting).flatMap((sitting) => state.term.ended[sitting - 1] ?? []);
  if (hasSittingBegun(state) || earlier.some(isHeld)) return schemeOf(state, { meeting: state.meeting });
  return scheme ? { scheme } : {};
}

export function setScheme(state: ClassState, asked: Schemed): readonly MeetingEvent[] {
  const next = schemeAfter(state, asked);
  return next.scheme === schemeOf(state, { meeting: state.meeting }).scheme ? [] : [{ type: 'scheme-set', ...next }];
}

export function countActivity(
  outline: Outline,
  state: ClassState,
  { activity: named, on }: CountActivity,
  now: number,
  { countsEarlier }: Policy,
): ClassDecision {
  const { meeting, term, plan, closed = [] } = state;
  const current = countingAt(state, now);
  const isOpen = current?.activity === named && !current.isPast;
  const earlier = countsEarlier && !isOpen ? [...closed].find(([one]) => one === named && !isGame(one)) : undefined;
  const activity = earlier?.[0] ?? current?.activity;
  if (activity !== named) return refuse('changed-meanwhile');
  if (term.counted?.[meeting]?.[activity] === on) return done();
  const counted = { type: 'activity-counted', meeting, activity, on } as const;
  const who = earlier?.[1] ?? rulesOf(plan.steps[plan.at]).activity?.expected(state) ?? [];
  // Who has missed a step of games is known from its `turnout`.
  if (!on || who.length === 0 || isPlay(activity)) return done(counted);
  const isLeftTicket = earlier !== undefined && activity === 'ticket';
  return done(counted, ...(isLeftTicket ? offeringTicket(outline, state, who) : offering(state, activity, who)));
}
