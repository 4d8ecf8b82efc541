/** The march, as the engine takes it: one game whose letters belong to many instances of Paxos. */
import { defineProtocol, type Narrowed, type ProtocolDefinition } from '../../../engine/game/protocol.ts';
import type { Letter } from '../letters.ts';
import { dawnAfter, decide, mayMove } from './decide.ts';
import type { MarchAct, MarchEvent, MarchMove, SeenEvent, SignalLetter } from './events.ts';
import { playerHeader, type MarchHeader, type PlayerHeader } from './header.ts';
import { judgeNight, progressOf, starsOf, type MarchVerdict } from './judge.ts';
import { outline } from './outline.ts';
import { fortRecords, RECORD } from './record.ts';
import { newReferee, reveal, watcher, type MarchReferee } from './referee.ts';
import { newView, viewEvent, type MarchView } from './view.ts';
import { dispatch, evolve, extendState, nextHappening, type MarchState } from './world.ts';

export interface Types {
  readonly recordHeader: MarchHeader;
  readonly header: MarchHeader;
  readonly playerHeader: PlayerHeader;
  readonly letter: Letter | SignalLetter;
  readonly move: MarchMove;
  readonly act: MarchAct;
  readonly event: MarchEvent;
  readonly seen: SeenEvent;
  readonly view: MarchView;
  readonly verdict: MarchVerdict;
  readonly referee: MarchReferee;
  readonly state: MarchState;
}

export const definition = {
  outline,
  record: RECORD,
  judge: judgeNight,
  stars: starsOf,
  progress: progressOf,
  instances: fortRecords,
  newReferee,
  watcher,
  extendState,
  evolve,
  mayMove,
  decide,
  dawnAfter,
  dispatch,
  nextHappening,
  playerHeader,
  revealer: () => reveal,
  newView,
  viewEvent,
} satisfies ProtocolDefinition<Narrowed<Types>>;

/** This judges and replays a night of either edition. Playing the first takes the wrapper in shared/compat/march. */
export const protocol = defineProtocol<Types>(definition);
