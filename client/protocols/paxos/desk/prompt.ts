/**
 * What a Paxos desk asks of its player, as functions of a headless state. All of it follows from the player's own view.
 * Each call reads the current language, so callers redraw.
 */
import { isAcceptor } from '#shared/engine/game/seats.ts';
import { isContested, isNight } from '#shared/engine/game/mode.ts';
import type { Request } from '#shared/protocols/paxos/letters.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { PlayerHeader } from '#shared/protocols/paxos/play/header.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import type { Detail } from '#shared/protocols/paxos/table/seen.ts';
import { scriptedCommand, isBoundToScript, scriptedStep } from '../lessons/scripts/script.ts';
import type { MoveRetry } from '#client/game/seat/desk-props.ts';
import { m } from '#messages';
import type { Occasion } from '#client/ui/board/player-game.ts';
import type { NamedCast } from '#client/ui/words/named-cast.ts';
import type { LessonContext } from '../lessons/lesson-context.svelte.ts';
import { isSecretOrderDue, nextStepFor, waitFor, type NextStep } from '../lessons/next-step.ts';

/** The desk's inputs. They include the results of timeouts but not the clock, so a tick recomputes nothing. */
export interface DeskState {
  readonly view: PlayerView;
  readonly here: LessonContext;
  readonly cast: NamedCast;
  readonly isLesson: boolean;
  /** True if the player's decisions are graded, so the table must give none of them away. */
  readonly isMarked: boolean;
  /** Set while the player retries a mistake. */
  readonly retry?: Pick<MoveRetry<PlayerCommand>, 'moves' | 'wait'> | undefined;
  /** No other player has to agree to dawn. */
  readonly mayCallDawn: boolean;
  /** An officer has waited long enough to ask again. */
  readonly isTimedOut: boolean;
  /** Against a friend, it is too soon for an officer to expect replies to their last letters. */
  readonly hasJustAsked?: boolean;
  /** A general who has been told the time still leaves the order to their officer. */
  readonly defersOrder: boolean;
}

/** What follows from the state, whichever letter the player has open. */
export interface DeskPrompt extends DeskState {
  /** The next step while no letter is open. */
  readonly idle: NextStep;
  /** A scene or a script says whose turn it is. */
  readonly isLed: boolean;
  /** A script also dictates the move's number and time. */
  readonly isDictated: boolean;
  readonly asked: PlayerCommand | null;
  /** In a night or an open step, the kind of move is the officer's decision. */
  readonly choosesStep: boolean;
  /** True if a lesson asks for the proof, but not yet the announcement. */
  readonly isQuiet: boolean;
  /** True if the final order or a scripted move is due. These come before any letter that is still waiting. */
  readonly isUrgent: boolean;
  readonly detail: Detail;
  readonly mayWrite: boolean;
  readonly offersOrders: boolean;
  readonly offersDawn: boolean;
}

/** Whether the player's decisions are graded. A class doesn't grade battles. */
export const isMarkedOn = ({ isLesson, isInClass }: Occasion, header: PlayerHeader): boolean =>
  isLesson || (isInClass && !isContested(header));

const choosesStepIn = ({ header, cue }: PlayerView): boolean => isNight(header) || cue?.open === true;

/** How much the player's table works out for them. */
export function tableDetailOf(view: PlayerView, isMarked: boolean): Detail {
  if (isMarked || choosesStepIn(view)) return 'letters';
  return view.header.level === 'exam' ? 'inferences' : 'verdicts';
}

export function deskPromptOf(state: DeskState): DeskPrompt {
  const { view, here, isLesson, isMarked, mayCallDawn, defersOrder } = state;
  const { header, cue, order, seat, knowledge } = view;
  const idle = deskNextStep(state, null);
  const isDictated = isBoundToScript(here.part);
  const isLed = here.isDirected(view) || isDictated;
  const scripted = scriptedCommand(here.part, view);
  const asked = here.asked(view) ?? scripted;
  const offersOrders = !defersOrder && isSecretOrderDue(isLed, view, idle);
  const choosesStep = choosesStepIn(view);
  // Dawn isn't offered between letters, when a newcomer would mistake a lone stamp for their next step.
  const isBetweenLetters = !isLesson && isAcceptor(seat) && knowledge.told.size === 0 && order === undefined;
  return {
    ...state,
    idle,
    isLed,
    isDictated,
    asked,
    choosesStep,
    offersOrders,
    isQuiet: asked?.type === 'claim' && (isDictated || cue?.task === 'claim' || cue?.task === 'order'),
    isUrgent: (view.ends !== null && order === undefined) || (scripted !== null && scripted.type !== 'answer'),
    detail: tableDetailOf(view, isMarked),
    mayWrite:
      !view.down &&
      (isLed ? asked !== null || offersOrders : header.letters !== 'announcements' || order === undefined),
    offersDawn: mayCallDawn && header.officers === undefined && idle.isFree && !isBetweenLetters,
  };
}

/** The next step, with this request open on a general's desk. */
export function deskNextStep(
  { view, here, cast, isTimedOut, defersOrder }: DeskState,
  letter: Request | null,
): NextStep {
  if (defersOrder && letter === null) return waitFor(m.desk_officer_orders());
  return scriptedStep(here, view, letter, nextStepFor(here, view, letter, isTimedOut ? Infinity : view.at, cast));
}
