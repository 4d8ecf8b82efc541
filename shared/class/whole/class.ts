/** Puts a class together from its parts, and hands each event and command to those that handle it. */
import type { Outlined } from '../../engine/game/outline.ts';
import {
  type ClassPart,
  type Deciding,
  type Handler,
  type InternalContext,
  type StudentContext,
} from '../base/part.ts';
import type {
  ClassCommand,
  ClassEvent,
  ClassState,
  InternalClassCommand,
  DeclaredParts,
  StudentCommand,
} from '../base/class.ts';
import { refuse, type ClassDecision, type DecisionContext } from '../base/decision.ts';
import type { Student } from '../base/people.ts';
import { answerKeysPart } from '../marks/keys/answer-keys-part.ts';
import { attemptsPart } from '../homework/attempts-part.ts';
import { deadlinesPart } from '../homework/deadlines-part.ts';
import { gamesPart } from '../meetings/rooms/games-part.ts';
import { homeworkPart } from '../homework/assignments-part.ts';
import { marksPart } from '../evidence/portfolio-part.ts';
import { materialPart } from '../material/material-part.ts';
import { meetingListPart } from '../meetings/meeting-list-part.ts';
import { agendaPart } from '../meetings/agenda/agenda-part.ts';
import { pollsPart } from '../meetings/polls/polls-part.ts';
import { roomsPart } from '../meetings/rooms/rooms-part.ts';
import { rosterPart } from '../people/enrolment-part.ts';
import { sectionsPart } from '../people/sections-part.ts';
import { sheetsPart } from '../marks/progress-sheets-part.ts';
import { teamPart } from '../people/team-part.ts';
import { termPart } from '../meetings/sittings-part.ts';
import { meetingProtocol, type ClassProtocols } from '../base/protocol.ts';
import { isStudent } from '../people/students.ts';
import { STEP_PARTS } from '../meetings/steps/table.ts';
import { chroniclesPart } from '../recap/chronicle-part.ts';
import { helpPart } from '../meetings/help-part.ts';
import { pinsPart } from '../people/pins-part.ts';
import { triesPart } from '../evidence/tries-part.ts';

/** Each handler is only ever given its own type of event or command. */
interface AnyPart {
  readonly state?: Partial<ClassState>;
  readonly events?: Record<string, Handler<ClassEvent, Outlined, Partial<ClassState>>>;
  readonly follows?: AnyPart['events'];
  readonly commands?: Record<string, Handler<ClassCommand, Deciding>>;
  readonly studentCommands?: Record<string, Handler<StudentCommand, StudentContext>>;
  readonly internalCommands?: Record<string, Handler<InternalClassCommand, InternalContext>>;
  readonly trim?: (state: ClassState) => Partial<ClassState>;
}

const PARTS = Object.values({
  team: teamPart,
  roster: rosterPart,
  sections: sectionsPart,
  rooms: roomsPart,
  games: gamesPart,
  term: termPart,
  meetingList: meetingListPart,
  plan: agendaPart,
  homework: homeworkPart,
  deadlines: deadlinesPart,
  tries: triesPart,
  pins: pinsPart,
  chronicles: chroniclesPart,
  help: helpPart,
  attempts: attemptsPart,
  marks: marksPart,
  answerKeys: answerKeysPart,
  material: materialPart,
  polls: pollsPart,
  sheets: sheetsPart,
  ...STEP_PARTS,
} satisfies { [Name in keyof DeclaredParts]: ClassPart<DeclaredParts[Name]> }) as readonly AnyPart[];

/** Builds a lookup from an event or command type to the parts' handlers for it. The lookup throws if there are none. */
function handlers<One>(tableOf: (part: AnyPart) => Record<string, One> | undefined): (type: string) => [One, ...One[]] {
  const byType = new Map<string, [One, ...One[]]>();
  for (const [type, one] of PARTS.flatMap((part) => Object.entries(tableOf(part) ?? {})))
    byType.set(type, [one, ...(byType.get(type) ?? [])]);
  return (type) => {
    const found = byType.get(type);
    if (found === undefined) throw new RangeError(`No part of a class handles ${type}`);
    return found;
  };
}

const foldsOf = handlers(({ events, follows }) => ({ ...events, ...follows }));
const commandsOf = handlers((part) => part.commands);
const studentCommandsOf = handlers((part) => part.studentCommands);
const internalCommandsOf = handlers((part) => part.internalCommands);

export const NO_CLASS = Object.assign({}, ...PARTS.map((part) => part.state)) as ClassState;

/** Every part sees the state from before the event, so their order doesn't matter. Returns `state` itself if nothing changes. */
export function evolveClass(protocols: Outlined, state: ClassState, event: ClassEvent): ClassState {
  return foldsOf(event.type).reduce((now, fold) => {
    const changes = fold(state, event, protocols);
    return Object.keys(changes).length === 0 ? now : { ...now, ...changes };
  }, state);
}

export function applyClassEvents(protocols: Outlined, state: ClassState, events: readonly ClassEvent[]): ClassState {
  return events.reduce((now, event) => evolveClass(protocols, now, event), state);
}

export function trimClassState(state: ClassState): ClassState {
  return PARTS.reduce((now, { trim }) => ({ ...now, ...trim?.(state) }), state);
}

export function newCommandContext(protocols: ClassProtocols, state: ClassState, context: DecisionContext): Deciding {
  const after: Deciding['after'] = (now, events) => applyClassEvents(protocols, now, events);
  const inTurn: Deciding['inTurn'] = (now, ...decisions) =>
    decisions.flatMap((decide) => {
      const events = decide(now);
      now = after(now, events);
      return events;
    });
  const decide: Deciding['decide'] = (now, command) => decideClass(protocols, now, command, context);
  return { ...context, protocols, protocol: meetingProtocol(protocols, state), after, inTurn, decide };
}

export function decideClass(
  protocols: ClassProtocols,
  state: ClassState,
  command: ClassCommand,
  context: DecisionContext,
): ClassDecision {
  const [decide] = commandsOf(command.type);
  return decide(state, command, newCommandContext(protocols, state, context));
}

export function decideStudent(
  protocols: ClassProtocols,
  state: ClassState,
  command: StudentCommand,
  by: Student,
  now: number,
  { aliases = [by], holder = by }: Partial<Pick<StudentContext, 'aliases' | 'holder'>> = {},
): ClassDecision {
  if (!(command.type === 'leave' ? isStudent(state, by) : state.students.has(by))) return refuse('unknown-student');
  const [decide] = studentCommandsOf(command.type);
  return decide(state, command, { protocols, protocol: meetingProtocol(protocols, state), by, now, aliases, holder });
}

export function decideClassInternal(
  protocols: ClassProtocols,
  state: ClassState,
  command: InternalClassCommand,
): ClassDecision {
  const [decide] = internalCommandsOf(command.type);
  return decide(state, command, { protocols });
}
