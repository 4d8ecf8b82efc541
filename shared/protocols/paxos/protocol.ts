import { addToLog } from '../../engine/game/message-log.ts';
import { defineProtocol, type ProtocolDefinition } from '../../engine/game/protocol.ts';
import { judgeRecord } from './judge/judge.ts';
import { starsOf } from './judge/battle.ts';
import { timeline } from './judge/timeline.ts';
import type { Verdict } from './judge/verdict.ts';
import { newEventJudge, type JudgedEvent } from './judged-event.ts';
import type { Letter } from './letters.ts';
import { EMPTY_NOTEBOOK } from './notebook.ts';
import { outline } from './outline.ts';
import { decideMove, mayMove } from './play/act.ts';
import type { PlayerCommand } from './play/commands.ts';
import type { Act, GameEvent } from './play/events.ts';
import { playerHeader, type GameHeader, type Header, type PlayerHeader } from './play/header.ts';
import { noteKnownNumbers } from './play/known-numbers.ts';
import { completesAnnouncement, completesOrders, endOfBattle, noteProgress, standingOrder } from './play/progress.ts';
import { isProtocolEvent, RECORD } from './play/record.ts';
import { redactionContext, redactPaxosEvent, type PlayerEvent } from './play/redact.ts';
import { turnProgress } from './play/scene/conditions.ts';
import type { SceneStep, Turn } from './play/scene/scene.ts';
import { directNow, fateOf, owesAnswer, takeTurn } from './play/scene/turns.ts';
import type { GameState, SceneState } from './play/state.ts';
import { newView, viewEvent, type PlayerView } from './play/view.ts';
import { advance, agreementHolds, newReferee, type Referee } from './referee.ts';

export interface Types {
  readonly recordHeader: Header;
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

export const definition = {
  outline,
  record: RECORD,
  judge: judgeRecord,
  stars: starsOf,
  timeline,
  blankNotebook: EMPTY_NOTEBOOK,
  newReferee,
  watcher: newEventJudge,
  extendState: (state) => Object.assign(state, { known: new Map(), answered: new Set() }) as GameState,
  evolve(state, event) {
    noteKnownNumbers(state, event);
    if (isProtocolEvent(event)) advance(state.referee, event);
    else addToLog(state.referee.messages, event);
    noteProgress(state, event);
  },
  mayMove,
  decide: decideMove,
  endsWith: completesOrders,
  bringsDawn: completesAnnouncement,
  nextHappening: (state) => standingOrder(state) ?? endOfBattle(state),
  playerHeader,
  revealer(referee) {
    const around = redactionContext(referee);
    return (event, seat) => redactPaxosEvent(event, seat, around);
  },
  newView,
  viewEvent,
  scenes: {
    atOnce: directNow,
    owesAnswer,
    takeTurn,
    progress: turnProgress,
    fateOf,
    isBroken: (referee) => !agreementHolds(referee),
  },
} satisfies ProtocolDefinition<Types>;

export const protocol = defineProtocol<Types>(definition);
