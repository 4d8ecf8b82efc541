/** Writes out a game that fits a position: the letters that its seat has seen, and the hidden moves that they imply. */
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import { acceptorOf, armyOf, isAcceptor, proposerOf, quorumOf, type Proposer } from '#shared/engine/game/seats.ts';
import { collect, lineFrom, play, replyTo, type Line } from '../../account/line.ts';
import type { ProtocolEvent } from '../../events.ts';
import { highestNumberIn, isRequest, voteIn, type Letter, type Pair } from '../../letters.ts';
import type { SessionRecord } from '../../play/record.ts';
import { valueSent } from '../../proposer-state.ts';
import { officerIn } from '../../referee.ts';
import { highestReported } from '../../safe-values.ts';
import { subsets } from '../../tally.ts';
import { fittingOutline } from '../knowledge.ts';
import type { BallotConstraints, PartialGame } from '../possible-games.ts';
import type { Ballot, PaxosSeatPosition, WitnessGame } from '../question.ts';

export function headerFor({ armies }: PaxosSeatPosition): SessionRecord['header'] {
  return { format: RECORD_FORMAT, id: 'your-answer', armies, acceptRule: 'textbook', tent: 'separate' };
}

export function ownerOf(n: number, { armies }: Pick<PaxosSeatPosition, 'armies'>): Proposer {
  return proposerOf(((n - 1) % armies) + 1);
}

/** What a position leaves open, without the seat's own unused numbers. Null if no rule-abiding game fits it. */
export function outlineOf(position: PaxosSeatPosition): PartialGame | null {
  const outline = fittingOutline(position);
  const top = outline?.slots.at(-1);
  if (outline === null || top === undefined) return null;
  const isUnused = ({ n, own }: BallotConstraints): boolean => !own && ownerOf(n, position) === position.seat;
  const below = outline.slots.slice(0, -1).filter((slot) => !isUnused(slot));
  return { ...outline, slots: [...below, isUnused(top) ? { ...top, n: top.n + 1 } : top] };
}

/** Whether the seat has all the letters of the position in this game, in the same order. */
export function hasLettersOf({ seat, letters }: PaxosSeatPosition, events: readonly ProtocolEvent[]): boolean {
  const all = new Map<string, Letter>();
  const seen = events.flatMap((event) => {
    const sent = event.type === 'sent' ? event.letter : event.type === 'answered' ? event.reply : null;
    if (sent !== null) all.set(sent.id, sent);
    const letter = event.type === 'delivered' ? all.get(event.letter) : sent;
    return letter && (sent ? letter.from : letter.to) === seat ? [letter] : [];
  });
  const missing = letters.map(contentOf);
  for (const letter of seen) if (contentOf(letter) === missing[0]) missing.shift();
  return missing.length === 0;
}

function contentOf(letter: Letter): string {
  const vote = voteIn(letter);
  const value = 'value' in letter ? letter.value : '';
  return [letter.from, letter.to, letter.kind, highestNumberIn(letter), value, vote?.n, vote?.value].join();
}

/** A general who is shown only a notebook has had the letters that wrote it. They come before the letter that waits. */
export function withNotebookLetters(position: PaxosSeatPosition): PaxosSeatPosition {
  const { seat, letters, notebook } = position;
  if (notebook === null || !isAcceptor(seat) || letters.some(({ from }) => from === seat)) return position;
  const { promised, accepted } = notebook;
  const asked = (id: string, n: number) => ({ id, from: ownerOf(n, position), to: seat, n });
  const replied = (re: string, n: number) => ({ id: `re-${re}`, re, from: seat, to: ownerOf(n, position), n });
  const past: Letter[] = [];
  if (accepted !== null) {
    const { n, value } = accepted;
    past.push({ ...asked('vote', n), kind: 'accept', value }, { ...replied('vote', n), kind: 'accepted', value });
  }
  if (promised > (accepted?.n ?? 0)) {
    past.push({ ...asked('promise', promised), kind: 'prepare' });
    past.push({ ...replied('promise', promised), kind: 'promise', accepted });
  }
  return { ...position, letters: [...past, ...letters], votes: accepted === null ? [] : [accepted] };
}

/** Plays a game of ballots lazily: a hidden move is made only when a letter that the seat has seen depends on it. */
export class FittingGame {
  readonly line: Line;
  readonly #position: PaxosSeatPosition;
  readonly #ballots: WitnessGame;

  constructor(position: PaxosSeatPosition, ballots: WitnessGame) {
    this.line = lineFrom({ header: headerFor(position), events: [] });
    this.#position = position;
    this.#ballots = ballots;
    for (const letter of position.letters) this.#show(letter);
  }

  /** Makes the hidden moves that no letter depended on. */
  finish(): void {
    for (const ballot of this.#ballots) {
      for (const army of ballot.promised) this.#promise(army, ballot.n);
      for (const army of ballot.accepted) this.#vote(army, ballot);
    }
  }

  #show(letter: Letter): void {
    const { line } = this;
    const { seat } = this.#position;
    if (letter.kind === 'announce') return;
    if (isRequest(letter)) {
      const ballot = this.#ballots.find(({ n }) => n === letter.n);
      if (letter.kind === 'accept' && ballot !== undefined) this.#justify(ballot);
      if (!line.referee.messages.letters.has(letter.id)) play(line, { type: 'sent', letter });
      if (letter.to === seat) play(line, { type: 'delivered', letter: letter.id });
      return;
    }
    const { from, to, n } = letter;
    if (letter.kind === 'reject' && from !== seat) this.#promise(armyOf(from), letter.promised);
    else if (from !== seat) this.#catchUp(armyOf(from), n);
    const request = letter.kind === 'accepted' ? letter : this.#position.letters.find(({ id }) => id === letter.re);
    const reply = replyTo(line, to, from, n, request && 'value' in request ? request.value : undefined);
    if (reply !== null && to === seat) play(line, { type: 'delivered', letter: reply.id });
  }

  /** A general's moves only go up in number, so those below `n` have to come first. */
  #catchUp(army: number, n: number): void {
    if (acceptorOf(army) === this.#position.seat) return;
    for (const ballot of this.#ballots.filter((one) => one.n < n)) {
      if (ballot.promised.includes(army)) this.#reply(army, ballot.n);
      if (ballot.accepted.includes(army)) this.#accept(army, ballot);
    }
    if (this.#ballots.some((one) => one.n === n && one.promised.includes(army))) this.#reply(army, n);
  }

  #promise(army: number, n: number): void {
    this.#catchUp(army, n);
    this.#reply(army, n);
  }

  #vote(army: number, ballot: Ballot): void {
    this.#catchUp(army, ballot.n);
    this.#accept(army, ballot);
  }

  #accept(army: number, ballot: Ballot): void {
    this.#justify(ballot);
    this.#reply(army, ballot.n, ballot.value ?? undefined);
  }

  #reply(army: number, n: number, value?: string): void {
    replyTo(this.line, ownerOf(n, this.#position), acceptorOf(army), n, value);
  }

  /** Gives a ballot's officer the promises that allow its proposal, unless it has been made. */
  #justify({ n, value, promised }: Ballot): void {
    const officer = ownerOf(n, this.#position);
    if (valueSent(officerIn(this.line.referee, officer).proposer, n) !== null) return;
    const allows = (armies: readonly number[]): boolean => {
      const highest = highestReported(new Map(armies.map((army) => [army, this.#voteBelow(army, n)])));
      return highest.every((one) => one === value);
    };
    const isOwn = officer === this.#position.seat;
    const [majority = []] = subsets(promised, quorumOf(this.#position.armies)).filter(allows);
    if (isOwn && officerIn(this.line.referee, officer).proposer.promises.has(n)) return;
    for (const army of majority) this.#catchUp(army, n);
    collect(this.line, officer, majority.map(acceptorOf), n);
  }

  #voteBelow(army: number, n: number): Pair | null {
    const ballot = this.#ballots.findLast((one) => one.n < n && one.accepted.includes(army));
    return ballot?.value ? { n: ballot.n, value: ballot.value } : null;
  }
}
