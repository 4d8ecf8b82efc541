/** Works out from a finished night's record what each player did. */
import { actingSeatOf } from '#shared/class/marks/games/acts-spreadsheet.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { judge } from '#shared/engine/judge/judge.ts';
import { causesIn, seqsOf } from '#shared/engine/replay/diagnosis.ts';
import { seatingAt, type MoveRef } from '#shared/engine/replay/account.ts';
import type { NightView, RoomView } from '#shared/wire/room-view.ts';
import { library } from '#client/replay/library/library.ts';
import type { StoredBody } from '#client/replay/library/stored-session.ts';
import type { RoomModel } from '../../model/room-model.svelte.ts';
import { sessionSeats, openSession, type ReplayProtocols } from '#client/replay/viewer/open-session.ts';
import { replayPartOf } from '#client/replay/viewer/replay-part.ts';

export interface PlayerConduct {
  /** The types of the deeds that the night's result credits to this player. */
  readonly deeds: readonly string[];
  readonly moved: boolean;
  /** The player's worst mistake. `lucky`: an unsafe move, though agreement held. */
  readonly slip: 'broke' | 'lucky' | 'other' | null;
}

export interface NightConduct {
  readonly seats: ReadonlyMap<Seat, PlayerConduct>;
  readonly catches: number;
}

/** Null if the record is withheld or can't be read. */
export async function fetchNightConduct(
  protocols: ReplayProtocols,
  model: RoomModel,
  view: RoomView,
  night: NightView,
): Promise<NightConduct | null> {
  try {
    const body = await recordOf(model, view, night);
    return body && (await nightConductIn(protocols, body));
  } catch {
    return null;
  }
}

/** A night's record. Nights that this member played go through the library, and others are fetched without being saved there. */
async function recordOf(model: RoomModel, view: RoomView, night: NightView): Promise<StoredBody | null> {
  if (night.players.some(({ member }) => member === view.you.member)) {
    const saved = await model.games.keepNight(view, night);
    return saved.ok ? ((await library.find(saved.id))?.body ?? null) : null;
  }
  const reply = night.open ? await model.record(night.session) : null;
  return reply?.ok === true ? { kind: 'record', text: reply.text } : null;
}

export async function nightConductIn(protocols: ReplayProtocols, body: StoredBody): Promise<NightConduct | null> {
  const opened = await openSession(protocols, body);
  if (!opened.ok || opened.session.kind !== 'record') return null;
  const { protocol, record, index } = opened.session;
  const judged = judge([protocol], { ok: true, record });
  if (!judged.ok) return null;
  const account = replayPartOf(protocol).account(judged.verdict, index);
  const isByHand = (move: MoveRef): boolean => seatingAt(account, move)?.player !== null;

  function conduct(seat: Seat): PlayerConduct {
    const own = account.mistakes.filter(({ by, seq }) => by === seat && isByHand({ seat, seq }));
    const isBlamed = account.outcome === 'broken' && causesIn(account).some(({ seq }) => seqsOf(own).has(seq));
    const isLucky = account.outcome !== 'broken' && own.some(({ severity }) => severity === 'unsafe');
    return {
      deeds: account.deeds.filter((deed) => deed.seat === seat && isByHand(deed)).map(({ type }) => type),
      moved: index.events.some(
        (event) => actingSeatOf(event) === seat && !('standing' in event) && isByHand({ seat, seq: event.seq }),
      ),
      slip: isBlamed ? 'broke' : isLucky ? 'lucky' : own.length > 0 ? 'other' : null,
    };
  }
  return {
    seats: new Map(sessionSeats(opened.session).map((seat) => [seat, conduct(seat)])),
    catches: account.catches.length,
  };
}
