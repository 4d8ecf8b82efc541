/** The server's limits. The defaults suit a classroom. LIMITS='{"requestsPerSecond":50}' overrides single values. */
import { MESSAGE_BYTES } from '#shared/wire/wire.ts';

export const LIMITS = {
  /** Requests per socket: average rate and burst. Above these, the socket is told to wait. */
  requestsPerSecond: 20,
  requestsAtOnce: 60,
  /** A socket is disconnected after this many `too-fast` refusals in a row. */
  hastyRequests: 400,
  /** Floods and bulk work wait while the server is busy for more than this share of the time. See `scheduler.ts`. */
  busyShare: 0.3,
  /** New connections from one address within a minute, after which they count as a flood. Joining a class takes three. */
  handshakesPerAddress: 1500,
  /** Sockets of all players together. */
  sockets: 10_000,
  /** Sockets per address. At this limit or the total, a socket in no room and no class is closed to make space. */
  socketsPerAddress: 8000,
  /** A socket is dead if it answers no ping within this time. On a slow link, pings wait behind long messages. */
  pongMs: 7000,
  /** Timeout for a write to PostgreSQL. Connecting may take twice as long, and reading twenty times as long. */
  databaseMs: 1500,
  /** Timeout for each request to the provider of campus sign-in. */
  signInMs: 8000,
  /** Timeout for each request to an LMS. */
  lmsMs: 20_000,
  /** The pause before a score is sent again. It doubles with each try. */
  lmsPauseMs: 1100,
  /** If a server stops while it sends grades, another takes over within about twice this time. */
  sendingLeaseMs: 15_000,
  /** Time for a stopping server to finish its writes. After that, it exits with code 1. */
  stopMs: 5000,
  /** Bytes of one message; anything larger closes the socket that sent it. A roster of the longest names and ids fits in. */
  messageBytes: MESSAGE_BYTES,
  /** Bytes of a record that is forked into a new room. */
  forkBytes: 1024 * 1024,
  /**
   * Bytes that may be buffered for a slow client before it is disconnected. It later resumes where it was. As many
   * bytes of a client's requests may wait for their turn.
   */
  waitingBytes: 1024 * 1024,
  /**
   * Wrong codes that are answered without delay: per socket, and within ten minutes per address and in total. A school
   * shares one address. Above these limits, lookups are queued, and each wrong code delays the next by `missMs`.
   * Correct codes always work.
   */
  missesPerSocket: 10,
  missesPerAddress: 200,
  missesInAll: 2000,
  missMs: 200,
  /** The same for the passphrase of one class, and for the password of the server. */
  passphrasesPerAddress: 5,
  passphraseMs: 6000,
  /**
   * Rooms that open without delay: per connection, and per address within ten minutes. A school shares one address, and
   * each solo lesson opens a room. Above these limits, requests are queued, and each room delays the next by `roomMs`.
   * Classes and assignment attempts have the same limits, and an address has a separate count of each.
   */
  roomsPerConnection: 30,
  roomsPerAddress: 1500,
  roomMs: 300,
  /** Replay links that one address may create, and open, within ten minutes. Invalid links do not count. */
  linksPerAddress: 1000,
  linksOpenedPerAddress: 3000,
  /** The longest that a link to a replay may last, in days. */
  linkDays: 30,
  /** New devices that may join one class from one address within a minute: a full class on two devices each, plus some who rejoin. */
  arrivalsPerClass: 1000,
  /** People who join one room from one address within a minute. They count in the same way. */
  joinsPerRoom: 120,
  /**
   * Maximum characters in the logs of one room (with all its games), and in the log of one class. A full room ends its
   * game. A full room or class accepts no more changes, so users must open a new one.
   */
  roomLog: 16 * 1024 * 1024,
  classLog: 32 * 1024 * 1024,
  /** Characters that one person may add to these logs: burst, and per second. An instructor may add 8 times as much. */
  logAtOnce: 2 * 1024 * 1024,
  logPerSecond: 4 * 1024,
  /** The same per address, across all rooms and classes. Above that, each connection keeps its own rate. */
  addressLogAtOnce: 64 * 1024 * 1024,
  addressLogPerSecond: 128 * 1024,
  connectionLogPerSecond: 2 * 1024,
  /** Bytes of the pictures of one class, and of the uploads from one address within ten minutes. */
  classPictureBytes: 100_000_000,
  pictureBytesPerAddress: 200_000_000,
  /** Bytes that the database may take up on disk. With 0, the only limit is the disk itself. See `disk-budget.ts`. */
  diskBytes: 0,
  /** People in one room, watchers included. */
  members: 80,
  /** Days without activity until a game outside a class is deleted: for an unfinished game, and for a finished game. */
  unfinishedDays: 7,
  finishedDays: 30,
  /** The same for the games of a class. */
  longestDays: Infinity,
  /** Days without use until a class is deleted, with its games, names and marks. */
  classDays: Infinity,
  /** The longest that dates ahead can keep an unused class that would otherwise expire. */
  scheduledDays: 730,
  students: 400,
  /** Rooms that one socket may have entered at once: an instructor watches a whole class. */
  roomsPerSocket: 200,
  /** Events of each viewer's log that are cached for quick reconnects. Older events are read from the store. */
  tailEvents: 128,
  /** An empty room is evicted from memory after this time. Its game is paused. */
  idleMinutes: 15,
  /** Above this share of Node's heap, idle rooms and classes are evicted. Above twice this share, open ones are too. */
  heapShare: 0.25,
};

export type Limits = Readonly<typeof LIMITS>;

/** Throws an error with a message for the operator if the text is invalid. */
export function limitsFrom(text: string | undefined): Limits {
  if (text === undefined || text === '') return LIMITS;
  let given: unknown;
  try {
    given = JSON.parse(text);
  } catch {
    throw new Error(`LIMITS must be valid JSON, such as {"requestsPerSecond":50}, not: ${text}`);
  }
  if (typeof given !== 'object' || given === null || Array.isArray(given)) {
    throw new Error('LIMITS must be an object, such as {"requestsPerSecond":50}.');
  }
  const limits = { ...LIMITS };
  for (const [name, value] of Object.entries(given)) {
    if (!Object.hasOwn(LIMITS, name)) {
      throw new Error(`LIMITS has an unknown key "${name}". Valid keys: ${Object.keys(LIMITS).join(', ')}.`);
    }
    if (typeof value !== 'number' || !(value >= 0)) throw new Error(`LIMITS: "${name}" must be a non-negative number.`);
    limits[name as keyof Limits] = value;
  }
  return limits;
}
