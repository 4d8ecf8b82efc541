/** What the cunning red army remembers. It is a fold of the log, so it survives a restart. Times are ms of game time. */
import { letterOf } from '#shared/engine/game/message-log.ts';
import { armyOf, isProposer, type Seat } from '#shared/engine/game/seats.ts';
import { messengerKey } from '#shared/engine/game/state.ts';
import type { Letter, PrepareLetter } from '../letters.ts';
import type { GameEvent } from '../play/events.ts';
import type { RedArmyPlot } from '../play/header.ts';
import type { GameState } from '../play/state.ts';
import { knowledgeOf } from '../referee.ts';

export interface RedArmyMemory {
  /** The seats that no bot plays at the moment. */
  readonly people: Set<Seat>;
  /** The due times of the messengers that the red army may still hold. It leaves alone any that has been diverted before. */
  readonly walking: Map<string, number>;
  /** The messengers that the red army holds, oldest first. Those that the host holds aren't among them. */
  readonly held: Set<string>;
  /** The letters that the red army analyses: all but the prepares of long-abandoned rounds and their replies. */
  readonly letters: Map<string, Letter>;
  /** The held messengers whose letters are not in `letters`. They wait until the battle is decided. */
  readonly shelved: Set<string>;
  /** Each officer's latest round, and when they last gave one up in haste. */
  readonly asking: Map<Seat, { readonly n: number; readonly since: number; isRefused: boolean }>;
  readonly hastyAt: Map<Seat, number>;
  /** The officers who have sent a request although they had a proof, and so haven't noticed it. */
  readonly unaware: Set<Seat>;
  readonly arrivedAt: Map<string, number>;
  /** When each seat last moved or changed hands, and when it last got a letter. */
  readonly movedAt: Map<Seat, number>;
  readonly heardAt: Map<Seat, number>;
  /** How long people took over their answers and proposals. */
  readonly thinking: number[];
  lastPersonMove: number;
  /** The highest number that each raided seat had used, which is 0 for a general. */
  readonly raided: Map<Seat, number>;
  /** Somebody other than the cunning red army has raided a seat. */
  isDisturbed?: true;
  beganAt: number | null;
}

export interface CunningState extends GameState {
  readonly header: GameState['header'] & { readonly ambush: RedArmyPlot };
  readonly memory: RedArmyMemory;
}

export const isCunning = (state: object): state is CunningState => 'memory' in state;

export function newMemory(): RedArmyMemory {
  const post = { walking: new Map(), held: new Set<string>(), letters: new Map(), shelved: new Set<string>() };
  const times = { arrivedAt: new Map(), movedAt: new Map(), heardAt: new Map(), hastyAt: new Map(), thinking: [] };
  return {
    people: new Set(),
    ...post,
    ...times,
    asking: new Map(),
    raided: new Map(),
    unaware: new Set(),
    lastPersonMove: 0,
    beganAt: null,
  };
}

/** Limits per army, past which the red army stops playing, because every decision scans all these items. */
const MOST = { letters: 120, shelved: 1000 };

export const isMemoryFull = ({ memory, header }: CunningState): boolean =>
  memory.letters.size > MOST.letters * header.armies || memory.shelved.size > MOST.shelved * header.armies;

/** How long the red army's raids keep a seat down. A host's raids last longer. */
export const RAID_DOWN_MS = { officer: 10_000, general: 5000 };

export function updateRedMemory(state: CunningState, event: GameEvent): void {
  const { memory, referee } = state;
  const { people, walking, held, shelved, arrivedAt, movedAt, heardAt } = memory;
  const { at } = event;
  switch (event.type) {
    case 'seated':
      people[event.player === null || event.bot ? 'delete' : 'add'](event.seat);
      movedAt.set(event.seat, at);
      return;
    case 'departed':
      if (event.due !== null && event.fate === 'arrive') walking.set(messengerKey(event), event.due);
      return;
    case 'diverted': {
      // The red army holds a messenger at the moment of arrival. A host can only do so earlier, which tells the two apart.
      const key = messengerKey(event);
      held[event.due === null && (walking.get(key) ?? Infinity) <= at ? 'add' : 'delete'](key);
      walking.delete(key);
      shelved.delete(key);
      return;
    }
    case 'captured':
    case 'delivered': {
      walking.delete(messengerKey(event));
      held.delete(messengerKey(event));
      shelved.delete(messengerKey(event));
      const letter = letterOf(referee.messages, event.letter);
      if (event.type === 'captured' || letter === null || arrivedAt.has(letter.id)) return;
      arrivedAt.set(letter.id, at);
      heardAt.set(letter.to, at);
      const round = memory.asking.get(letter.to);
      if (round && letter.kind === 'reject' && (letter.n === round.n || letter.promised > round.n))
        round.isRefused = true;
      return;
    }
    case 'crashed':
      memory.raided.set(event.seat, memory.asking.get(event.seat)?.n ?? 0);
      memory.asking.delete(event.seat);
      if ((event.due ?? Infinity) > at + RAID_DOWN_MS.officer) memory.isDisturbed = true;
      return;
    case 'recovered':
      heardAt.set(event.seat, at);
      return;
    case 'sent': {
      const { from, kind } = event.letter;
      memory.beganAt ??= at;
      memory.letters.set(event.letter.id, event.letter);
      if (kind !== 'announce' && knowledgeOf(referee, from).known.size > 0) memory.unaware.add(from);
      if (event.letter.kind === 'prepare') noteRound(state, event.letter, at);
      return noteMove(memory, event, from, kind === 'accept' ? heardAt.get(from) : undefined);
    }
    case 'answered':
      if (event.reply !== null) memory.letters.set(event.reply.id, event.reply);
      return noteMove(memory, event, event.by, arrivedAt.get(event.re));
    case 'claimed':
    case 'ordered':
      return 'standing' in event ? undefined : noteMove(memory, event, event.by);
    default:
  }
}

function noteMove(memory: RedArmyMemory, { at, seq }: GameEvent, seat: Seat, promptedAt = at): void {
  const took = at - Math.max(promptedAt, memory.movedAt.get(seat) ?? 0);
  memory.movedAt.set(seat, at);
  if (!memory.people.has(seat)) return;
  memory.lastPersonMove = seq;
  if (took > 0) memory.thinking.push(took);
}

/** Abandoning a round sooner than this, without a refusal, counts as hasty. The interface never advises that. */
export const HASTY_RETRY_MS = 30_000;
/** A round that starts this soon after the last prunes no letters, so that a flood still stops the red army. */
const FLOOD = 1000;
const KEPT_ROUNDS = 4;

function noteRound(state: CunningState, { from, n }: PrepareLetter, at: number): void {
  const { asking, hastyAt } = state.memory;
  const last = asking.get(from);
  if (last !== undefined && n <= last.n) return;
  asking.set(from, { n, since: at, isRefused: false });
  if (last === undefined) return;
  if (!last.isRefused && at - last.since < HASTY_RETRY_MS) hastyAt.set(from, at);
  if (at - last.since >= FLOOD && !isMemoryFull(state)) forgetOldRounds(state, from);
}

/** Forgets up to two rounds' worth of old prepares, so that the analysis stays cheap however long officers duel. */
function forgetOldRounds({ memory, messengers, answered, header }: CunningState, officer: Seat): void {
  const { letters, held, shelved, arrivedAt } = memory;
  const all = [...letters.values()];
  const prepares = all.filter((one) => one.kind === 'prepare').filter(({ from }) => from === officer);
  const oldestKept = [...new Set(prepares.map(({ n }) => n))].sort((a, b) => b - a)[KEPT_ROUNDS - 1] ?? 0;
  const replies = new Map(all.flatMap((one) => ('re' in one ? [[one.re, one.id]] : [])));
  const isSettled = (id: string): boolean =>
    !arrivedAt.has(id) || (answered.has(id) && arrivedAt.has(replies.get(id) ?? id));
  const old = prepares.filter(({ id, n }) => n < oldestKept && isSettled(id)).slice(0, 2 * header.armies);
  for (const { id } of old) for (const one of [id, replies.get(id) ?? id]) letters.delete(one);
  for (const key of held) if (!letters.has(messengers.get(key)?.letter ?? '') && held.delete(key)) shelved.add(key);
}

/** The red army's timeouts assume that people take up to this long over a move. */
const USUAL_THINKING = 6000;
const SLOWEST = 2.5;

/** The factor by which the red army's timeouts are extended for slow players. */
export function slownessOf({ thinking }: RedArmyMemory): number {
  const median = thinking.toSorted((a, b) => a - b)[Math.floor(thinking.length / 2)] ?? 0;
  return Math.min(SLOWEST, Math.max(1, median / USUAL_THINKING));
}

/** Whether bots have learnt the time while every person stayed idle, which suggests that the people's network is down. */
export function arePeopleCutOff(state: GameState): boolean {
  if (!isCunning(state)) return false;
  const people = [...state.memory.people];
  if (!people.some(isProposer) || people.some((seat) => state.referee.orders.has(armyOf(seat)))) return false;
  const learntAt = state.referee.officers.flatMap(({ knowledge }) => [...knowledge.known.values()]);
  return learntAt.length > 0 && state.memory.lastPersonMove < Math.min(...learntAt);
}
