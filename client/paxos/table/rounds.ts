/** Groups an officer's requests and their replies into rounds. A round is one request to any number of generals. */
import type { PlayerView } from '../../../shared/paxos/play/view.ts';
import { isRequest, type Letter, type Reply, type Request } from '../../../shared/paxos/letters.ts';
import { acceptorsOf, quorumOf, type Acceptor } from '../../../shared/game/seats.ts';

/** One general's state in a round. */
export interface Place {
  readonly general: Acceptor;
  readonly asked: boolean;
  /** The last answer that was opened. */
  readonly reply: Reply | null;
  /** A reply has arrived, and none is opened yet. */
  readonly sealed: boolean;
  /** How many messengers brought the reply. */
  readonly arrivals: number;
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
      const arrivals = reply === null ? 0 : (received.get(reply.id)?.arrivals ?? 1);
      return { general, asked: to.has(general), reply, sealed, arrivals };
    }),
  }));
}

export function isReply(letter: Letter): letter is Reply {
  return 're' in letter;
}

/** True if so many generals have rejected the round that it can't get a majority. */
export function hasFailed({ places }: Round): boolean {
  return places.filter(({ reply }) => reply?.kind !== 'reject').length < quorumOf(places.length);
}

/** True if the round has an opened reply. */
export function hasReply({ places }: Round): boolean {
  return places.some(({ reply }) => reply !== null);
}

/**
 * The opened replies to older rounds that are shown beside the newest round: those that arrived after the officer last
 * wrote, the one being read, and old promises that could be mistaken for missing ones. At most one for each general.
 */
export function stalePlaces(view: PlayerView, [newest, ...older]: readonly Round[], reading: string): readonly Place[] {
  if (newest === undefined) return [];
  const arrivedAt = ({ reply }: Place): number => view.received.get(reply?.id ?? '')?.firstAt ?? 0;
  return newest.places.flatMap(({ general, reply: current }) => {
    const replied = older
      .flatMap(({ places }) => places.filter((place) => place.general === general && place.reply !== null))
      .sort((a, b) => arrivedAt(b) - arrivedAt(a));
    const read = replied.find(({ reply }) => reply?.id === reading);
    if (read !== undefined) return [read];
    const [last] = replied;
    if (last === undefined) return [];
    const tempts = newest.letter.kind === 'prepare' && current === null && last.reply?.kind === 'promise';
    return tempts || arrivedAt(last) > view.lastSentAt ? [last] : [];
  });
}

/** The times that a round's replies mention. */
export function timesIn({ places }: Round): readonly string[] {
  return places.flatMap(({ reply }) => {
    if (reply?.kind === 'accepted') return [reply.value];
    return reply?.kind === 'promise' && reply.accepted !== null ? [reply.accepted.value] : [];
  });
}
