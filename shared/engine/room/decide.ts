import { isAcceptor, type Seat } from '../game/seats.ts';
import { isBattle, isContested, modeOf } from '../game/mode.ts';
import { seatForBattle, seatsForNewcomer } from './battle-seating.ts';
import { settingsInEffect } from './programs.ts';
import { addArmy, neededSeat, seatForNight } from './campaign-seating.ts';
import type { RoomCommand, InternalRoomCommand, RoomRefusal } from './commands.ts';
import type { PlayerHelp, Member, Prediction, RoomEvent } from './events.ts';
import { mayRepeat } from './finished-nights.ts';
import { grow, rotateSeats, shrinkSeating } from './seating.ts';
import { settingTableOf, type RoomSettings } from './settings.ts';
import { awaitsHost } from './parts/intermission.ts';
import { seenSeatOrRed, isCoveredByBot, seatOf, seatOrRedOf, type SeatOrRed } from './parts/members.ts';
import type { RoomState } from './state.ts';
import { changeSides, isMatchRunning, isTurn, seatForTurn } from './versus.ts';
import type { Outline } from '../game/outline.ts';

export type RoomDecision =
  | { readonly ok: true; readonly events: readonly RoomEvent[] }
  | { readonly ok: false; readonly code: RoomRefusal };

const done = (...events: RoomEvent[]): RoomDecision => ({ ok: true, events });
const refuse = (code: RoomRefusal): RoomDecision => ({ ok: false, code });

/** `session` is the id for a new game. `seq` is the running game's last event. `isHostGone` allows `take-over`. */
export function decideRoom(
  outline: Outline,
  room: RoomState,
  command: RoomCommand,
  by: Member,
  session: string,
  seq = 0,
  isHostGone = false,
): RoomDecision {
  if (!room.members.has(by)) return refuse('unknown-member');
  if (room.class !== null && isSeating(room, command)) return refuse('class-seats');
  switch (command.type) {
    case 'sit':
      return sit(outline, room, by, command);
    case 'command':
      return outline.noRedSeat || modeOf(room.settings) === 'story' ? refuse('unknown-seat') : takeRed(room, by);
    case 'stand':
      return done(...(seatOrRedOf(room, by) === null ? [] : [{ type: 'stood', member: by } as const]));
    case 'leave':
      return by === room.host ? refuse('host-stays') : done(leaving(room, by));
    case 'take-over':
      if (by === room.host) return done();
      return isHostGone ? done({ type: 'took-over', member: by }) : refuse('host-here');
    case 'bot':
      return setBot(room, by, command.seat, command.on);
    case 'stopped':
    case 'helped':
      return noteAid(room, command, by, seq);
    case 'reply':
      return reply(room, command, by, seq);
    case 'predict':
      return predict(room, command, by);
    case 'ready':
    case 'react':
      return afterDawn(room, command, by);
    case 'fill':
    case 'remove':
    case 'settle':
    case 'speed':
    case 'start':
    case 'end-match':
    case 'release':
      return by === room.host ? decideForHost(outline, room, command, by, session) : refuse('not-host');
  }
}

const leaving = (room: RoomState, member: Member): Extract<RoomEvent, { type: 'left' }> => ({
  type: 'left',
  member,
  ...(isMatchRunning(room) && { forfeits: true }),
});

/** Whether the command changes the seating. In a class's room, only the class may do that. */
function isSeating({ settings }: RoomState, command: RoomCommand): boolean {
  if (command.type === 'settle') {
    return command.settings.armies !== settings.armies || command.settings.protocol !== settings.protocol;
  }
  return ['sit', 'command', 'stand', 'leave', 'remove', 'take-over'].includes(command.type);
}

type HostsCommand = Extract<
  RoomCommand,
  { type: 'fill' | 'remove' | 'settle' | 'speed' | 'start' | 'end-match' | 'release' }
>;

function decideForHost(
  outline: Outline,
  room: RoomState,
  command: HostsCommand,
  by: Member,
  session: string,
): RoomDecision {
  switch (command.type) {
    case 'fill':
      return done(
        ...[...room.chairs]
          .filter(([, { member, bot }]) => member === null && !bot)
          .map(([seat]): RoomEvent => ({ type: 'manned', seat, bot: true })),
      );
    case 'remove':
      if (command.member === room.host) return refuse('host-stays');
      return room.members.has(command.member)
        ? done({ ...leaving(room, command.member), removed: true })
        : refuse('unknown-member');
    case 'settle':
      return room.phase === 'playing' ? refuse('game-on') : settle(outline, room, command.settings);
    case 'speed':
      return done(...(room.speed === command.speed ? [] : [{ type: 'paced', speed: command.speed } as const]));
    case 'release':
      if (room.phase !== 'over') return refuse('no-record');
      return done(...(room.released ? [] : [{ type: 'released' } as const]));
    case 'end-match':
      if (room.phase === 'playing') return refuse('game-on');
      if (room.match === undefined) return refuse('no-record');
      return done(...(room.match.isOver ? [] : [{ type: 'match-ended', by } as const]));
    case 'start': {
      if (room.phase === 'playing') return refuse('game-on');
      if (room.frozen !== null) return refuse('frozen');
      if (modeOf(room.settings) === 'campaign' && room.class === null)
        return done(...seatForNight(outline, room), { type: 'begun', session, ...(room.again && { again: true }) });
      if (command.red !== undefined) return startWithRed(outline, room, command.red, session);
      if (room.red !== null && isTurn(room, room.red)) return startWithRed(outline, room, room.red, session);
      if (isBattle(room.settings) && room.class === null)
        return done(...seatForBattle(outline, room, command.swap === true), { type: 'begun', session });
      const empty = [...room.chairs.values()].some(({ member, bot }) => member === null && !bot);
      const reseated = empty ? shrinkSeating(outline, room) : rotateSeats(outline, room);
      return reseated === null ? refuse('seats-empty') : done(...reseated, { type: 'begun', session });
    }
  }
}

function startWithRed(outline: Outline, room: RoomState, red: Member | null, session: string): RoomDecision {
  if (room.class !== null) return refuse('class-seats');
  if (!isContested(room.settings) || outline.noRedSeat) return refuse('unknown-seat');
  const isProgram = [...room.chairs.values()].some(({ member, program }) => program && member === red);
  if (red !== null && (!room.members.has(red) || isProgram)) return refuse('unknown-member');
  const seating = red !== null && isTurn(room, red) ? seatForTurn(outline, room, red) : changeSides(outline, room, red);
  return done(...seating, { type: 'begun', session });
}

/** Changes the settings. A campaign with its own settings continues if the new ones still name the night just played. */
function settle(outline: Outline, room: RoomState, settings: RoomSettings): RoomDecision {
  const continues =
    room.intermission &&
    Object.values(settingTableOf(outline)).some((row) => row.inCampaign) &&
    (['protocol', 'campaign', 'mission'] as const).every((name) => settings[name] === room.settings[name]);
  return done({ type: 'settled', settings, ...(continues && { continues }) });
}

/** The limit on help reports for each player and game, because a room is held in memory. */
const MAX_AIDS = 200;

/** A report that comes too late is dropped rather than refused, because the player did not ask to send it. */
function noteAid(room: RoomState, aid: PlayerHelp, member: Member, seq: number): RoomDecision {
  const plays = room.phase === 'playing' && seatOf(room, member) !== null;
  const isFull = room.aids.filter((one) => one.member === member).length >= MAX_AIDS;
  return plays && !isFull ? done({ type: 'aided', member, aid, seq }) : done();
}

function afterDawn(
  room: RoomState,
  command: Extract<RoomCommand, { type: 'ready' | 'react' }>,
  member: Member,
): RoomDecision {
  if (room.phase === 'playing') return refuse('game-on');
  const isReadyForBattle = command.type === 'ready' && isBattle(room.settings) && awaitsHost(room);
  if (!room.intermission && !isReadyForBattle) return refuse('no-record');
  if (command.type === 'react') {
    return room.reactions.get(member) === command.with ? done() : done({ type: 'reacted', member, with: command.with });
  }
  const { on } = command;
  if (on && command.again) {
    if (member !== room.host) return refuse('not-host');
    if (!mayRepeat(room)) return refuse('no-record');
    return room.again ? done() : done({ type: 'readied', member, on, again: true });
  }
  if (room.ready.includes(member) === on) return done();
  // A player who says that they are ready takes their seat back from its bot.
  const seat = room.keepsBots && isCoveredByBot(room, member) ? seatOf(room, member) : null;
  return done({ type: 'readied', member, on }, ...(seat ? [{ type: 'manned', seat, bot: false } as const] : []));
}

function predict(room: RoomState, { value, stands }: Prediction, member: Member): RoomDecision {
  const settings = settingsInEffect(room);
  const seat = seatOf(room, member);
  const isAsked =
    isContested(settings) && settings.predictions && room.phase === 'playing' && seat !== null && isAcceptor(seat);
  const hasAnswered = room.predictions?.some((one) => one.member === member || one.seat === seat);
  return isAsked && !hasAnswered ? done({ type: 'predicted', member, value, stands }) : refuse('no-question');
}

/** Only the first answer counts, because the player may have learned more since then. */
function reply(
  room: RoomState,
  { question, answer }: Extract<RoomCommand, { type: 'reply' }>,
  by: Member,
  seq: number,
): RoomDecision {
  const asked = room.attempt !== null && room.phase === 'playing' && seatOf(room, by) !== null;
  if (!asked || room.replies.some((one) => one.question === question)) return refuse('no-question');
  return done({ type: 'replied', question, answer, seq });
}

function sit(
  outline: Outline,
  room: RoomState,
  by: Member,
  { seat: wanted, program }: Extract<RoomCommand, { type: 'sit' }>,
): RoomDecision {
  const seat = wanted === 'any' || wanted === 'needed' ? freeSeat(outline, room, by, wanted) : wanted;
  if (seat === null) {
    const grown = program ? null : makeSeatFor(outline, room, by);
    return grown === null ? refuse('no-free-seat') : done(...grown);
  }
  const chair = room.chairs.get(seat);
  if (!chair) return refuse('unknown-seat');
  const sat: RoomEvent = { type: 'sat', member: by, seat, ...(program && { program }) };
  if (chair.member === by && chair.program !== program) return done(sat);
  if (chair.member === by) return done(...(chair.bot ? [{ type: 'manned', seat, bot: false } as const] : []));
  if (chair.member !== null) return refuse('seat-taken');
  if (!mayTakeSeatOrRed(room, by, seat)) return refuse('seen-too-much');
  return done(sat);
}

/** Enlarges a full room, and seats this member. Null if it can't grow. */
function makeSeatFor(outline: Outline, room: RoomState, member: Member): readonly RoomEvent[] | null {
  switch (modeOf(room.settings)) {
    case 'lesson':
    case 'story':
      return null;
    case 'free':
    case 'night':
      return grow(outline, room, member);
    case 'campaign':
    case 'battle':
    case 'versus':
    case 'match':
      return addArmy(outline, room, member);
  }
}

/** Refused during a game, because every member has already seen part of it. */
function takeRed(room: RoomState, by: Member): RoomDecision {
  if (room.red === by) return done();
  if (room.red !== null) return refuse('seat-taken');
  return room.phase === 'playing' ? refuse('game-on') : done({ type: 'commanded', member: by });
}

/** During a game, members may only take the seat that they have seen. A host without a seat has seen everything. */
export function mayTakeSeatOrRed(room: RoomState, by: Member, sight: SeatOrRed): boolean {
  if (room.phase !== 'playing') return true;
  const before = seenSeatOrRed(room, by);
  return before === null ? by !== room.host && room.formerHosts?.includes(by) !== true : before === sight;
}

function freeSeat(outline: Outline, room: RoomState, by: Member, wanted: 'any' | 'needed'): Seat | null {
  const kept = room.phase === 'playing' ? seenSeatOrRed(room, by) : null;
  if (kept !== null && kept !== 'red') return kept;
  const current = seatOf(room, by);
  if (current !== null) return current;
  const open = [...room.chairs.keys()].filter((seat) => room.chairs.get(seat)?.member === null);
  const empty = open.filter((seat) => room.chairs.get(seat)?.bot === false);
  const preferred = isBattle(room.settings) ? seatsForNewcomer(outline, room, open) : empty;
  const free = preferred.length > 0 ? preferred : open;
  const taken = [...room.chairs.keys()].filter((seat) => !open.includes(seat));
  return (wanted === 'needed' || modeOf(room.settings) === 'campaign' ? neededSeat(free, taken) : free[0]) ?? null;
}

function setBot(room: RoomState, by: Member, seat: Seat, bot: boolean): RoomDecision {
  const chair = room.chairs.get(seat);
  if (!chair) return refuse('unknown-seat');
  if (by !== room.host && (chair.member !== by || bot)) return refuse('not-host');
  if (!bot && chair.member === null && room.phase === 'playing') return refuse('game-on');
  return done(...(chair.bot === bot ? [] : [{ type: 'manned', seat, bot } as const]));
}

/** `mostMembers` is a limit of the server. */
export function decideRoomInternal(room: RoomState, command: InternalRoomCommand, mostMembers: number): RoomDecision {
  switch (command.type) {
    case 'open':
      return done({
        type: 'opened',
        code: command.code,
        settings: command.settings,
        ...(command.class === null ? {} : { class: command.class }),
        ...(command.attempt === null ? {} : { attempt: command.attempt }),
      });
    case 'join':
      if (room.members.size >= mostMembers) return refuse('room-full');
      return done({ type: 'joined', member: `m${room.joined + 1}`, token: command.token });
    case 'rekey':
      return room.members.has(command.member)
        ? done({ type: 'rekeyed', member: command.member, token: command.token })
        : refuse('unknown-member');
    case 'settle':
      return room.phase === 'playing' ? refuse('game-on') : done({ type: 'settled', settings: command.settings });
    case 'clear':
      return room.phase === 'over' ? done({ type: 'cleared' }) : refuse('no-record');
    case 'freeze':
      if (room.phase !== 'playing' || room.frozen !== null) return done();
      return done({ type: 'frozen', still: command.still });
    case 'thaw':
      return done(...(room.frozen === null ? [] : [{ type: 'thawed' } as const]));
    case 'score': {
      const isDue = room.nights.some(({ session, score }) => session === command.session && score === null);
      return isDue ? done({ type: 'scored', session: command.session, score: command.score }) : done();
    }
    case 'withhold':
      return (room.nights.length === 0 && room.battles === undefined) || room.withheld === command.on
        ? done()
        : done({ type: 'withheld', on: command.on });
    case 'close':
      return done(...(room.phase === 'playing' ? [{ ...command, type: 'over' } as const] : []));
  }
}
