/** The shared weeks that come before a demonstration's own log. */
export interface ClassPast {
  readonly id: string;
  /** When those weeks end for this class, in milliseconds since 1970. */
  readonly endsAt: number;
  /** The language of their names and titles. */
  readonly language: 'en' | 'zh';
}
