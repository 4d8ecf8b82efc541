/**
 * The director runs a scene. It plays the bots, cues people when it is their turn, and begins the next step once the
 * current one is achieved. It reads the state and never the clock, so nothing depends on how fast anyone plays.
 */
import type { Actor, Command } from '../commands.ts';
import { decide } from '../decide.ts';
import { nextArrival } from '../delivery.ts';
import type { GameEvent } from '../events.ts';
import type { DirectorAction, Protocol } from '../protocol.ts';
import type { Seat } from '../seats.ts';
import { hasEnded, viewAt, type GameState, type SceneState } from '../state.ts';
import { isTurn, stepAt, type Cue } from './scene.ts';

type Apply = (event: GameEvent) => void;

const WORLD: Actor = { role: 'world' };

/** Makes every move that the scene makes by itself at this moment. It does nothing in a game without a scene. */
export function directScene(protocol: Protocol, state: GameState, now: number, apply: Apply): void {
  run(protocol, state, now, apply, Infinity);
}

/** Plays the prologue from start to finish, with the game time running ahead. Call it before anybody is seated. */
export function playPrologue(protocol: Protocol, state: GameState, apply: Apply): void {
  const steps = state.scene?.scene.prologue?.length ?? 0;
  if (steps === 0) return;
  run(protocol, state, state.at, apply, steps);
  for (let due = nextArrival(state); due !== null; due = nextArrival(state)) {
    if (!make(protocol, state, [{ type: 'arrive' }, { role: 'clock' }], due, apply)) return;
    run(protocol, state, due, apply, steps);
  }
}

/** Advances the scene as far as possible, but stops before the step with the index `limit`. */
function run(protocol: Protocol, state: GameState, now: number, apply: Apply, limit: number): void {
  const { scene } = state;
  while (scene !== null && !state.paused && !hasEnded(state)) {
    const move = nextMove(protocol, state, scene);
    if (move === 'wait') return;
    // If a bot's move is refused, its step can't be achieved either.
    if (move !== 'done' && make(protocol, state, move, now, apply)) continue;
    const step = nextStep(protocol, state, scene);
    if (step >= limit) return;
    make(
      protocol,
      state,
      [stepAt(scene.scene, step) === null ? { type: 'end' } : { type: 'step', step }, WORLD],
      now,
      apply,
    );
  }
}

/** Returns false if the move is refused. */
function make(
  protocol: Protocol,
  state: GameState,
  [command, actor]: readonly [Command, Actor],
  now: number,
  apply: Apply,
): boolean {
  const decision = decide(protocol, state, command, actor, now);
  if (decision.ok) decision.events.forEach(apply);
  return decision.ok;
}

function nextStep({ scenes }: Protocol, { referee }: GameState, { scene, index }: SceneState): number {
  let next = index + 1;
  while (stepAt(scene, next)?.unless === 'broken' && scenes.isBroken(referee)) next += 1;
  return next;
}

function nextMove({ scenes }: Protocol, state: GameState, scene: SceneState): DirectorAction {
  const { step, people, views } = scene;
  if (step === null) return 'done';
  const atOnce = scenes.atOnce(state, scene, step);
  if (atOnce !== null) return atOnce;
  // The scene waits until no messenger is in transit and every letter has been answered.
  if (nextArrival(state) !== null || [...views.values()].some(scenes.owesAnswer)) return 'wait';
  if (isTurn(step)) return scenes.takeTurn(state, scene, step);
  if (step.do !== 'ask') return 'done';
  // Only a solo player is asked questions, because a question would keep other people waiting.
  const [alone, other] = people;
  if (scene.answered || alone === undefined || other !== undefined) return 'done';
  return cue(scene, alone, { task: 'ask', topic: step.topic });
}

/** Prompts a person to do a task, or waits if that prompt is already active. */
export function cue<Task extends Omit<Cue, 'step'>>(scene: SceneState, seat: Seat, task: Task): DirectorAction {
  const standing = viewAt(scene, seat).cue;
  if (standing?.step === scene.index && standing.task === task.task) return 'wait';
  return [{ type: 'cue', seat, cue: { step: scene.index, ...task } }, WORLD];
}

export function playAs({ seat }: { readonly seat: Seat }, move: Command): DirectorAction {
  return [move, { role: 'player', seat }];
}
