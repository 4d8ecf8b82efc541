import type { Seat } from '../game/seats.ts';
import { NO_SET_STANDINGS, withResult, withVersusResult, type Sets, type VersusResult } from './battle-set.ts';
import { bestRun, type BestRun } from './best-run.ts';
import type {
  HelpReceived,
  Member,
  LessonAnswer,
  RoomEvent,
  SpectatorGuess,
  Prediction,
  Reaction,
  Score,
} from './events.ts';
import { runningMatch, stillToCommand, withLeaver, withTurn, type Match, type TurnResult } from './match.ts';
import { COMMON_DEFAULTS, type RoomSettings } from './settings.ts';
import type { Outlined } from '../game/outline.ts';
import { protocolIn } from '../game/protocol-id.ts';
import { countStars } from '../game/verdict.ts';

export type RoomGamePhase = 'lobby' | 'playing' | 'over';

export interface SeatOccupant {
  readonly member: Member | null;
  readonly bot: boolean;
  /** The member is a student's program. */
  readonly program?: true;
}

/** The part of a game that a member may see, and so has seen: a seat's log, or the red army's. */
export type SeatOrRed = Seat | 'red';

export interface FinishedNight {
  readonly session: string;
  readonly mission: number;
  readonly places: ReadonlyMap<Member, SeatOrRed>;
  /** Everyone who was in the room at dawn, watchers included. */
  readonly witnesses: readonly Member[];
  readonly hunches: readonly SpectatorGuess[];
  /** Null until the game is judged. */
  readonly score: Score | null;
  /** The night was played again, and this game no longer counts. */
  readonly replaced?: true;
}

export interface CampaignTotal {
  readonly taken: number;
  readonly stars: number;
  readonly seconds: number;
}

export interface RoomState {
  readonly code: string;
  /** The class that assigns this room's seats. Null if members choose their own seats. */
  readonly class: string | null;
  /** The number of the class assignment that somebody plays alone here. Null in other rooms. */
  readonly attempt: number | null;
  readonly settings: RoomSettings;
  readonly phase: RoomGamePhase;
  /** The game that is played, or was played last. */
  readonly session: string | null;
  readonly host: Member | null;
  /** Those who were replaced as host during the running game. Absent if there are none. */
  readonly formerHosts?: readonly Member[] | undefined;
  /** Everyone here, with the hash of their token, in order of arrival. */
  readonly members: ReadonlyMap<Member, string>;
  /** The number of members who ever joined. It determines the next pseudonym. */
  readonly joined: number;
  readonly chairs: ReadonlyMap<Seat, SeatOccupant>;
  /** The seat that each partner shares. */
  readonly partners: ReadonlyMap<Member, Seat>;
  readonly red: Member | null;
  /** With `versus`: the seat that the red army's commander gave up. */
  readonly redsSeat?: Seat | undefined;
  readonly versus?: VersusResult;
  /** The match to which the last finished game belonged. */
  readonly match?: Match | undefined;
  readonly speed: number;
  /** The class has paused the game. `still`: it was paused before. */
  readonly frozen: { readonly still: boolean } | null;
  /** True between a campaign's night or a battle of a series and the next, which starts after a countdown. */
  readonly intermission: boolean;
  /** In a class's series of battles, the number of the current, last or upcoming battle. */
  readonly series?: number | undefined;
  /** In this series, a bot that covers for a player follows them to their next seat. */
  readonly keepsBots?: true | undefined;
  /** In this battle of a series: the rules that each member has learnt, if their class tracks that. */
  readonly learnt?: Readonly<Record<Member, readonly string[]>> | undefined;
  /** The players who were connected but idle when a bot took over for them. Reconnecting doesn't dismiss that bot. */
  readonly idle?: readonly Member[];
  /** The host has removed a member, so new members need the host's approval. */
  readonly guarded: boolean;
  /** Everyone here may have the record of the last game. */
  readonly released: boolean;
  /** The answers given in an attempt, in order. */
  readonly replies: readonly LessonAnswer[];
  /** The moves that the referee stopped and the requests for help, in the current or last game, in order. */
  readonly aids: readonly HelpReceived[];
  /**
   * The seat, or red army, whose log each member has seen in the running game. A member who knows one seat may not take
   * another. The key is the token's hash, so the entry survives leaving and rejoining.
   */
  readonly held: ReadonlyMap<string, SeatOrRed>;
  /** The last nights of the room's campaigns, oldest first. */
  readonly nights: readonly FinishedNight[];
  /** The room's last battles, oldest first. Absent before the first, and in a class outside a series. */
  readonly battles?: readonly Pick<FinishedNight, 'session' | 'witnesses'>[];
  /** Absent until a battle of a set has ended. */
  readonly sets?: Sets;
  /** The room's best campaign run, which outlasts `nights`. Absent until the room has finished a campaign. */
  readonly best?: BestRun | undefined;
  /** What `best` was before the last night, in case that night is replaced. */
  readonly bestBefore?: BestRun | undefined;
  /** The host is ready to play the last night again. */
  readonly again?: true | undefined;
  /** The seats that each member has held at a dawn of a campaign. Watching as a partner doesn't count. */
  readonly seatsHeld?: SeatsByMember;
  /** The seats that each member has held in battles with `cunning`. */
  readonly seatsFought?: SeatsByMember;
  /** The hunches of the current or last night. */
  readonly hunches: readonly SpectatorGuess[];
  /** The predictions in the current or last battle. Absent until somebody makes one. */
  readonly predictions?: readonly (Prediction & { readonly member: Member; readonly seat: Seat | null })[];
  readonly ready: readonly Member[];
  /** Each member's latest reaction to the last night. */
  readonly reactions: ReadonlyMap<Member, Reaction>;
  /** The total score of all the room's nights, by which a class ranks its rooms. */
  readonly total?: CampaignTotal;
  /** The class has closed the records of the nights and battles. */
  readonly withheld: boolean;
}

/** How many past games a room remembers. It is limited because a room is held in memory. */
const GAMES_KEPT = 30;

const FREE: SeatOccupant = { member: null, bot: false };

/** The state before the first event, which replaces these settings. */
export const NO_ROOM: RoomState = {
  code: '',
  class: null,
  attempt: null,
  settings: { armies: 0, ...COMMON_DEFAULTS },
  phase: 'lobby',
  session: null,
  host: null,
  members: new Map(),
  joined: 0,
  chairs: new Map(),
  partners: new Map(),
  red: null,
  speed: 1,
  frozen: null,
  intermission: false,
  guarded: false,
  released: false,
  replies: [],
  aids: [],
  held: new Map(),
  nights: [],
  hunches: [],
  ready: [],
  reactions: new Map(),
  withheld: false,
};

export function seatOf({ chairs }: RoomState, member: Member): Seat | null {
  for (const [seat, chair] of chairs) if (chair.member === member) return seat;
  return null;
}

/** The members who have a seat or command the red army, in order of arrival. */
export function playersIn(room: RoomState): readonly Member[] {
  return [...room.members.keys()].filter((member) => member === room.red || seatOf(room, member) !== null);
}

export function isCoveredByBot({ chairs }: RoomState, member: Member | null): boolean {
  return member !== null && [...chairs.values()].some((chair) => chair.member === member && chair.bot);
}

export function programSeats({ chairs }: RoomState): readonly Seat[] {
  return [...chairs].flatMap(([seat, { program }]) => (program ? [seat] : []));
}

/** The seat, or red army, whose log the member sees at the moment. Null for a watcher. */
export function seatOrRedOf(room: RoomState, member: Member): SeatOrRed | null {
  return seatOf(room, member) ?? room.partners.get(member) ?? (room.red === member ? 'red' : null);
}

/** The seat, or red army, whose log the member has seen in the current or last game. */
export function seenSeatOrRed({ held, members }: RoomState, member: Member): SeatOrRed | null {
  return held.get(members.get(member) ?? '') ?? null;
}

export function sightsIn(room: RoomState): ReadonlyMap<Member, SeatOrRed> {
  return new Map(
    [...room.members.keys()].flatMap((member) => {
      const sight = seenSeatOrRed(room, member);
      return sight === null ? [] : [[member, sight] as const];
    }),
  );
}

export function memberWith({ members }: RoomState, tokenHash: string): Member | null {
  for (const [member, hash] of members) if (hash === tokenHash) return member;
  return null;
}

/** Whether people may join without approval. During a game, a player could read a bot's seat under a second name. */
export function isOpenToJoin({ phase, guarded }: RoomState): boolean {
  return phase !== 'playing' && !guarded;
}

/** A game among friends is over, and no other follows until their host starts one. */
export function awaitsHost({ class: ofClass, phase, intermission }: RoomState): boolean {
  return ofClass === null && phase === 'over' && !intermission;
}

/** Applies an event. It takes all the protocols, because a room can change its protocol between games. */
export function evolveRoom(protocols: Outlined, room: RoomState, event: RoomEvent): RoomState {
  switch (event.type) {
    case 'opened':
      return {
        ...room,
        code: event.code,
        class: event.class ?? null,
        attempt: event.attempt ?? null,
        settings: event.settings,
        chairs: chairsFor(protocols, event.settings, new Map()),
      };
    case 'joined':
      return {
        ...room,
        host: room.host ?? event.member,
        members: new Map(room.members).set(event.member, event.token),
        joined: room.joined + 1,
      };
    case 'left': {
      const members = new Map(room.members);
      members.delete(event.member);
      const ready = room.ready.filter((member) => member !== event.member);
      const guarded = room.guarded || event.removed === true;
      const match = room.match && withLeaver(room.match, event.member);
      return withMatchDecided({ ...withoutSeat(room, event.member), members, ready, guarded, ...(match && { match }) });
    }
    case 'took-over': {
      const next = { ...room, host: event.member, again: undefined };
      if (room.phase !== 'playing' || room.host === null) return next;
      const held = seatOrRedOf(room, event.member) === null ? heldAfter(next, event.member) : room.held;
      return { ...next, held, formerHosts: [...(room.formerHosts ?? []), room.host] };
    }
    case 'rekeyed': {
      const before = room.members.get(event.member);
      // The member's `held` entry moves to the new token.
      const held = new Map([...room.held].map(([token, sight]) => [token === before ? event.token : token, sight]));
      return { ...room, members: new Map(room.members).set(event.member, event.token), held };
    }
    case 'sat': {
      const stood = withoutSeat(room, event.member);
      const { member, program } = event;
      const chairs = new Map(stood.chairs).set(event.seat, { member, bot: false, ...(program && { program }) });
      return { ...stood, chairs, held: heldNow(room, event.member, event.seat) };
    }
    case 'paired': {
      const stood = withoutSeat(room, event.member);
      const partners = new Map(stood.partners).set(event.member, event.seat);
      return { ...stood, partners, held: heldNow(room, event.member, event.seat) };
    }
    case 'commanded': {
      const { member } = event;
      const left = room.settings.versus && { redsSeat: seatOf(room, member) ?? undefined };
      return { ...withoutSeat(room, member), ...left, red: member, held: heldNow(room, member, 'red') };
    }
    case 'stood':
      return withMatchDecided({ ...withoutSeat(room, event.member), held: heldAfter(room, event.member) });
    case 'manned': {
      const chair = room.chairs.get(event.seat) ?? FREE;
      const chairs = new Map(room.chairs).set(event.seat, { ...chair, bot: event.bot });
      const others = room.idle?.filter((member) => member !== chair.member);
      const idle = event.idle && chair.member !== null ? [...(others ?? []), chair.member] : others;
      return { ...room, chairs, ...(idle && { idle }) };
    }
    case 'settled': {
      const chairs = chairsFor(protocols, event.settings, room.chairs);
      // Friends say that they are ready before their host chooses the next battle or scene.
      const ready = awaitsHost(room) && event.settings.battle ? room.ready : [];
      return {
        ...room,
        settings: event.settings,
        ...(room.series !== undefined && { series: undefined }),
        ...(room.keepsBots && { keepsBots: undefined }),
        ...(room.learnt && { learnt: undefined }),
        ...(!event.continues && { intermission: false, ready, again: undefined }),
        chairs,
        partners: new Map([...room.partners].filter(([, seat]) => chairs.has(seat))),
      };
    }
    case 'in-series':
      return {
        ...room,
        series: event.number,
        ...(event.keepsBots && { keepsBots: true }),
        ...(event.learnt && { learnt: event.learnt }),
        ...(event.newSet && room.sets && { sets: { ...room.sets, battles: [] } }),
      };
    case 'older-clients':
    case 'lingered':
      return room;
    case 'resized': {
      const settings = { ...room.settings, armies: event.armies };
      return { ...room, settings, chairs: chairsFor(protocols, settings, room.chairs) };
    }
    case 'frozen':
      return { ...room, frozen: { still: event.still } };
    case 'thawed':
      return { ...room, frozen: null };
    case 'paced':
      return { ...room, speed: event.speed };
    case 'begun': {
      const held = [...room.members].flatMap(([member, token]) => {
        const sight = seatOrRedOf(room, member);
        return sight === null ? [] : [[token, sight] as const];
      });
      return {
        ...(event.again ? withLastNightReplaced(room) : room),
        phase: 'playing',
        session: event.session,
        intermission: false,
        released: false,
        aids: [],
        held: new Map(held),
        hunches: [],
        ...(room.predictions && { predictions: [] }),
        ready: [],
        reactions: new Map(),
      };
    }
    case 'aided':
      return { ...room, aids: [...room.aids, { member: event.member, aid: event.aid, seq: event.seq }] };
    case 'replied': {
      const { question, answer, seq } = event;
      return { ...room, replies: [...room.replies, { question, answer, seq }] };
    }
    case 'predicted': {
      const { member, value, stands } = event;
      return {
        ...room,
        predictions: [...(room.predictions ?? []), { member, seat: seatOf(room, member), value, stands }],
      };
    }
    case 'guessed':
      return { ...room, hunches: [...room.hunches, { member: event.member, yes: event.yes, right: event.right }] };
    case 'over': {
      const intermission = (room.settings.campaign ?? room.series) !== undefined;
      const isCampaign = protocolIn(protocols, room.settings).outline.campaignOf !== undefined;
      const played = isCampaign
        ? { ...room, seatsHeld: withPresentSeats(room, room.seatsHeld) }
        : withBattle(room, event);
      return withMatchDecided({
        ...played,
        ...((room.match ?? event.turn) && { match: event.turn && matchAfter(room, event.turn) }),
        phase: 'over',
        intermission,
        nights: withTonight(room),
        formerHosts: undefined,
      });
    }
    case 'match-ended':
      return { ...room, match: room.match && { ...room.match, isOver: true } };
    case 'scored': {
      const { session, score } = event;
      const nights = room.nights.map((night) => (night.session === session ? { ...night, score } : night));
      const counted = nights.filter(({ replaced }) => !replaced);
      const best = bestRun(room.best, counted, protocolIn(protocols, room.settings).outline.nights?.length ?? 0);
      return { ...withTotal(room, score), nights, ...(best && { best, bestBefore: room.best }) };
    }
    case 'readied': {
      const others = room.ready.filter((member) => member !== event.member);
      const again = event.member === room.host ? event.again : room.again;
      return { ...room, again, ready: event.on ? [...others, event.member] : others };
    }
    case 'reacted':
      return { ...room, reactions: new Map(room.reactions).set(event.member, event.with) };
    case 'withheld':
      return { ...room, withheld: event.on };
    case 'cleared':
      return { ...room, phase: 'lobby', session: null, released: false, held: new Map() };
    case 'released':
      return { ...room, released: true };
  }
}

/** A commander who stands down during the game has still had their turn. */
function matchAfter(room: RoomState, turn: TurnResult): Match {
  const commander = [...sightsIn(room)].find(([, sight]) => sight === 'red')?.[0] ?? null;
  return withTurn(
    runningMatch(room.match),
    { ...turn, commander, session: room.session ?? '' },
    room.predictions ?? [],
  );
}

/** Ends the match once no player is owed a turn, so that somebody who comes later waits for the rematch. */
function withMatchDecided(room: RoomState): RoomState {
  const { match, phase } = room;
  const goesOn = match === undefined || phase === 'playing' || stillToCommand(match, playersIn(room)).length > 0;
  return goesOn ? room : { ...room, match: { ...match, isOver: true } };
}

function withTonight(room: RoomState): readonly FinishedNight[] {
  const { settings, session, members, hunches, nights } = room;
  const { campaign, mission = 1 } = settings;
  if (campaign === undefined || session === null) return nights;
  const tonight = { session, mission, places: sightsIn(room), witnesses: [...members.keys()], hunches, score: null };
  return [...nights, tonight].slice(-GAMES_KEPT);
}

type SeatsByMember = ReadonlyMap<Member, ReadonlySet<Seat>>;

function withPresentSeats({ members, chairs, keepsBots }: RoomState, before: SeatsByMember = new Map()): SeatsByMember {
  const seats = new Map([...before].filter(([member]) => members.has(member)));
  for (const [seat, { member, bot }] of chairs) {
    // Don't count a seat that a bot covered: the bot may have played the whole game, so its player still needs the coach.
    if (member !== null && !(keepsBots && bot)) seats.set(member, new Set(seats.get(member)).add(seat));
  }
  return seats;
}

function withBattle(room: RoomState, { result, versus }: Extract<RoomEvent, { type: 'over' }>): RoomState {
  const { settings, session, members, chairs, battles = [], sets = NO_SET_STANDINGS } = room;
  if (!settings.battle || session === null || (room.class !== null && room.series === undefined)) return room;
  const isCunning = settings.cunning && settings.story === undefined;
  const people = [...chairs.values()].filter(({ member, bot }) => member !== null && !bot);
  const battle = result && { ...result, session, ...(people.length < 2 && { alone: true as const }) };
  return {
    ...room,
    ...(isCunning && { seatsFought: withPresentSeats(room, room.seatsFought) }),
    ...(battle && { sets: withResult(sets, battle, (one) => members.has(one)) }),
    ...(versus && { versus, sets: withVersusResult(sets, versus, room.red) }),
    battles: [...battles, { session, witnesses: [...members.keys()] }].slice(-GAMES_KEPT),
  };
}

/** Drops the seats that the settings no longer have. Their players no longer have a seat. */
function chairsFor(
  protocols: Outlined,
  settings: RoomSettings,
  before: ReadonlyMap<Seat, SeatOccupant>,
): Map<Seat, SeatOccupant> {
  const seats = protocolIn(protocols, settings).outline.seats(settings.armies);
  return new Map(seats.map((seat) => [seat, before.get(seat) ?? FREE]));
}

function withoutSeat(room: RoomState, member: Member): RoomState {
  // During a game, a bot takes over a vacated seat, so that the game does not stall.
  const left: SeatOccupant = room.phase === 'playing' ? { member: null, bot: true } : FREE;
  return {
    ...room,
    chairs: new Map([...room.chairs].map(([seat, chair]) => [seat, chair.member === member ? left : chair])),
    partners: new Map([...room.partners].filter(([other]) => other !== member)),
    red: room.red === member ? null : room.red,
  };
}

function heldNow({ held, members, phase }: RoomState, member: Member, sight: SeatOrRed): RoomState['held'] {
  const token = members.get(member);
  return phase === 'playing' && token !== undefined ? new Map(held).set(token, sight) : held;
}

/** A host without a seat sees everything, and so cannot return to the seat that they had in this game. */
function heldAfter({ held, members, phase, host }: RoomState, member: Member): RoomState['held'] {
  const token = members.get(member);
  return phase === 'playing' && member === host ? new Map([...held].filter(([other]) => other !== token)) : held;
}

function withLastNightReplaced(room: RoomState): RoomState {
  const last = room.nights.at(-1);
  if (!last?.score) return room;
  const nights = [...room.nights.slice(0, -1), { ...last, replaced: true } as const];
  return { ...withTotal(room, last.score, -1), nights, best: room.bestBefore };
}

function withTotal(room: RoomState, score: Score, sign: 1 | -1 = 1): RoomState {
  if (score.progress === undefined) return room;
  const { taken = 0, stars = 0, seconds = 0 } = room.total ?? {};
  const total = {
    taken: taken + sign * score.progress.taken,
    stars: stars + sign * countStars(score.stars),
    seconds: seconds + sign * Math.round(score.length / 1000),
  };
  return { ...room, total };
}
