/** The names of the store's streams. */
export const sessionStream = (session: string): string => `session/${session}`;
export const roomStream = (code: string): string => `room/${code}`;
export const classStream = (code: string): string => `class/${code}`;
/** An instructor's roster. Like all names, it is stored apart from the log. */
export const rosterStream = (code: string): string => `roster/${code}`;
