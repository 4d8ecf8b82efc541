/** How much anyone may ask of the server. Sane for a classroom; LIMITS='{"actsPerSecond":50}' changes some of them. */
export const LIMITS = {
  /** Requests of one socket, on average and at once; beyond, it is told to wait. */
  requestsPerSecond: 20,
  requestsAtOnce: 60,
  /** Refused for haste this many times in a row, a socket is cut off. */
  hastyRequests: 400,
  /** Sockets of all players together. */
  sockets: 10_000,
  /** Those of one address: some are left for others. Beyond either, whoever is in no room and no class makes room. */
  socketsPerAddress: 8000,
  /** A socket that answers no ping within this time is dead. On a bad line a ping waits behind what is long. */
  pongMs: 7000,
  /** A line to PostgreSQL is dead when a write takes longer. Connecting may take twice as long, and reading twenty times. */
  databaseMs: 1500,
  /** A server that is told to stop has so long to finish its writes. Then it exits with code 1. */
  stopMs: 5000,
  /** Bytes of one message; anything larger closes the socket that sent it. A roster of the longest names and ids fits in. */
  messageBytes: 192 * 1024,
  /** Bytes of a record that somebody wants to go on with in a new room: to read so much takes less than 50 ms. */
  forkBytes: 1024 * 1024,
  /** Bytes that may wait for one slow reader before it is cut off; it resumes where it was. */
  waitingBytes: 1024 * 1024,
  /**
   * Wrong codes that are answered at once, within ten minutes: of one socket, of one address (a school shares one), of all.
   * Beyond, codes are looked up in turns: after each wrong one, the next waits so many milliseconds. Right codes always open.
   */
  missesPerSocket: 10,
  missesPerAddress: 200,
  missesInAll: 2000,
  missMs: 200,
  /** The same for the passphrase of one class, and for the password of the server. */
  passphrasesPerAddress: 5,
  passphraseMs: 6000,
  /**
   * Rooms that are opened at once: by one connection, and from one address within ten minutes. A school shares one, and who plays a
   * lesson alone opens a room. Beyond, rooms are opened in turns: after each, the next waits so many milliseconds. Classes and
   * attempts at assignments have the same numbers, and are counted apart.
   */
  roomsPerConnection: 30,
  roomsPerAddress: 1500,
  roomMs: 300,
  /** Links to replays that are made at one address within ten minutes, and those that are opened. Wrong ones do not count. */
  linksPerAddress: 1000,
  linksOpenedPerAddress: 3000,
  /** The longest that a link to a replay may last, in days. */
  linkDays: 30,
  /**
   * Students who come into one class from one address within a minute: all that it holds, and some who leave and come again.
   * Neither those who are in it count, nor those who are refused.
   */
  arrivalsPerClass: 500,
  /** People who join one room from one address within a minute. They count in the same way. */
  joinsPerRoom: 120,
  /**
   * Characters in the logs of one room, with all its games, and in the log of one class. A full room ends its game. Then it
   * takes no more changes, nor does a full class: whoever wants to go on opens another one.
   */
  roomLog: 16 * 1024 * 1024,
  classLog: 32 * 1024 * 1024,
  /** Characters that one person may add to them at once, and then in each second. An instructor may add eight times as much. */
  logAtOnce: 2 * 1024 * 1024,
  logPerSecond: 4 * 1024,
  /** The same for one address, in all rooms and classes together. Beyond, each connection still adds so many a second. */
  addressLogAtOnce: 64 * 1024 * 1024,
  addressLogPerSecond: 128 * 1024,
  connectionLogPerSecond: 2 * 1024,
  /** People in one room, watchers included. */
  members: 80,
  /** Days after which a game is deleted that nobody has gone on with: one that is not over, and one that is. */
  unfinishedDays: 7,
  finishedDays: 30,
  /** The most that an instructor may choose instead of the latter. */
  longestDays: 365,
  /** Students of one class. */
  students: 400,
  /** Rooms that one socket may have entered at once: an instructor watches a whole class. */
  roomsPerSocket: 200,
  /** Events of each viewer's log that stay in memory for those who come back soon; older ones are read again. */
  tailEvents: 128,
  /** A room in which nobody is leaves the memory after this time, with its game standing still. */
  idleMinutes: 15,
  /** Beyond this part of Node's heap, idle rooms and classes leave the memory. Open ones follow once twice as much is in use. */
  heapShare: 0.25,
};

export type Limits = Readonly<typeof LIMITS>;

/** Throws a sentence for whoever started the server. */
export function limitsFrom(text: string | undefined): Limits {
  if (text === undefined || text === '') return LIMITS;
  let given: unknown;
  try {
    given = JSON.parse(text);
  } catch {
    throw new Error(`LIMITS is not JSON: ${text}`);
  }
  if (typeof given !== 'object' || given === null || Array.isArray(given)) {
    throw new Error('LIMITS must be an object, such as {"requestsPerSecond":50}.');
  }
  for (const [name, value] of Object.entries(given)) {
    if (!Object.hasOwn(LIMITS, name)) {
      throw new Error(`LIMITS knows no "${name}". It knows: ${Object.keys(LIMITS).join(', ')}.`);
    }
    if (typeof value !== 'number' || !(value >= 0)) throw new Error(`LIMITS: "${name}" must be a number, 0 or more.`);
  }
  return { ...LIMITS, ...given };
}
