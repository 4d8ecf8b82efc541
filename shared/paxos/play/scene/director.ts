/**
 * The director runs a scene. It plays the bots, cues people when it is their turn, and begins the next step once the
 * current one is achieved. It reads the state and never the clock, so nothing depends on how fast anyone plays.
 */
import { ownNumbers } from '../../own-numbers.ts';
import { agreementHolds } from '../../referee.ts';
import { acceptorOf, armiesOf, proposerOf, type Acceptor, type Seat } from '../../../game/seats.ts';
import { dutifully, unanswered } from '../bots/general-bot.ts';
import { roundInHand } from '../bots/officer-bot.ts';
import type { Actor, Command, PlayerCommand } from '../commands.ts';
import { decide } from '../decide.ts';
import { nextArrival } from '../../../game/delivery.ts';
import type { GameEvent } from '../events.ts';
import { hasEnded, type GameState } from '../state.ts';
import type { PlayerView } from '../view.ts';
import { isAchieved, isQuiet, viewAt, type SceneState } from './conditions.ts';
import { moveFor } from './moves.ts';
import { isTurn, stepAt, type Cue, type Turn } from './scene.ts';

/** Applies an event to the state, and to whatever else follows the game. */
type Apply = (event: GameEvent) => void;

type Move = readonly [command: Command, actor: Actor];

const WORLD: Actor = { role: 'world' };

/** A bot gives up its turn after writing to every general this often, so that a scene always ends. */
const MOST_TRIES = 10;

/**
 * Bots give up all their turns once they have sent each other this many messengers. The server plays a prologue
 * without a break, so this bounds how long a scene can block it.
 */
export const MOST_MESSENGERS = 400;

/** Free play ends after this many, or bots in a fast valley that loses every letter would retry faster than the clock runs. */
const MOST_FREE_MESSENGERS = 2000;

/** Makes every move that the scene makes by itself at this moment. It does nothing in a game without a scene. */
export function direct(state: GameState, now: number, apply: Apply): void {
  run(state, now, apply, Infinity);
}

/** Plays the prologue from start to finish, with the game time running ahead. Call it before anybody is seated. */
export function playPrologue(state: GameState, apply: Apply): void {
  const steps = state.scene?.scene.prologue?.length ?? 0;
  if (steps === 0) return;
  run(state, state.at, apply, steps);
  for (let due = nextArrival(state); due !== null; due = nextArrival(state)) {
    if (!make(state, [{ type: 'arrive' }, { role: 'clock' }], due, apply)) return;
    run(state, due, apply, steps);
  }
}

/** Stops short of the step with the index `limit`. */
function run(state: GameState, now: number, apply: Apply, limit: number): void {
  const { scene } = state;
  while (scene !== null && !state.paused && !hasEnded(state)) {
    const move = nextMove(state, scene);
    if (move === 'wait') return;
    // If a bot's move is refused, its step can't be achieved either.
    if (move !== 'done' && make(state, move, now, apply)) continue;
    const step = nextStep(state, scene);
    if (step >= limit) return;
    make(state, [stepAt(scene.scene, step) === null ? { type: 'end' } : { type: 'step', step }, WORLD], now, apply);
  }
}

/** Returns false if the move is refused. */
function make(state: GameState, [command, actor]: Move, now: number, apply: Apply): boolean {
  const decision = decide(state, command, actor, now);
  if (decision.ok) decision.events.forEach(apply);
  return decision.ok;
}

function nextStep({ referee }: GameState, { scene, index }: SceneState): number {
  let next = index + 1;
  while (stepAt(scene, next)?.unless === 'broken' && !agreementHolds(referee)) next += 1;
  return next;
}

function nextMove(state: GameState, scene: SceneState): Move | 'wait' | 'done' {
  const { step, people, views } = scene;
  if (step === null) return 'done';
  for (const view of views.values()) {
    const [letter] = people.has(view.seat) ? [] : unanswered(view);
    if (letter !== undefined) return play(view, dutifully(view, letter));
  }
  if (step.do === 'play') return playFreely(state, scene);
  const early = scene.scene.together === true ? scene.scene.officers.find((seat) => isIdle(scene, seat)) : undefined;
  if (early !== undefined) return cue(scene, early, { task: 'prepare' });
  if (!isQuiet(state, scene)) return 'wait';

  if (step.do === 'ask') {
    // In a room full of people, a question would keep the others waiting.
    const [alone, other] = people;
    if (scene.answered || alone === undefined || other !== undefined) return 'done';
    return cue(scene, alone, { task: 'ask', topic: step.topic });
  }
  if (!isTurn(step)) return 'done';
  if (!isAchieved(state, scene, step)) return takeTurn(state, scene, step);
  return step.do === 'announce' ? lastOrders(state, scene) : 'done';
}

/** The bots among the officers propose as soon as they can, and take turns to start again when nothing is on its way. */
function playFreely(state: GameState, scene: SceneState): Move | 'wait' | 'done' {
  if (state.referee.chosen.length > 0 || scene.offstage.free >= MOST_FREE_MESSENGERS) return 'done';
  const uncued = [...scene.people].find((seat) => viewAt(scene, seat).cue?.step !== scene.index);
  if (uncued !== undefined) return cue(scene, uncued, { task: 'play' });
  const bots = scene.scene.officers
    .map((seat) => viewAt(scene, seat))
    .filter(({ seat, down }) => !scene.people.has(seat) && !down);
  // Time has to pass between two tries, or a valley that holds every letter would be flooded.
  const isStalled =
    isQuiet(state, scene, state.at + state.header.valley.walk[1]) &&
    bots.every(({ sent, lastSentAt }) => sent.length === 0 || lastSentAt < state.at);
  const moves = bots
    .sort((a, b) => a.proposer.highest - b.proposer.highest)
    .map((view) => [view, moveFor(view, { task: 'claim' }, wishOf(state, view))] as const);
  const [view, move] = moves.find(([, one]) => one?.type === 'accept') ?? (isStalled ? moves[0] : undefined) ?? [];
  return view === undefined || move === null || move === undefined
    ? 'wait'
    : play(view, inCharacter(state, view, move));
}

/** A person who has neither written nor been asked to. */
function isIdle(scene: SceneState, seat: Seat): boolean {
  const { cue: asked, sent, down } = viewAt(scene, seat);
  return scene.people.has(seat) && asked === null && sent.length === 0 && !down;
}

function takeTurn(state: GameState, scene: SceneState, turn: Turn): Move | 'wait' | 'done' {
  const view = viewAt(scene, turn.by);
  const task = { task: turn.do, ...(turn.do === 'accept' ? { to: addressees(view, turn) } : {}) };
  if (scene.people.has(turn.by)) {
    return cue(
      scene,
      turn.by,
      scene.cued ? { ...task, again: true } : turn.open === true ? { ...task, open: true } : task,
    );
  }
  const command = moveFor(view, task, wishOf(state, view));
  const givesUp = scene.sent >= MOST_TRIES * state.header.armies || scene.offstage.directed >= MOST_MESSENGERS;
  if (command === null || givesUp) return 'done';
  return play(view, inCharacter(state, view, command));
}

/** An accept goes to the generals who promised, and to any others that the turn is meant to reach. */
function addressees(view: PlayerView, { reach = [] }: Turn): readonly Acceptor[] {
  const promises = view.proposer.promises.get(roundInHand(view) ?? 0);
  return armiesOf(view.header.armies)
    .filter((army) => promises?.has(army) !== false || reach.includes(acceptorOf(army)))
    .map(acceptorOf);
}

/** A bot that is free to choose avoids the times that others have proposed, so that there is something to disagree on. */
function wishOf({ header, referee }: GameState, view: PlayerView): string {
  const own = view.header.wish ?? '06:00';
  const taken = [...referee.proposed].flatMap(([n, values]) => (view.proposer.accepts.has(n) ? [] : [...values]));
  return [own, ...Object.values(header.wishes)].find((wish) => !taken.includes(wish)) ?? own;
}

/** A saboteur proposes its wish whatever is reported, and no bot takes a number that a person has used by mistake. */
function inCharacter(state: GameState, view: PlayerView, command: PlayerCommand): PlayerCommand {
  const { header, referee } = state;
  if (command.type === 'accept' && header.stage?.[view.seat]?.breaks !== undefined) {
    return view.proposer.accepts.has(command.n) ? command : { ...command, value: wishOf(state, view) };
  }
  if (command.type !== 'prepare') return command;
  let { n } = command;
  while (referee.owners.has(n)) n += ownNumbers(view.seat, view.header).step;
  return { ...command, n };
}

/** Every army that has heard the time gives its order. Where a person has heard it, the order is theirs to give. */
function lastOrders({ header, referee }: GameState, scene: SceneState): Move | 'wait' | 'done' {
  let waiting = false;
  for (const army of armiesOf(header.armies)) {
    if (referee.orders.has(army)) continue;
    const informed = [acceptorOf(army), proposerOf(army)]
      .map((seat) => viewAt(scene, seat))
      .filter(({ down, knowledge }) => !down && knowledge.known.size + knowledge.told.size > 0);
    for (const { seat } of informed.filter(({ seat: one }) => scene.people.has(one))) {
      const move = cue(scene, seat, { task: 'obey' });
      if (move !== 'wait') return move;
      waiting = true;
    }
    const [bot] = informed.some(({ seat }) => scene.people.has(seat)) ? [] : informed;
    const order = bot === undefined ? null : moveFor(bot, { task: 'obey' }, '');
    if (bot !== undefined && order !== null) return play(bot, order);
  }
  return waiting ? 'wait' : 'done';
}

/** Cues a person, or waits for them if the cue already stands. */
function cue(scene: SceneState, seat: Seat, task: Omit<Cue, 'step'>): Move | 'wait' {
  const standing = viewAt(scene, seat).cue;
  if (standing?.step === scene.index && standing.task === task.task) return 'wait';
  return [{ type: 'cue', seat, cue: { step: scene.index, ...task } }, WORLD];
}

function play({ seat }: PlayerView, command: PlayerCommand): Move {
  return [command, { role: 'player', seat }];
}
