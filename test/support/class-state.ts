/** The state of a class, for tests of its decisions and its fold. */
import type { ClassEvent, ClassSettings } from '../../shared/class/model/events.ts';
import type { ClassState } from '../../shared/class/model/state.ts';
import { questionSet } from '../../shared/class/state/assignments.ts';
import { evolveClass } from '../../shared/class/state/evolve.ts';
import { outline } from '../../shared/paxos/outline.ts';
import { conceptsOf } from '../../shared/questions/concepts.ts';
import { defaultSettings } from '../../shared/room/settings.ts';
import { outline as twoPhaseCommit } from '../../shared/two-phase-commit/outline.ts';

export const CLASS_DEFAULTS: ClassSettings = { room: defaultSettings(outline), leftovers: 'bots' };

/** Homework on every concept of Paxos. */
export const PAXOS_QUESTIONS = questionSet(conceptsOf(outline));

export const withEvent = (state: ClassState, event: ClassEvent): ClassState =>
  evolveClass([{ outline }, { outline: twoPhaseCommit }], state, event);
