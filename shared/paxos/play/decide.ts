/**
 * `decide` turns a command into events or a refusal. It is pure: the time is an argument, and randomness comes from the
 * session's seed. An act that only breaks the rules passes. An impossible act is refused.
 */
import { EMPTY_NOTEBOOK } from '../notebook.ts';
import { impossible } from '../possible.ts';
import { findings } from '../referee.ts';
import { isAcceptor, isProposer, seatsOf } from '../../game/seats.ts';
import { actOf, type Act } from './act.ts';
import type { Actor, ChooseCommand, Command, HostCommand } from './commands.ts';
import { arrivals, departures, divert, releases, sendOn } from '../../game/delivery.ts';
import { causeOf } from '../rules.ts';
import type { GameEvent, UnstampedEvent } from './events.ts';
import type { Refusal } from '../../game/refusal.ts';
import { faultInAct } from './record-validation.ts';
import { tooHighFor } from './known-numbers.ts';
import { completesAnnouncement, completesOrders } from './mission.ts';
import { stepAt } from './scene/scene.ts';
import { stamp } from '../../game/stamp.ts';
import { hasEnded, type GameState } from './state.ts';

export type Decision =
  | { readonly ok: true; readonly events: readonly GameEvent[] }
  | { readonly ok: false; readonly refusal: Refusal };

/** `now` is game time in milliseconds; no event is stamped earlier than the one before it. */
export function decide(state: GameState, command: Command, actor: Actor, now: number): Decision {
  const at = Math.max(state.at, now);
  const refused = refusalFor(state, command, actor);
  const outcome = refused ?? eventsFor(state, command, actor, at);
  if ('code' in outcome) return { ok: false, refusal: outcome };
  const released = releases(state, outcome, at);
  const happened = released.length === 0 ? outcome : [...outcome, ...released];
  return {
    ok: true,
    events: happened.map((event, i) => stamp(event, state.seq + i + 1, at)),
  };
}

type Outcome = readonly UnstampedEvent[] | Refusal;

function eventsFor(state: GameState, command: Command, actor: Actor, at: number): Outcome {
  switch (command.type) {
    case 'arrive': {
      const arrived = arrivals(state, at);
      return [...arrived, ...nightfall(state, arrived, at), ...ending(state, at)];
    }
    case 'pause':
    case 'resume':
    case 'end':
    case 'dawn':
      return decideForHost(state, command, at);
    case 'seat':
      return [{ ...command, type: 'seated' }];
    case 'step':
      return beginStep(state, command.step, at);
    case 'cue':
      return [{ type: 'cued', seat: command.seat, cue: command.cue }];
    case 'choose':
      return choose(state, command, actor);
    case 'capture':
    case 'hold':
    case 'release':
    case 'delay':
    case 'copy':
      return divert(state, command, at);
    default: {
      if (actor.role !== 'player') return refuse('not-your-act', { act: command.type });
      const acts = actOf(state, command, actor.seat);
      if ('code' in acts) return acts;
      for (const act of acts) {
        const reason = reasonAgainst(state, act);
        if (reason !== null) return reason;
      }
      if (completesOrders(state, acts)) return [...acts, { type: 'ended' }];
      return [...acts, ...departures(state, acts, at)];
    }
  }
}

function decideForHost({ ends }: GameState, command: HostCommand, at: number): Outcome {
  switch (command.type) {
    case 'pause':
      return [{ type: 'paused' }];
    case 'resume':
      return [{ type: 'resumed' }];
    case 'end':
      return [{ type: 'ended' }];
    case 'dawn':
      return ends === null ? [{ type: 'dawn', ends: at + command.within }] : refuse('dawn-called', {});
  }
}

/** The world acts, and the letters that were waiting for this step set out. */
function beginStep(state: GameState, index: number, at: number): Outcome {
  const step = state.scene === null ? null : stepAt(state.scene.scene, index);
  if (step === null) return refuse('not-your-act', { act: 'step' });
  const events: UnstampedEvent[] = [{ type: 'stepped', step: index, say: step.say ?? {} }];
  if (step.do === 'rain') events.push({ type: 'wrote', by: step.on, notebook: EMPTY_NOTEBOOK, world: true });
  if (step.do === 'raid' && !state.down.has(step.on)) events.push({ type: 'crashed', seat: step.on });
  if (step.do === 'recover' && state.down.has(step.on)) events.push({ type: 'recovered', seat: step.on });
  return [...events, ...sendOn(state, step, at)];
}

/** Only the first answer counts. */
function choose({ scene }: GameState, { step, option }: ChooseCommand, actor: Actor): Outcome {
  const seat = actor.role === 'player' ? actor.seat : null;
  const cue = seat === null ? null : scene?.views.get(seat)?.cue;
  if (seat === null || cue?.task !== 'ask' || cue.step !== step) return refuse('not-your-act', { act: 'choose' });
  return [{ type: 'chose', seat, step, option }];
}

/** If the header sets `night`, dawn is called when the night or the mission ends, unless it has been called already. */
function nightfall(state: GameState, arrived: readonly UnstampedEvent[], at: number): readonly UnstampedEvent[] {
  const { night } = state.header;
  if (night === undefined || state.ends !== null) return [];
  return night.at <= at || completesAnnouncement(state, arrived) ? [{ type: 'dawn', ends: at + night.within }] : [];
}

function ending({ ends }: GameState, at: number): readonly UnstampedEvent[] {
  return ends !== null && ends <= at ? [{ type: 'ended' }] : [];
}

/** Layer 1: the same checks as for a record that comes from outside. */
function reasonAgainst(state: GameState, act: Act): Refusal | null {
  const { referee, header } = state;
  const most = tooHighFor(state, act);
  const reason =
    faultInAct(act, header.armies) ??
    impossible(referee.messages, act) ??
    (most === null ? null : refuse('number-too-high', { most }));
  if (reason !== null || header.level !== 'guided') return reason;
  // At this level, only a notebook that the world has erased can lead to a violation that is not a root.
  const wrong = findings(referee, act).find(({ rule, root }) => root && causeOf(rule) !== 'hidden');
  return wrong ? refuse('blocked', { rule: wrong.rule }) : null;
}

/** Whether this actor may send this command. A host may also play the red army. */
function isActOf(actor: Actor, { type }: Command): boolean {
  switch (type) {
    case 'prepare':
    case 'accept':
    case 'claim':
      return actor.role === 'player' && isProposer(actor.seat);
    case 'answer':
    case 'write':
      return actor.role === 'player' && isAcceptor(actor.seat);
    case 'announce':
    case 'order':
    case 'choose':
      return actor.role === 'player';
    case 'pause':
    case 'resume':
    case 'dawn':
      return actor.role === 'host';
    case 'end':
      return actor.role === 'host' || actor.role === 'world';
    case 'step':
    case 'cue':
      return actor.role === 'world';
    case 'seat':
      return actor.role === 'room';
    case 'capture':
    case 'hold':
    case 'release':
    case 'delay':
    case 'copy':
      return actor.role === 'host' || actor.role === 'red';
    case 'arrive':
      return actor.role === 'clock';
  }
}

/** A game with only announcements allows no proposals or claims. */
function isWritten({ header }: GameState, { type }: Command): boolean {
  return header.letters !== 'announcements' || !['prepare', 'accept', 'claim'].includes(type);
}

function refusalFor(state: GameState, command: Command, actor: Actor): Refusal | null {
  const { armies } = state.header;
  if (actor.role === 'player' && !seatsOf(armies).includes(actor.seat)) {
    return refuse('unknown-seat', { seat: actor.seat, armies });
  }
  if (!isActOf(actor, command) || !isWritten(state, command)) return refuse('not-your-act', { act: command.type });
  if (hasEnded(state)) return refuse('after-end', {});
  if (actor.role === 'player' && state.down.has(actor.seat) && command.type !== 'choose')
    return refuse('seat-down', {});
  if (command.type === 'resume') return state.paused ? null : refuse('not-paused', {});
  // During a pause only the host and the room act. The host may end the game or control the messengers.
  const waits = (actor.role !== 'host' && actor.role !== 'room') || command.type === 'pause';
  return state.paused && waits ? refuse('paused', {}) : null;
}

function refuse(code: Refusal['code'], params: Refusal['params']): Refusal {
  return { code, params };
}
