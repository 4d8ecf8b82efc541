export const sessionStream = (session: string): string => `session/${session}`;
export const roomStream = (code: string): string => `room/${code}`;
export const classStream = (code: string): string => `class/${code}`;
/** An instructor's roster. Like all names, it is stored apart from the log. */
export const rosterStream = (code: string): string => `roster/${code}`;
/** The reasons that a class's students have written with their votes. It stores only names, and no lines. */
export const reasonsStream = (code: string): string => `reasons/${code}`;
/** The campus accounts of a class's teaching team, and the classes of one such account. Both store only names, and no lines. */
export const teamAccountsStream = (code: string): string => `ties/${code}`;
export const personStream = (person: string): string => `person/${person}`;
/** A class's course in an LMS, and the scores that it has been sent. Both store only names, and no lines. */
export const courseStream = (code: string): string => `course/${code}`;
export const scoresStream = (code: string): string => `scores/${code}`;
/** The classes to which a course has been connected, the latest last. */
export const classOfCourseStream = (key: string): string => `context/${key}`;
/** Which server is sending a class's scores. */
export const sendingStream = (code: string): string => `sending/${code}`;
/** Something that may be used only once, such as a launch's nonce. It is deleted after a day. */
export const spentStream = (hash: string): string => `spent/${hash}`;
export const pictureStream = (id: string): string => `picture/${id}`;
/** The list of a class's pictures. It stores only names, and no lines. */
export const pictureListStream = (code: string): string => `album/${code}`;
/** The caches of a class. They are stored like names too, and have no lines. */
export const snapshotStream = (code: string): string => `snapshot/${code}`;
export const shelfStream = (code: string, scope: string): string => `shelf/${code}/${scope}`;
export const digestsStream = (code: string, sitting: number): string => `digests/${code}/${sitting}`;
/** What a server remembers about itself, by topic. These store only names, and no lines. */
export const serverStream = (topic: 'outages' | 'retention' | 'scrub' | 'platforms' | 'sendings'): string =>
  `server/${topic}`;
export const isClassLog = (stream: string): boolean => stream.startsWith(classStream(''));
export const CACHE_KINDS = ['snapshot', 'shelf', 'digests'];
export const isCache = (stream: string): boolean => CACHE_KINDS.some((kind) => stream.startsWith(`${kind}/`));
/** Whether the stream holds one of the server's own keys, as a single line. */
export const isKey = (stream: string): boolean => stream.startsWith('key/');
/** A shared past in its compressed form. It stores only names, and no lines. */
export const packedPastStream = (id: string): string => `past/${id}`;
/** A part of a shared past, such as its log. */
export const pastStream = (id: string, part: string): string => `history/${id}-${part}`;
/** The shared past that a part, a room or a game belongs to. No id that a host makes up is as long as theirs. */
export const pastIdOf = (stream: string): string | null => /^\w+\/(past-[\da-f]{8})-/.exec(stream)?.[1] ?? null;
