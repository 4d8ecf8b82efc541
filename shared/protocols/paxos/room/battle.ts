/** The plot of a battle without the cunning red army, and when a battle's bots move. All times are milliseconds of game time. */
import { nextArrival } from '#shared/engine/game/delivery.ts';
import { isVersus, modeOf } from '#shared/engine/game/mode.ts';
import type { Dice } from '#shared/engine/game/dice.ts';
import type { LetterMatch, ScriptLine } from '#shared/engine/game/network.ts';
import {
  acceptorsOf,
  armyOf,
  isAcceptor,
  isProposer,
  proposerOf,
  quorumOf,
  type Seat,
} from '#shared/engine/game/seats.ts';
import type { BattleSetup, BotPolicy, BotTable } from '#shared/engine/room/hosting.ts';
import { isCunning, arePeopleCutOff } from '../cunning/memory.ts';
import { botToCue } from '../cunning/red-army.ts';
import { isRequest } from '../letters.ts';
import { honestBot } from '../play/bots/honest-bot.ts';
import type { PlayerCommand } from '../play/commands.ts';
import type { GameHeader } from '../play/header.ts';
import { isMoveDue } from '../play/progress.ts';
import { FRIEND, isRefused } from '../play/patience.ts';
import type { GameState } from '../play/state.ts';
import type { PlayerView } from '../play/view.ts';
import { officerIn } from '../referee.ts';
import { IGNORED_MS } from './bot-policy.ts';

/**
 * Sets a rival against the leading officer, who is a person if possible. The rival outbids the leader's first round and gets its
 * own time chosen, but never learns that. The two officers' majorities share only one general, also a person if possible. So
 * consensus depends on that general's report, and on the leader's adopting it.
 *
 * Two people who are officers need no bot for a rival, and a host's own script replaces the plot.
 */
export function dealRivalry(
  { settings: { armies, valley }, people }: BattleSetup,
  dice: Dice,
): Partial<Pick<GameHeader, 'valley' | 'rival'>> {
  const [leader = 'P1', second] = people.filter(isProposer);
  if (second !== undefined || valley.script.length > 0) return {};
  const rival = proposerOf((armyOf(leader) % armies) + 1);
  const isBot = (seat: Seat): number => Number(!people.includes(seat));
  const generals = dice.shuffled(acceptorsOf(armies)).sort((a, b) => isBot(a) - isBot(b));
  const captured: readonly LetterMatch[] = [
    ...generals.slice(1, quorumOf(armies)).map((to) => ({ from: rival, to, kind: 'accept', nth: 1 })),
    ...generals.slice(quorumOf(armies)).flatMap((from) => [
      { from, to: rival, kind: 'accepted', nth: 1 },
      { from, to: leader, kind: 'promise', nth: 1 },
      { from, to: leader, kind: 'promise', nth: 2 },
      { from, to: leader, kind: 'accepted', nth: 1 },
    ]),
  ];
  const script = captured.map((match): ScriptLine => ({ match, do: 'capture' }));
  return { rival, valley: { ...valley, ownCampAtOnce: false, script } };
}

/** In a match, a bot is the rival of a person who is the only officer. */
export function dealTurn({ settings: { armies }, people }: BattleSetup): Pick<GameHeader, 'rival'> {
  const [officer, second] = people.filter(isProposer);
  return officer === undefined || second !== undefined ? {} : { rival: proposerOf((armyOf(officer) % armies) + 1) };
}

/**
 * How long the game has to stand still before bots act for people. Until `order`, a bot leaves the army's order to a person in its
 * camp. Until `announce`, an officer who has given their order may tell the other armies, before their bots find out for themselves.
 */
const waitsForPeople = (header: GameHeader): { readonly order: number; readonly announce: number } =>
  isVersus(header) ? { order: FRIEND.silence, announce: FRIEND.silence } : { order: 30_000, announce: 15_000 };
/** The cunning red army decides when a bot begins a round, unless nothing has happened for this long. */
const UNCUED_MS = 60_000;
/** The rival gives way after this many rounds without a proposal. */
const RIVAL_ROUNDS = 3;
/** In a match, the rival tries again after the time that another officer needs for a whole round. */
const RIVAL_AGAIN_MS = 30_000;
/** In a match, the longest that a bot general waits for a person to answer the same request. */
const ANSWER_MS = 15_000;

/** A bot's move follows from its own view. It reads `state` only to wait for people, however slowly they play. */
export function battlePolicy(
  state: GameState,
  view: PlayerView,
  table: BotTable<PlayerView>,
): BotPolicy<PlayerCommand> {
  const temper = { wish: view.header.wish ?? '06:00', patience: 0 };
  return {
    hasTimeouts: true,
    next(now) {
      const move = honestBot(view, temper, now);
      if (move?.type === 'prepare') return mayBeginRound(state, view, table, now) ? move : null;
      if (move?.type === 'answer') return awaitsPerson(state, view, table, move.re, now) ? null : move;
      if (move?.type !== 'order' || state.ends !== null) return move;
      const hasPerson = table.people().some((seat) => armyOf(seat) === armyOf(view.seat));
      return hasPerson && (now - state.at < waitsForPeople(state.header).order || arePeopleCutOff(state)) ? null : move;
    },
  };
}

/**
 * In a match, bots that could form a majority by themselves let a person's reply go first. They don't wait for a letter that the
 * red army has stopped.
 */
function awaitsPerson(
  { header, referee, messengers, answered }: GameState,
  view: PlayerView,
  table: BotTable<PlayerView>,
  re: string,
  now: number,
): boolean {
  if (modeOf(header) !== 'match') return false;
  const people: readonly Seat[] = table.people().filter(isAcceptor);
  const { letter: request, firstAt = 0 } = view.received.get(re) ?? {};
  if (request === undefined || !isRequest(request)) return false;
  if (header.armies - people.length < referee.quorum || now - firstAt >= ANSWER_MS) return false;

  const { letters, undelivered, burnt, down } = referee.messages;
  const [shortest, longest] = table.settings.valley.walk;
  const arrivalOf = (id: string): number =>
    Math.min(...[...messengers.values()].map(({ letter, due }) => (letter === id ? (due ?? Infinity) : Infinity)));
  const asks = [...letters.values()].filter(
    (one) => one.from === request.from && one.kind === request.kind && one.n === request.n && people.includes(one.to),
  );
  return asks.some(({ id, to }) => {
    if (undelivered.has(id)) return !down.has(to) && arrivalOf(id) <= now + longest;
    if (!answered.has(id)) return !burnt.has(id);
    const reply = [...letters.values()].find((one) => 're' in one && one.re === id);
    const arrival = reply === undefined ? Infinity : arrivalOf(reply.id);
    return arrival > now + shortest && arrival <= now + longest;
  });
}

function mayBeginRound(state: GameState, view: PlayerView, table: BotTable<PlayerView>, now: number): boolean {
  const { header, referee } = state;
  const { seat, proposer } = view;
  if (referee.orders.has(armyOf(seat))) return false;
  const cue = isCunning(state) ? botToCue(state, now) : null;
  if (cue === seat || (cue !== null && now - state.at < UNCUED_MS)) return cue === seat;
  const isRival = seat === header.rival;
  if (isRival && modeOf(header) === 'match') {
    // A general who is still answering isn't buried in another round.
    if (table.people().some((one) => isAcceptor(one) && isMoveDue(state, one))) return false;
    if (proposer.highest > 0) return now >= view.lastSentAt + RIVAL_AGAIN_MS;
    // The person gets to propose first, however long the red army keeps their promises from them.
    return table.people().every((one) => isAcceptor(one) || officerIn(referee, one).proposer.accepts.size > 0);
  }
  if (isRival && proposer.accepts.size === 0 && proposer.prepared.size < RIVAL_ROUNDS) {
    // The rival starts once the leader's first letter has arrived, so that it doesn't overtake the leader's other letters.
    const { letters, undelivered } = referee.messages;
    if (proposer.highest === 0 ? letters.size > undelivered.size : isRefused(view)) return true;
  }
  const officers = table.people().filter(isProposer);
  if (officers.some((officer) => !referee.orders.has(armyOf(officer)))) return false;

  const { valley, pace } = table.settings;
  const silence = now - state.at;
  if ((nextArrival(state) ?? Infinity) <= now + valley.walk[1]) return false;
  if (acceptorsOf(header.armies).some((general) => isMoveDue(state, general))) return silence >= IGNORED_MS;
  // Officer 1 goes first. Its turn is long enough for any bot to think of a move.
  const turn = (pace[1] + 1000) * (seat === 'P1' ? 1 : 2);
  return silence >= turn + (officers.length > 0 ? waitsForPeople(header).announce : 0);
}
