/** A room as one of its members sees it. Any field that is not listed here stays on the server. */
import type { BattleScore, Sets, Trick } from '../engine/room/battle-set.ts';
import type { CampaignTotal } from '../engine/room/parts/campaign.ts';
import type { ForkOrigin, PlayerHeader } from '../engine/game/header.ts';
import type { LessonForPlayers } from '../learning/lessons/for-players.ts';
import type { Seat } from '../engine/game/seats.ts';
import { type MarchProgress, type RuleId, type Stars, type Winner } from '../engine/game/verdict.ts';
import type { BestRun } from '../engine/room/best-run.ts';
import type { Member, Prediction, Reaction } from '../engine/room/events.ts';
import type { LessonPartView } from '../engine/room/hosting.ts';
import type { Guesses, Rung, Turn } from '../engine/room/match.ts';
import type { RoomSettings } from '../engine/room/settings.ts';
import type { RoomGamePhase } from '../engine/room/parts/base.ts';
import type { SeatOrRed } from '../engine/room/parts/members.ts';

export interface SeatView {
  readonly seat: Seat;
  readonly member: Member | null;
  /** The player's name. Null if the seat has no player or the name was deleted. */
  readonly name: string | null;
  readonly bot: boolean;
  /** Present if the seat's player is a student's program. */
  readonly program?: true;
  /** The seat's player has this room open. */
  readonly here: boolean;
  /** The members who share this seat and see its log. */
  readonly partners: readonly WatcherView[];
}

export interface WatcherView {
  readonly member: Member;
  readonly name: string | null;
  readonly here: boolean;
}

export interface JoinRequestView {
  readonly claim: number;
  readonly name: string | null;
  /** The member that the requester claims to be. Null for a new person. */
  readonly member: Member | null;
}

export interface OwnMemberView {
  readonly member: Member;
  readonly name: string | null;
  readonly host: boolean;
  /** The seat whose log this member sees. For a partner, it is the shared seat. */
  readonly seat: Seat | null;
  /** A partner sees a seat's log but cannot act. `instructor` is the host without a seat. */
  readonly role: 'player' | 'partner' | 'red' | 'spectator' | 'instructor';
  /** What the lesson asks of this member's seat. */
  readonly part: LessonPartView | null;
  readonly tabs: number;
  /** The game time at which this member last took their seat back from a bot, in the running game. */
  readonly coveredUntil?: number;
  /** How often the referee stopped one of this member's moves in the current or last game. */
  readonly stopped: number;
}

export interface LessonView {
  readonly id: string;
  /** Null for built-in lessons, because the client finds them by id. */
  readonly own: LessonForPlayers | null;
  /** The lesson of the game that is on or over. After a game the next lesson may be another one. */
  readonly played: string | null;
  /** Once the game is over: who was told to break which rule. */
  readonly saboteurs: readonly { readonly seat: Seat; readonly rule: RuleId }[];
}

export interface NextNightView {
  /** Counted from 1. */
  readonly number: number;
  /** This night is over, and the next game is the next night. */
  readonly finished: boolean;
  /** Milliseconds until the next night when this view was sent. Null without a countdown. */
  readonly nextIn: number | null;
}

/** A class's room plays one battle after another. */
export interface SeriesView {
  /** The battle that is on or has just ended, from 1. */
  readonly number: number;
  /** Milliseconds until the next one when this view was sent. Null without a countdown, and 0 while the class holds it. */
  readonly nextIn: number | null;
  /** The next battle starts early once every connected player is ready. */
  readonly ready: readonly Member[];
  /** The room's wins and losses in this meeting's sets, not counting those of a person who played alone. */
  readonly score?: BattleScore;
}

export interface VersusView {
  /** The room's one score, for its sets and its games against a friend. */
  readonly score: BattleScore;
  /** The battles that `score` leaves out, because one person played them alone. Absent if there are none. */
  readonly alone?: BattleScore;
  /** Set if the game that has just ended was against a friend. */
  readonly winner?: Winner;
  /** Between games: whose turn it is to command the red army. Null if no such game can be played. */
  readonly next: Member | null;
  /** The match to which the current or last game belongs. Between games, a match that could begin has no turns. */
  readonly match?: MatchView;
}

export interface MatchView {
  readonly ladder: readonly Rung[];
  /** Those who will still command, the next one first. */
  readonly waiting: readonly Member[];
  /** Set if the game that has just ended was a turn of this match. */
  readonly last?: Turn;
  readonly isOver: boolean;
  /** The generals who have guessed best. Null unless somebody has guessed right. */
  readonly guessers: (Guesses & { readonly members: readonly Member[] }) | null;
  /** Until the next game: those whom the result names, and who have left since. Absent if there are none. */
  readonly left?: readonly { readonly member: Member; readonly name: string }[];
}

/** The set of four to which the room's current or last battle belongs. */
export interface BattleSetView {
  /** The trick of that battle. */
  readonly trick: Trick;
  /** Its finished battles. */
  readonly battles: readonly Omit<Sets['battles'][number], 'parts'>[];
  /** Between two battles: the trick of the next one, if the players swap roles. */
  readonly next: Trick | null;
}

/** The pause after a game among friends, which their host ends. */
export interface NextGameView {
  /** Milliseconds until the next game when this view was sent. Null until the host starts the countdown. */
  readonly nextIn: number | null;
  readonly ready: readonly Member[];
}

export interface NightPlayer {
  readonly member: Member;
  /** Null once the player has left the room. */
  readonly name: string | null;
  readonly place: SeatOrRed;
}

export interface NightView {
  readonly session: string;
  readonly number: number;
  /** Null for a moment, while the game is judged. */
  readonly stars: Stars | null;
  /** Present for a night of the march, once it is judged. `length` is in milliseconds of game time. */
  readonly progress?: MarchProgress & { readonly length: number };
  /** This member may have its record. */
  readonly open: boolean;
  readonly players: readonly NightPlayer[];
}

export interface CampaignView {
  /** The sum of the room's finished nights of the march, including those of its earlier marches. */
  readonly total?: CampaignTotal;
  /** Which of the room's campaigns this is, from 1. */
  readonly round: number;
  /** The night that is on, has just ended, or comes first. From 1 to `length`. */
  readonly night: number;
  readonly length: number;
  readonly nights: readonly NightView[];
  /** This campaign's games that no longer count, because their night was played again. */
  readonly replaced?: readonly NightView[];
  /** The host may choose to play the last night again, or has done so. */
  readonly again?: 'offered' | 'chosen';
  readonly ready: readonly Member[];
  readonly reactions: Readonly<Record<Member, Reaction>>;
  /** This member's place in the next night. Null during a night, for a watcher, and in a class, which seats its rooms. */
  readonly next: SeatOrRed | null;
  /** Everyone's `next`. */
  readonly lineup?: Readonly<Record<Member, SeatOrRed>>;
  /** On the march: this member holds a seat whose role they haven't played in any finished night of the room. */
  readonly newToRole?: true;
  /** The same for their `next` place. */
  readonly newToNextRole?: true;
  /** Milliseconds since the night ended when this view was sent. Null during a night, and after a restart. */
  readonly sinceDawn: number | null;
  /** The room's best march. Absent until it has finished one, and in any other campaign. */
  readonly best?: BestRun;
  /** The road that the host has chosen. Absent if each march takes a new one, and in a class. */
  readonly road?: string;
}

export interface GameView {
  readonly session: string;
  readonly header: PlayerHeader;
  /** The game time when this view was sent, in milliseconds. It advances while `running`. */
  readonly now: number;
  readonly running: boolean;
  /** The speed of game time relative to real time. */
  readonly speed: number;
}

/** The information available to anyone who has the room's code. It is enough to choose a seat. */
export interface RoomCard {
  readonly code: string;
  readonly phase: RoomGamePhase;
  readonly protocol: string;
  readonly armies: number;
  readonly free: number;
}

export interface RoomView {
  readonly code: string;
  /** The code of the class that assigns this room's seats. Null if members choose their own seats. */
  readonly class: string | null;
  /** The number of the assignment of that class that somebody plays alone here; null in other rooms. */
  readonly attempt: number | null;
  readonly phase: RoomGamePhase;
  /** The protocol of the room's settings. A finished game may have played another, which its header names. */
  readonly protocol: string;
  readonly armies: number;
  /** Only the host gets the settings, because they reveal what will happen to messengers. */
  readonly settings: RoomSettings | null;
  /** The server's addresses in its network, without scheme and port. Only a host at the server itself gets them. */
  readonly lan: readonly string[] | null;
  readonly host: Member;
  /** The host has been disconnected for so long that any member may take over. It is never true in a class. */
  readonly hostGone: boolean;
  /** Only for the host: a program couldn't play the protocol that the room is set to. */
  readonly turnedAway: boolean;
  readonly seats: readonly SeatView[];
  /** The commander of the red army. */
  readonly red: WatcherView | null;
  /** Everyone else. */
  readonly watchers: readonly WatcherView[];
  readonly you: OwnMemberView;
  /** The game that is on, or was on last. */
  readonly game: GameView | null;
  readonly lesson: LessonView | null;
  /** Null unless the room plays a campaign. */
  readonly mission: NextNightView | null;
  /** Null unless the room plays one. */
  readonly campaign: CampaignView | null;
  /** The room is set to play a battle. */
  readonly battle: boolean;
  /** Null unless its class has it play one battle after another. */
  readonly series: SeriesView | null;
  /** Null unless the current or last game is a battle of a set. */
  readonly set: BattleSetView | null;
  /** After a battle: milliseconds since it ended, when this view was sent. Null otherwise, and after a restart. */
  readonly sinceDawn: number | null;
  /** Null without the setting `versus`, and in a class. */
  readonly versus: VersusView | null;
  /** The viewer's own, and after dawn everyone's. Null unless the setting `predictions` is in effect. */
  readonly predictions: readonly (Prediction & { readonly member: Member; readonly seat: Seat | null })[] | null;
  /** Set after a game outside a class, unless the next night follows by itself. */
  readonly nextGame: NextGameView | null;
  /** The scene of the story that the battle follows. Null if it follows none. */
  readonly story: string | null;
  /** The game that this one was forked from. Null if it is not a fork. */
  readonly fork: ForkOrigin | null;
  /** The class has paused the game, and only the class can resume it. */
  readonly frozen: boolean;
  /** The server cannot write at the moment. Nothing is lost, but the room makes no progress. */
  readonly stalled: boolean;
  /** The pending admission requests that this member may answer, oldest first. */
  readonly claims: readonly JoinRequestView[];
  /** This member may have the record of the last game. */
  readonly record: boolean;
}
