/** Wraps an instructor's command for the host: what must be gathered from outside the class's log, and how to decide it. */
import type { ClassDecision, ClassContext, ClassCommand, ClassState } from './types.ts';
import type { ClassProtocols } from '../base/protocol.ts';
import { hasSittingBegun } from '../meetings/rooms/games.ts';
import { decideClass, newCommandContext } from './class.ts';
import { rulesOf } from '../meetings/steps/table.ts';
import type { SubjectSource } from '../meetings/steps/step-rules.ts';
import { schemeAfter } from '../meetings/participation/marking-rules.ts';
import { stepChangeFor, effectOnGames, roomsForStep } from '../meetings/agenda/agenda-part.ts';
import { roomsToSeat } from '../meetings/rooms/seats.ts';
import { chosenScheme } from '../evidence/mark-pair.ts';
import type { OfType } from '../base/part.ts';

/** The members are functions of the state, because other commands can change it while the host waits for the store. */
export interface PreparedCommand {
  readonly type: string;
  /** Names the meeting or homework whose archived answers the host must load first. */
  readonly recalls: OfType<ClassCommand, 'correct-key'> | null;
  /** If the command opens a question, where the host finds it. */
  readonly subject: (state: ClassState) => SubjectSource | null;
  /** Whether the command begins a sitting in which only connected students count as present. */
  readonly needsConnection: (state: ClassState) => boolean;
  readonly endsSitting: (state: ClassState, context: ClassContext) => boolean;
  /** Whether the running games end at once, without last orders. */
  readonly endsGames: (state: ClassState, context: ClassContext) => boolean;
  /** How many rooms the host must open. It passes their codes in the context's `fresh`. */
  readonly newRooms: (state: ClassState, context: ClassContext) => number;
  readonly decide: (state: ClassState, context: ClassContext) => ClassDecision;
}

export function prepareCommand(protocols: ClassProtocols, command: ClassCommand): PreparedCommand {
  const { type } = command;
  const decide: PreparedCommand['decide'] = (state, context) => decideClass(protocols, state, command, context);
  return {
    type,
    recalls: type === 'correct-key' ? command : null,
    subject(state) {
      if (type !== 'discuss' && type !== 'open-moment') return null;
      return rulesOf(state.plan.steps[state.plan.at]).subject?.(state, command) ?? null;
    },
    needsConnection: (state) =>
      type === 'go' &&
      !hasSittingBegun(state) &&
      effectOnGames(state.plan, command, false) !== null &&
      schemeAfter(state, chosenScheme(command)).scheme !== undefined,
    endsSitting(state, context) {
      if (type !== 'next-meeting' && type !== 'hold-meeting') return false;
      const decision = decide(state, context);
      return decision.ok && decision.events.some((event) => event.type === 'meeting-ended');
    },
    endsGames({ plan }, { playing }) {
      const effect = type === 'go' ? effectOnGames(plan, command, playing.size > 0) : null;
      return effect === 'start' || effect === 'end';
    },
    newRooms(state, context) {
      const all = newCommandContext(protocols, state, context);
      if (type === 'go') return roomsForStep(state, stepChangeFor(state, command, all), all);
      return type === 'seat' ? roomsToSeat(all.protocol.outline, state, command.all) : 0;
    },
    decide,
  };
}
