/** Builds one member's view of the room. It is an allowlist: a new room field stays hidden until listed here. */
import { protocolIdOf, protocolIn } from '../../game/protocol-id.ts';
import type { LessonForPlayers } from '../../lessons/for-players.ts';
import type { Seat } from '../../game/seats.ts';
import { nextLineup } from '../../room/campaign-seating.ts';
import { mayOpenNight, nightOf, nightsSoFar } from '../../room/campaign.ts';
import type { Member } from '../../room/events.ts';
import type { PartView } from '../../room/hosting.ts';
import { seatOf } from '../../room/state.ts';
import type { CampaignView, LessonView, MissionView, RoomView, SeatView, WatcherView } from '../../wire/room-view.ts';
import type { HostDeps } from '../base/deps.ts';
import type { Game } from './game.ts';
import type { AdmissionOwner, RoomAdmission } from './room-admission-requests.ts';

/** The parts of a room that its views show. */
export interface ViewedRoom extends AdmissionOwner {
  readonly game: Game | null;
  readonly stalled: boolean;
  readonly deps: Pick<HostDeps, 'protocols' | 'lan'>;
  readonly door: Pick<RoomAdmission, 'shownTo'>;
  readonly missions: { readonly nextIn: number | null; readonly sinceDawn: number | null };
}

/** Whose view it is. */
export interface RoomViewer {
  readonly member: Member;
  /** The viewer is on the server's own machine. Only such a viewer needs the server's LAN addresses. */
  readonly atServer: boolean;
}

export function viewFor(room: ViewedRoom, { member, atServer }: RoomViewer): RoomView {
  const { state, game, names, presence } = room;
  const { code, phase, settings, host, chairs, partners, red, members, released } = state;
  const seated = new Set<Member>(partners.keys());
  if (red !== null) seated.add(red);
  const watcher = (other: Member): WatcherView => ({
    member: other,
    name: names.get(other) ?? null,
    here: presence.tabsOf(other) > 0,
  });
  const seats = [...chairs].map(([seat, { member: sitter, bot, program }]): SeatView => {
    if (sitter !== null) seated.add(sitter);
    const name = sitter === null ? null : (names.get(sitter) ?? null);
    return {
      seat,
      member: sitter,
      name,
      bot,
      ...(program && { program }),
      here: sitter !== null && presence.tabsOf(sitter) > 0,
      partners: [...partners].filter(([, beside]) => beside === seat).map(([partner]) => watcher(partner)),
    };
  });
  // The instructor watches every room of the class, and so is not listed as a watcher.
  if (state.class !== null && host !== null) seated.add(host);
  const watchers = [...members.keys()].filter((other) => !seated.has(other)).map(watcher);
  const own = seatOf(state, member);
  const seat: Seat | null = own ?? partners.get(member) ?? null;
  const isHost = member === host;
  return {
    code,
    class: state.class,
    attempt: state.attempt,
    phase,
    protocol: protocolIdOf(settings),
    armies: settings.armies,
    settings: isHost ? settings : null,
    lan: isHost && atServer ? room.deps.lan() : null,
    host: host ?? '',
    seats,
    red: red === null ? null : watcher(red),
    watchers,
    you: {
      member,
      name: names.get(member) ?? null,
      host: isHost,
      seat,
      role: roleOf({ own, seat, isHost, isRed: member === red }),
      part: partOf(room, member),
      tabs: presence.tabsOf(member),
      stopped: state.aids.filter((one) => one.member === member && one.aid.type === 'stopped').length,
    },
    game: game?.view(seat) ?? null,
    lesson: lessonOf(room),
    mission: missionOf(room),
    campaign: campaignOf(room, member),
    fork: game?.header.parent ?? null,
    frozen: state.frozen !== null,
    stalled: room.stalled,
    claims: room.door.shownTo(member),
    record:
      phase === 'over' &&
      (isHost || released || state.attempt !== null || mayOpenNight(state, member, state.session ?? '')),
  };
}

/** A partner sees what the seat has read, but not the seat's secret lesson part. */
export function partOf(room: Pick<ViewedRoom, 'state' | 'game'>, member: Member): PartView | null {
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

function missionOf({ state: { settings, intermission }, missions }: ViewedRoom): MissionView | null {
  if (settings.mission === undefined) return null;
  return { number: settings.mission, finished: intermission !== null, nextIn: missions.nextIn };
}

function campaignOf({ state, names, missions, deps }: ViewedRoom, viewer: Member): CampaignView | null {
  const { settings, phase, ready, reactions, hunches } = state;
  if (!settings.campaign) return null;
  const { outline } = protocolIn(deps.protocols, settings);
  const { round, number, length } = nightOf(outline, settings.mission ?? 1);
  const isOn = phase === 'playing';
  const nights = nightsSoFar(outline, state).map(({ session, mission, score, places, hunches: all }) => ({
    session,
    number: nightOf(outline, mission).number,
    stars: score?.stars ?? null,
    open: mayOpenNight(state, viewer, session),
    players: [...places].map(([member, place]) => {
      const own = all.filter((hunch) => hunch.member === member);
      const count = { right: own.filter(({ right }) => right).length, of: own.length };
      return { member, name: names.get(member) ?? null, place, hunches: count };
    }),
  }));
  return {
    round,
    night: number,
    length,
    nights,
    ready,
    reactions: Object.fromEntries(reactions),
    hunches: hunches
      .filter(({ member }) => member === viewer)
      .map(({ yes, right }) => ({ yes, right: isOn ? null : right })),
    next: isOn || state.class !== null ? null : (nextLineup(outline, state).places.get(viewer) ?? null),
    sinceDawn: isOn ? null : missions.sinceDawn,
  };
}

interface Standing {
  readonly own: Seat | null;
  readonly seat: Seat | null;
  readonly isHost: boolean;
  readonly isRed: boolean;
}

function roleOf({ own, seat, isHost, isRed }: Standing): RoomView['you']['role'] {
  if (own !== null) return 'player';
  if (seat !== null) return 'partner';
  if (isRed) return 'red';
  return isHost ? 'instructor' : 'spectator';
}
