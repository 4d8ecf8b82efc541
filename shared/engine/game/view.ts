/**
 * A player's view: the fold of its redacted log, which is all that the player can know. Pages, bots and hints use it.
 * Like the game's state, it is mutated in place by its single owner.
 */
import type { PlayerHeader } from './header.ts';
import type { Letter } from './message-log.ts';
import type { PlayerEvent } from './redact.ts';
import type { Cue, Text } from './scene/scene.ts';
import type { Seat } from './seats.ts';

/** A letter that reached this player; a second messenger with the same letter is a copy. */
export interface Received<L = Letter> {
  readonly letter: L;
  readonly firstAt: number;
  /** When its latest copy arrived. */
  lastAt: number;
  /** How many letters the player had sent when it first arrived. */
  readonly after: number;
  arrivals: number;
  answered: boolean;
}

/** What every protocol's view has. A protocol adds what its players work out from their letters. */
export interface PlayerView<L = Letter, H = PlayerHeader, N = object, C = Cue> {
  readonly seat: Seat;
  readonly header: H;
  /** The number of events applied so far, in this viewer's own numbering. */
  count: number;
  at: number;
  paused: boolean;
  ended: boolean;
  /** Game time at which the last orders close; null until dawn is called. */
  ends: number | null;
  /** In order of first arrival. */
  readonly received: Map<string, Received<L>>;
  readonly sent: L[];
  /** How many letters the player had sent at the time of their latest raid. Left out until the first. */
  sentBeforeRaid?: number;
  /** Game time of this player's last letter; 0 before the first. */
  lastSentAt: number;
  /** The longest wait for a reply so far, in milliseconds of game time; 0 before the first. */
  slowestReply: number;
  notebook: N;
  /** The seat has been raided, and has not recovered yet. */
  down: boolean;
  /** The fault that has hit this seat since its last move, if any. */
  mishap: 'rain' | 'raid' | null;
  cue: C | null;
  /** What the scene has told this player since their last move. */
  narration: Text | null;
}

/** How many letters have arrived since the player last wrote one. */
export function countNewLetters({ received, sent }: PlayerView<unknown, unknown, unknown, unknown>): number {
  return [...received.values()].filter(({ after }) => after >= sent.length).length;
}

export function blankView<L, H, N, C>(header: H, seat: Seat, notebook: N): PlayerView<L, H, N, C> {
  return {
    seat,
    header,
    count: 0,
    at: 0,
    paused: false,
    ended: false,
    ends: null,
    received: new Map(),
    sent: [],
    lastSentAt: 0,
    slowestReply: 0,
    notebook,
    down: false,
    mishap: null,
    cue: null,
    narration: null,
  };
}

/** Applies an event to the engine's fields of a view. Events of a protocol's own types are only counted. */
export function evolveBaseView(view: PlayerView, any: { readonly type: string; readonly at: number }): void {
  const event = any as PlayerEvent;
  view.count += 1;
  view.at = event.at;
  switch (event.type) {
    case 'paused':
    case 'resumed':
      view.paused = event.type === 'paused';
      return;
    case 'dawn':
      view.ends = event.ends;
      return;
    case 'ended':
      view.ended = true;
      return;
    case 'sent':
      return noteSent(view, event.letter);
    case 'delivered':
      return receive(view, event.letter);
    case 'answered': {
      const received = view.received.get(event.re);
      if (received) received.answered = true;
      view.notebook = event.notebook;
      return event.reply === null ? clearCue(view) : noteSent(view, event.reply);
    }
    case 'wrote':
      view.notebook = event.notebook;
      if (event.world === true) view.mishap = 'rain';
      return;
    case 'crashed':
      Object.assign(view, { down: true, mishap: 'raid', cue: null, sentBeforeRaid: view.sent.length });
      return view.received.clear();
    case 'recovered':
      view.down = false;
      return;
    case 'narrated':
      view.narration = event.text;
      return;
    case 'cued':
      view.cue = event.cue;
      return;
    case 'chose':
      view.cue = null;
  }
}

/** A move clears the player's current cue. If the move didn't complete the step, the scene issues another. */
export function clearCue(view: PlayerView): void {
  view.narration = null;
  view.mishap = null;
  if (view.cue?.task !== 'ask' && view.cue?.task !== 'play') view.cue = null;
}

function noteSent(view: PlayerView, letter: Letter): void {
  clearCue(view);
  view.sent.push(letter);
  view.lastSentAt = view.at;
}

function receive(view: PlayerView, letter: Letter): void {
  const before = view.received.get(letter.id);
  if (before) {
    before.arrivals += 1;
    before.lastAt = view.at;
  } else {
    const { at, sent } = view;
    view.received.set(letter.id, { letter, firstAt: at, lastAt: at, after: sent.length, arrivals: 1, answered: false });
    if ('re' in letter) view.slowestReply = Math.max(view.slowestReply, view.at - view.lastSentAt);
  }
}
