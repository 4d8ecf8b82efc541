/**
 * `decide` turns a command into events or a refusal. It is pure: the time is an argument, and randomness comes from the
 * session's seed. An act that only breaks the rules passes. An impossible act is refused.
 */
import {
  isEngineCommand,
  maySend,
  type Actor,
  type ChooseCommand,
  type Command,
  type EngineCommand,
  NIGHT_RAID_MS,
  RAID_MS,
  RED_MOVE_MS,
  RED_MOVES,
  type HostCommand,
  type Move,
  type RaidCommand,
} from './commands.ts';
import { followsScript, isVersus, modeOf } from './mode.ts';
import { arrivals, departures, divert, releases, releaseForStep } from './delivery.ts';
import type { GameEvent, UnstampedEvent } from './events.ts';
import type { Protocol } from './protocol.ts';
import type { Refusal } from './refusal.ts';
import { isTurn, stepAt } from './scene/scene.ts';
import { hasEnded, type GameState } from './state.ts';

export type Decision<Event = GameEvent> =
  | { readonly ok: true; readonly events: readonly Event[] }
  | { readonly ok: false; readonly refusal: Refusal };

/** `now` is game time in milliseconds; no event is stamped earlier than the one before it. */
export function decide(protocol: Protocol, state: GameState, command: Command, actor: Actor, now: number): Decision {
  const at = Math.max(state.at, now);
  const refused = refusalFor(protocol, state, command, actor);
  const outcome =
    refused ??
    (isEngineCommand(command)
      ? eventsFor(protocol, state, command, actor, at)
      : move(protocol, state, command, actor, at));
  if ('code' in outcome) return { ok: false, refusal: outcome };
  const released = releases(state, outcome, at);
  const happened = released.length === 0 ? outcome : [...outcome, ...released];
  return {
    ok: true,
    events: happened.map((event, i) => stampEvent(event, state.seq + i + 1, at)),
  };
}

type Outcome = readonly UnstampedEvent[] | Refusal;

function move(protocol: Protocol, state: GameState, command: Move, actor: Actor, at: number): Outcome {
  if (actor.role !== 'player') return refuse('not-your-act', { act: command.type });
  const acts = protocol.decide(state, command, actor.seat, at);
  if ('code' in acts) return acts;
  if (protocol.endsWith(state, acts)) return [...acts, { type: 'ended' }];
  const events = [...acts, ...departures(protocol, state, acts, at)];
  const within = state.ends === null ? protocol.dawnAfter(state, acts) : null;
  return within === null ? events : [...events, { type: 'dawn', ends: at + within }];
}

function eventsFor(protocol: Protocol, state: GameState, command: EngineCommand, actor: Actor, at: number): Outcome {
  if (actor.role === 'red' && modeOf(state.header) === 'campaign') return catchMessenger(state, command, at);
  if (actor.role === 'red' && isVersus(state.header)) return spendMove(protocol, state, command, at);
  switch (command.type) {
    case 'arrive': {
      const happening = protocol.nextHappening(state);
      if (happening !== null && happening.at <= at) return happening.events;
      const arrived = arrivals(state, at);
      return [...arrived, ...recoveries(state, at), ...nightfall(protocol, state, arrived, at), ...ending(state, at)];
    }
    case 'pause':
    case 'resume':
    case 'end':
    case 'dawn':
      return decideForHost(state, command, at);
    case 'seat':
      return [{ ...command, type: 'seated' }];
    case 'step':
      return beginStep(protocol, state, command.step, at);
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
    case 'raid':
    case 'recover':
      return raid(protocol, state, command, at);
  }
}

/** In a campaign, the red army can only capture, and only a few times. */
function catchMessenger(state: GameState, command: EngineCommand, at: number): Outcome {
  if (command.type !== 'capture') return refuse('not-your-act', { act: command.type });
  if (state.catches >= (state.header.campaign?.catches ?? 0)) return refuse('no-catches', {});
  const caught = divert(state, command, at);
  return 'code' in caught ? caught : [{ type: 'captured', letter: command.letter, copy: command.copy, byRed: true }];
}

/** With `redLimits`, each red army command costs part of an allowance, and none stops a messenger or a seat for long. */
function spendMove(protocol: Protocol, state: GameState, command: EngineCommand, at: number): Outcome {
  let outcome: Outcome;
  if (command.type === 'raid') outcome = raid(protocol, state, command, at);
  else if (command.type === 'hold') outcome = divert(state, { ...command, type: 'delay', by: RED_MOVE_MS.hold }, at);
  else if (command.type === 'capture' || command.type === 'copy') outcome = divert(state, command, at);
  else return refuse('not-your-act', { act: command.type });
  if (state.catches + RED_MOVES[command.type] > (state.header.redLimits?.moves ?? 0)) return refuse('no-catches', {});
  return 'code' in outcome ? outcome : outcome.map((event) => ({ ...event, byRed: true }));
}

/** In a lesson, only the scene raids, because its plot depends on who is down. */
function raid({ outline }: Protocol, { header, referee }: GameState, { type, seat }: RaidCommand, at: number): Outcome {
  const { armies } = header;
  if (followsScript(header)) return refuse('not-your-act', { act: type });
  if (!outline.seats(armies).includes(seat)) return refuse('unknown-seat', { seat, armies });
  const isDown = referee.messages.down.has(seat);
  if (type === 'recover') return isDown ? [{ type: 'recovered', seat }] : refuse('seat-up', { seat });
  const due = at + (modeOf(header) === 'campaign' ? NIGHT_RAID_MS : isVersus(header) ? RED_MOVE_MS.raid : RAID_MS);
  return isDown ? refuse('seat-down', { seat }) : [{ type: 'crashed', seat, due }];
}

function recoveries(state: GameState, at: number): readonly UnstampedEvent[] {
  if (state.recoveries.size === 0) return [];
  return [...state.recoveries].flatMap(([seat, due]) => (due <= at ? [{ type: 'recovered', seat } as const] : []));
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

/** Begins a scene's step: applies its rain, raid or recovery, and sends off the letters that were held for it. */
function beginStep(protocol: Protocol, state: GameState, index: number, at: number): Outcome {
  const step = state.scene === null ? null : stepAt(state.scene.scene, index);
  if (step === null) return refuse('not-your-act', { act: 'step' });
  const events: UnstampedEvent[] = [{ type: 'stepped', step: index, say: step.say ?? {} }];
  if (!isTurn(step) && 'on' in step) {
    const { on: seat } = step;
    const isDown = state.referee.messages.down.has(seat);
    if (step.do === 'rain') events.push({ type: 'wrote', by: seat, notebook: protocol.blankNotebook, world: true });
    if (step.do === 'raid' && !isDown) events.push({ type: 'crashed', seat });
    if (step.do === 'recover' && isDown) events.push({ type: 'recovered', seat });
  }
  return [...events, ...releaseForStep(protocol, state, step, at)];
}

/** Only the first answer counts. */
function choose({ scene }: GameState, { step, option }: ChooseCommand, actor: Actor): Outcome {
  const seat = actor.role === 'player' ? actor.seat : null;
  const cue = seat === null ? null : scene?.views.get(seat)?.cue;
  if (seat === null || cue?.task !== 'ask' || cue.step !== step) return refuse('not-your-act', { act: 'choose' });
  return [{ type: 'chose', seat, step, option }];
}

/** If the header sets `night`, dawn is called at that time, or once a single night's work is done, unless it has been called already. */
function nightfall(
  protocol: Protocol,
  state: GameState,
  arrived: readonly UnstampedEvent[],
  at: number,
): readonly UnstampedEvent[] {
  const { night } = state.header;
  if (night === undefined || state.ends !== null) return [];
  return night.at <= at || protocol.bringsDawn(state, arrived) ? [{ type: 'dawn', ends: at + night.within }] : [];
}

function ending({ ends }: GameState, at: number): readonly UnstampedEvent[] {
  return ends !== null && ends <= at ? [{ type: 'ended' }] : [];
}

function refusalFor(protocol: Protocol, state: GameState, command: Command, actor: Actor): Refusal | null {
  const { header, referee } = state;
  const { armies } = header;
  const seat = actor.role === 'player' ? actor.seat : null;
  if (seat !== null && !protocol.outline.seats(armies).includes(seat)) return refuse('unknown-seat', { seat, armies });
  const isOwn = isEngineCommand(command)
    ? maySend(actor, command)
    : seat !== null && protocol.mayMove(header, seat, command.type);
  if (!isOwn) return refuse('not-your-act', { act: command.type });
  if (hasEnded(state)) return refuse('after-end', {});
  if (seat !== null && referee.messages.down.has(seat) && command.type !== 'choose')
    return refuse('seat-down', { seat });
  if (command.type === 'resume') return state.paused ? null : refuse('not-paused', {});
  // During a pause only the host and the room act. The host may end the game or control the messengers.
  const waits = (actor.role !== 'host' && actor.role !== 'room') || command.type === 'pause';
  return state.paused && waits ? refuse('paused', {}) : null;
}

function refuse(code: Refusal['code'], params: Refusal['params']): Refusal {
  return { code, params };
}

/** Copies each field by name, so nothing else gets into the log. A spread would be several times slower. */
export function stampEvent(event: UnstampedEvent, seq: number, at: number): GameEvent {
  switch (event.type) {
    case 'sent':
      return { seq, at, type: 'sent', letter: event.letter };
    case 'delivered':
      return { seq, at, type: 'delivered', letter: event.letter, copy: event.copy };
    case 'captured': {
      const { letter, copy, byRed } = event;
      return { seq, at, type: 'captured', letter, copy, ...(byRed && { byRed }) };
    }
    case 'departed':
    case 'diverted': {
      const { type, letter, copy, due, fate, until, byRed } = event;
      // `departed` is logged for every letter, so the usual case avoids the cost of a spread.
      const stamped = { seq, at, type, letter, copy, due, fate, until };
      return byRed ? { ...stamped, byRed } : stamped;
    }
    case 'answered': {
      const { by, re, notebook, reply } = event;
      return { seq, at, type: 'answered', by, re, notebook, reply };
    }
    case 'wrote': {
      const { by, notebook, world } = event;
      return { seq, at, type: 'wrote', by, notebook, ...(world === true ? { world } : {}) };
    }
    case 'seated': {
      const { seat, player, bot, program } = event;
      return { seq, at, type: 'seated', seat, player, bot, ...(program && { program }) };
    }
    case 'crashed': {
      const { seat, due, byRed } = event;
      return { seq, at, type: 'crashed', seat, ...(due !== undefined && { due }), ...(byRed && { byRed }) };
    }
    case 'recovered':
      return { seq, at, type: event.type, seat: event.seat };
    case 'stepped':
      return { seq, at, type: 'stepped', step: event.step, say: event.say };
    case 'cued':
      return { seq, at, type: 'cued', seat: event.seat, cue: event.cue };
    case 'chose':
      return { seq, at, type: 'chose', seat: event.seat, step: event.step, option: event.option };
    case 'dawn':
      return { seq, at, type: 'dawn', ends: event.ends };
    case 'paused':
    case 'resumed':
    case 'ended':
      return { seq, at, type: event.type };
    default:
      // A protocol's own event, whose fields the protocol has copied by name.
      return { seq, at, ...(event as object) } as GameEvent;
  }
}
