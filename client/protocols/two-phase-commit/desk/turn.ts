/** What the desk asks of a player, and which moves it offers. It reads only the player's own view. */
import { acceptorsOf, isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import type { PlayerCommand } from '#shared/protocols/two-phase-commit/events.ts';
import { nextMove } from '#shared/protocols/two-phase-commit/help.ts';
import {
  isDecision,
  kindsSentBy,
  writableStates,
  type Letter,
  type NotebookState,
  type SentKind,
} from '#shared/protocols/two-phase-commit/letters.ts';
import { outline } from '#shared/protocols/two-phase-commit/outline.ts';
import { isInDoubt } from '#shared/protocols/two-phase-commit/rules.ts';
import { moveForCue, type Cue } from '#shared/protocols/two-phase-commit/scenes.ts';
import type { PlayerView } from '#shared/protocols/two-phase-commit/view.ts';

/** The tasks of a scene's cues, which also arise in free play. */
export type DeskTask = Exclude<Cue['task'], 'ask' | 'play'>;

/** Whether a letter calls for an answer, or for an entry in the notebook. */
export function needsResponse({ duty }: PlayerView, { kind }: Letter): boolean {
  return kind === 'prepare' || kind === 'ask' || (isDecision(kind) && duty.decision === null);
}

/** The move that the player can't put off. Null while they may wait. `directed`: a scene says whose turn it is. */
export function deskTaskOf(view: PlayerView, directed: boolean): DeskTask | null {
  const cued = (view.cue as Cue | null)?.task;
  if (cued !== undefined && cued !== 'ask' && cued !== 'play') return cued;
  if (directed || isAcceptor(view.seat)) return null;
  if (view.duty.decision !== null) return untold(view).length > 0 ? 'tell' : null;
  if (view.sent.length === 0) return 'prepare';
  const lostVotes = view.sentBeforeRaid === view.sent.length;
  return lostVotes || generalsYetToVote(view).length === 0 || voters(view, 'no').length > 0 ? 'decide' : null;
}

function voters({ received }: PlayerView, kind: 'yes' | 'no'): readonly Seat[] {
  return [
    ...new Set([...received.values()].flatMap(({ letter }) => (letter.kind === kind ? [letter.from] : []))),
  ].sort();
}

export function generalsYetToVote(view: PlayerView): readonly Seat[] {
  const voted = [...voters(view, 'yes'), ...voters(view, 'no')];
  return acceptorsOf(view.header.armies).filter((general) => !voted.includes(general));
}

/** The generals who, as far as the officer remembers, still need its decision. One who said no has already aborted. */
function untold(view: PlayerView): readonly Seat[] {
  const told = view.sent.slice(view.sentBeforeRaid ?? 0).flatMap(({ kind, to }) => (isDecision(kind) ? [to] : []));
  const settled = [...told, ...voters(view, 'no')];
  return acceptorsOf(view.header.armies).filter((general) => !settled.includes(general));
}

export function otherSeats({ header, seat }: PlayerView): readonly Seat[] {
  return outline.seats(header.armies).filter((other) => other !== seat);
}

/** The recipients of a stamped letter. A repeated prepare goes to those who haven't voted. */
export function usualAddressees(view: PlayerView, kind: SentKind): readonly Seat[] {
  const unheard = kind === 'prepare' ? generalsYetToVote(view) : [];
  return unheard.length > 0 ? unheard : otherSeats(view);
}

interface Stamps {
  /** The entries that can be written, and the letters that can be sent unasked. */
  readonly states: readonly NotebookState[];
  readonly kinds: readonly SentKind[];
}

/** The moves that a player would weigh at this point, right or wrong. `letter` is the one on the desk. */
export function deskChoices(view: PlayerView, letter: Letter | null, task: DeskTask | null, directed: boolean): Stamps {
  const { seat, duty, sent, down } = view;
  const states = writableStates(seat).filter((state) => state !== 'working');
  if (letter !== null) return { states, kinds: [] };
  if (down || (directed && task === null)) return { states: [], kinds: [] };
  if (!isAcceptor(seat))
    return sent.length === 0 && task === 'prepare'
      ? { states: [], kinds: ['prepare'] }
      : { states, kinds: kindsSentBy(seat) };
  if (task === null && duty.decision !== null) return { states: [], kinds: [] };
  return { states, kinds: isInDoubt(duty) && task !== 'obey' ? ['ask'] : [] };
}

/** Those of `all` that belong to a scene's step. They include the wrong choice, and every move if the step is open. */
export function stampsOfStep(
  { cue, duty }: PlayerView,
  letter: Letter | null,
  task: DeskTask | null,
  all: Stamps,
): Stamps {
  const without = (state: NotebookState) => all.states.filter((one) => one !== state);
  if (letter?.kind === 'prepare') return { ...all, states: without('committed') };
  if (letter === null ? task === 'obey' : isDecision(letter.kind)) return { ...all, states: without('prepared') };
  if (task !== 'decide' && task !== 'tell') return all;
  const kinds = all.kinds.filter(isDecision);
  if (cue?.open === true) return { ...all, kinds };
  return duty.decision === null ? { ...all, kinds: [] } : { states: [], kinds };
}

/** The correct move for a player who doesn't want to wait any longer. */
export function adviceFor(view: PlayerView, task: DeskTask | null): PlayerCommand | null {
  return task !== null && view.cue?.task === task ? moveForCue(view, task) : nextMove(view, view.at, 0);
}
