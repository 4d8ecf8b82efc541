/** Simulated people play battles on the real host, in simulated time. Any of them may have a misconception or a bad habit. */
import { Dice } from '#shared/engine/game/dice.ts';
import {
  acceptorsOf,
  armyOf,
  isAcceptor,
  isProposer,
  quorumOf,
  seatsOf,
  type Seat,
} from '#shared/engine/game/seats.ts';
import { TRICKS } from '#shared/engine/room/battle-set.ts';
import { battleSettings } from '#shared/engine/room/battle.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import type { Room } from '#shared/host/room/room.ts';
import { isRequest } from '#shared/protocols/paxos/letters.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';
import { generalBot, unansweredRequests } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import { claimOf, officerBot } from '#shared/protocols/paxos/play/bots/officer-bot.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import type { GameHeader } from '#shared/protocols/paxos/play/header.ts';
import { awaitsReplies, FRIEND, isRefused, patienceInBattle } from '#shared/protocols/paxos/play/patience.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { gather, pass, type Friend, type Habits } from './friend.ts';
import { SimulatedHost } from './simulated-host.ts';

export const MISCONCEPTIONS = {
  general: ['accepts-all', 'reports-nothing'],
  officer: ['own-time', 'first-report', 'one-promise'],
} as const;
export type Misconception = (typeof MISCONCEPTIONS)[keyof typeof MISCONCEPTIONS][number];

/** Unlike a misconception, a habit needn't split the armies, and the red army's tricks aren't aimed at it. */
export const BAD_HABITS = { general: ['refuses-needlessly'], officer: ['one-acceptance'] } as const;
type Flaw = Misconception | (typeof BAD_HABITS)[keyof typeof BAD_HABITS][number];

export interface Company {
  readonly seed: string;
  readonly seats: readonly Seat[];
  /** A misconception or a habit belongs to the person who begins at that seat. */
  readonly mistaken?: Readonly<Partial<Record<Seat, Flaw>>>;
  /** The room plays sets, as the page asks it to. */
  readonly sets?: true;
  readonly settings?: Partial<RoomSettings>;
  /** People take this many times as long over each move. */
  readonly slowness?: number;
  /** How much longer a general takes over each letter. */
  readonly dawdling?: number;
  /** Officers resend a request that gets no answer, unless this is false. */
  readonly resends?: boolean;
  /** How long an officer who hasn't been refused waits before a new round, if not as long as the desk advises. */
  readonly patience?: number;
  /** The most of its own numbers that an officer skips. */
  readonly skips?: number;
  /** What a person does who commands the red army. */
  readonly command?: Habits['command'];
}

export interface PlayedBattle {
  readonly header: GameHeader;
  readonly events: readonly GameEvent[];
}

/** Where a person sat in a battle, for how many milliseconds they had a move to make, and their longest time without one. */
interface Person {
  readonly seat: Seat;
  readonly busy: number;
  readonly longestWait: number;
}

const RESEND_MS = 30_000;
/** Against a friend, the least time between two announcements. */
const NEWS_MS = 12_000;
const LONGEST_BACK_OFF_MS = 10_000;

function generalMove(
  view: PlayerView,
  now: number,
  { seed, dawdling = 0 }: Company,
  belief?: Flaw,
): PlayerCommand | null {
  const move = generalBot(view);
  const [letter] = unansweredRequests(view);
  if (move?.type !== 'answer') return move;
  if (dawdling > 0 && now - Math.max(view.lastSentAt, view.received.get(move.re)?.firstAt ?? 0) < dawdling) return null;
  if (belief === 'accepts-all' && letter?.kind === 'accept') {
    const entry = { ...move.entry, accepted: { n: letter.n, value: letter.value } };
    return { ...move, entry, reply: { kind: 'accepted' } };
  }
  if (belief === 'refuses-needlessly' && new Dice(`${seed} ${move.re}`).below(3) === 0)
    return { ...move, entry: {}, reply: { kind: 'reject', promised: view.notebook.promised } };
  const hides = belief === 'reports-nothing' && move.reply?.kind === 'promise';
  return hides ? { ...move, reply: { kind: 'promise', accepted: null } } : move;
}

function officerMove(view: PlayerView, now: number, company: Company, belief?: Flaw): PlayerCommand | null {
  const { seat, header, proposer } = view;
  const wish = header.wish ?? '';
  // Its whims last for a round.
  const dice = new Dice(`${company.seed} ${header.id} ${seat} ${proposer.highest}`);
  const advised = patienceInBattle(view, company.seats.filter(isProposer).length > 1);
  const patience = isRefused(view) ? advised + dice.below(LONGEST_BACK_OFF_MS) : (company.patience ?? advised);
  // A resent letter doesn't restart the time-out. The advice already allows for that.
  const resends = isRefused(view) || company.patience === undefined ? 0 : timesSent(view) - 1;
  const move = officerBot(
    view,
    { wish, patience: patience - resends * RESEND_MS, hasty: belief === 'one-promise' },
    now,
  );
  if (move?.type === 'prepare') {
    const skipped = dice.below(3) === 0 ? dice.below((company.skips ?? 2) + 1) : 0;
    return { ...move, n: move.n + skipped * header.armies };
  }
  if (move?.type !== 'accept') return move ?? (company.resends === false ? null : resend(view, now));
  const reports = [...(proposer.promises.get(move.n)?.values() ?? [])].slice(0, quorumOf(header.armies));
  if (belief === 'first-report') return { ...move, value: reports.find((one) => one !== null)?.value ?? wish };
  return belief === 'own-time' ? { ...move, value: wish } : move;
}

/** The one tap that claims, announces and orders, as soon as any general has accepted the officer's proposal. */
function attackOnOneAcceptance(view: PlayerView): readonly PlayerCommand[] | null {
  const { seat, header, received, proposer, order } = view;
  const letters = [...received.values()].map(({ letter }) => letter);
  const vote = letters.findLast((letter) => letter.kind === 'accepted');
  if (vote?.n !== proposer.highest || order !== undefined) return null;
  const { n, value } = vote;
  const to = seatsOf(header.armies).filter((other) => other !== seat);
  return [claimOf(view, n, value), { type: 'announce', to, value }, { type: 'order', value }];
}

/** When the desk's time is up, it resends to the silent generals. It asks again only if that can't help. */
function moveAgainstFriend(view: PlayerView, now: number, hasRival: boolean): PlayerCommand | null {
  const patience = patienceInBattle(view, hasRival);
  const move = officerBot(view, { wish: view.header.wish ?? '', patience }, now);
  const news = view.sent.findLast((one) => one.kind === 'announce');
  // The battle would have ended if every army had heard.
  if (move === null && news !== undefined && now - view.lastSentAt >= NEWS_MS) {
    const to = seatsOf(view.header.armies).filter((seat) => armyOf(seat) !== armyOf(view.seat));
    return { type: 'announce', to, value: news.value };
  }
  const isTimeOut = move?.type === 'prepare' && view.proposer.highest > 0 && view.mishap !== 'raid' && !isRefused(view);
  return isTimeOut ? (resend(view, now, FRIEND.silence) ?? (awaitsReplies(view, now) ? null : move)) : move;
}

function timesSent({ sent }: PlayerView): number {
  const last = sent.findLast(isRequest);
  return sent.filter((one) => one.kind === last?.kind && one.n === last.n && one.to === last.to).length;
}

function resend(view: PlayerView, now: number, after = RESEND_MS): PlayerCommand | null {
  const { sent, received, knowledge, header, lastSentAt } = view;
  const last = sent.findLast(isRequest);
  const isDone = knowledge.known.size + knowledge.told.size > 0 || isRefused(view);
  if (last === undefined || isDone || now - lastSentAt < after) return null;
  const { n } = last;
  const asks = new Set(sent.flatMap((one) => (one.kind === last.kind && one.n === n ? [one.id] : [])));
  const replies = [...received.values()].filter(({ letter }) => 're' in letter && asks.has(letter.re));
  const to = acceptorsOf(header.armies).filter((general) => !replies.some(({ letter }) => letter.from === general));
  if (to.length === 0) return null;
  return last.kind === 'prepare' ? { type: 'prepare', to, n } : { type: 'accept', to, n, value: last.value };
}

export class BattleTable {
  readonly world: SimulatedHost;
  readonly friends: readonly Friend[];
  room: Room;

  private constructor(world: SimulatedHost, room: Room, friends: readonly Friend[]) {
    this.world = world;
    this.room = room;
    this.friends = friends;
  }

  /** A room with the cunning red army, and with help off unless `settings` say otherwise. */
  static async open(company: Company): Promise<BattleTable> {
    const { seed, seats, settings, slowness = 1 } = company;
    const world = new SimulatedHost(seed);
    const room = await world.host.rooms.open({
      ...battleSettings(outline, company.sets === true),
      level: 'exam',
      ...settings,
    });
    const friends: readonly Friend[] = await gather(world, room, seats.length, {
      pace: [3000 * slowness, 8000 * slowness],
      ...(company.command && { command: company.command }),
      lapse: 25_000 * slowness,
      choose(view, now) {
        const first = seats[friends.findIndex(({ play }) => play === view)];
        const belief = first && company.mistaken?.[first];
        if (view.down) return null;
        if (isAcceptor(view.seat)) return generalMove(view, now, company, belief);
        const attack = belief === 'one-acceptance' ? attackOnOneAcceptance(view) : null;
        if (view.header.redLimits && belief === undefined)
          return moveAgainstFriend(view, now, friends.filter(({ play }) => play && isProposer(play.seat)).length > 1);
        return attack ?? officerMove(view, now, company, belief);
      },
    });
    for (const friend of friends) friend.arrange({ type: 'stand' });
    seats.forEach((seat, i) => friends[i]?.arrange({ type: 'sit', seat }));
    return new BattleTable(world, room, friends);
  }

  async start(swap = false): Promise<void> {
    this.friends[0]?.arrange({ type: 'start', ...(swap && { swap }) });
    await this.world.settle();
  }

  /** The friend whose turn it is commands the red army. */
  async playVersus(): Promise<PlayedBattle> {
    const [host] = this.friends;
    await this.world.settle();
    host?.arrange({ type: 'start', red: host.view?.versus?.next ?? null });
    await this.world.settle();
    return this.finish();
  }

  /** As on the page, the players swap roles after each battle. Unless the sets are drawn, they keep them from one set to the next. */
  async playSet(): Promise<readonly (PlayedBattle & { readonly people: readonly Person[] })[]> {
    const battles = [];
    for (const nth of TRICKS.keys()) {
      await this.start(nth > 0 || (this.room.state.settings.drawn === true && this.room.state.sets !== undefined));
      const played = await this.finish();
      const people = this.friends.map(({ play, busy, longestWait }) => ({
        seat: play?.seat ?? 'P1',
        busy,
        longestWait,
      }));
      battles.push({ ...played, people });
    }
    return battles;
  }

  /** Lets up to this many seconds of the battle pass. */
  async wait(seconds: number, until = (): boolean => this.room.state.phase === 'over'): Promise<void> {
    await pass(this.world, this.friends, seconds, until);
  }

  /** Throws unless the battle ends by itself. */
  async finish(): Promise<PlayedBattle> {
    await this.wait(1200);
    const { world, room } = this;
    const text = room.state.phase === 'over' ? await world.host.verdicts.record(room.state.session ?? '') : null;
    if (text === null || world.errors.length > 0)
      throw new Error(`The battle did not end. ${JSON.stringify(world.errors)}`);
    const [header, ...events] = text
      .trim()
      .split('\n')
      .map((line): unknown => JSON.parse(line));
    return { header: header as GameHeader, events: events as GameEvent[] };
  }
}

/** Plays a room's first battle. */
export async function playBattle(company: Company): Promise<PlayedBattle> {
  const table = await BattleTable.open(company);
  await table.start();
  const played = await table.finish();
  await table.world.host.stop();
  return played;
}
