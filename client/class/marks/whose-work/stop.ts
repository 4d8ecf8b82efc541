import type { GradebookColumn } from '#shared/class/marks/gradebook.ts';

/** An export or a sending that has stopped at the list of students who may be somebody else. */
export interface Stop {
  readonly kind: 'export' | 'send';
  /** Whether it would give out this column's marks. */
  readonly includes: (column: GradebookColumn) => boolean;
  /** Goes on with it. */
  readonly resume: () => void;
}
