/**
 * What a Paxos desk asks of its player and offers them, as functions of a headless state. All of it follows from the
 * player's own view. Each call reads the current language, so callers redraw.
 */
import { acceptorsOf, isAcceptor, proposersOf, type Seat } from '../../../../shared/engine/game/seats.ts';
import type { Request } from '../../../../shared/protocols/paxos/letters.ts';
import type { PlayerCommand } from '../../../../shared/protocols/paxos/play/commands.ts';
import { adviceForOfficer } from '../../../../shared/protocols/paxos/play/help.ts';
import { isRefused } from '../../../../shared/protocols/paxos/play/patience.ts';
import type { PlayerView } from '../../../../shared/protocols/paxos/play/view.ts';
import { actOf, isBound, scriptedStep } from '../../../compat/lessons/script.ts';
import type { Cast } from '../../../ui/words/protocol-words.ts';
import type { LessonContext } from '../lessons/lesson-context.svelte.ts';
import { isOrderDue, nextStepFor, type NextStep } from '../lessons/next-step.ts';
import { generalPrompt, isBattle, retryAt } from './battle.ts';
import { lettersOf, pinnedFrom, type Pinned } from './pins.ts';
import { dueStep, expectsLetters, stepAfter, stepOf, unaidedStep, type Due, type OfficerStep } from './steps.ts';

export interface DeskState {
  readonly view: PlayerView;
  readonly here: LessonContext;
  readonly cast: Cast;
  readonly isLesson: boolean;
  readonly isReplay: boolean;
  /** No other player has to agree to dawn. */
  readonly mayCallDawn: boolean;
  /** See `hasTimedOut`. The state holds no clock, so a tick recomputes nothing. */
  readonly isTimedOut: boolean;
}

/** What follows from the state, whichever letter or step the player has open. */
export interface Agenda extends DeskState {
  /** The seats across the valley, and their letters on the board. */
  readonly far: readonly Seat[];
  readonly pinned: readonly Pinned[];
  /** The next step while no letter is open. */
  readonly idle: NextStep;
  /** A scene or a script says whose turn it is. */
  readonly isLed: boolean;
  /** A script also dictates the move's number and time. */
  readonly isDictated: boolean;
  readonly asked: PlayerCommand | null;
  /** In a mission or an open step, the kind of move is the officer's decision. */
  readonly choosesStep: boolean;
  /** A lesson wants the proof, but not yet the announcement. */
  readonly isQuiet: boolean;
  /** The last order, and a script's move, come before any letter that is still waiting. */
  readonly isUrgent: boolean;
  readonly showsSteps: boolean;
  readonly mayWrite: boolean;
  readonly offersOrders: boolean;
  readonly offersDawn: boolean;
  /** Undefined if the desk doesn't say which of an officer's steps is due. */
  readonly due: Due | undefined;
}

/** Whether an officer has waited long enough to ask again. `now` is game time. */
export function hasTimedOut(view: PlayerView, company: boolean, now: number): boolean {
  const { battle, level, mission } = view.header;
  if (isAcceptor(view.seat)) return false;
  if (battle) return Math.max(now, view.at) >= retryAt(view, company);
  return (mission !== undefined || level === 'guided') && adviceForOfficer(view, now, company)?.type === 'prepare';
}

export function agendaOf(state: DeskState): Agenda {
  const { view, here, isLesson, isReplay, mayCallDawn } = state;
  const { header, cue, order } = view;
  const isPaxos = header.letters !== 'announcements';
  const far = farSeats(state);
  const idle = stepFor(state, null);
  const isDictated = isBound(here.part);
  const isLed = here.isDirected(view) || isDictated;
  const scripted = actOf(here.part, view);
  const asked = here.asked(view) ?? scripted;
  const offersOrders = isOrderDue(isLed, view, idle);
  // A lesson that is played alone explains its own steps, and an exam explains them only in a battle.
  const showsSteps =
    isPaxos && !isReplay && (header.level !== 'exam' || isBattle(header)) && (!isLesson || here.company);
  // Between two letters, a newcomer would take the only stamp on the desk for their next step.
  const isBetweenLetters = showsSteps && expectsLetters(view);
  const agenda = {
    ...state,
    far,
    pinned: far.flatMap((from) => pinnedFrom(view, from)),
    idle,
    isLed,
    isDictated,
    asked,
    choosesStep: header.mission !== undefined || cue?.open === true,
    isQuiet: asked?.type === 'claim' && (isDictated || cue?.task === 'claim' || cue?.task === 'order'),
    isUrgent: (view.ends !== null && order === undefined) || (scripted !== null && scripted.type !== 'answer'),
    showsSteps,
    mayWrite: !view.down && (isLed ? asked !== null || offersOrders : isPaxos || order === undefined),
    offersOrders,
    offersDawn: mayCallDawn && header.officers === undefined && idle.isFree && !isBetweenLetters,
  };
  return { ...agenda, due: isPaxos && !isAcceptor(view.seat) ? dueIn(agenda) : undefined };
}

/** An officer who has no part in the scene appears only once a letter has come from them. */
function farSeats({ view, cast }: DeskState): readonly Seat[] {
  const { seat, header } = view;
  const facesOfficers = isAcceptor(seat) || header.letters === 'announcements';
  return (facesOfficers ? proposersOf : acceptorsOf)(header.armies).filter(
    (one) => one !== seat && (!cast.offstage(header).includes(one) || lettersOf(view).some(({ from }) => from === one)),
  );
}

function dueIn(agenda: Omit<Agenda, 'due'>): Due | undefined {
  const { view, idle, asked, choosesStep, showsSteps } = agenda;
  const { level } = view.header;
  if (idle.move?.type === 'order' || (agenda.offersOrders && view.ends !== null)) return { step: 'attack' };
  if (agenda.isLed) return asked === null || choosesStep ? undefined : { step: stepOf(asked) };
  if (choosesStep || agenda.isReplay) return undefined;
  if (level === 'exam') return showsSteps ? unaidedStep(view, agenda.isTimedOut, agenda.cast) : undefined;
  if (level === 'guided' || !showsSteps) return { step: idle.move && stepOf(idle.move) };
  return dueStep(view, idle.move?.type === 'prepare');
}

/** The next step, with this request open on a general's desk. */
export function stepFor({ view, here, cast, isTimedOut }: DeskState, letter: Request | null): NextStep {
  const step = scriptedStep(here, view, letter, nextStepFor(here, view, letter, isTimedOut ? Infinity : view.at, cast));
  const isPosed = isBattle(view.header) && isAcceptor(view.seat) && !view.down && (letter !== null || step.waits);
  return isPosed ? { ...step, words: generalPrompt(view, letter) ?? step.words } : step;
}

/** Changes when an officer gains or loses their turn, which lays the desk out afresh. */
export const turnKey = ({ mayWrite, isLed, choosesStep, asked }: Agenda): string =>
  [mayWrite, isLed && (choosesStep || asked?.type)].join(' ');

/** The step at which an officer's desk opens after their move. */
export function stepToOpen({ view, due, isLed }: Agenda, hasOrdered: boolean): OfficerStep {
  if (due?.step && !due.isOptional) return due.step;
  if (hasOrdered && !isLed) return 'attack';
  const next = stepAfter(view);
  // An officer who is told to wait has no proof, so their announcement was a guess, and leads no further.
  return next === 'attack' && due?.step === null && view.order === undefined ? 'announce' : next;
}

/** The step to which a battle's desk turns by itself, so that its stamps agree with the prompt. Null leaves it alone. */
export function stepToFollow({ view, due }: Agenda): OfficerStep | null {
  if (!isBattle(view.header) || due === undefined || due.isOptional) return null;
  if (due.step !== null) return due.step;
  if (view.order !== undefined) return 'attack';
  return isRefused(view) ? 'ask' : null;
}

/** On a simple desk and in the story, a step gets only its own stamps, unless choosing the kind of move is the point. */
export const isLockedAt = ({ view, here, due }: Agenda, open: OfficerStep, isSimple: boolean): boolean =>
  (isSimple || view.header.story !== undefined) && here.isDirected(view) && due?.step === open;
