/** The march as a protocol for the engine: one game whose letters belong to many instances of Paxos. */
import { defineProtocol, type Narrowed, type ProtocolDefinition } from '#shared/engine/game/protocol.ts';
import type { Letter } from '../letters.ts';
import { dawnAfter, decideMarchMove, mayMove } from './decide.ts';
import type { MarchAct, MarchEvent, MarchMove, MarchPlayerEvent, SignalLetter } from './events.ts';
import { playerHeader, type MarchHeader, type PlayerHeader } from './header.ts';
import { judgeNight, marchProgressOf, starsOf, type MarchVerdict } from './judge.ts';
import { outline } from './outline.ts';
import { fortRecords, RECORD } from './record.ts';
import { newReferee, redactMarchEvent, newMarchWatcher, type MarchReferee } from './referee.ts';
import { newView, viewEvent, type MarchView } from './view.ts';
import { dispatchLetter, evolve, extendState, nextTimedEvents, type MarchState } from './world.ts';

export interface Types {
  readonly recordHeader: MarchHeader;
  readonly header: MarchHeader;
  readonly playerHeader: PlayerHeader;
  readonly letter: Letter | SignalLetter;
  readonly move: MarchMove;
  readonly act: MarchAct;
  readonly event: MarchEvent;
  readonly seen: MarchPlayerEvent;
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
  progress: marchProgressOf,
  instances: fortRecords,
  newReferee,
  watcher: newMarchWatcher,
  extendState,
  evolve,
  mayMove,
  decide: decideMarchMove,
  dawnAfter,
  dispatch: dispatchLetter,
  nextHappening: nextTimedEvents,
  playerHeader,
  revealer: () => redactMarchEvent,
  newView,
  viewEvent,
} satisfies ProtocolDefinition<Narrowed<Types>>;

/** Plays the second edition, and judges and replays both. */
export const protocol = defineProtocol<Types>(definition);
