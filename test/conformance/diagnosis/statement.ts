/** Something that a page says or implies, whether the record bears it out, and the event that it is about. */
export type Statement = readonly [says: string, isTrue: boolean, seq?: number];
export type Statements = Iterable<Statement>;
