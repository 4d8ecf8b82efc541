/**
 * This page's state in a debrief: the cursor of the class or room, and whether the page leads or follows. The
 * presenter's page sends the cursor at most a few times a second. It always sends the last move, and sends it again
 * after re-entering.
 */
import { RETRY_CODES, type Refused } from '#shared/wire/refusal.ts';
import {
  DEBRIEF_START,
  type FollowerCounts,
  type FollowersFrame,
  type DebriefCursor,
  type DebriefFrame,
  type DebriefPosition,
  type FollowerState,
} from '#shared/wire/debrief.ts';
import type { Requester } from './connection.svelte.ts';
import type { Reply } from './response.ts';
import { sleepMs } from '../browser/reachable.ts';

const GAP_MS = 100;
const NOBODY: FollowerCounts = { follow: 0, wander: 0 };

/** The turning points of a game, or of one of its side lines, in ascending order. */
interface Halts {
  readonly session: string;
  /** The packed side line. */
  readonly line?: string | undefined;
  readonly positions: readonly DebriefPosition[];
}

export class DebriefFollower {
  /** The cursor as the server last sent it. Null while nobody leads. */
  cursor = $state.raw<DebriefCursor | null>(null);
  leading = $state(false);
  followers = $state.raw<FollowerCounts>(NOBODY);
  refusal = $state.raw<Refused | null>(null);
  /** They are known once this page has judged the game. */
  halts = $state.raw<Halts | null>(null);
  readonly #request: Requester;
  /** The room's code, or null for the class's debrief. */
  readonly #room: string | null;
  readonly #named: { readonly room?: string };
  #stance: FollowerState = 'away';
  #wanted: DebriefCursor | null = null;
  #sent: DebriefCursor | null = null;
  #sending = false;
  /** True while a move is in flight. Cursors that arrive from the server meanwhile are older. */
  #flying = false;
  /** The cursors that this page has sent, from the last one that the server echoed. Any other comes from another page. */
  #own: readonly DebriefCursor[] = [];

  /** `named`: requests must name the room, because the connection has entered several. */
  constructor(request: Requester, room: string | null = null, named = false) {
    this.#request = request;
    this.#room = room;
    this.#named = room !== null && named ? { room } : {};
  }

  get isOfClass(): boolean {
    return this.#room === null;
  }

  /** Takes the cursor that the server reported when this page entered the room or class. */
  entered(led: DebriefCursor | undefined): void {
    if (this.leading && (led === undefined || this.#isOwn(led))) {
      // Sends the cursor again. The server may have lost it, or missed the last move.
      this.#sent = null;
      void this.#pump();
      return;
    }
    if (this.leading) this.#end();
    this.cursor = led ?? null;
    if (this.cursor !== null && this.#stance !== 'away') void this.#say();
  }

  take({ room, cursor }: DebriefFrame): void {
    if (room !== this.#room) return;
    this.cursor = cursor;
    // The move in flight would restart the debrief, and nobody would end it.
    if (cursor === null && this.#flying) this.stop();
    // A move from another page means that it has taken over as presenter.
    if (cursor === null || (this.leading && !this.#isOwn(cursor) && !this.#flying)) this.#end();
  }

  count({ room, follow, wander }: FollowersFrame): void {
    if (room === this.#room) this.followers = { follow, wander };
  }

  begin(cursor: DebriefCursor): void {
    this.leading = true;
    this.refusal = null;
    this.#sent = null;
    this.#own = [];
    this.move(cursor);
  }

  move(cursor: DebriefCursor): void {
    if (!this.leading) return;
    this.#wanted = cursor;
    void this.#pump();
  }

  /** True if a debrief is running and is not known to be at the last turning point of the game as played. */
  get goesOn(): boolean {
    const { cursor, halts } = this;
    if (cursor === null) return false;
    return halts?.session !== cursor.session || this.#cursorAfter(cursor, 1) !== null;
  }

  /** True if a debrief is running and is known to have an earlier position. */
  get goesBack(): boolean {
    return this.cursor !== null && this.#cursorAfter(this.cursor, -1) !== null;
  }

  /** Moves to the next or previous turning point. This page then leads. */
  step(by: 1 | -1): void {
    const from = this.#wanted ?? this.cursor;
    const to = from && this.#cursorAfter(from, by);
    if (to === null) return;
    if (this.leading) this.move(to);
    else this.begin(to);
  }

  stop(): void {
    if (this.leading) this.finish();
  }

  /** Ends the debrief, even if another page leads. */
  finish(): void {
    this.#end();
    void this.#request('lead', { cursor: null, ...this.#named });
  }

  follow(stance: FollowerState): void {
    if (this.#stance === stance) return;
    this.#stance = stance;
    if (this.cursor !== null) void this.#say();
  }

  fetch(): Promise<Reply<'debrief'>> {
    return this.#request('debrief', this.#named);
  }

  /** The cursor one turning point away, if any is known. A step beyond either end of a side line returns to the game as played. */
  #cursorAfter(from: DebriefCursor, by: 1 | -1): DebriefCursor | null {
    const { halts } = this;
    const { line, ...played } = from;
    if (halts?.session !== from.session) return null;
    // The page is about to draw another line, and then knows its turning points.
    if (halts.line !== line?.packed) return from;
    const here = (line ?? played).seq;
    const { positions } = halts;
    const position = by === 1 ? positions.find(({ seq }) => seq > here) : positions.findLast(({ seq }) => seq < here);
    if (line === undefined) return position === undefined ? null : { ...played, ...position };
    return position === undefined ? played : { ...played, line: { ...line, ...position } };
  }

  /** Whether this page sent the cursor. If so, drops the page's earlier moves from the list. */
  #isOwn(cursor: DebriefCursor): boolean {
    const index = this.#own.findIndex((one) => isSameCursor(one, cursor));
    if (index !== -1) this.#own = this.#own.slice(index);
    return index !== -1;
  }

  #end(): void {
    this.leading = false;
    this.followers = NOBODY;
    this.#wanted = null;
    this.#stance = 'away';
  }

  async #say(): Promise<void> {
    const stance = this.#stance;
    const reply = await this.#request('follow', { stance, ...this.#named });
    if (reply.ok || (reply.code !== 'too-fast' && reply.code !== 'store-down')) return;
    await sleepMs(10 * GAP_MS);
    if (this.#stance === stance && this.cursor !== null) await this.#say();
  }

  #send(cursor: DebriefCursor): Promise<Reply<'lead'>> {
    this.#own = [...this.#own, cursor];
    this.#flying = true;
    return this.#request('lead', { cursor, ...this.#named }, (reply) => {
      this.#flying = false;
      if (reply.ok) this.followers = { follow: reply.follow, wander: reply.wander };
    });
  }

  async #pump(): Promise<void> {
    if (this.#sending) return;
    this.#sending = true;
    while (this.#wanted !== null && this.#wanted !== this.#sent) {
      const cursor = this.#wanted;
      const [reply] = await Promise.all([this.#send(cursor), sleepMs(GAP_MS)]);
      if (reply.ok) this.#sent = cursor;
      else if (reply.code === 'too-fast' || reply.code === 'store-down') await sleepMs(10 * GAP_MS);
      // When offline, the cursor is sent again after re-entering.
      else if (reply.code === 'offline' || RETRY_CODES.has(reply.code)) break;
      else {
        this.refusal = reply;
        this.#end();
      }
    }
    this.#sending = false;
  }
}

/** A cursor as text, whatever the order of its fields. */
function keyOf({ session, seq, at, eyes, picture, line }: DebriefCursor): string {
  return [session, seq, at, eyes, picture, line?.packed, line?.seq, line?.at, line?.hidesFuture].join(' ');
}

export const isSameCursor = (one: DebriefCursor, other: DebriefCursor): boolean => keyOf(one) === keyOf(other);

export function firstDebriefCursor(session: string, { seq, at } = DEBRIEF_START): DebriefCursor {
  return { session, seq, at, eyes: 'all' };
}
