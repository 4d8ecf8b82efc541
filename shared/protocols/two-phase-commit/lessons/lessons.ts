import type { RecordEvent } from '#shared/engine/game/record.ts';
import { isProposer, type Seat } from '#shared/engine/game/seats.ts';
import type { DecidableMove, Lessons, RecordedMove } from '#shared/learning/lessons/part.ts';
import type { Concept } from '../concepts.ts';
import type { GameEvent, PlayerCommand } from '../events.ts';
import { hintsOn } from '../help.ts';
import type { LetterKind } from '../letters.ts';
import type { PlayerView } from '../view.ts';
import { allOrNone } from './all-or-none.ts';
import { oneRaid } from './one-raid.ts';
import { theNotebook } from './the-notebook.ts';
import { yesIsAPromise } from './yes-is-a-promise.ts';

export const lessons: Lessons = {
  builtIn: [allOrNone, yesIsAPromise, theNotebook, oneRaid],
  concepts: { decide: 'unanimity', tell: 'recovery', 'time-out': 'doubt' } satisfies Record<string, Concept>,
  movesIn: (events: readonly RecordEvent[]) => (events as readonly GameEvent[]).flatMap(movesBehind),
  actIn(move: PlayerCommand, { seat }: PlayerView) {
    return move.type === 'answer' ? null : actBy(seat, move.type === 'send' ? move.kind : null);
  },
  isSound: (move: PlayerCommand, view: PlayerView) => hintsOn(view, move).every(({ severity }) => severity === 'odd'),
  hasPlayed: ({ sent, notebook }: PlayerView) => sent.length > 0 || notebook.state !== 'working',
};

/** Any move that a seat makes unasked can be a decision, except for the officer's call for votes. */
function actBy(seat: Seat, sends: LetterKind | null): DecidableMove | null {
  if (!isProposer(seat)) return { act: 'time-out' };
  return sends === 'prepare' ? null : { act: sends === null ? 'decide' : 'tell' };
}

function movesBehind(event: GameEvent): readonly RecordedMove[] {
  const { seq } = event;
  switch (event.type) {
    case 'sent':
      return [{ seq, by: event.letter.from, act: actBy(event.letter.from, event.letter.kind) }];
    case 'wrote':
      return event.world === true ? [] : [{ seq, by: event.by, act: actBy(event.by, null) }];
    case 'answered':
      return [{ seq, by: event.by, act: null }];
    default:
      return [];
  }
}
