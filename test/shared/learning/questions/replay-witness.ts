/** Plays a witness letter by letter before the referee, and reports what the position's seat sees of it. */
import { textbookAnswer, toReply } from '#shared/protocols/paxos/answer.ts';
import type { ProtocolAct } from '#shared/protocols/paxos/events.ts';
import type { Letter, Request } from '#shared/protocols/paxos/letters.ts';
import { paxosImpossibility } from '#shared/protocols/paxos/possible.ts';
import { advance, findingsOnAct, generalIn, newReferee, type Referee } from '#shared/protocols/paxos/referee.ts';
import { acceptorOf, armiesOf, armyOf, isProposer, type Proposer } from '#shared/engine/game/seats.ts';
import type { PaxosSeatPosition, WitnessGame } from '#shared/protocols/paxos/questions/question.ts';
import { labelsIn } from './exhaustive-search.ts';

/** A letter without its ids. */
export function contentOf(letter: Letter): string {
  return JSON.stringify(letter, ['kind', 'from', 'to', 'n', 'value', 'promised', 'accepted']);
}

export interface Replayed {
  readonly referee: Referee;
  readonly faults: readonly string[];
  readonly seen: ReadonlySet<string>;
}

export function replayWitness(position: PaxosSeatPosition, witness: WitnessGame): Replayed {
  const { armies, seat, letters } = position;
  const referee = newReferee({ armies, acceptRule: 'textbook', tent: 'separate' });
  const wanted = new Set(letters.map(contentOf));
  const seen = new Set<string>();
  const faults: string[] = [];
  let seq = 0;

  function play(act: ProtocolAct): void {
    const refusal = paxosImpossibility(referee.messages, act);
    if (refusal !== null) throw new Error(`impossible: ${refusal.code}`);
    // Paxos allows a silent vote (D2), and a value that only some quorum of the promises justifies (D4).
    faults.push(...findingsOnAct(referee, act).flatMap(({ rule }) => (rule === 'D2' || rule === 'D4' ? [] : [rule])));
    advance(referee, { ...act, seq: (seq += 1), at: 0 });
  }

  function deliver(letter: Letter): void {
    play({ type: 'delivered', letter: letter.id });
    if (letter.to === seat) seen.add(contentOf(letter));
  }

  function requestOf(n: number, value: string | null, army: number): Request {
    const known = letters.find((letter) => 'n' in letter && letter.n === n);
    const from: Proposer =
      [known?.from, known?.to].find((end) => end !== undefined && isProposer(end)) ?? (seat === 'P1' ? 'P2' : 'P1');
    const address = { id: `${n} ${value} ${army}`, from, to: acceptorOf(army), n };
    return value === null ? { ...address, kind: 'prepare' } : { ...address, kind: 'accept', value };
  }

  function send(n: number, value: string | null): void {
    for (const letter of armiesOf(armies).map((army) => requestOf(n, value, army))) {
      const isWanted = wanted.has(contentOf(letter));
      if (letter.from === seat && !isWanted) continue;
      play({ type: 'sent', letter });
      if (letter.from === seat) seen.add(contentOf(letter));
      else if (isWanted) deliver(letter);
    }
  }

  function answer(request: Request, { rejects = false, arrives = true } = {}): void {
    deliver(request);
    const { acceptor, notebook: before } = generalIn(referee, request.to);
    const { notebook, reply: draft } = rejects
      ? { notebook: before, reply: { kind: 'reject', promised: acceptor.promised } as const }
      : textbookAnswer(acceptor, request);
    const letter = draft && toReply(draft, request, `reply ${seq}`);
    const isWanted = letter !== null && wanted.has(contentOf(letter));
    const reply = request.to === seat && !isWanted && letter?.kind === 'accepted' ? null : letter;
    play({ type: 'answered', by: request.to, re: request.id, notebook, reply });
    if (reply?.from === seat) seen.add(contentOf(reply));
    if (reply !== null && (reply.to === seat ? isWanted : arrives)) deliver(reply);
  }

  const past = witness.filter(({ future }) => !future);
  for (const n of [...new Set([...labelsIn(position).numbers, ...past.map((one) => one.n)])].sort((a, b) => a - b)) {
    const { promised = [], value = null, accepted = [] } = past.find((ballot) => ballot.n === n) ?? {};
    send(n, null);
    for (const army of promised) answer(requestOf(n, null, army));
    if (value !== null) send(n, value);
    for (const army of accepted) answer(requestOf(n, value, army));
    // Witnesses leave out what changes no vote: a promise that follows a vote, and rejections.
    for (const letter of letters) {
      const army = armyOf(letter.from);
      if (letter.kind === 'promise' && letter.n === n && letter.accepted?.n === n) answer(requestOf(n, null, army));
      if (letter.kind !== 'reject' || letter.promised !== n) continue;
      if (generalIn(referee, letter.from).acceptor.promised < n) answer(requestOf(n, null, army), { arrives: false });
      const request = letters.find(({ id }) => id === letter.re);
      answer(requestOf(letter.n, request?.kind === 'accept' ? request.value : null, army), { rejects: true });
    }
  }
  return { referee, faults, seen };
}
