/** Saves the games of one room in the library: the member's own logs, and the whole record of each of their nights. */
import type { Outline } from '../../shared/game/outline.ts';
import { protocolIn } from '../../shared/game/protocol-id.ts';
import type { Protocol } from '../../shared/game/protocol.ts';
import { oneAtATime } from '../../shared/host/base/one-at-a-time.ts';
import { judgeText } from '../../shared/judge/judge.ts';
import type { Lessons } from '../../shared/lessons/part.ts';
import { nightOf } from '../../shared/room/campaign.ts';
import type { PlayerLog } from '../../shared/replay/perspective.ts';
import type { NightView, RoomView } from '../../shared/wire/room-view.ts';
import type { VerdictFrame } from '../../shared/wire/wire.ts';
import { isAlone } from '../net/alone-room-code.ts';
import type { Reply } from '../net/response.ts';
import { titlePlayed } from './lesson-title.ts';
import type { Library } from './library.ts';
import { nameFor, sessionOf } from './session-summary.ts';
import { annotate, keepOwn, keepRecord, type From } from './store-session.ts';
import type { Company, Player } from './stored-session.ts';
import type { Lazy } from '../browser/lazy.svelte.ts';

type Refusal = Exclude<Reply<'record'>, { ok: true }>;

/** The game's id in the library, or the reason why the room didn't give its record. */
export type Saved = { readonly ok: true; readonly id: string } | Refusal;

/** The protocols that a room may play. */
export type RoomProtocols = readonly {
  readonly outline: Outline;
  readonly table: Lazy<
    Protocol & { readonly lessons?: Lessons; readonly mistakes?: (log: PlayerLog) => readonly string[] }
  >;
}[];

/** Any other refusal would only be repeated. */
const TEMPORARY: ReadonlySet<string> = new Set([
  'offline',
  'too-many',
  'too-fast',
  'store-down',
  'moved',
  'not-entered',
]);

export class RoomGames {
  readonly #protocols: RoomProtocols;
  readonly #library: Library;
  readonly #fetch: (session: string) => Promise<Reply<'record'>>;
  /** Each night as it was when it was last dealt with, by session. Most room views change none of them. */
  readonly #seen = new Map<string, string>();
  /** Each task reads the library and then writes to it, so they run one at a time. */
  readonly #inTurn = oneAtATime();

  constructor(protocols: RoomProtocols, library: Library, fetchRecord: (session: string) => Promise<Reply<'record'>>) {
    this.#protocols = protocols;
    this.#library = library;
    this.#fetch = fetchRecord;
  }

  /** Saves the finished nights that this member played and the library lacks. Call it with every room view. */
  catchUp(view: RoomView): void {
    for (const night of view.campaign?.nights ?? []) {
      const { session, open, stars, players } = night;
      const state = JSON.stringify([open, stars]);
      if (this.#seen.get(session) === state || !players.some(({ member }) => member === view.you.member)) continue;
      this.#seen.set(session, state);
      const retry = (): void => void this.#seen.delete(session);
      this.keepNight(view, night).then((saved) => !saved.ok && TEMPORARY.has(saved.code) && retry(), retry);
    }
  }

  /** Fetches the night's record, unless it is saved already or a class withholds it. */
  keepNight(view: RoomView, night: NightView): Promise<Saved> {
    return this.#inTurn(async () => {
      const company = companyOf(protocolIn(this.#protocols, view).outline, view, night);
      const cards = (await this.#library.list()).filter(
        (card) => card.name === view.code && sessionOf(card) === nameFor(night.session),
      );
      for (const { id } of cards) await annotate(this.#library, id, company);
      const whole = cards.find(({ seat, ended }) => seat === null && ended);
      if (whole !== undefined) return { ok: true, id: whole.id };
      if (!night.open) return { ok: false, code: 'record-closed', params: {} };
      const reply = await this.#fetch(night.session);
      if (!reply.ok) return reply;
      // A night that was missed has no verdict here, because the server sends only the last game's.
      const judged = judgeText([await protocolIn(this.#protocols, view).table.load()], reply.text);
      if (!judged.ok) throw new Error(`The record of ${night.session} is damaged: ${judged.flaw.code}`);
      const from = { ...sourceOf(view), lesson: null, ...company };
      return { ok: true, id: await keepRecord(this.#library, reply.text, judged, from) };
    });
  }

  /** `seated`: the seats while the game was on. Empty if this page didn't see them. */
  keepOwn(view: RoomView, seated: RoomView['seats'], log: PlayerLog, verdict: VerdictFrame | null): Promise<string> {
    return this.#inTurn(async () => {
      const night = view.campaign?.nights.find(({ session }) => session === view.game?.session);
      const players = seated.flatMap(({ seat, member, name }) => (member === null ? [] : [{ place: seat, name }]));
      const known = seated.length > 0 || isAlone(view.code);
      const company = night
        ? companyOf(protocolIn(this.#protocols, view).outline, view, night)
        : { place: log.seat, ...(known && among(view, players)) };
      const from = { ...sourceOf(view), lesson: await titlePlayed(this.#protocols, view.lesson), ...company };
      const { mistakes } = await protocolIn(this.#protocols, log.header).table.load();
      return keepOwn(this.#library, log, verdict, mistakes?.(log) ?? [], from);
    });
  }
}

export function sourceOf({ code, class: ofClass }: RoomView): From {
  return ofClass === null
    ? { origin: 'room', name: code, codes: [code] }
    : { origin: 'class', name: code, codes: [code, ofClass] };
}

/**
 * Alone among bots, a player is better known by their seat. An instructor's browser keeps no names, so that deleting a
 * student's name leaves no copy there.
 */
export function among(view: RoomView, players: readonly Player[]): Pick<Company, 'players'> {
  if (view.class !== null && view.you.host) return {};
  return { players: isAlone(view.code) ? [] : players };
}

function companyOf(
  outline: Outline,
  view: RoomView,
  { session, number, stars, progress, players }: NightView,
): Company {
  const { round = 1, length = number, nights = [] } = view.campaign ?? {};
  const place = players.find(({ member }) => member === view.you.member)?.place;
  const { id } = nightOf(outline, number);
  return {
    night: { campaign: nights[0]?.session ?? session, round, number, length, id, stars, ...(progress && { progress }) },
    ...(place !== undefined && { place }),
    ...among(
      view,
      players.map((player) => ({ place: player.place, name: player.name })),
    ),
  };
}
