/** Builds one member's view of the room. It is an allowlist: a new room field stays hidden until listed here. */
import { protocolIdOf, protocolIn } from '../../engine/game/protocol-id.ts';
import { isBattle, isVersus, modeOf } from '../../engine/game/mode.ts';
import type { FinishedNight } from '../../engine/room/parts/campaign.ts';
import type { LessonForPlayers } from '../../learning/lessons/for-players.ts';
import { isAcceptor, type Seat } from '../../engine/game/seats.ts';
import { needsLossless, settingsInEffect } from '../../engine/room/programs.ts';
import { nextTrick, NO_SET_STANDINGS, setSoFar, type Trick } from '../../engine/room/battle-set.ts';
import { nextLineup } from '../../engine/room/campaign-seating.ts';
import { nightNumberOf, nightOf } from '../../engine/room/campaign.ts';
import { isNewRole, mayOpenGame, mayRepeat, nightsSoFar } from '../../engine/room/finished-nights.ts';
import type { Member } from '../../engine/room/events.ts';
import type { LessonPartView } from '../../engine/room/hosting.ts';
import { awaitsHost } from '../../engine/room/parts/intermission.ts';
import { leaversInResult } from '../../engine/room/parts/match.ts';
import { seatOf } from '../../engine/room/parts/members.ts';
import type { RoomState } from '../../engine/room/state.ts';
import { bestGuessers, ladderOf, NEW_MATCH, runningMatch } from '../../engine/room/match.ts';
import { nextCommander, playsMatches, turnsToCome } from '../../engine/room/versus.ts';
import type {
  CampaignView,
  LessonView,
  MatchView,
  NightView,
  RoomView,
  SeatView,
  BattleSetView,
  VersusView,
  WatcherView,
} from '../../wire/room-view.ts';
import type { HostDeps } from '../base/deps.ts';
import type { DurableRoom } from './uncommitted-room.ts';

type ViewDeps = Pick<HostDeps, 'protocols' | 'lan'>;

interface ViewedRoom extends DurableRoom {
  readonly names: ReadonlyMap<Member, string>;
  readonly stalled: boolean;
  readonly turnedAway: { readonly any: boolean };
  /** The admission requests that this viewer may answer. */
  readonly claims: RoomView['claims'];
  readonly presence: {
    readonly tabsOf: (member: Member) => number;
    readonly hasGone: (host: Member | null) => boolean;
  };
  readonly countdown: { readonly nextIn: number | null; readonly sinceDawn: number | null };
  readonly coveredUntil: ReadonlyMap<Member, number>;
}

/** A colleague who hosts a room in place of the owner of its class. */
export interface DeputyHost {
  readonly isValid: () => boolean;
  readonly seesName: (member: Member) => boolean;
}

/** `key`: the hash under which a room knows the holder of a token. */
export interface RoomAccess {
  readonly key: string;
  readonly deputy?: DeputyHost;
  /** Whether a student's browser is still signed in. */
  readonly isSignedIn?: () => boolean;
}

export interface RoomViewer {
  readonly member: Member;
  readonly deputy?: DeputyHost | undefined;
  /** The viewer is on the server's own machine. Only such a viewer needs the server's LAN addresses. */
  readonly atServer: boolean;
}

export function roomViewFor(deps: ViewDeps, room: ViewedRoom, { member, atServer, deputy }: RoomViewer): RoomView {
  const { state, game, presence, countdown } = room;
  const names = deputy ? new Map([...room.names].filter(([other]) => deputy.seesName(other))) : room.names;
  const { code, phase, settings, host, chairs, partners, red, members } = state;
  const { story = null } = settings;
  const seated = new Set<Member>(partners.keys());
  if (red !== null) seated.add(red);
  const watcher = (other: Member): WatcherView => ({
    member: other,
    name: names.get(other) ?? null,
    here: presence.tabsOf(other) > 0,
  });
  const seats = [...chairs].map(([seat, { member: occupant, bot, program }]): SeatView => {
    if (occupant !== null) seated.add(occupant);
    const name = occupant === null ? null : (names.get(occupant) ?? null);
    return {
      seat,
      member: occupant,
      name,
      bot,
      ...(program && { program }),
      here: occupant !== null && presence.tabsOf(occupant) > 0,
      partners: [...partners].filter(([, beside]) => beside === seat).map(([partner]) => watcher(partner)),
    };
  });
  // The instructor watches every room of the class, and so is not listed as a watcher.
  if (state.class !== null && host !== null) seated.add(host);
  const watchers = [...members.keys()].filter((other) => !seated.has(other)).map(watcher);
  const own = seatOf(state, member);
  const coveredUntil = room.coveredUntil.get(member);
  const seat: Seat | null = own ?? partners.get(member) ?? null;
  const played = game?.view(seat) ?? null;
  const isHost = member === host;
  let role: RoomView['you']['role'] = isHost ? 'instructor' : 'spectator';
  if (own !== null) role = 'player';
  else if (seat !== null) role = 'partner';
  else if (member === red) role = 'red';
  return {
    code,
    class: state.class,
    attempt: state.attempt,
    phase,
    protocol: protocolIdOf(settings),
    armies: settings.armies,
    settings: isHost ? settings : null,
    lan: isHost && atServer ? deps.lan() : null,
    host: host ?? '',
    hostGone: presence.hasGone(host),
    turnedAway: isHost && room.turnedAway.any,
    seats,
    red: red === null ? null : watcher(red),
    watchers,
    you: {
      member,
      name: names.get(member) ?? null,
      host: isHost,
      seat,
      role,
      part: lessonPartOf(room, member),
      tabs: presence.tabsOf(member),
      ...(coveredUntil !== undefined && { coveredUntil }),
      stopped: state.aids.filter((one) => one.member === member && one.aid.type === 'stopped').length,
    },
    game: played,
    lesson: lessonOf(room),
    mission:
      modeOf(settings) === 'campaign'
        ? { number: nightNumberOf(settings), finished: state.intermission, nextIn: countdown.nextIn }
        : null,
    campaign: campaignOf(deps, { ...room, names }, member),
    battle: isBattle(settings),
    series:
      state.series === undefined
        ? null
        : {
            number: state.series,
            nextIn: countdown.nextIn,
            ready: state.ready,
            ...(state.sets && { score: state.sets.total }),
          },
    set: played && 'trick' in played.header ? setOf(state, played.header.trick as Trick) : null,
    sinceDawn: phase === 'over' && played !== null && isBattle(played.header) ? countdown.sinceDawn : null,
    versus: settings.versus && state.class === null ? versusOf(room) : null,
    predictions: settingsInEffect(state).predictions ? predictionsFor(state, member) : null,
    nextGame: awaitsHost(state) ? { nextIn: countdown.nextIn, ready: state.ready } : null,
    story,
    fork: game?.header.parent ?? null,
    frozen: state.frozen !== null,
    stalled: room.stalled,
    claims: room.claims,
    record: phase === 'over' && mayGetRecord(state, member),
  };
}

/** The view of a set omits who has had which part, because that would reveal a player's part in the next battle. */
function setOf(state: RoomState, current: Trick): BattleSetView {
  const { phase, chairs, sets = NO_SET_STANDINGS } = state;
  const battles = phase === 'playing' ? setSoFar(sets) : sets.battles;
  const hasGeneral = [...chairs].some(([seat, { member, program }]) => isAcceptor(seat) && member !== null && !program);
  const goesOn = phase !== 'playing' && setSoFar(sets).length > 0;
  const drawn = settingsInEffect(state).drawn && sets.battles[0]?.set;
  return {
    trick: current,
    battles: battles.map(({ session, trick, winner, alone }) => ({ session, trick, winner, ...(alone && { alone }) })),
    next: goesOn ? nextTrick(sets, hasGeneral, needsLossless(state), drawn) : null,
  };
}

/** Until dawn, a member sees only their own prediction. */
function predictionsFor({ phase, predictions = [] }: RoomState, viewer: Member): NonNullable<RoomView['predictions']> {
  return predictions.filter(({ member }) => phase === 'over' || member === viewer);
}

function versusOf({ state, game, presence, names }: ViewedRoom): VersusView {
  const isHere = (member: Member): boolean => presence.tabsOf(member) > 0;
  const hasMatch =
    state.phase === 'playing'
      ? game !== null && modeOf(game.header) === 'match'
      : state.match !== undefined || (game !== null && playsMatches(state));
  const isOver = state.phase === 'over' && game !== null && isVersus(game.header);
  const mayStart = state.phase !== 'playing' && settingsInEffect(state).versus;
  const { total, alone } = state.sets ?? NO_SET_STANDINGS;
  return {
    score: total,
    ...(alone && { alone }),
    ...(isOver && { winner: state.versus?.winner ?? null }),
    next: mayStart ? nextCommander(state, isHere) : null,
    ...(hasMatch && { match: matchOf(state, names, isHere) }),
  };
}

function matchOf(state: RoomState, names: ViewedRoom['names'], isHere: (member: Member) => boolean): MatchView {
  const isPlaying = state.phase === 'playing';
  const match = isPlaying ? runningMatch(state.match) : (state.match ?? NEW_MATCH);
  const last = isPlaying ? undefined : match.turns.at(-1);
  const isInRoom = (member: Member): boolean => state.members.has(member);
  const left = leaversInResult(state).flatMap((member) => {
    const name = names.get(member);
    return name === undefined ? [] : [{ member, name }];
  });
  return {
    ladder: ladderOf(match, isInRoom),
    waiting: match.isOver ? [] : turnsToCome(state, isHere),
    ...(last && { last }),
    isOver: match.isOver,
    guessers: bestGuessers(match, isInRoom),
    ...(left.length > 0 && { left }),
  };
}

/** Whether a member may have the record of the room's latest game, once that is over. */
export function mayGetRecord(state: RoomState, member: Member): boolean {
  const { host, released, attempt, session } = state;
  return member === host || released || attempt !== null || mayOpenGame(state, member, session ?? '');
}

/** A partner sees what the seat has read, but not the seat's secret lesson part. */
export function lessonPartOf(room: DurableRoom, member: Member): LessonPartView | null {
  const own = seatOf(room.state, member);
  return own === null ? null : (room.game?.shownParts.get(own) ?? null);
}

/**
 * The settings describe the next game. A running or finished game is described only by its header. The seats that were
 * told to break a rule are revealed with the verdict.
 */
function lessonOf({ state: { settings, phase }, game }: ViewedRoom): LessonView | null {
  const { lesson } = settings;
  if (lesson === undefined) return null;
  const told = [...(game?.shownParts ?? [])].flatMap(([seat, { breaks }]) =>
    breaks === null ? [] : [{ seat, rule: breaks }],
  );
  const own = 'title' in lesson ? (lesson as unknown as LessonForPlayers) : null;
  return { id: lesson.id, own, played: game?.header.lesson ?? null, saboteurs: phase === 'over' ? told : [] };
}

function campaignOf(deps: ViewDeps, { state, names, countdown }: ViewedRoom, viewer: Member): CampaignView | null {
  const { settings, phase, ready, reactions } = state;
  if (modeOf(settings) !== 'campaign') return null;
  const { outline } = protocolIn(deps.protocols, settings);
  const { round, number, length } = nightOf(outline, nightNumberOf(settings));
  const { road } = settings as { readonly road?: string };
  const best = outline.settings?.['road'] && state.best;
  const isPlaying = phase === 'playing';
  const nightView = ({ session, nightNumber, score, places }: FinishedNight): NightView => ({
    session,
    number: nightOf(outline, nightNumber).number,
    stars: score?.stars ?? null,
    ...(score?.progress && { progress: { ...score.progress, length: score.length } }),
    open: mayOpenGame(state, viewer, session),
    players: [...places].map(([member, place]) => ({ member, name: names.get(member) ?? null, place })),
  });
  const played = nightsSoFar(outline, state);
  const replaced = played.filter((night) => night.replaced).map(nightView);
  const lineup = isPlaying || state.class !== null ? null : nextLineup(outline, state).places;
  const next = lineup?.get(viewer) ?? null;
  return {
    round,
    night: number,
    length,
    nights: played.filter((night) => !night.replaced).map(nightView),
    ...(replaced.length > 0 && { replaced }),
    ...(mayRepeat(state) && { again: state.again ? 'chosen' : 'offered' }),
    ...(state.total && outline.campaignOf !== undefined && { total: state.total }),
    ready,
    reactions: Object.fromEntries(reactions),
    next,
    ...(lineup && { lineup: Object.fromEntries(lineup) }),
    ...(isNewRole(outline, state, viewer, seatOf(state, viewer)) && { newToRole: true }),
    ...(isNewRole(outline, state, viewer, next) && { newToNextRole: true }),
    sinceDawn: isPlaying ? null : countdown.sinceDawn,
    ...(best && { best }),
    ...(road !== undefined && state.class === null && { road }),
  };
}
