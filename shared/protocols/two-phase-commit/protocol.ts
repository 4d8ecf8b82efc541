import { defineProtocol } from '../../engine/game/protocol.ts';
import type { Act, GameEvent, PlayerCommand, PlayerEvent } from './events.ts';
import { playerHeader, type GameHeader, type PlayerHeader } from './header.ts';
import { judgeRecord, starsOf, timeline, watcher, type JudgedEvent, type Verdict } from './judge.ts';
import { EMPTY_NOTEBOOK, type Letter } from './letters.ts';
import { dawnAfter, decideMove, type GameState } from './moves.ts';
import { outline } from './outline.ts';
import { isProtocolEvent, RECORD } from './record.ts';
import { advance, isBroken, newReferee, type Referee } from './referee.ts';
import { directNow, fateOf, owesAnswer, takeTurn, type SceneState, type SceneStep, type Turn } from './scenes.ts';
import { newView, viewEvent, type PlayerView } from './view.ts';

interface Types {
  readonly header: GameHeader;
  readonly playerHeader: PlayerHeader;
  readonly letter: Letter;
  readonly move: PlayerCommand;
  readonly act: Act;
  readonly event: GameEvent;
  readonly seen: PlayerEvent;
  readonly view: PlayerView;
  readonly judged: JudgedEvent;
  readonly verdict: Verdict;
  readonly referee: Referee;
  readonly state: GameState;
  readonly scene: SceneState;
  readonly step: SceneStep;
  readonly turn: Turn;
}

export const protocol = defineProtocol<Types>({
  outline,
  record: RECORD,
  judge: judgeRecord,
  stars: starsOf,
  timeline,
  blankNotebook: EMPTY_NOTEBOOK,
  newReferee,
  watcher,
  evolve({ referee }, event) {
    if (isProtocolEvent(event)) advance(referee, event);
  },
  mayMove: (_header, _seat, type) => type === 'send' || type === 'answer' || type === 'write',
  decide: decideMove,
  dawnAfter,
  playerHeader,
  newView,
  viewEvent,
  scenes: { atOnce: directNow, owesAnswer, takeTurn, fateOf, isBroken },
});
