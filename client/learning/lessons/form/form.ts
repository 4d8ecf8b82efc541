/** What the form's fields need of the lesson that they edit. A path is written like `scene.steps.0.by`. */
export interface LessonForm {
  at(path: string): unknown;
  textAt(path: string): string;
  listAt(path: string): readonly unknown[];
  /** Undefined removes the value. */
  set(path: string, value: unknown): void;
  add(path: string, value: unknown): void;
  faultAt(path: string): string | null;
  faultsWithin(path: string): readonly string[];
}
