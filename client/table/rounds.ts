/** Groups an officer's requests and their replies into rounds. A round is one request to any number of generals. */
import type { PlayerView } from '../../shared/game/view.ts';
import { isRequest, type Letter, type Reply, type Request } from '../../shared/paxos/letters.ts';
import { acceptorsOf, type Acceptor } from '../../shared/paxos/seats.ts';

/** One general's state in a round. */
export interface Place {
  readonly general: Acceptor;
  readonly asked: boolean;
  /** The last answer that was opened. */
  readonly reply: Reply | null;
  /** A reply has arrived, and none is opened yet. */
  readonly sealed: boolean;
  /** More than one messenger brought it. */
  readonly copied: boolean;
}

export interface Round {
  /** The first of the round's identical requests. */
  readonly letter: Request;
  readonly places: readonly Place[];
}

/** Newest first. */
export function roundsOf({ sent, received, header }: PlayerView, isOpened: (id: string) => boolean): readonly Round[] {
  const rounds = new Map<string, { letter: Request; ids: Set<string>; to: Set<string> }>();
  for (const letter of sent) {
    if (!isRequest(letter)) continue;
    const key = `${letter.kind} ${letter.n} ${'value' in letter ? letter.value : ''}`;
    const round = rounds.get(key) ?? { letter, ids: new Set(), to: new Set() };
    round.ids.add(letter.id);
    round.to.add(letter.to);
    rounds.set(key, round);
  }
  const come = [...received.values()].map(({ letter }) => letter).filter(isReply);
  return [...rounds.values()].reverse().map(({ letter, ids, to }) => ({
    letter,
    places: acceptorsOf(header.armies).map((general) => {
      const replies = come.filter(({ from, re }) => from === general && ids.has(re));
      const reply = replies.findLast(({ id }) => isOpened(id)) ?? null;
      const sealed = reply === null && replies.length > 0;
      const copied = reply !== null && (received.get(reply.id)?.arrivals ?? 1) > 1;
      return { general, asked: to.has(general), reply, sealed, copied };
    }),
  }));
}

export function isReply(letter: Letter): letter is Reply {
  return 're' in letter;
}

/** True if the round has an opened reply. */
export function hasReply({ places }: Round): boolean {
  return places.some(({ reply }) => reply !== null);
}

/** The round that a reply belongs to. */
export function roundWith(rounds: readonly Round[], id: string): Round | null {
  return rounds.find(({ places }) => places.some(({ reply }) => reply?.id === id)) ?? null;
}

/** The times that a round's replies mention. */
export function timesIn({ places }: Round): readonly string[] {
  return places.flatMap(({ reply }) => {
    if (reply?.kind === 'accepted') return [reply.value];
    return reply?.kind === 'promise' && reply.accepted !== null ? [reply.accepted.value] : [];
  });
}
