/** A Paxos player's view: what it has granted or proposed, and what it knows. */
import { armyOf, quorumOf, type Seat } from '#shared/engine/game/seats.ts';
import type * as Engine from '#shared/engine/game/view.ts';
import { blankView, evolveBaseView, clearCue } from '#shared/engine/game/view.ts';
import { castVote, stateFromNotebook, recordGrant, newAcceptorState, type AcceptorState } from '../acceptor-state.ts';
import { voteOf } from '../general-rules.ts';
import { hearOf, learnVote, newKnowledge, type Knowledge } from '../knowledge.ts';
import { highestNumberIn, isRequest, type Letter, type Pair, type Request } from '../letters.ts';
import { EMPTY_NOTEBOOK, type Notebook } from '../notebook.ts';
import { newProposerState, noteAccept, notePrepare, notePromise, type ProposerState } from '../proposer-state.ts';
import type { PlayerHeader } from './header.ts';
import type { PlayerEvent } from './redact.ts';
import type { Cue } from './scene/scene.ts';

export interface PlayerView extends Engine.PlayerView<Letter, PlayerHeader, Notebook, Cue> {
  /** The highest number seen in any letter. */
  highestSeen: number;
  /** The game time of the officer's latest request, and `slowestReply` as it was then. Sending one again doesn't count. */
  asked: { readonly at: number; readonly slowestReply: number };
  readonly sentAt: Map<string, number>;
  /** What the general remembers having granted. It forgets this if the world erases its notebook. */
  acceptor: AcceptorState;
  readonly proposer: ProposerState;
  knowledge: Knowledge;
  readonly claims: Pair[];
  /** The army's last order, or undefined before the first. */
  order: string | null | undefined;
  /** Which of the army's seats gave it. */
  orderedBy?: Seat;
}

export function newView(header: PlayerHeader, seat: Seat): PlayerView {
  return {
    ...blankView<Letter, PlayerHeader, Notebook, Cue>(header, seat, EMPTY_NOTEBOOK),
    highestSeen: 0,
    asked: { at: 0, slowestReply: 0 },
    sentAt: new Map(),
    acceptor: newAcceptorState(),
    proposer: newProposerState(),
    knowledge: newKnowledge(),
    claims: [],
    order: undefined,
  };
}

export function viewEvent(view: PlayerView, event: PlayerEvent): PlayerView {
  const before = view.notebook;
  evolveBaseView(view, event);
  switch (event.type) {
    case 'sent':
      if (isRequest(event.letter)) noteRequest(view, event.letter);
      break;
    case 'delivered':
      read(view, event.letter);
      break;
    case 'answered':
      noteAnswer(view, before, event);
      break;
    case 'wrote':
      // After rain, the general remembers only what the notebook says.
      if (event.world === true) view.acceptor = stateFromNotebook(view.acceptor, view.notebook);
      break;
    case 'crashed':
      // A raid destroys the player's letters, and with them its promises and evidence.
      view.proposer.promises.clear();
      view.proposer.promisers = 0;
      view.knowledge = newKnowledge();
      break;
    case 'claimed':
      clearCue(view);
      view.claims.push({ n: event.n, value: event.value });
      break;
    case 'ordered':
      if (event.by === view.seat) clearCue(view);
      view.order = event.value;
      view.orderedBy = event.by;
      break;
    case 'voted':
      learn(view, event.vote, armyOf(view.seat));
      break;
    default:
  }
  return view;
}

function noteRequest(view: PlayerView, request: Request): void {
  const { proposer, at, slowestReply } = view;
  const isNew = !(request.kind === 'prepare' ? proposer.prepared : proposer.accepts).has(request.n);
  if (isNew) view.asked = { at, slowestReply };
  view.sentAt.set(request.id, at);
  if (request.kind === 'prepare') notePrepare(proposer, request.n);
  else noteAccept(proposer, request.n, request.value);
}

function read(view: PlayerView, letter: Letter): void {
  view.highestSeen = Math.max(view.highestSeen, highestNumberIn(letter));
  if (letter.kind === 'announce') hearOf(view.knowledge, letter.value, view.count);
  if (letter.kind === 'accepted') learn(view, letter, armyOf(letter.from));
  if (letter.kind === 'promise') {
    notePromise(view.proposer, letter);
    if (letter.accepted !== null) learn(view, letter.accepted, armyOf(letter.from));
  }
}

type Answered = Extract<PlayerEvent, { type: 'answered' }>;

function noteAnswer(view: PlayerView, before: Notebook, { re, notebook, reply }: Answered): void {
  const letter = view.received.get(re)?.letter ?? null;
  const vote = voteOf({ letter, before, after: notebook, reply });
  if (letter?.kind === 'prepare' && reply?.kind === 'promise') recordGrant(view.acceptor, letter.n, letter.from);
  if (letter?.kind === 'accept' && vote !== null && castVote(view.acceptor, vote, letter.from)) {
    learn(view, vote, armyOf(view.seat));
  }
}

function learn(view: PlayerView, { n, value }: Pair, army: number): void {
  learnVote(view.knowledge, { n, value }, army, quorumOf(view.header.armies), view.count);
}
