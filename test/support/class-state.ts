/** The state of a class, for tests of its decisions and its fold. */
import type { ClassSettings } from '#shared/class/meetings/rooms/types.ts';
import { questionSet } from '#shared/class/homework/task-presets.ts';
import { evolveClass } from '#shared/class/whole/class.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';
import { conceptsOf } from '#shared/learning/questions/concepts.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { outline as twoPhaseCommit } from '#shared/protocols/two-phase-commit/outline.ts';

export const CLASS_DEFAULTS: ClassSettings = { room: defaultSettings(outline), leftovers: 'bots' };

/** Homework on every concept of Paxos. */
export const PAXOS_QUESTIONS = questionSet(conceptsOf(outline));

export const withEvent = (state, event) => evolveClass([{ outline }, { outline: twoPhaseCommit }], state, event);
