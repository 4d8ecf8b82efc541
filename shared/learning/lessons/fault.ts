/** The faults that a lesson can have. All faults are reported together, each with its path. */

export interface LessonFault {
  /** The JSON path, such as `valley.script.0.match.from`. Empty for the lesson as a whole. */
  readonly path: string;
  readonly code: LessonFaultCode;
  readonly params: Readonly<Record<string, string | number>>;
}

export type LessonFaultCode =
  /** Faults of the text as a whole. */
  | 'not-json'
  | 'too-deep'
  | 'unknown-format'
  | 'too-big'
  /** Schema faults. `bad-field` names the expected kind of value, a `LessonExpectedType`. */
  | 'missing'
  | 'unknown-field'
  | 'bad-field'
  | 'not-one-of'
  | 'too-long'
  | 'too-many'
  | 'too-few'
  | 'empty-text'
  | 'no-language'
  /** Semantic faults, which the schema cannot find. */
  | 'language-missing'
  | 'no-such-seat'
  | 'wishes-count'
  | 'wrong-way'
  | 'never-happens'
  | 'not-its-part'
  | 'echo-armies'
  | 'bad-addressees'
  | 'reply-unfit'
  | 'twice'
  | 'contradiction'
  /** Faults of a scene, and of the roles and goals that depend on it. */
  | 'not-an-officer'
  | 'empty-reach'
  | 'reach-too-small'
  | 'raided'
  | 'not-raided'
  | 'not-in-prologue'
  | 'announcements-only'
  | 'paxos-only'
  | 'too-many-questions'
  | 'idle-seat'
  | 'needs-night'
  | 'saboteur-guided'
  | 'saboteur-idle'
  | 'goal-needs-question'
  | 'goal-needs-decision'
  | 'goal-needs-saboteur'
  /** Warnings from a rehearsal. */
  | 'step-fails'
  | 'scene-too-long'
  | 'unexpected'
  | 'goal-missed';

export type LessonExpectedType =
  | 'object'
  | 'list'
  | 'text'
  | 'yes-no'
  | 'positive-integer'
  | 'whole-number'
  | 'an-hour'
  | 'a-second-to-an-hour'
  | 'span'
  | 'chance'
  | 'time'
  | 'armies'
  | 'seat'
  | 'seat-or-red'
  | 'general'
  | 'officer'
  | 'minutes'
  | 'lesson-id';
