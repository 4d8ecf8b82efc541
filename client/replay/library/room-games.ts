/** Saves the games of one room in the library: the member's own logs, and the whole record of each game that they may see. */
import type { Outline } from '#shared/engine/game/outline.ts';
import { isVersus } from '#shared/engine/game/mode.ts';
import { protocolIn, type Named } from '#shared/engine/game/protocol-id.ts';
import type { Protocol } from '#shared/engine/game/protocol.ts';
import { oneAtATime } from '#shared/host/base/one-at-a-time.ts';
import { judge, readRecord } from '#shared/engine/judge/judge.ts';
import type { Lessons } from '#shared/learning/lessons/part.ts';
import { nightOf } from '#shared/engine/room/campaign.ts';
import type { PlayerLog } from '#shared/engine/replay/perspective.ts';
import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
import { replayableEvents } from '#shared/engine/replay/tolerant-reader.ts';
import type { NightView, RoomView } from '#shared/wire/room-view.ts';
import type { VerdictFrame } from '#shared/wire/wire.ts';
import { isSoloCode } from '../../platform/net/solo-room-code.ts';
import type { Reply } from '../../platform/net/response.ts';
import { awaitGame, stopAwaiting } from './awaited-games.ts';
import { lastLessonTitle } from './lesson-title.ts';
import type { Library } from './library.ts';
import { nameFor, sessionOf } from './session-summary.ts';
import { addRoomDetails, storeOwnLog, storeRecord, type SaveSource } from './store-session.ts';
import type { RoomDetails, Place, Player, SessionSummary } from './stored-session.ts';
import { playersOf } from './players-of.ts';
import type { Lazy } from '../../platform/browser/lazy.svelte.ts';

type Refusal = Exclude<Reply<'record'>, { ok: true }>;

/** The game's id in the library, or the reason why the room didn't give its record. */
export type SaveResult = { readonly ok: true; readonly id: string } | Refusal;

export type RoomProtocols = readonly {
  readonly outline: Outline;
  readonly live: Lazy<
    Protocol & { readonly lessons?: Lessons; readonly mistakes?: (log: PlayerLog) => readonly string[] }
  >;
}[];

/** The refusal codes that are worth a retry. Any other request would only be refused again. */
export const RETRYABLE_REFUSALS: ReadonlySet<string> = new Set([
  'offline',
  'too-many',
  'too-fast',
  'store-down',
  'moved',
  'not-entered',
]);

const CLOSED: Refusal = { ok: false, code: 'record-closed', params: {} };

const isWhole = ({ seat, ended }: SessionSummary): boolean => seat === null && ended;

const playersIn = (seats: RoomView['seats']): readonly Player[] =>
  seats.flatMap(({ seat, member, name }) => (member === null ? [] : [{ place: seat, name }]));

const namedIn = (view: RoomView, seated: RoomView['seats'], index: Pick<SessionIndex, 'events'>): readonly Player[] =>
  [...playersOf(view, seated, index)].map(([seat, name]) => ({ place: seat, name }));

const commanderIn = ({ game, red }: RoomView): readonly Player[] =>
  game === null || !isVersus(game.header) ? [] : [{ place: 'red', name: red?.name ?? null }];

function versusIn({ versus }: RoomView): Pick<RoomDetails, 'versus'> {
  if (versus?.winner === undefined) return {};
  const turn = versus.match?.last;
  return { versus: { winner: versus.winner, ...(turn?.counts && { seconds: turn.seconds }) } };
}

export class RoomGameSaver {
  readonly #protocols: RoomProtocols;
  readonly #library: Library;
  readonly #fetch: (session: string) => Promise<Reply<'record'>>;
  /** Each game's state when it was last handled, by session, so that a room view that changes nothing is skipped. */
  readonly #seen = new Map<string, string>();
  /** Each task reads the library and then writes to it, so they run one at a time. */
  readonly #inTurn = oneAtATime();

  constructor(protocols: RoomProtocols, library: Library, fetchRecord: (session: string) => Promise<Reply<'record'>>) {
    this.#protocols = protocols;
    this.#library = library;
    this.#fetch = fetchRecord;
  }

  /** Saves the finished games that the library lacks. Call it with every room view. The arguments are those of `keepLast`. */
  catchUp(view: RoomView, seated: RoomView['seats'], place: Place | null): void {
    // An instructor's dashboard is in every room of its class, but doesn't save those games, because the class stores them.
    const watches = view.class === null || view.attempt !== null || !view.you.host;
    const replaced = view.campaign?.replaced ?? [];
    const nights = [...replaced, ...(view.campaign?.nights ?? [])];
    for (const night of nights) {
      const { session, open, stars, players } = night;
      if ((open && watches) || players.some(({ member }) => member === view.you.member))
        this.#once(session, JSON.stringify([open, stars, replaced.includes(night)]), () => this.keepNight(view, night));
    }
    const session = view.game?.session;
    if (session === undefined || !watches || nights.some((night) => night.session === session)) return;
    const isNew = view.phase === 'playing' && !this.#seen.has(session);
    const isOver = view.record && this.#seen.get(session) === 'playing';
    if ((isNew || isOver) && place !== null && !isSoloCode(view.code)) {
      this.#seen.set(session, 'playing');
      awaitGame({
        session,
        isOver,
        ...sourceOf(view),
        place,
        ...among(view, [...playersIn(seated), ...commanderIn(view)]),
        savedAt: Date.now(),
      });
    }
    if (view.record) this.#once(session, 'over', () => this.keepLast(view, seated, place, true));
  }

  #once(session: string, state: string, save: () => Promise<SaveResult>): void {
    if (this.#seen.get(session) === state) return;
    this.#seen.set(session, state);
    const retry = (): void => void this.#seen.delete(session);
    save().then((saved) => !saved.ok && RETRYABLE_REFUSALS.has(saved.code) && retry(), retry);
  }

  /** Fetches the night's record, unless it is saved already or a class withholds it. */
  keepNight(view: RoomView, night: NightView): Promise<SaveResult> {
    return this.#inTurn(async () => {
      const company = companyOf(protocolIn(this.#protocols, view).outline, view, night);
      const cards = await this.#cardsOf(view, night.session);
      for (const { id } of cards) await addRoomDetails(this.#library, id, company);
      const whole = cards.find(isWhole);
      if (whole !== undefined) return { ok: true, id: whole.id };
      if (!night.open) return CLOSED;
      return this.keepGame(night.session, () => ({ ...sourceOf(view), lesson: null, ...company }));
    });
  }

  /**
   * Fetches the last game's record, unless it is saved already. `place`: where the member played. It bypasses the
   * `#inTurn` queue, so that a slow response can't delay saving the player's own log.
   */
  async keepLast(
    view: RoomView,
    seated: RoomView['seats'],
    place: Place | null,
    unopened = false,
  ): Promise<SaveResult> {
    if (view.game === null) return CLOSED;
    const whole = (await this.#cardsOf(view, view.game.session)).find(isWhole);
    if (whole !== undefined) return { ok: true, id: whole.id };
    const lesson = await lastLessonTitle(this.#protocols, view.lesson);
    return this.keepGame(view.game.session, (index) => ({
      ...sourceOf(view),
      ...(view.fork !== null && { origin: 'fork' }),
      ...(place !== null && { place }),
      ...among(view, [...namedIn(view, seated, index), ...commanderIn(view)]),
      ...versusIn(view),
      lesson,
      unopened,
    }));
  }

  /** Fetches the record of one of the room's earlier battles, unless it is saved already. */
  async keepEarlier(view: RoomView, session: string): Promise<SaveResult> {
    const whole = (await this.#cardsOf(view, session)).find(isWhole);
    if (whole !== undefined) return { ok: true, id: whole.id };
    return this.keepGame(session, (index) => ({ ...sourceOf(view), ...among(view, namedIn(view, [], index)) }));
  }

  /** Fetches a record and stores it. It is judged here, because the server sends only the last game's verdict. */
  async keepGame(session: string, describe: (index: Pick<SessionIndex, 'events'>) => SaveSource): Promise<SaveResult> {
    const reply = await this.#fetch(session);
    if (!reply.ok) return reply;
    // The room may have changed its protocol since.
    const [header = ''] = reply.text.split('\n', 1);
    const protocol = await protocolIn(this.#protocols, JSON.parse(header) as Named).live.load();
    const read = readRecord([protocol], reply.text);
    const judged = judge([protocol], read);
    if (!read.ok || !judged.ok) throw new Error(`The record of ${session} is damaged`);
    const from = describe({ events: replayableEvents(protocol, read.record.events, read.record.header) });
    const id = await storeRecord(this.#library, reply.text, judged, from);
    stopAwaiting(session);
    return { ok: true, id };
  }

  async #cardsOf({ code }: RoomView, session: string): Promise<readonly SessionSummary[]> {
    return (await this.#library.list()).filter((card) => card.name === code && sessionOf(card) === nameFor(session));
  }

  /** `seated`: the seats while the game was on. Empty if this page didn't see them. */
  keepOwn(view: RoomView, seated: RoomView['seats'], log: PlayerLog, verdict: VerdictFrame | null): Promise<string> {
    return this.#inTurn(async () => {
      const night = view.campaign?.nights.find(({ session }) => session === view.game?.session);
      const known = seated.length > 0 || isSoloCode(view.code);
      const company = night
        ? companyOf(protocolIn(this.#protocols, view).outline, view, night)
        : {
            place: log.seat,
            ...(known && among(view, [...playersIn(seated), ...commanderIn(view)])),
            ...versusIn(view),
          };
      const from = { ...sourceOf(view), lesson: await lastLessonTitle(this.#protocols, view.lesson), ...company };
      const { mistakes } = await protocolIn(this.#protocols, log.header).live.load();
      const id = await storeOwnLog(this.#library, log, verdict, mistakes?.(log) ?? [], from);
      // Keep awaiting the game until its own log is stored, because the player may leave the page before then.
      stopAwaiting(log.header.id);
      return id;
    });
  }
}

function sourceOf({ code, class: ofClass }: RoomView): SaveSource {
  return ofClass === null
    ? { origin: 'room', name: code, codes: [code] }
    : { origin: 'class', name: code, codes: [code, ofClass] };
}

/**
 * Alone among bots, a player is better known by their seat. An instructor's browser keeps no names, so that deleting a
 * student's name leaves no copy there.
 */
function among(view: RoomView, players: readonly Player[]): Pick<RoomDetails, 'players'> {
  if (view.class !== null && view.you.host) return {};
  return { players: isSoloCode(view.code) ? [] : players };
}

function companyOf(
  outline: Outline,
  view: RoomView,
  { session, number, stars, progress, players }: NightView,
): RoomDetails {
  const { round = 1, length = number, nights = [], replaced = [] } = view.campaign ?? {};
  const [first = { session, number }] = [...replaced, ...nights].sort((a, b) => a.number - b.number);
  const place = players.find(({ member }) => member === view.you.member)?.place;
  const { id } = nightOf(outline, number);
  return {
    night: {
      campaign: first.session,
      round,
      number,
      length,
      id,
      stars,
      ...(progress && { progress }),
      ...(first.number > 1 && { first: first.number }),
      ...(replaced.some((one) => one.session === session) && { replaced: true }),
    },
    ...(place !== undefined && { place }),
    ...among(
      view,
      players.map((player) => ({ place: player.place, name: player.name })),
    ),
  };
}
