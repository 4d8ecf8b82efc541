/**
 * A player's view: the fold of its redacted log, which is all that the player can know. Pages, bots and hints use it.
 * Like the game's state, it is mutated in place by its single owner.
 */
import { castVote, dutyByNotebook, grant, newAcceptorState, type AcceptorState } from '../acceptor-state.ts';
import { voteOf } from '../general-rules.ts';
import { hearOf, learnVote, newKnowledge, type Knowledge } from '../knowledge.ts';
import { newProposerState, noteAccept, notePrepare, notePromise, type ProposerState } from '../proposer-state.ts';
import type { Letter, Pair } from '../letters.ts';
import { EMPTY_NOTEBOOK, type Notebook } from '../notebook.ts';
import { armyOf, quorumOf, type Seat } from '../../game/seats.ts';
import type { PlayerEvent } from './redact.ts';
import type { PlayerHeader } from './header.ts';
import { highestIn } from './known-numbers.ts';
import type { Cue, Text } from './scene/scene.ts';

/** A letter that reached this player; a second messenger with the same letter is a copy. */
export interface Received {
  readonly letter: Letter;
  readonly firstAt: number;
  /** How many letters the player had sent when it first arrived. */
  readonly after: number;
  arrivals: number;
  answered: boolean;
}

export interface PlayerView {
  readonly seat: Seat;
  readonly header: PlayerHeader;
  /** Events folded so far: this viewer's own numbering. */
  count: number;
  at: number;
  paused: boolean;
  ended: boolean;
  /** Game time at which the last orders close; null until dawn is called. */
  ends: number | null;
  /** In order of first arrival. */
  readonly received: Map<string, Received>;
  readonly sent: Letter[];
  /** Game time of this player's last letter; 0 before the first. */
  lastSentAt: number;
  /** The longest wait for a reply so far, in milliseconds of game time; 0 before the first. */
  slowestReply: number;
  /** The highest number seen in any letter. */
  highestSeen: number;
  notebook: Notebook;
  /** What the general remembers having granted. It forgets this if the world erases its notebook. */
  acceptor: AcceptorState;
  readonly proposer: ProposerState;
  knowledge: Knowledge;
  readonly claims: Pair[];
  /** The army's last order, or undefined before the first. */
  order: string | null | undefined;
  /** The seat has been raided, and has not recovered yet. */
  down: boolean;
  /** What the world has done to this seat since its last move. */
  mishap: 'rain' | 'raid' | null;
  /** What the scene asks of this player now. */
  cue: Cue | null;
  /** What the scene has told this player since their last move. */
  narration: Text | null;
}

export function newView(header: PlayerHeader, seat: Seat): PlayerView {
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
    highestSeen: 0,
    notebook: EMPTY_NOTEBOOK,
    acceptor: newAcceptorState(),
    proposer: newProposerState(),
    knowledge: newKnowledge(),
    claims: [],
    order: undefined,
    down: false,
    mishap: null,
    cue: null,
    narration: null,
  };
}

export function viewEvent(view: PlayerView, event: PlayerEvent): PlayerView {
  view.count += 1;
  view.at = event.at;
  if (isMove(event, view.seat)) noteMove(view);
  switch (event.type) {
    case 'paused':
    case 'resumed':
      view.paused = event.type === 'paused';
      return view;
    case 'dawn':
      view.ends = event.ends;
      return view;
    case 'ended':
      view.ended = true;
      return view;
    case 'sent':
      return noteSent(view, event.letter);
    case 'delivered':
      return receive(view, event.letter);
    case 'answered':
      return noteAnswer(view, event);
    case 'wrote':
      view.notebook = event.notebook;
      return event.world === true ? forget(view) : view;
    case 'crashed':
      return burnLetters(view);
    case 'recovered':
      view.down = false;
      return view;
    case 'narrated':
      view.narration = event.text;
      return view;
    case 'cued':
      view.cue = event.cue;
      return view;
    case 'chose':
      view.cue = null;
      return view;
    case 'claimed':
      view.claims.push({ n: event.n, value: event.value });
      return view;
    case 'ordered':
      view.order = event.value;
      return view;
    case 'voted':
      learn(view, event.vote, armyOf(view.seat));
      return view;
  }
}

function isMove(event: PlayerEvent, seat: Seat): boolean {
  const { type } = event;
  return type === 'sent' || type === 'answered' || type === 'claimed' || (type === 'ordered' && event.by === seat);
}

/** A move uses up the cue that asked for one. If it wasn't enough, the scene gives another. */
function noteMove(view: PlayerView): void {
  view.narration = null;
  view.mishap = null;
  if (view.cue?.task !== 'ask' && view.cue?.task !== 'play') view.cue = null;
}

/** The general's past is now whatever the notebook says. */
function forget(view: PlayerView): PlayerView {
  view.acceptor = dutyByNotebook(view.acceptor, view.notebook);
  view.mishap = 'rain';
  return view;
}

/** The promises and the evidence that the player held go with the letters. */
function burnLetters(view: PlayerView): PlayerView {
  view.down = true;
  view.mishap = 'raid';
  view.cue = null;
  view.received.clear();
  view.proposer.promises.clear();
  view.proposer.promisers = 0;
  view.knowledge = newKnowledge();
  return view;
}

function noteSent(view: PlayerView, letter: Letter): PlayerView {
  view.sent.push(letter);
  view.lastSentAt = view.at;
  if (letter.kind === 'prepare') notePrepare(view.proposer, letter.n);
  if (letter.kind === 'accept') noteAccept(view.proposer, letter.n, letter.value);
  return view;
}

function receive(view: PlayerView, letter: Letter): PlayerView {
  const before = view.received.get(letter.id);
  if (before) before.arrivals += 1;
  else {
    view.received.set(letter.id, { letter, firstAt: view.at, after: view.sent.length, arrivals: 1, answered: false });
    if ('re' in letter) view.slowestReply = Math.max(view.slowestReply, view.at - view.lastSentAt);
  }
  view.highestSeen = Math.max(view.highestSeen, highestIn(letter));
  if (letter.kind === 'announce') hearOf(view.knowledge, letter.value, view.count);
  if (letter.kind === 'accepted') learn(view, letter, armyOf(letter.from));
  if (letter.kind === 'promise') {
    notePromise(view.proposer, letter);
    if (letter.accepted !== null) learn(view, letter.accepted, armyOf(letter.from));
  }
  return view;
}

function noteAnswer(view: PlayerView, { re, notebook, reply }: Extract<PlayerEvent, { type: 'answered' }>): PlayerView {
  const received = view.received.get(re);
  const letter = received?.letter ?? null;
  const vote = voteOf({ letter, before: view.notebook, after: notebook, reply });
  view.notebook = notebook;
  if (received) received.answered = true;
  if (reply !== null) {
    view.sent.push(reply);
    view.lastSentAt = view.at;
  }
  if (letter?.kind === 'prepare' && reply?.kind === 'promise') grant(view.acceptor, letter.n, letter.from);
  if (letter?.kind === 'accept' && vote !== null && castVote(view.acceptor, vote, letter.from)) {
    learn(view, vote, armyOf(view.seat));
  }
  return view;
}

function learn(view: PlayerView, { n, value }: Pair, army: number): void {
  learnVote(view.knowledge, { n, value }, army, quorumOf(view.header.armies), view.count);
}
