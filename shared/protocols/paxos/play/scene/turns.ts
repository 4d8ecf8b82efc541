/** Paxos's part in directing a scene: it plays the bots, cues people, and holds back letters that are out of turn. */
import { nextArrival } from '#shared/engine/game/delivery.ts';
import type { DirectorAction, LetterFate } from '#shared/engine/game/protocol.ts';
import { cue, playAs } from '#shared/engine/game/scene/director.ts';
import { isTurn } from '#shared/engine/game/scene/scene.ts';
import { acceptorOf, armiesOf, proposerOf, type Acceptor, type Seat } from '#shared/engine/game/seats.ts';
import { viewAt } from '#shared/engine/game/state.ts';
import { isRequest, type Letter, type Request } from '../../letters.ts';
import { ownNumbers } from '../../own-numbers.ts';
import { correctAnswerTo, unansweredRequests } from '../bots/general-bot.ts';
import { highestPromisedRound } from '../bots/officer-bot.ts';
import type { PlayerCommand } from '../commands.ts';
import type { GameState, SceneState } from '../state.ts';
import type { PlayerView } from '../view.ts';
import { isTurnAchieved } from './conditions.ts';
import { moveForCue } from './moves.ts';
import type { SceneStep, Turn } from './scene.ts';

/** A bot gives up its turn after writing to every general this often, so that a scene always ends. */
const MAX_TRIES = 10;

/** Bots stop once they have sent each other this many messengers, so that a prologue can't block the server for long. */
export const MAX_MESSENGERS = 400;

/** Free play ends after this many messengers. Otherwise bots on a fast network that loses every letter would outrun the clock. */
const MAX_FREE_MESSENGERS = 2000;

export const owesAnswer = (view: PlayerView): boolean => unansweredRequests(view).length > 0;

export function directNow(state: GameState, scene: SceneState, step: SceneStep): DirectorAction | null {
  const { people, views } = scene;
  for (const view of views.values()) {
    const [letter] = people.has(view.seat) ? [] : unansweredRequests(view);
    if (letter !== undefined) return playAs(view, correctAnswerTo(view, letter));
  }
  if (step.do === 'play') return playFreely(state, scene);
  const early = scene.scene.together === true ? scene.scene.officers.find((seat) => isIdle(scene, seat)) : undefined;
  return early === undefined ? null : cue(scene, early, { task: 'prepare' });
}

export function takeTurn(state: GameState, scene: SceneState, turn: Turn): DirectorAction {
  if (!isTurnAchieved(state, scene, turn)) return moveInTurn(state, scene, turn);
  return turn.do === 'announce' ? lastOrders(state, scene) : 'done';
}

/** The bots among the officers propose as soon as they can, and take turns to start again when nothing is on its way. */
function playFreely(state: GameState, scene: SceneState): DirectorAction {
  if (state.referee.chosen.length > 0 || scene.offstage.free >= MAX_FREE_MESSENGERS) return 'done';
  const uncued = [...scene.people].find((seat) => viewAt(scene, seat).cue?.step !== scene.index);
  if (uncued !== undefined) return cue(scene, uncued, { task: 'play' });
  const bots = scene.scene.officers
    .map((seat) => viewAt(scene, seat))
    .filter(({ seat, down }) => !scene.people.has(seat) && !down);
  // Time has to pass between two tries, or a valley that holds every letter would be flooded.
  const isStalled =
    (nextArrival(state) ?? Infinity) > state.at + state.header.valley.walk[1] &&
    ![...scene.views.values()].some(owesAnswer) &&
    bots.every(({ sent, lastSentAt }) => sent.length === 0 || lastSentAt < state.at);
  const moves = bots
    .sort((a, b) => a.proposer.highest - b.proposer.highest)
    .map((view) => [view, moveForCue(view, { task: 'claim' }, wishOf(state, view))] as const);
  const [view, move] = moves.find(([, one]) => one?.type === 'accept') ?? (isStalled ? moves[0] : undefined) ?? [];
  return view === undefined || move === null || move === undefined
    ? 'wait'
    : playAs(view, inCharacter(state, view, move));
}

/** Whether the seat is a person who has neither sent a letter nor been cued to. */
function isIdle(scene: SceneState, seat: Seat): boolean {
  const { cue: asked, sent, down } = viewAt(scene, seat);
  return scene.people.has(seat) && asked === null && sent.length === 0 && !down;
}

function moveInTurn(state: GameState, scene: SceneState, turn: Turn): DirectorAction {
  const view = viewAt(scene, turn.by);
  const task = { task: turn.do, ...(turn.do === 'accept' ? { to: addressees(view, turn) } : {}) };
  if (scene.people.has(turn.by)) {
    return cue(
      scene,
      turn.by,
      scene.cued ? { ...task, again: true } : turn.open === true ? { ...task, open: true } : task,
    );
  }
  const command = moveForCue(view, task, wishOf(state, view));
  const givesUp = scene.sent >= MAX_TRIES * state.header.armies || scene.offstage.directed >= MAX_MESSENGERS;
  if (command === null || givesUp) return 'done';
  return playAs(view, inCharacter(state, view, command));
}

/** An accept goes to the generals who promised, and to any others that the turn is meant to reach. */
function addressees(view: PlayerView, { reach = [] }: Turn): readonly Acceptor[] {
  const promises = view.proposer.promises.get(highestPromisedRound(view) ?? 0);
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
function lastOrders({ header, referee }: GameState, scene: SceneState): DirectorAction {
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
    const order = bot === undefined ? null : moveForCue(bot, { task: 'obey' }, '');
    if (bot !== undefined && order !== null) return playAs(bot, order);
  }
  return waiting ? 'wait' : 'done';
}

/** A letter that is sent out of turn waits in the valley until its turn comes, so a fast player can't overtake the scene. */
export function fateOf(scene: SceneState, step: SceneStep, letter: Letter, waiting: boolean): LetterFate {
  if (isRequest(letter)) return fateOfRequest(scene, step, letter);
  if (letter.kind !== 'announce') return !waiting || step.do === 'release' ? 'pass' : 'hold';
  return step.do === 'announce' || (step.do === 'confirm' && step.by === letter.from) ? 'pass' : 'hold';
}

function fateOfRequest(scene: SceneState, step: SceneStep, { kind, from, to }: Request): LetterFate {
  if (!isTurn(step) || step.by !== from) return 'hold';
  // An officer that has no majority to propose with must be able to get one.
  if (step.do === 'accept' && kind === 'prepare')
    return highestPromisedRound(viewAt(scene, from)) === null ? 'pass' : 'hold';
  if (step.do === 'prepare' && kind === 'accept') return 'hold';
  return step.reach === undefined || step.reach.includes(to) ? 'pass' : 'capture';
}
