import type { GameEvent, UnstampedEvent } from '../paxos/play/events.ts';

/**
 * Adds the sequence number and time to an event. Each field is copied by name, so nothing else gets into the log.
 * Spreading would also cost several times as much.
 */
export function stamp(event: UnstampedEvent, seq: number, at: number): GameEvent {
  switch (event.type) {
    case 'sent':
      return { seq, at, type: 'sent', letter: event.letter };
    case 'delivered':
    case 'captured':
      return { seq, at, type: event.type, letter: event.letter, copy: event.copy };
    case 'departed':
    case 'diverted': {
      const { type, letter, copy, due, fate, until } = event;
      return { seq, at, type, letter, copy, due, fate, until };
    }
    case 'answered': {
      const { by, re, notebook, reply } = event;
      return { seq, at, type: 'answered', by, re, notebook, reply };
    }
    case 'wrote': {
      const { by, notebook, world } = event;
      return { seq, at, type: 'wrote', by, notebook, ...(world === true ? { world } : {}) };
    }
    case 'claimed': {
      const { by, n, value, evidence } = event;
      return { seq, at, type: 'claimed', by, n, value, evidence };
    }
    case 'ordered':
      return { seq, at, type: 'ordered', army: event.army, by: event.by, value: event.value };
    case 'seated': {
      const { seat, player, bot, program } = event;
      return { seq, at, type: 'seated', seat, player, bot, ...(program && { program }) };
    }
    case 'crashed':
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
  }
}
