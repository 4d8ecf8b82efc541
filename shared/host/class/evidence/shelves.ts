/** How a subject reaches the finished work that `ClassArchive` has moved out of the state. */
import type { Scope } from '#shared/class/base/activities.ts';
import type { ClassLog } from '../base/log.ts';

export interface Shelves<State> {
  /** The durable state, with the shelved work of this scope loaded. With `who`, only that person's work is needed. */
  readonly recall: (scope: Scope, who?: string) => Promise<State>;
  /** The state with all the work on these homeworks, or in every sitting of these meetings. */
  readonly recallAll: (...wanted: readonly Scope[]) => Promise<State>;
  /** Shelves finished work and takes a snapshot, if that is worth it. Never rejects: the class would only open more slowly. */
  readonly save: (when: 'busy' | 'pause') => Promise<void>;
}

export interface ShelvedLog<State, Event, Command> extends ClassLog<State, Event, Command> {
  readonly archive: Shelves<State>;
}
