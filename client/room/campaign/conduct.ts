/** What each seat did in a finished night, read from the night's record. */
import { isRain, type GameEvent } from '../../../shared/game/events.ts';
import type { Seat } from '../../../shared/game/seats.ts';
import { judge } from '../../../shared/judge/judge.ts';
import { ownViolations } from '../../../shared/lessons/goals.ts';
import type { NightView, RoomView } from '../../../shared/wire/room-view.ts';
import { library } from '../../library/library.ts';
import type { StoredBody } from '../../library/stored-session.ts';
import { namedCast } from '../../words/named-cast.ts';
import type { RoomModel } from '../../play/room-model.svelte.ts';
import { seatsIn, openSession, type ReplayProtocols } from '../../replay/open-session.ts';
import { replayOf } from '../../replay/replay-part.ts';

/** One person's part in one night. */
export interface Conduct {
  /** The types of the deeds for which dawn credited the seat. None if a bot made any of its moves. */
  readonly deeds: readonly string[];
  /** The person made at least one move. */
  readonly moved: boolean;
  /** The worst that they did. `lucky`: an unsafe move, though agreement held. */
  readonly slip: 'broke' | 'lucky' | 'other' | null;
}

export interface NightConduct {
  readonly seats: ReadonlyMap<Seat, Conduct>;
  /** How many messengers the red army's commander caught. */
  readonly catches: number;
}

/** Null if the record is withheld or can't be read. */
export async function conductOf(
  protocols: ReplayProtocols,
  model: RoomModel,
  view: RoomView,
  night: NightView,
): Promise<NightConduct | null> {
  try {
    const body = await recordOf(model, view, night);
    return body && (await conductIn(protocols, body));
  } catch {
    return null;
  }
}

/** The library has the nights that this member played, and shouldn't be given the others. */
async function recordOf(model: RoomModel, view: RoomView, night: NightView): Promise<StoredBody | null> {
  if (night.players.some(({ member }) => member === view.you.member)) {
    const saved = await model.games.keepNight(view, night);
    return saved.ok ? ((await library.find(saved.id))?.body ?? null) : null;
  }
  const reply = night.open ? await model.record(night.session) : null;
  return reply?.ok === true ? { kind: 'record', text: reply.text } : null;
}

export async function conductIn(protocols: ReplayProtocols, body: StoredBody): Promise<NightConduct | null> {
  const opened = await openSession(protocols, body);
  if (!opened.ok || opened.session.kind !== 'record') return null;
  const { protocol, record, index } = opened.session;
  const judged = judge([protocol], { ok: true, record });
  if (!judged.ok) return null;
  const { verdict } = judged;
  const { words } = protocol;
  const story = replayOf(protocol).story(verdict, index, {
    cast: namedCast(words.cast),
    seat: null,
    red: null,
  });
  const { people, bots } = moversIn(index.events);

  function slipOf(seat: Seat): Conduct['slip'] {
    const own = ownViolations(seat, verdict);
    if (!own.some(({ by, severity, root }) => by === seat && severity === 'unsafe' && root) || !people.has(seat)) {
      return own.length > 0 ? 'other' : null;
    }
    if (verdict.outcome !== 'broken') return 'lucky';
    return words.blames?.(verdict, seat) === true ? 'broke' : 'other';
  }

  const conduct = (seat: Seat): Conduct => ({
    deeds: bots.has(seat) ? [] : story.deeds.filter((deed) => deed.seat === seat).map(({ type }) => type),
    moved: people.has(seat),
    slip: slipOf(seat),
  });
  return {
    seats: new Map(seatsIn(opened.session).map((seat) => [seat, conduct(seat)])),
    catches: story.catches.length,
  };
}

/** The seats for which a person made a move, and those for which a bot did. */
function moversIn(events: readonly GameEvent[]) {
  const [people, bots] = [new Set<string>(), new Set<string>()];
  const isBot = new Map<string, boolean>();
  for (const event of events) {
    if (event.type === 'seated') isBot.set(event.seat, event.bot);
    const by = event.type === 'sent' ? event.letter.from : 'by' in event && !isRain(event) ? event.by : null;
    if (typeof by === 'string') (isBot.get(by) === true ? bots : people).add(by);
  }
  return { people, bots };
}
