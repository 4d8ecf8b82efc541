/** A student of two-phase commit, who may make any move that a table can send. */
import { isProposer } from '#shared/engine/game/seats.ts';
import type { PlayerCommand } from '#shared/protocols/two-phase-commit/events.ts';
import { advisedAnswer, hintsOn, unansweredLetters } from '#shared/protocols/two-phase-commit/help.ts';
import { isDecision, kindsSentBy, REPLIES, writableStates } from '#shared/protocols/two-phase-commit/letters.ts';
import { outline } from '#shared/protocols/two-phase-commit/outline.ts';
import { moveForCue, type Cue } from '#shared/protocols/two-phase-commit/scenes.ts';
import type { PlayerView } from '#shared/protocols/two-phase-commit/view.ts';
import { isMistake } from './any-player.ts';
import type { Prng } from './prng.ts';

/** What the table asks for. */
export function promptOf(view: PlayerView): PlayerCommand | null {
  const [letter] = unansweredLetters(view);
  if (letter !== undefined) return { type: 'answer', re: letter.id, ...advisedAnswer(view, letter.id) };
  return view.cue === null ? null : moveForCue(view, (view.cue as Cue).task);
}

function everyMove(view: PlayerView): readonly PlayerCommand[] {
  const states = writableStates(view.seat);
  const others = outline.seats(view.header.armies).filter((seat) => seat !== view.seat);
  return [
    ...states.map((state) => ({ type: 'write', entry: { state } }) as const),
    ...kindsSentBy(view.seat).flatMap((kind) =>
      [others, ...others.map((seat) => [seat])].map((to) => ({ type: 'send', kind, to }) as const),
    ),
    ...unansweredLetters(view).flatMap(({ id: re, kind: asked }) =>
      [null, ...REPLIES[asked].map((kind) => ({ kind }))].flatMap((reply) =>
        states.map((state) => ({ type: 'answer', re, entry: { state }, reply }) as const),
      ),
    ),
  ];
}

/** The rules let a seat call off the attack before it has asked for votes or given its own. No lesson can follow. */
function optsOut(view: PlayerView, move: PlayerCommand): boolean {
  const aborts = move.type !== 'send' && move.entry.state === 'aborted';
  if (isProposer(view.seat)) return aborts && new Set(view.sent.map(({ to }) => to)).size < view.header.armies;
  const withholds = move.type === 'answer' && move.reply === null;
  const isOnDecision = move.type === 'answer' && isDecision(view.received.get(move.re)?.letter.kind ?? 'ask');
  return !view.duty.promised && (aborts || (withholds && !isOnDecision));
}

const rightMoves = (view: PlayerView) => everyMove(view).filter((move) => hintsOn(view, move).length === 0);

export const anyRightMove = (view: PlayerView, chance: Prng): PlayerCommand | null =>
  chance.pickFrom(rightMoves(view).filter((move) => !optsOut(view, move))) ?? null;

export const anyMistake = (view: PlayerView, chance: Prng, odd = false): PlayerCommand | null =>
  chance.pickFrom(everyMove(view).filter((move) => isMistake(hintsOn(view, move), odd))) ?? null;
