/** Puts a class together from its parts, and hands each event and command to those that handle it. */
import type { Outlined } from '../../engine/game/outline.ts';
import type { InternalContext, StudentContext } from '../base/part.ts';
import { refuse } from '../base/decision.ts';
import type {
  ClassDecision,
  ClassContext,
  ClassState,
  ClassEvent,
  ClassCommand,
  InternalClassCommand,
} from './types.ts';
import type { Student } from '../base/people.ts';
import type { ClassProtocols } from '../base/protocol.ts';
import { meetingProtocol } from '../meetings/sittings.ts';
import { isStudent } from '../people/students.ts';
import { placeForLatecomer } from '../meetings/steps/table.ts';
import type { MeetingsContext, StudentCommand, MeetingsDecision } from '../meetings/types.ts';
import type { MarksContext, MarksDecision } from '../marks/types.ts';
import type { MaterialContext } from '../material/types.ts';
import { PARTS_BY_SUBJECT } from './parts.ts';
import { puzzlesInHomework } from '../homework/assignments.ts';

type Handler<One, Context, Result = ClassDecision> = (state: ClassState, one: One, context: Context) => Result;

type WholeContext = MeetingsContext & MarksContext & MaterialContext;

/** Each handler is only ever given its own type of event or command. */
interface AnyPart {
  readonly state?: Partial<ClassState>;
  readonly events?: Record<string, Handler<ClassEvent, Outlined, Partial<ClassState>>>;
  readonly follows?: AnyPart['events'];
  readonly commands?: Record<string, Handler<ClassCommand, WholeContext>>;
  readonly studentCommands?: Record<string, Handler<StudentCommand, StudentContext, MeetingsDecision>>;
  readonly internalCommands?: Record<string, Handler<InternalClassCommand, InternalContext>>;
  readonly trim?: (state: ClassState) => Partial<ClassState>;
}

const PARTS = Object.values(PARTS_BY_SUBJECT).flat() as readonly AnyPart[];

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

/** A subject knows only its own slice of the state that it passes back, but that is always the whole object. */
export function newCommandContext(protocols: ClassProtocols, state: ClassState, context: ClassContext): WholeContext {
  const after = <State>(now: State, events: readonly ClassEvent[]): State =>
    applyClassEvents(protocols, now as ClassState, events) as State;
  const inTurn = <State, Event extends ClassEvent>(
    now: State,
    ...decisions: ((now: State) => readonly Event[])[]
  ): Event[] =>
    decisions.flatMap((decide) => {
      const events = decide(now);
      now = after(now, events);
      return events;
    });
  return {
    ...context,
    protocols,
    protocol: meetingProtocol(protocols, state),
    after,
    inTurn,
    decide: (now, command) => decideClass(protocols, now as ClassState, command, context) as MarksDecision,
    puzzlesInHomework: () => puzzlesInHomework(state),
  };
}

export function decideClass(
  protocols: ClassProtocols,
  state: ClassState,
  command: ClassCommand,
  context: ClassContext,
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
): MeetingsDecision {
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
  const placeFor: InternalContext['placeFor'] = (student) =>
    placeForLatecomer(meetingProtocol(protocols, state).outline, state, student);
  return decide(state, command, { protocols, placeFor });
}
