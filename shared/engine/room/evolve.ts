/** Puts a room together from its parts, and hands each event to those that handle it. */
import type { Outlined } from '../game/outline.ts';
import type { RoomEvent } from './events.ts';
import { basePart } from './parts/base.ts';
import { battlesPart } from './parts/battles.ts';
import { campaignPart } from './parts/campaign.ts';
import { intermissionPart } from './parts/intermission.ts';
import { lessonPart } from './parts/lesson.ts';
import { matchPart } from './parts/match.ts';
import { membersPart } from './parts/members.ts';
import { COMMON_DEFAULTS } from './settings.ts';
import type { RoomState } from './state.ts';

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

type Handler = (room: RoomState, event: RoomEvent, protocols: Outlined) => Partial<RoomState>;

const PARTS = [basePart, membersPart, battlesPart, campaignPart, intermissionPart, matchPart, lessonPart];

/** Applies an event. It takes all the protocols, because a room can change its protocol between games. */
export function evolveRoom(protocols: Outlined, room: RoomState, event: RoomEvent): RoomState {
  const changes = PARTS.map((part) => (part[event.type] as Handler | undefined)?.(room, event, protocols));
  return Object.assign({}, room, ...changes) as RoomState;
}
